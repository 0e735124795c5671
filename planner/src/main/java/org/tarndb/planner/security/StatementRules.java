package org.tarndb.planner.security;

import java.util.LinkedHashSet;
import java.util.Set;
import java.util.stream.Stream;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.statement.AlterJob;
import org.tarndb.parser.ast.statement.AlterTable;
import org.tarndb.parser.ast.statement.AlterTableAction;
import org.tarndb.parser.ast.statement.Copy;
import org.tarndb.parser.ast.statement.CreateIndex;
import org.tarndb.parser.ast.statement.CreateTrigger;
import org.tarndb.parser.ast.statement.Drop;
import org.tarndb.parser.ast.statement.DropBehavior;
import org.tarndb.parser.ast.statement.ObjectType;
import org.tarndb.parser.ast.statement.Refresh;
import org.tarndb.parser.ast.statement.Reindex;
import org.tarndb.parser.ast.statement.ReindexAll;
import org.tarndb.parser.ast.statement.Rename;
import org.tarndb.parser.ast.statement.ShowCatalog;
import org.tarndb.parser.ast.statement.TableConstraint;
import org.tarndb.parser.ast.statement.Truncate;
import org.tarndb.planner.analyzer.NameResolver;
import org.tarndb.planner.analyzer.Routines;
import org.tarndb.planner.collect.Lists;
import org.tarndb.storage.catalog.Authorizer;
import org.tarndb.storage.catalog.CollationDef;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.Namespace;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.PredefinedRole;
import org.tarndb.storage.catalog.Privilege;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.type.Collation;
import org.tarndb.txn.Database;
import org.tarndb.txn.job.Job;

/**
 * The authorization rules of DDL and utility statements. Each throws INSUFFICIENT_PRIVILEGE if it denies a statement.
 *
 * <p>A rule passes if a name does not exist, so that the statement reports the usual error. The caller must therefore
 * apply it to every catalog in which the statement resolves names.
 *
 * @param user the current privileges, which may be newer than the catalog of {@code names}
 */
public record StatementRules(Authorizer user, NameResolver names, Database database) {
    private Stream<SchemaObject> find(QualifiedName name) {
        return Stream.ofNullable(names.find(name));
    }

    /** Returns the objects whose owner controls a name. An index, a key or a running build belongs to its table. */
    private Stream<SchemaObject> find(ObjectType type, QualifiedName name) {
        if (type == ObjectType.FUNCTION
                || type == ObjectType.AGGREGATE
                || type == ObjectType.PROCEDURE
                || type == ObjectType.ROUTINE) {
            return Stream.ofNullable(Routines.find(names, type, name));
        }
        if (type == ObjectType.COLLATION) {
            return Stream.ofNullable(names.findCollation(name))
                    .filter(Collation::isUserDefined)
                    .map(CollationDef::new);
        }
        if (type == ObjectType.STATISTICS) {
            return Stream.ofNullable(names.find(Namespace.STATISTICS, name));
        }
        if (type == ObjectType.OPERATOR) {
            return Stream.ofNullable(Routines.findOperator(names, name));
        }
        if (type == ObjectType.EXTENSION) {
            return Stream.ofNullable(names.catalog().extension(name.last().text()));
        }
        if (type != ObjectType.INDEX && names.find(name) != null) {
            return find(name);
        }
        ObjectName resolved = names.resolveIndex(name);
        requireControlOfJob(resolved);
        IndexDef index = names.catalog().index(resolved);
        return Stream.concat(
                Stream.ofNullable(index == null ? null : names.catalog().table(index.tableId())),
                Stream.ofNullable(names.catalog().tableOfConstraint(resolved)));
    }

    public void requireOwner(ObjectType type, QualifiedName name) {
        if (type != ObjectType.SCHEMA) {
            find(type, name).forEach(user::requireOwner);
        } else if (names.catalog().hasSchema(name.last().text())) {
            user.requireOwner(ObjectAddress.schema(name.last().text()));
        }
    }

    private void requireCreateBeside(SchemaObject object) {
        user.requireOnSchema(object.name().schema(), Privilege.CREATE);
    }

    public void copy(Copy node) {
        if (node.file() != null) {
            user.requireAdministrator("COPY to or from a file");
        }
    }

    public void show(ShowCatalog node) {
        if (node.name() != null) {
            find(node.name()).map(ObjectAddress::of).forEach(user::requireVisible);
        } else if (node.kind() != ShowCatalog.Kind.SHOW_TABLES && node.kind() != ShowCatalog.Kind.SHOW_INDEXES) {
            user.requireAdministrator("run " + node.kind().sql());
        }
    }

