package org.tarndb.planner.command.ddl;

import static org.tarndb.planner.analyzer.StatementErrors.errorAt;

import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.statement.ObjectType;
import org.tarndb.planner.analyzer.BindContext;
import org.tarndb.planner.analyzer.NameResolver;
import org.tarndb.planner.api.Notice;
import org.tarndb.planner.exec.statement.SessionControl;
import org.tarndb.storage.catalog.Authorizer;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.DropSet;
import org.tarndb.storage.catalog.ForeignKeyDef;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.ObjectKind;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.Privilege;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.SearchPath;
import org.tarndb.storage.catalog.StoredSql;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.txn.StatementScope;
import org.tarndb.txn.lock.LockMode;
import org.tarndb.txn.schema.SchemaEditor;

/**
 * One attempt to run a DDL statement inside a transaction.
 *
 * @param checksUsage whether qualified names need USAGE on their schemas
 */
public record DdlContext(SessionControl session, StatementScope scope, boolean checksUsage) {
    public DdlContext(SessionControl session, StatementScope scope) {
        this(session, scope, true);
    }

    /** Returns the context for SQL from the catalog, whose names were checked when it was defined. */
    DdlContext forStoredSql() {
        return new DdlContext(session, scope, false);
    }

    /** Runs {@code body} in the session's transaction, and again if a concurrent change restarts the statement. */
    static void run(SessionControl session, Consumer<DdlContext> body) {
        session.write(scope -> run(session, scope, body));
    }

    /** Runs {@code body} as one attempt of a DDL statement. */
    static void run(SessionControl session, StatementScope scope, Consumer<DdlContext> body) {
        scope.schema().runDdl(() -> body.accept(new DdlContext(session, scope)));
    }

    /** Returns the resolver for names outside a transaction, or before the statement has entered one. */
    static NameResolver names(SessionControl session) {
        return new NameResolver(session.view().catalog(), session.searchPath());
    }

    /** Returns the resolver for the catalog as it was when the statement started. */
    NameResolver names() {
        NameResolver names = new NameResolver(scope.view().catalog(), session.searchPath());
        return checksUsage ? names : names.forStoredSql();
    }

    /** Returns the resolver for the newest catalog, which includes the changes of this statement. */
    NameResolver latestNames() {
        return new NameResolver(catalog(), session.searchPath());
    }

    /** Creates the context for an expression that the statement stores or evaluates. */
    BindContext newBindContext() {
        BindContext context = new BindContext(latestNames(), null, session.cancellation()).withCompleteTree();
        context.coercer().fixLiterals(session.context());
        return checksUsage ? context : context.forStoredSql();
    }

    Catalog catalog() {
        return schema().latestCatalog();
    }

    SchemaEditor schema() {
        return scope.schema();
    }

    /** Makes the current user the owner of a new object. */
    void own(SchemaObject object) {
        // The schema may have been replaced while the statement waited for its lock.
        latestAuthorizer().requireOnSchema(object.name().schema(), Privilege.CREATE);
        schema().access()
                .initialize(
                        ObjectAddress.of(object),
                        object.name().schema(),
                        session.authorizer().userId());
    }

    /** Returns the current user's privileges in the newest catalog, for checks after a lock wait. */
    Authorizer latestAuthorizer() {
        return new Authorizer(catalog(), session.authorizer().userId());
    }

    /** Drops objects with their dependents, and reports those that needed CASCADE. */
    void drop(List<ObjectAddress> targets, boolean cascade) {
        DropSet dropped = schema().drop(targets, cascade);

        if (dropped.needsCascade()) {
            notice(dropped.cascadeNotice());
        }
    }

    /** Returns the newest definition of a locked object. */
    @SuppressWarnings("unchecked") // An ID keeps its kind.
    <T extends SchemaObject> T current(T object) {
        return (T) catalog().containerOf(ObjectAddress.of(object));
    }

