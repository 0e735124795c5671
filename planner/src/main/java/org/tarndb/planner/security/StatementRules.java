package org.tarndb.planner.security;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.query.Query;
import org.tarndb.parser.ast.statement.AddEnumValue;
import org.tarndb.parser.ast.statement.AlterIndexBuild;
import org.tarndb.parser.ast.statement.AlterIndexOptions;
import org.tarndb.parser.ast.statement.AlterOwner;
import org.tarndb.parser.ast.statement.AlterPublication;
import org.tarndb.parser.ast.statement.AlterSequence;
import org.tarndb.parser.ast.statement.AlterTable;
import org.tarndb.parser.ast.statement.AlterTableAction;
import org.tarndb.parser.ast.statement.AlterUser;
import org.tarndb.parser.ast.statement.Analyze;
import org.tarndb.parser.ast.statement.Backup;
import org.tarndb.parser.ast.statement.ChangePrivileges;
import org.tarndb.parser.ast.statement.CheckTable;
import org.tarndb.parser.ast.statement.Checkpoint;
import org.tarndb.parser.ast.statement.Comment;
import org.tarndb.parser.ast.statement.Commit;
import org.tarndb.parser.ast.statement.Copy;
import org.tarndb.parser.ast.statement.CreateEnum;
import org.tarndb.parser.ast.statement.CreateExtension;
import org.tarndb.parser.ast.statement.CreateIndex;
import org.tarndb.parser.ast.statement.CreatePublication;
import org.tarndb.parser.ast.statement.CreateSchema;
import org.tarndb.parser.ast.statement.CreateSequence;
import org.tarndb.parser.ast.statement.CreateTable;
import org.tarndb.parser.ast.statement.CreateTableAs;
import org.tarndb.parser.ast.statement.CreateTag;
import org.tarndb.parser.ast.statement.CreateUser;
import org.tarndb.parser.ast.statement.CreateView;
import org.tarndb.parser.ast.statement.Delete;
import org.tarndb.parser.ast.statement.DoBlock;
import org.tarndb.parser.ast.statement.Drop;
import org.tarndb.parser.ast.statement.DropBehavior;
import org.tarndb.parser.ast.statement.DropOwned;
import org.tarndb.parser.ast.statement.DropPublication;
import org.tarndb.parser.ast.statement.DropTag;
import org.tarndb.parser.ast.statement.DropUser;
import org.tarndb.parser.ast.statement.ExpireSnapshots;
import org.tarndb.parser.ast.statement.Explain;
import org.tarndb.parser.ast.statement.Insert;
import org.tarndb.parser.ast.statement.LockTables;
import org.tarndb.parser.ast.statement.Merge;
import org.tarndb.parser.ast.statement.ObjectType;
import org.tarndb.parser.ast.statement.PublishTables;
import org.tarndb.parser.ast.statement.ReassignOwned;
import org.tarndb.parser.ast.statement.Reindex;
import org.tarndb.parser.ast.statement.ReleaseSavepoint;
import org.tarndb.parser.ast.statement.Rename;
import org.tarndb.parser.ast.statement.RenameEnumValue;
import org.tarndb.parser.ast.statement.Rollback;
import org.tarndb.parser.ast.statement.Savepoint;
import org.tarndb.parser.ast.statement.SessionStatement;
import org.tarndb.parser.ast.statement.SetConstraints;
import org.tarndb.parser.ast.statement.SetDatabase;
import org.tarndb.parser.ast.statement.SetSchema;
import org.tarndb.parser.ast.statement.SetTransaction;
import org.tarndb.parser.ast.statement.SetVariable;
import org.tarndb.parser.ast.statement.ShowCatalog;
import org.tarndb.parser.ast.statement.ShowSnapshots;
import org.tarndb.parser.ast.statement.ShowVariable;
import org.tarndb.parser.ast.statement.Shutdown;
import org.tarndb.parser.ast.statement.StartTransaction;
import org.tarndb.parser.ast.statement.Statement;
import org.tarndb.parser.ast.statement.TableConstraint;
import org.tarndb.parser.ast.statement.Truncate;
import org.tarndb.parser.ast.statement.Update;
import org.tarndb.parser.ast.statement.WithStatement;
import org.tarndb.planner.analyzer.NameResolver;
import org.tarndb.storage.catalog.Authorizer;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.Privilege;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.SequenceDef;
import org.tarndb.txn.Database;
import org.tarndb.txn.indexbuild.IndexBuild;