    public void alterTable(AlterTable node) {
        requireOwner(node.type(), node.table());
        for (AlterTableAction action : node.actions()) {
            if (action instanceof AlterTableAction.AddConstraint add) {
                requireReferences(add.constraint());
            } else if (action instanceof AlterTableAction.AddColumn add) {
                add.column().constraints().forEach(this::requireReferences);
            }
        }
    }

    private void requireReferences(TableConstraint constraint) {
        if (constraint instanceof TableConstraint.ForeignKey key) {
            find(key.table())
                    .forEach(table ->
                            user.requireReferences(table, Lists.map(key.referencedColumns(), Identifier::text)));
        }
    }

    public void createTrigger(CreateTrigger node) {
        Stream.concat(
                        find(node.table())
                                .flatMap(table -> node.forEachRow() ? withPartitions(table) : Stream.of(table)),
                        Stream.ofNullable(node.referenced()).flatMap(this::find))
                .filter(object -> object.kind().hasRows())
                .forEach(table -> user.require(table, Privilege.TRIGGER));
    }

    private Stream<? extends SchemaObject> withPartitions(SchemaObject relation) {
        return relation instanceof TableDef table
                ? names.catalog().withPartitions(table).stream()
                : Stream.of(relation);
    }

    public void truncate(Truncate node) {
        Set<SchemaObject> tables = new LinkedHashSet<>();
        for (SchemaObject table : node.tables().stream().flatMap(this::find).toList()) {
            if (node.behavior() == DropBehavior.CASCADE) {
                ErrorRedaction.addWithReferencing(table, names.catalog(), tables);
            }
            tables.add(table);
        }
        tables.forEach(table -> user.require(table, Privilege.TRUNCATE));
        if (node.restartIdentity()) {
            tables.stream()
                    .flatMap(this::withPartitions)
                    .forEach(table -> names.catalog().sequencesOf(table).forEach(user::requireOwner));
        }
    }

    public void createIndex(CreateIndex node) {
        requireOwner(ObjectType.TABLE, node.table());
        find(node.table()).forEach(table -> {
            requireCreateBeside(table);
            // IF NOT EXISTS would wait for a running build and report its error.
            if (node.ifNotExists() && node.name() != null) {
                requireControlOfJob(
                        new ObjectName(table.name().schema(), node.name().last().text()));
            }
        });
    }

    private void requireControlOfJob(ObjectName name) {
        Job build = database.jobs().find(name);
        if (build != null && !build.kind().isControlledBy(user, build.tableId())) {
            user.requireOwner(user.catalog().addressOfTable(build.tableId()));
        }
    }

    /** Requires ownership of the table or MAINTAIN. The statement checks the kind of the job once it has found it. */
    public void alterJob(AlterJob node) {
        if (Stream.concat(find(node.name()), find(ObjectType.INDEX, node.name()))
                .noneMatch(table -> user.has(table, Privilege.MAINTAIN))) {
            requireOwner(ObjectType.INDEX, node.name());
        }
    }

    public void reindex(Reindex node) {
        find(ObjectType.valueOf(node.target().name()), node.name())
                .forEach(table -> user.require(table, Privilege.MAINTAIN));
    }

    public void reindexAll(ReindexAll node) {
        Identifier schema = node.schema();
        if (!user.inherits(PredefinedRole.MAINTAIN.id())) {
            user.requireOwner(schema == null ? ObjectAddress.DATABASE : ObjectAddress.schema(schema.text()));
        }
    }

    public void refresh(Refresh node) {
        find(node.name()).forEach(view -> user.require(view, Privilege.MAINTAIN));
    }

    public void rename(Rename node) {
        requireOwner(node.type(), node.name());
        if (node.type() == ObjectType.SCHEMA) {
            user.require(ObjectAddress.DATABASE, Privilege.CREATE);
        } else if (node.setSchema()) {
            user.requireOnSchema(node.target().text(), Privilege.CREATE);
        } else {
            find(node.type(), node.name()).forEach(this::requireCreateBeside);
            if (names.find(node.name()) instanceof TableDef table
                    && names.catalog().publications().values().stream()
                            .anyMatch(publication -> publication.isParent()
                                    && publication.tableIds().contains(table.id()))) {
                user.requireAdministrator("rename a table in a publication of several tables");
            }
        }
    }

    /** Lets the owner of a schema drop any object in it, as PostgreSQL does. */
    public void drop(Drop node) {
        for (QualifiedName name : node.names()) {
            if (node.type() == ObjectType.SCHEMA) {
                requireOwner(ObjectType.SCHEMA, name);
            } else {
                find(node.type(), name)
                        .filter(object ->
                                !user.owns(ObjectAddress.schema(object.name().schema())))
                        .forEach(user::requireOwner);
            }
        }
    }
}
