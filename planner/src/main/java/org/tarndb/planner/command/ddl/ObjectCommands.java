package org.tarndb.planner.command.ddl;

import static org.tarndb.planner.analyzer.StatementErrors.errorAt;

import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.statement.AlterIndex;
import org.tarndb.parser.ast.statement.ColumnTuning;
import org.tarndb.parser.ast.statement.Comment;
import org.tarndb.parser.ast.statement.CreateSchema;
import org.tarndb.parser.ast.statement.Drop;
import org.tarndb.parser.ast.statement.DropBehavior;
import org.tarndb.parser.ast.statement.ObjectType;
import org.tarndb.parser.ast.statement.Rename;
import org.tarndb.planner.analyzer.NameResolver;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.CompositeTypeDef;
import org.tarndb.storage.catalog.DefaultPrivileges;
import org.tarndb.storage.catalog.ForeignKeyDef;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.IndexShape;
import org.tarndb.storage.catalog.Namespace;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.ObjectKind;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.RoutineDef;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.SearchPath;
import org.tarndb.storage.catalog.SequenceDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;
import org.tarndb.txn.lock.LockMode;

/** DROP, RENAME and COMMENT for every kind of object, and CREATE SCHEMA. */
public final class ObjectCommands {
    /** The index parameters that PostgreSQL changes without excluding writers. */
    private static final Set<String> CONCURRENT_PARAMETERS = Set.of("fillfactor", "deduplicate_items");

    private ObjectCommands() {}

    public static void createSchema(DdlContext ddl, CreateSchema node) {
        long owner = node.owner() == null ? ddl.session().authorizer().userId() : UserCommands.actAs(ddl, node.owner());
        if (createSchema(ddl, node.name().text(), ddl.schema().nextId(), node.ifNotExists())) {
            ddl.schema().access().initialize(ObjectAddress.schema(node.name().text()), "", owner);
        }
    }

    private static boolean createSchema(DdlContext ddl, String name, long id, boolean ifNotExists) {
        if (name.startsWith("pg_")) {
            throw new TarnException(ErrorCode.RESERVED_NAME, "unacceptable schema name \"" + name + "\"")
                    .withDetail("The prefix \"pg_\" is reserved for system schemas.");
        }
        boolean exists = Catalog.isSystemSchema(name)
                || ddl.names().catalog().hasSchema(name)
                || !ddl.schema().tryCreateSchema(name, id);
        if (exists && !ifNotExists) {
            throw new TarnException(ErrorCode.DUPLICATE_SCHEMA, "schema \"" + name + "\" already exists");
        }
        return !exists;
    }

    static void drop(DdlContext ddl, Drop node) {
        ddl.drop(
                node.names().stream()
                        .flatMap(name -> Stream.ofNullable(lockToDrop(ddl, name, node)))
                        .toList(),
                node.behavior() == DropBehavior.CASCADE);
    }

    private static @Nullable ObjectAddress lockToDrop(DdlContext ddl, QualifiedName name, Drop node) {
        NameResolver names = ddl.names();
        if (node.type() != ObjectType.SCHEMA && node.type() != ObjectType.INDEX) {
            SchemaObject found = names.find(name);
            if (node.type() == ObjectType.TYPE
                    && found != null
                    && (found.kind().hasRows() || found.kind() == ObjectKind.EXTENSION)) {
                throw new TarnException(
                                ErrorCode.DEPENDENT_OBJECTS,
                                "cannot drop type " + name + " because " + found.describe() + " requires it")
                        .withHint("You can drop " + found.describe() + " instead.");
            }
            SchemaObject object;
            try {
                object = ddl.lock(name, node.type(), node.ifExists());
            } catch (TarnException e) {
                throw e.code() == ErrorCode.UNDEFINED_TABLE
                        ? e.wrap(
                                e.code(),
                                DdlContext.missing(node.type(), name.last().text()))
                        : e;
            }
            if (node.type() == ObjectType.FUNCTION && object instanceof RoutineDef routine && routine.isAggregate()) {
                throw errorAt(name, ErrorCode.WRONG_OBJECT_TYPE, "\"" + name + "\" is an aggregate function")
                        .withHint("Use DROP AGGREGATE.");
            }
            return object == null ? null : ObjectAddress.of(object);
        }
        // PostgreSQL has no index for a foreign key, so IF EXISTS must skip it.
        boolean exists = node.type() == ObjectType.SCHEMA
                ? names.catalog().hasSchema(schemaName(name))
                : names.catalog().isNameInUse(names.resolveIndex(name));
        if (!exists && node.ifExists()) {
            ddl.skipMissing(node.type(), name.last().text());
            return null;
        }
        if (node.type() == ObjectType.SCHEMA) {
            return ObjectAddress.schema(schemaName(name));
        }
        IndexDef index;
        try {
            index = index(names, name);
        } catch (TarnException e) {
            throw e.code() == ErrorCode.UNDEFINED_TABLE
                    ? errorAt(
                            name,
                            ErrorCode.UNDEFINED_OBJECT,
                            DdlContext.missing(node.type(), name.last().text()))
                    : e;
        }
        return ObjectAddress.index(
                index.id() == ForeignKeyDef.PRIMARY_KEY
                        ? index
                        : ddl.schema()
                                .indexes()
                                .lockToDrop(
                                        names.resolveIndex(name), ddl.session().runsAlone()));
    }

