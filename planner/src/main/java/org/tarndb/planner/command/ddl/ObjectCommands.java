package org.tarndb.planner.command.ddl;

import static org.tarndb.planner.analyzer.StatementErrors.errorAt;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.statement.Comment;
import org.tarndb.parser.ast.statement.CreateSchema;
import org.tarndb.parser.ast.statement.Drop;
import org.tarndb.parser.ast.statement.DropBehavior;
import org.tarndb.parser.ast.statement.ObjectType;
import org.tarndb.parser.ast.statement.Rename;
import org.tarndb.planner.analyzer.NameResolver;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.ObjectKind;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.SearchPath;
import org.tarndb.storage.catalog.SequenceDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.txn.lock.LockMode;
import org.tarndb.txn.schema.SchemaEditor;

/** DROP, RENAME and COMMENT for every kind of object, and CREATE SCHEMA. */
public final class ObjectCommands {
    private ObjectCommands() {}

    public static void createSchema(DdlContext ddl, CreateSchema node) {
        long owner = node.owner() == null ? ddl.session().authorizer().userId() : UserCommands.actAs(ddl, node.owner());
        if (createSchema(ddl, node.name().text(), node.ifNotExists())) {
            ddl.schema().access().setOwner(ObjectAddress.schema(node.name().text()), owner);
        }
    }

    private static boolean createSchema(DdlContext ddl, String name, boolean ifNotExists) {
        if (name.startsWith("pg_")) {
            throw new TarnException(ErrorCode.RESERVED_NAME, "unacceptable schema name \"" + name + "\"")
                    .withDetail("The prefix \"pg_\" is reserved for system schemas.");
        }
        boolean exists = Catalog.isSystemSchema(name)
                || ddl.names().catalog().schemas().contains(name)
                || !ddl.schema().tryCreateSchema(name);
        if (exists && !ifNotExists) {
            throw new TarnException(ErrorCode.DUPLICATE_SCHEMA, "schema \"" + name + "\" already exists");
        }
        return !exists;
    }

    static void drop(DdlContext ddl, Drop node) {
        boolean cascade = node.behavior() == DropBehavior.CASCADE;
        switch (node.type()) {
            case SCHEMA ->
                node.names().stream()
                        .map(ObjectCommands::schemaName)
                        .distinct()
                        .forEach(name -> dropSchema(ddl, name, node.ifExists(), cascade));
            case INDEX -> dropIndexes(ddl, node, cascade);
            default ->
                ddl.dependencies()
                        .drop(
                                node.names().stream()
                                        .flatMap(
                                                name -> Stream.ofNullable(ddl.lock(name, node.type(), node.ifExists())))
                                        .toList(),
                                cascade);
        }
    }

    static void dropSchema(DdlContext ddl, String name, boolean ifExists, boolean cascade) {
        if (ifExists && !ddl.names().catalog().schemas().contains(name)) {
            ddl.skipMissing(ObjectType.SCHEMA, name);
            return;
        }
        if (cascade) {
            ddl.dependencies().drop(ddl.schema().lockSchema(name), true);
        }
        ddl.schema().dropSchema(name);
    }

    static String schemaName(QualifiedName name) {
        String schema = name.last().text();
        if (!name.isSimple()) {
            throw errorAt(name, ErrorCode.SYNTAX_ERROR, "schema name cannot be qualified");
        }
        if (Catalog.isSystemSchema(schema) || SearchPath.isTemporary(schema)) {
            throw errorAt(
                    name, ErrorCode.DEPENDENT_OBJECTS, "schema \"" + schema + "\" is required by the database system");
        }
        return schema;
    }

    private static void dropIndexes(DdlContext ddl, Drop node, boolean cascade) {
        NameResolver names = ddl.names();
        Set<ObjectName> indexes = new LinkedHashSet<>();
        for (QualifiedName name : node.names()) {
            ObjectName resolved = names.resolveIndex(name);
            // PostgreSQL has no index for a foreign key, so IF EXISTS must skip it.
            if (node.ifExists() && !names.catalog().isNameInUse(resolved)) {
                ddl.skipMissing(ObjectType.INDEX, resolved.name());
                continue;
            }
            if (primaryKeyTable(names, name) != null) {
                throw SchemaEditor.dependencyError("index \"" + name + "\"", "primary key")
                        .withHint("Use ALTER TABLE ... DROP CONSTRAINT instead.");
            }
            names.requireIndex(name);
            indexes.add(resolved);
        }
        indexes.forEach(index -> ddl.schema().dropIndex(index, cascade));
    }