/**
 * The authorization rule for each kind of statement. Only administrators may run a statement that has no rule.
 *
 * <p>A rule passes if a name does not exist, so that the statement reports the usual error. The caller must therefore
 * apply it to every catalog in which the statement resolves names.
 *
 * @param user the current privileges, which may be newer than the catalog of {@code names}
 */
public record StatementRules(Authorizer user, NameResolver names, Database database) {
    private static final Map<Class<?>, BiConsumer<StatementRules, Statement>> RULES = new HashMap<>();

    static {
        // These affect only the session, or nothing.
        allow(StartTransaction.class, Commit.class, Rollback.class, Savepoint.class, ReleaseSavepoint.class);
        allow(SetTransaction.class, SetConstraints.class, SetSchema.class, SetVariable.class, ShowVariable.class);
        allow(Analyze.class, CreateExtension.class);
        // Each statement of the block is checked when it runs.
        allow(DoBlock.class);
        // The statement that this one prepares or opens is checked when it runs.
        allow(SessionStatement.class);
        // The plans of these carry their RequiredPrivileges.
        allow(Query.class, Insert.class, Update.class, Delete.class, Merge.class, WithStatement.class);
        // These check the schema, and any referenced table, when they resolve it.
        allow(CreateTable.class, CreateTableAs.class, CreateView.class, CreateSequence.class, CreateEnum.class);
        // The executors of these check each object as they reach it.
        allow(ChangePrivileges.class, AlterUser.class, DropOwned.class, LockTables.class);

        restrict("manage users", CreateUser.class, DropUser.class, ReassignOwned.class);
        restrict("administer the database", SetDatabase.class, Checkpoint.class, Backup.class, Shutdown.class);
        restrict("manage publications", CreatePublication.class, AlterPublication.class, DropPublication.class);
        restrict(
                "access table snapshots",
                PublishTables.class,
                ShowSnapshots.class,
                ExpireSnapshots.class,
                CreateTag.class,
                DropTag.class);

        define(Explain.class, (rules, node) -> rules.check(node.statement()));

        define(Copy.class, StatementRules::copy);
        define(ShowCatalog.class, StatementRules::show);
        define(CheckTable.class, (rules, node) -> rules.requireOwner(ObjectType.TABLE, node.table()));
        define(CreateSchema.class, (rules, node) -> rules.user.require(ObjectAddress.DATABASE, Privilege.CREATE));
        define(AlterTable.class, StatementRules::alterTable);
        define(Truncate.class, StatementRules::truncate);
        define(CreateIndex.class, StatementRules::createIndex);
        define(Reindex.class, StatementRules::reindex);
        define(AlterIndexBuild.class, (rules, node) -> rules.requireOwner(ObjectType.INDEX, node.name()));
        define(AlterIndexOptions.class, (rules, node) -> rules.requireOwner(ObjectType.INDEX, node.name()));
        define(AlterSequence.class, (rules, node) -> rules.requireOwner(ObjectType.SEQUENCE, node.name()));
        define(AddEnumValue.class, (rules, node) -> rules.requireOwner(ObjectType.TYPE, node.name()));
        define(RenameEnumValue.class, (rules, node) -> rules.requireOwner(ObjectType.TYPE, node.name()));
        define(AlterOwner.class, (rules, node) -> rules.requireOwner(node.type(), node.name()));
        define(Comment.class, (rules, node) -> rules.requireOwner(node.type(), node.name()));
        define(Rename.class, StatementRules::rename);
        define(Drop.class, StatementRules::drop);
    }

    private static void allow(Class<?>... kinds) {
        Stream.of(kinds).forEach(kind -> define(kind, (rules, node) -> {}));
    }

    private static void restrict(String action, Class<?>... kinds) {
        Stream.of(kinds).forEach(kind -> define(kind, (rules, node) -> rules.user.requireAdministrator(action)));
    }

    private static <T> void define(Class<T> kind, BiConsumer<StatementRules, T> rule) {
        RULES.put(kind, (rules, node) -> rule.accept(rules, kind.cast(node)));
    }

    static Set<Class<?>> kinds() {
        return Set.copyOf(RULES.keySet());
    }