    /** Looks up an index, which may be that of a primary key. */
    static IndexDef index(NameResolver names, QualifiedName name) {
        for (ObjectAddress address : names.catalog().find(Namespace.RELATION, names.resolveIndex(name))) {
            if (address.kind() == ObjectKind.INDEX && address.part() == ForeignKeyDef.PRIMARY_KEY) {
                return Objects.requireNonNull(names.catalog().table(address.id()))
                        .primaryKeyIndex();
            }
        }
        return names.requireIndex(name);
    }

    static String schemaName(QualifiedName name) {
        String schema = name.last().text();
        if (!name.isSimple()) {
            throw errorAt(name, ErrorCode.SYNTAX_ERROR, "schema name cannot be qualified");
        }
        if (Catalog.isSystemSchema(schema) || SearchPath.isTemporary(schema) || schema.equals(Catalog.PG_TOAST)) {
            throw errorAt(
                    name, ErrorCode.DEPENDENT_OBJECTS, "schema \"" + schema + "\" is required by the database system");
        }
        return schema;
    }

    public static void rename(DdlContext ddl, Rename node) {
        NameResolver names = ddl.names();
        // ALTER TABLE can also rename an index.
        boolean isIndex = node.type() == ObjectType.TABLE
                && !node.setSchema()
                && names.find(node.name()) == null
                && names.catalog().isNameInUse(names.resolveIndex(node.name()));
        switch (isIndex ? ObjectType.INDEX : node.type()) {
            case SCHEMA ->
                renameSchema(ddl, schemaName(node.name()), node.target().text());
            case INDEX -> renameIndex(ddl, node);
            default -> {
                SchemaObject object = ddl.lockToAlter(node.name(), node.type(), node.ifExists());
                if (object != null && node.setSchema()) {
                    move(ddl, object, node.target());
                } else if (object != null) {
                    ObjectName name =
                            new ObjectName(object.name().schema(), node.target().text());
                    if (object.namespace() == Namespace.RELATION) {
                        ddl.schema().reserveName(name);
                    }
                    rename(ddl, object, name);
                }
            }
        }
    }

    /** Renames an object or moves it, with its sequences, to another schema. */
    private static void rename(DdlContext ddl, SchemaObject object, ObjectName name) {
        ddl.schema().lock(object);
        ddl.schema().lockEmbedders(object.id());
        ObjectHandler.of(object).rename(ddl, object, name);
        for (SequenceDef sequence : ddl.catalog().sequencesOf(object)) {
            if (!sequence.name().schema().equals(name.schema())) {
                rename(
                        ddl,
                        sequence,
                        new ObjectName(name.schema(), sequence.name().name()));
            }
        }
    }

    private static void move(DdlContext ddl, SchemaObject object, Identifier schema) {
        if (object.name().isTemporary() || schema.text().startsWith(SearchPath.TEMPORARY_ALIAS)) {
            throw errorAt(
                    schema, ErrorCode.FEATURE_NOT_SUPPORTED, "cannot move objects into or out of temporary schemas");
        }
        if (object.owner() != null) {
            throw errorAt(
                    schema,
                    ErrorCode.FEATURE_NOT_SUPPORTED,
                    "cannot move an owned " + object.kind().label() + " into another schema");
        }
        ddl.catalog().sequencesOf(object).forEach(ddl.schema()::lock);
        moveIfNeeded(ddl, object, schema.text());
    }