    /** Returns the table whose primary key has the name, or null. */
    private static @Nullable TableDef primaryKeyTable(NameResolver names, QualifiedName name) {
        TableDef table = names.catalog().tableOfConstraint(names.resolveIndex(name));
        return table != null
                        && table.hasPrimaryKey()
                        && table.primaryKeyName().equals(name.last().text())
                ? table
                : null;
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
                    ddl.schema().reserveName(name);
                    ddl.dependencies().rename(object, name);
                }
            }
        }
    }

    private static void move(DdlContext ddl, SchemaObject object, Identifier schema) {
        if (object.name().isTemporary() || schema.text().startsWith(SearchPath.TEMPORARY_ALIAS)) {
            throw errorAt(
                    schema, ErrorCode.FEATURE_NOT_SUPPORTED, "cannot move objects into or out of temporary schemas");
        }
        if (object instanceof SequenceDef sequence && sequence.owner() != null) {
            throw errorAt(schema, ErrorCode.FEATURE_NOT_SUPPORTED, "cannot move an owned sequence into another schema");
        }
        moveIfNeeded(ddl, object, schema.text());
    }

    private static void moveIfNeeded(DdlContext ddl, SchemaObject object, String schema) {
        SchemaObject current = ddl.catalog().object(object.id());
        if (current != null && !current.name().schema().equals(schema)) {
            ddl.dependencies()
                    .rename(current, new ObjectName(schema, current.name().name()));
        }
    }

    private static void renameSchema(DdlContext ddl, String name, String newName) {
        List<SchemaObject> objects = ddl.schema().lockSchema(name);
        createSchema(ddl, newName, false);
        ddl.schema()
                .access()
                .update(
                        ObjectAddress.schema(newName),
                        unused -> ddl.catalog().access().acl(ObjectAddress.schema(name)));
        objects.forEach(object -> moveIfNeeded(ddl, object, newName));
        ddl.moveComment(ddl.catalog(), ObjectAddress.schema(name), newName);
        ddl.schema().dropSchema(name);
    }

    private static void renameIndex(DdlContext ddl, Rename node) {
        NameResolver names = ddl.names();
        ObjectName name = names.resolveIndex(node.name());
        String newName = node.target().text();
        TableDef keyed = primaryKeyTable(names, node.name());
        if (keyed != null) {
            renameConstraint(ddl, keyed, name.name(), newName);
        } else if (!node.ifExists() || names.catalog().isNameInUse(name)) {
            IndexDef index = names.requireIndex(node.name());
            ddl.schema().renameIndex(name, newName);
            moveKeyComments(ddl, index.tableId(), name.name(), newName);
        }
    }

    static void renameConstraint(DdlContext ddl, TableDef table, String name, String newName) {
        ddl.schema().renameConstraint(table, name, newName);
        moveKeyComments(ddl, table.id(), name, newName);
    }

    /** Moves both comments of a key, whose constraint and index share their name. */
    private static void moveKeyComments(DdlContext ddl, long tableId, String name, String newName) {
        for (ObjectKind kind : List.of(ObjectKind.INDEX, ObjectKind.CONSTRAINT)) {
            ddl.moveComment(ddl.names().catalog(), new ObjectAddress(kind, tableId, name), newName);
        }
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
            TableDef keyed = primaryKeyTable(names, node.name());
            return keyed == null
                    ? ObjectAddress.index(names.requireIndex(node.name()))
                    : ObjectAddress.constraint(keyed, keyed.primaryKeyName());
        }
        Identifier member = node.member();
        if (member == null) {
            return ObjectAddress.of(lockToComment(ddl, node, node.type()));
        }
        SchemaObject relation = lockToComment(ddl, node, ddl.actualType(node.name(), ObjectType.TABLE));
        if (node.type() == ObjectType.COLUMN) {
            NameResolver.requireColumn(relation, member);
            return ObjectAddress.column(relation, member.text());
        }
        return requireConstraint(relation, member);
    }

    private static SchemaObject lockToComment(DdlContext ddl, Comment node, ObjectType type) {
        return Objects.requireNonNull(ddl.lock(node.name(), type, false, LockMode.SHARE_UPDATE_EXCLUSIVE));
    }

    static ObjectAddress requireConstraint(SchemaObject relation, Identifier member) {
        if (relation instanceof TableDef table && table.hasConstraint(member.text())) {
            return ObjectAddress.constraint(table, member.text());
        }
        throw errorAt(
                member,
                ErrorCode.UNDEFINED_OBJECT,
                "constraint \"" + member + "\" of " + relation.describe() + " does not exist");
    }
}