    /** Looks up an object and locks it exclusively. Returns null if it is missing and {@code ifExists} is true. */
    @Nullable
    SchemaObject lock(QualifiedName name, ObjectType type, boolean ifExists) {
        return lock(name, type, ifExists, LockMode.ACCESS_EXCLUSIVE);
    }

    @Nullable
    SchemaObject lock(QualifiedName name, ObjectType type, boolean ifExists, LockMode mode) {
        if (ifExists && !ObjectHandler.of(type).exists(names(), name)) {
            skipMissing(type, name.toString());
            return null;
        }
        String schema = names().resolve(name).schema();
        if (!Catalog.isSystemSchema(schema) && type != ObjectType.EXTENSION) {
            names().requireSchema(schema);
        }
        SchemaObject object = ObjectHandler.of(type).resolve(names(), name);
        schema().lock(object, mode);
        return catalog().object(object.id());
    }

    /** Locks the target of an ALTER statement. As in PostgreSQL, ALTER TABLE also accepts views and sequences. */
    @Nullable
    SchemaObject lockToAlter(QualifiedName name, ObjectType type, boolean ifExists) {
        return lock(name, actualType(name, type), ifExists);
    }

    /** Returns the type of the view or sequence that a name of type TABLE denotes, and otherwise the given type. */
    ObjectType actualType(QualifiedName name, ObjectType type) {
        SchemaObject found = names().find(name);
        return type == ObjectType.TABLE && found != null && found.kind().isRelation()
                ? ObjectType.valueOf(found.kind().name())
                : type;
    }

    /** Returns the name for a new object, creating the session's temporary schema if the object belongs in it. */
    ObjectName nameForCreate(QualifiedName name, boolean temporary) {
        List<String> schemas = name.isSimple() ? session.searchPath().schemas() : name.texts();
        boolean inTemporarySchema = schemas.indexOf(SearchPath.TEMPORARY_ALIAS) == 0;
        if (!temporary && !inTemporarySchema) {
            ObjectName resolved = names().nameForCreate(name);
            if (!resolved.isTemporary()) {
                session.authorizer().requireOnSchema(resolved.schema(), Privilege.CREATE);
                return resolved;
            }
        } else if (!name.isSimple() && !inTemporarySchema) {
            throw errorAt(
                    name,
                    ErrorCode.INVALID_TABLE_DEFINITION,
                    "cannot create temporary relation in non-temporary schema");
        }
        session.authorizer().require(ObjectAddress.DATABASE, Privilege.TEMPORARY);
        schema().onTemporaryObject();
        String schema = session.temporarySchema();
        if (!catalog().hasSchema(schema)) {
            schema().createSchema(schema);
        }
        return new ObjectName(schema, name.last().text());
    }

    /** Reports that IF EXISTS found no object. */
    void skipMissing(ObjectType type, String name) {
        notice(missing(type, name) + ", skipping");
    }

    void skipMissing(String object) {
        notice(object + " does not exist, skipping");
    }

    /** Reports that IF EXISTS found no column or constraint. */
    void skipMissing(String kind, Identifier name, SchemaObject relation) {
        skipMissing(kind + " \"" + name.text() + "\" of relation \""
                + relation.name().name() + "\"");
    }

    /** Returns the message of DROP for a missing object. */
    static String missing(ObjectType type, String name) {
        return type.toString().toLowerCase(Locale.ROOT).replace('_', ' ') + " \"" + name + "\" does not exist";
    }

    /** Reports that IF NOT EXISTS found an object. */
    void skipExisting(ErrorCode code, String object) {
        if (!schema().explains()) {
            skipExisting(session, code, object);
        }
    }

    static void skipExisting(SessionControl session, ErrorCode code, String object) {
        String message = object + " already exists, skipping";
        session.services().notice(new Notice(Notice.Severity.NOTICE, code.sqlState(), message, null, null));
    }