    private static void moveIfNeeded(DdlContext ddl, SchemaObject object, String schema) {
        SchemaObject current = ddl.catalog().object(object.id());
        if (current != null && !current.name().schema().equals(schema)) {
            String conflict = ddl.catalog().typeConflictIn(schema, current);
            rename(ddl, current, new ObjectName(schema, current.name().name()));
            if (conflict != null) { // The rename reports conflicts between relations, which take precedence.
                throw new TarnException(
                        ErrorCode.DUPLICATE_OBJECT,
                        "type \"" + conflict + "\" already exists in schema \"" + schema + "\"");
            }
        }
    }

    private static void renameSchema(DdlContext ddl, String name, String newName) {
        List<SchemaObject> objects = ddl.schema().lockSchema(name);
        createSchema(ddl, newName, ddl.catalog().schemaId(name), false);
        ddl.schema()
                .access()
                .update(
                        ObjectAddress.schema(newName),
                        unused -> ddl.catalog().access().acl(ObjectAddress.schema(name)));
        for (DefaultPrivileges scope : ddl.catalog().access().defaultPrivileges()) {
            if (scope.schema().equals(name)) {
                ddl.schema()
                        .access()
                        .update(
                                new DefaultPrivileges(scope.role(), scope.kind(), newName).address(),
                                unused -> ddl.catalog().access().acl(scope.address()));
            }
        }
        objects.forEach(object -> moveIfNeeded(ddl, object, newName));
        ddl.schema().lockEmbedders(ddl.catalog().schemaId(name));
        ddl.schema().setComment(ObjectAddress.schema(newName), ddl.catalog().comment(ObjectAddress.schema(name)));
        ddl.drop(List.of(ObjectAddress.schema(name)), false);
    }

    private static void renameIndex(DdlContext ddl, Rename node) {
        NameResolver names = ddl.names();
        ObjectName name = names.resolveIndex(node.name());
        if (node.ifExists() && !names.catalog().isNameInUse(name)) {
            ddl.skipMissing("relation \"" + name.name() + "\"");
            return;
        }
        IndexDef index = index(names, node.name());
        if (index.id() == ForeignKeyDef.PRIMARY_KEY) {
            TableDef table = Objects.requireNonNull(names.catalog().table(index.tableId()));
            ddl.schema()
                    .constraints()
                    .renameConstraint(table, name.name(), node.target().text());
        } else {
            if (node.type() == ObjectType.TABLE) { // Unlike ALTER INDEX, it excludes writers in PostgreSQL.
                ddl.schema().indexes().lockIndex(name, LockMode.SHARE_ROW_EXCLUSIVE);
            }
            ddl.schema().indexes().renameIndex(name, node.target().text());
        }
    }

    public static void alterIndex(DdlContext ddl, AlterIndex node) {
        ObjectName name = ddl.names().resolveIndex(node.name());
        if (node.ifExists() && !ddl.names().catalog().isNameInUse(name)) {
            ddl.skipMissing("relation \"" + name.name() + "\"");
            return;
        }
        if (node.partition() != null) {
            PartitionParts.attachIndex(ddl, node.name(), node.partition());
            return;
        }
        if (node.statistics() != null) {
            tuneIndex(ddl, node, node.statistics());
            return;
        }
        if (index(ddl.names(), node.name()).id() == ForeignKeyDef.PRIMARY_KEY) {
            throw errorAt(
                    node.name(),
                    ErrorCode.FEATURE_NOT_SUPPORTED,
                    "storage parameters of a primary key are not supported");
        }
        Set<String> replaced = new HashSet<>();
        node.set().forEach(option -> replaced.add(option.name().text()));
        node.reset().forEach(parameter -> replaced.add(parameter.text()));
        ddl.schema()
                .indexes()
                .setParameters(
                        name,
                        CONCURRENT_PARAMETERS.containsAll(replaced)
                                ? LockMode.SHARE_UPDATE_EXCLUSIVE
                                : LockMode.SHARE_ROW_EXCLUSIVE,
                        shape -> Stream.concat(
                                        shape.parameters().stream()
                                                .filter(old -> !replaced.contains(old.substring(0, old.indexOf('=')))),
                                        IndexOptions.parameters(shape.method().sqlName(), node.set()).stream())
                                .toList());
    }