    static Class<?> kindOf(Statement statement) {
        return statement instanceof Query ? Query.class : statement.getClass();
    }

    /** Throws INSUFFICIENT_PRIVILEGE if the user may not run a statement. */
    public void check(Statement statement) {
        RULES.getOrDefault(kindOf(statement), (rules, node) -> rules.user.requireAdministrator("run this statement"))
                .accept(this, statement);
    }

    private Stream<SchemaObject> find(QualifiedName name) {
        return Stream.ofNullable(names.find(name));
    }

    /** Returns the objects whose owner controls a name. An index, a key or a running build belongs to its table. */
    private Stream<SchemaObject> find(ObjectType type, QualifiedName name) {
        if (type != ObjectType.INDEX && names.find(name) != null) {
            return find(name);
        }
        ObjectName resolved = names.resolveIndex(name);
        requireOwnerOfBuild(resolved);
        IndexDef index = names.catalog().index(resolved);
        return Stream.concat(
                Stream.ofNullable(index == null ? null : names.catalog().table(index.tableId())),
                Stream.ofNullable(names.catalog().tableOfConstraint(resolved)));
    }

    private void requireOwner(ObjectType type, QualifiedName name) {
        if (type != ObjectType.SCHEMA) {
            find(type, name).forEach(user::requireOwner);
        } else if (names.catalog().schemas().contains(name.last().text())) {
            user.requireOwner(ObjectAddress.schema(name.last().text()));
        }
    }

    private void requireCreateBeside(SchemaObject object) {
        user.requireOnSchema(object.name().schema(), Privilege.CREATE);
    }

    private void copy(Copy node) {
        if (node.file() != null) {
            user.requireAdministrator("COPY to or from a file");
        }
    }

    private void show(ShowCatalog node) {
        if (node.name() != null) {
            find(node.name()).map(ObjectAddress::of).forEach(user::requireVisible);
        } else if (node.kind() != ShowCatalog.Kind.SHOW_TABLES && node.kind() != ShowCatalog.Kind.SHOW_INDEXES) {
            user.requireAdministrator("run " + node.kind().sql());
        }
    }

    private void alterTable(AlterTable node) {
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
            find(key.table()).forEach(table -> user.require(table, Privilege.REFERENCES));
        }
    }

    private void truncate(Truncate node) {
        Set<SchemaObject> tables = new LinkedHashSet<>();
        for (SchemaObject table : node.tables().stream().flatMap(this::find).toList()) {
            if (node.behavior() == DropBehavior.CASCADE) {
                ErrorRedaction.addWithReferencing(table, names.catalog(), tables);
            }
            tables.add(table);
        }
        tables.forEach(table -> user.require(table, Privilege.TRUNCATE));
        for (SequenceDef sequence : names.catalog().objects(SequenceDef.class)) {
            if (node.restartIdentity()
                    && sequence.owner() != null
                    && tables.contains(names.catalog().table(sequence.owner().id()))) {
                user.requireOwner(sequence);
            }
        }
    }

    private void createIndex(CreateIndex node) {
        requireOwner(ObjectType.TABLE, node.table());
        find(node.table()).forEach(table -> {
            requireCreateBeside(table);
            // IF NOT EXISTS would wait for a running build and report its error.
            if (node.ifNotExists() && node.name() != null) {
                requireOwnerOfBuild(
                        new ObjectName(table.name().schema(), node.name().last().text()));
            }
        });
    }

    private void requireOwnerOfBuild(ObjectName name) {
        IndexBuild build = database.builds().find(name);
        if (build != null) {
            user.requireOwner(ObjectAddress.table(build.index().tableId()));
        }
    }

    private void reindex(Reindex node) {
        find(ObjectType.valueOf(node.target().name()), node.name())
                .forEach(table -> user.require(table, Privilege.MAINTAIN));
    }

    private void rename(Rename node) {
        requireOwner(node.type(), node.name());
        if (node.type() == ObjectType.SCHEMA) {
            user.require(ObjectAddress.DATABASE, Privilege.CREATE);
        } else if (node.setSchema()) {
            user.requireOnSchema(node.target().text(), Privilege.CREATE);
        } else {
            find(node.type(), node.name()).forEach(this::requireCreateBeside);
        }
    }

    /** Lets the owner of a schema drop any object in it, as PostgreSQL does. */
    private void drop(Drop node) {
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