    void notice(String message) {
        if (!schema().explains()) {
            session.services().notice(message);
        }
    }

    /** Reserves the name of a new object. Returns false if it is in use and {@code ifNotExists} is true. */
    boolean reserve(ObjectName name, boolean ifNotExists) {
        if (ifNotExists) {
            boolean reserved = !names().catalog().isNameInUse(name) && schema().tryReserveName(name);
            if (!reserved) {
                skipExisting(ErrorCode.DUPLICATE_TABLE, "relation \"" + name.name() + "\"");
            }
            return reserved;
        }
        schema().reserveName(name);
        return true;
    }

    /**
     * Returns the stored form of an expression of a table or domain, and locks the objects that it uses.
     *
     * @param row the table whose columns the expression can read, or null
     * @param bound the context in which the expression has been bound
     */
    StoredSql store(Expression expression, ObjectName table, @Nullable TableDef row, BindContext bound) {
        return lockUses(
                ObjectReferences.inRowExpression(expression, table, row, bound),
                table,
                bound.names().catalog());
    }

    /** Locks what the SQL of an object uses, as it was in the catalog in which the SQL was bound. Returns the SQL. */
    StoredSql lockUses(StoredSql sql, ObjectName user, Catalog bound) {
        Set<Long> locked = new HashSet<>();
        for (ObjectAddress address : sql.uses()) {
            SchemaObject used = bound.object(address.id());
            if (used != null && locked.add(used.id())) {
                lockUsed(used, user);
            }
        }
        lockNames(sql.uses());
        return sql;
    }

    /**
     * Keeps the type of a new column of an object from being dropped or altered concurrently, and returns the column.
     */
    ColumnDef lockType(ColumnDef column, ObjectName object) {
        column.checkTypeSize();
        for (long id : column.embeddedTypeIds()) {
            SchemaObject type = names().catalog().object(id);
            if (type == null) {
                throw new TarnException(ErrorCode.UNDEFINED_OBJECT, "type " + column.type() + " no longer exists");
            }
            lockUsed(type, object);
        }
        return column;
    }

    /** Keeps the extensions and collations among some objects from being dropped concurrently. */
    void lockKeyObjects(List<ObjectAddress> uses, ObjectName user) {
        for (ObjectAddress address : uses) {
            SchemaObject used = names().catalog().object(address.id());
            if (used != null && (used.kind() == ObjectKind.EXTENSION || used.kind() == ObjectKind.COLLATION)) {
                lockUsed(used, user);
            }
        }
    }

    /** Keeps the schemas and indexes among some objects from being dropped or renamed concurrently. */
    void lockNames(List<ObjectAddress> uses) {
        for (ObjectAddress used : uses) {
            if (used.kind() == ObjectKind.SCHEMA) {
                names().catalog().schemasAt(used).forEach(schema()::useSchema);
            }
        }

        for (ObjectAddress used : uses) {
            // The lock on the table protects its primary key, but does not exclude DROP INDEX CONCURRENTLY.
            if (used.kind() == ObjectKind.INDEX && used.part() != ForeignKeyDef.PRIMARY_KEY) {
                String name = catalog().nameOf(used);
                ObjectName index = name == null
                        ? null
                        : new ObjectName(catalog().containerOf(used).name().schema(), name);
                if (index == null
                        || schema().indexes()
                                        .lockIndex(index, LockMode.ACCESS_SHARE)
                                        .id()
                                != used.part()) {
                    throw new TarnException(
                            ErrorCode.UNDEFINED_OBJECT, "an index that the definition names was dropped concurrently");
                }
            }
        }
    }

    void lockUsed(SchemaObject used, ObjectName user) {
        if (used.name().isTemporary() && !user.isTemporary()) {
            throw new TarnException(
                    ErrorCode.FEATURE_NOT_SUPPORTED, "a permanent object cannot use temporary " + used.describe());
        }
        schema().lock(used, LockMode.ACCESS_SHARE);
    }
}