    private static void tuneIndex(DdlContext ddl, AlterIndex node, ColumnTuning statistics) {
        IndexDef index = index(ddl.names(), node.name());
        if (index.id() != ForeignKeyDef.PRIMARY_KEY) {
            index = ddl.schema()
                    .indexes()
                    .lockIndex(ddl.names().resolveIndex(node.name()), LockMode.SHARE_UPDATE_EXCLUSIVE);
        }
        IndexShape shape = index.shape();
        int part = node.column() - 1;
        String column = "column number " + node.column() + " of index \"" + node.name() + "\"";
        if (part < 0 || part >= shape.columns().size() + shape.included().size()) {
            throw errorAt(
                    node,
                    part < 0 ? ErrorCode.INVALID_PARAMETER_VALUE : ErrorCode.UNDEFINED_COLUMN,
                    column + " does not exist");
        }
        if (part >= shape.columns().size() || !shape.columns().get(part).isExpression()) {
            throw errorAt(node, ErrorCode.FEATURE_NOT_SUPPORTED, "cannot alter statistics on non-expression " + column);
        }
        ColumnDef untuned = new ColumnDef("", SqlType.UNKNOWN, true, null);
        ddl.schema().indexes().tune(index, part, ColumnTunings.apply(ddl, untuned, statistics));
    }

    public static void comment(DdlContext ddl, Comment node) {
        ddl.schema().setComment(address(ddl, node), "".equals(node.text()) ? null : node.text());
    }

    private static ObjectAddress address(DdlContext ddl, Comment node) {
        NameResolver names = ddl.names();
        if (node.type() == ObjectType.SCHEMA) {
            String schema = schemaName(node.name());
            names.requireSchema(schema);
            return ObjectAddress.schema(schema);
        }
        if (node.type() == ObjectType.INDEX) {
            return ObjectAddress.index(index(names, node.name()));
        }
        if (node.type() == ObjectType.EXTENSION && ExtensionHandler.isPreinstalled(node.name())) {
            ddl.session().authorizer().requireAdministrator("comment on extension \"plpgsql\"");
            return ExtensionHandler.PLPGSQL;
        }
        Identifier member = node.member();
        if (member == null) {
            return ObjectAddress.of(lockToComment(ddl, node, node.type()));
        }
        SchemaObject relation = lockToComment(
                ddl,
                node,
                names.find(node.name()) instanceof CompositeTypeDef
                        ? ObjectType.TYPE
                        : ddl.actualType(
                                node.name(), node.type() == ObjectType.DOMAIN ? node.type() : ObjectType.TABLE));
        if (node.type() == ObjectType.COLUMN) {
            return ObjectAddress.column(relation, NameResolver.requireColumn(relation, member));
        }
        if (node.type() == ObjectType.POLICY) {
            return ObjectAddress.of(
                    ObjectKind.POLICY,
                    relation.id(),
                    PolicyCommands.require(relation, member).id());
        }
        return node.type() == ObjectType.TRIGGER
                ? TriggerCommands.address(relation, TriggerCommands.require(relation, member))
                : requireConstraint(ddl, relation, member);
    }

    private static SchemaObject lockToComment(DdlContext ddl, Comment node, ObjectType type) {
        return Objects.requireNonNull(ddl.lock(node.name(), type, false, LockMode.SHARE_UPDATE_EXCLUSIVE));
    }

    static ObjectAddress requireConstraint(DdlContext ddl, SchemaObject relation, Identifier member) {
        ObjectAddress address = ddl.catalog().findPart(relation.id(), Namespace.CONSTRAINT, member.text());
        if (address != null) {
            return address;
        }
        throw errorAt(
                member,
                ErrorCode.UNDEFINED_OBJECT,
                "constraint \"" + member + "\" of " + relation.describeRelation() + " does not exist");
    }
}
