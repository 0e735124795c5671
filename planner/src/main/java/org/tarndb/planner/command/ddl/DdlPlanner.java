package org.tarndb.planner.command.ddl;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.statement.AlterIndexBuild;
import org.tarndb.parser.ast.statement.AlterIndexOptions;
import org.tarndb.parser.ast.statement.AlterTable;
import org.tarndb.parser.ast.statement.AlterTableAction;
import org.tarndb.parser.ast.statement.AlterTableAction.DropConstraint;
import org.tarndb.parser.ast.statement.AlterTableAction.SetOptions;
import org.tarndb.parser.ast.statement.CreateIndex;
import org.tarndb.parser.ast.statement.CreateSchema;
import org.tarndb.parser.ast.statement.CreateTable;
import org.tarndb.parser.ast.statement.DropBehavior;
import org.tarndb.parser.ast.statement.DropIndex;
import org.tarndb.parser.ast.statement.DropSchema;
import org.tarndb.parser.ast.statement.DropTable;
import org.tarndb.parser.ast.statement.Reindex;
import org.tarndb.parser.ast.statement.RenameIndex;
import org.tarndb.parser.ast.statement.SetDatabase;
import org.tarndb.parser.ast.statement.Statement;
import org.tarndb.parser.ast.statement.Truncate;
import org.tarndb.planner.analyzer.ObjectNames;
import org.tarndb.planner.analyzer.SettingValues;
import org.tarndb.planner.exec.statement.Command;
import org.tarndb.planner.exec.statement.CommandPlan;
import org.tarndb.planner.exec.statement.SessionControl;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.DatabaseProperty;
import org.tarndb.storage.catalog.ForeignKeyReference;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.TableName;
import org.tarndb.storage.catalog.TableOption;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.txn.StatementScope;
import org.tarndb.txn.ddl.TableAlteration;
import org.tarndb.txn.indexbuild.BuildKind;
import org.tarndb.txn.indexbuild.BuildSettings;
import org.tarndb.txn.indexbuild.IndexBuild;
import org.tarndb.txn.view.RowCursor;

/** Planner for DDL statements. The plans resolve names when they run. Stateless and thread-safe. */
public final class DdlPlanner {
    private static final int CANCELLATION_CHECK_INTERVAL = 1024;

    private DdlPlanner() {}

    /**
     * Plans a DDL statement other than CREATE TABLE AS.
     *
     * @param schema the schema for unqualified names
     * @return the plan, or null for any other kind of statement
     */
    public static @Nullable CommandPlan plan(Statement statement, String schema) {
        if (statement instanceof CreateTable node) {
            return createTable(node, schema);
        }
        if (statement instanceof DropTable node) {
            return dropTable(node, schema);
        }
        if (statement instanceof Truncate node) {
            return truncate(node, schema);
        }
        if (statement instanceof CreateIndex node) {
            return CreateIndexPlan.of(node, schema);
        }
        if (statement instanceof DropIndex node) {
            return dropIndex(node, schema);
        }
        if (statement instanceof AlterIndexBuild node) {
            return alterIndexBuild(node, schema);
        }
        if (statement instanceof AlterIndexOptions node) {
            return alterIndexOptions(node, schema);
        }
        if (statement instanceof CreateSchema node) {
            return createSchema(node);
        }
        if (statement instanceof DropSchema node) {
            return dropSchema(node);
        }
        if (statement instanceof SetDatabase node) {
            return setDatabase(node);
        }
        if (statement instanceof AlterTable node && node.action() instanceof AlterTableAction.SetOptions action) {
            return setTableOptions(node, action, schema);
        }
        if (statement instanceof Reindex node) {
            return ReindexPlan.of(node, schema);
        }
        if (statement instanceof RenameIndex node) {
            return renameIndex(node, schema);
        }
        if (statement instanceof AlterTable node
                && node.action() instanceof AlterTableAction.AddConstraint add
                && add.online() != null) {
            return AddConstraintOnlinePlan.of(node, add, add.online(), schema);
        }

        if (statement instanceof AlterTable node && node.action() instanceof AlterTableAction.DropConstraint drop) {
            return dropConstraint(node, drop, schema);
        }
        if (statement instanceof AlterTable node) {
            return alterTable(node, schema);
        }
        return null;
    }

    private static CommandPlan createTable(CreateTable node, String schema) {
        return Command.of("CREATE TABLE", session -> {
            TableName name = ObjectNames.resolve(node.name(), schema);
            session.write(scope -> {
                if (!TableSpecBuilder.skipIfExists(
                        name, node.ifNotExists(), scope.view().catalog())) {
                    scope.schema()
                            .createTable(new TableSpecBuilder(name, scope.view().catalog(), schema).build(node));
                }
            });
        });
    }

    /** Drops tables. CASCADE also drops the foreign keys that reference them. */
    private static CommandPlan dropTable(DropTable node, String schema) {
        return Command.transactional("DROP TABLE", scope -> {
            Catalog catalog = scope.view().catalog();
            List<TableDef> tables = new ArrayList<>();
            for (QualifiedName name : node.names()) {
                if (!node.ifExists() || catalog.table(ObjectNames.resolve(name, schema)) != null) {
                    tables.add(ObjectNames.require(name, schema, catalog));
                }
            }
            scope.schema().dropTables(tables, node.behavior() == DropBehavior.CASCADE);
        });
    }

    /**
     * Deletes the rows one by one, so that locking, rollback and online builds treat TRUNCATE like any other write.
     * Referential actions do not run.
     */
    private static CommandPlan truncate(Truncate node, String schema) {
        return Command.of("TRUNCATE TABLE", session -> {
            session.write(scope -> {
                Catalog catalog = scope.view().catalog();
                List<TableDef> tables = new ArrayList<>();
                for (QualifiedName name : node.tables()) {
                    tables.add(ObjectNames.require(name, schema, catalog));
                }
                requireUnreferenced(tables, catalog);
                tables.forEach(table -> deleteAll(table, scope, session.cancellation()));
            });
        });
    }

    /**
     * Rejects truncation if a table outside the list references one inside it, even if the referencing table is empty.
     */
    private static void requireUnreferenced(List<TableDef> tables, Catalog catalog) {
        for (TableDef table : tables) {
            for (ForeignKeyReference reference : catalog.referencesTo(table.id())) {
                if (reference.key().isEnforced()
                        && tables.stream()
                                .noneMatch(truncated ->
                                        truncated.id() == reference.table().id())) {
                    throw new TarnException(
                                    ErrorCode.DEPENDENT_OBJECTS,
                                    "cannot truncate a table referenced in a foreign key constraint")
                            .withDetail("Table \"" + reference.table().name() + "\" references \"" + table.name()
                                    + "\" through constraint \""
                                    + reference.key().name() + "\".")
                            .withHint("Truncate both tables in one statement, or use DELETE.");
                }
            }
        }
    }

    private static void deleteAll(TableDef table, StatementScope scope, Cancellation cancellation) {
        RowCursor rows = scope.view().table(table).scan(KeyRange.all(), false);
        for (int i = 1; rows.next(); i++) {
            scope.rows().truncate(table, rows.key(), rows.row());
            if (i % CANCELLATION_CHECK_INTERVAL == 0) {
                cancellation.throwIfCancelled();
            }
        }
    }

    private static CommandPlan createSchema(CreateSchema node) {
        return Command.of("CREATE SCHEMA", session -> {
            String name = node.name().text();
            session.write(scope -> {
                boolean exists =
                        scope.view().catalog().schemas().contains(name) || name.equals(Catalog.INFORMATION_SCHEMA);
                if (exists && !node.ifNotExists()) {
                    throw new TarnException(ErrorCode.DUPLICATE_OBJECT, "schema \"" + name + "\" already exists");
                }
                if (!exists) {
                    scope.schema().createSchema(name);
                }
            });
        });
    }

    /** Drops a schema. CASCADE also drops its tables. */
    private static CommandPlan dropSchema(DropSchema node) {
        return Command.of("DROP SCHEMA", session -> {
            String name = node.name().text();
            if (name.equals(Catalog.DEFAULT_SCHEMA) || name.equals(Catalog.INFORMATION_SCHEMA)) {
                throw new TarnException(
                        ErrorCode.OBJECT_IN_USE,
                        "cannot drop schema \"" + name + "\" because it is required by the database system");
            }
            session.write(scope -> {
                Catalog catalog = scope.view().catalog();
                if (node.ifExists() && !catalog.schemas().contains(name)) {
                    return;
                }
                ObjectNames.requireSchema(name, catalog);
                if (node.behavior() == DropBehavior.CASCADE) {
                    dropTables(name, scope);
                }
                scope.schema().dropSchema(name);
            });
        });
    }

    private static void dropTables(String schema, StatementScope scope) {
        List<TableDef> tables = scope.view().catalog().tables().stream()
                .filter(table -> table.name().schema().equals(schema))
                .toList();
        scope.schema().dropTables(tables, true);
    }

    /** Sets a persistent database property as part of the transaction. */
    private static CommandPlan setDatabase(SetDatabase node) {
        return Command.of("SET DATABASE", session -> {
            DatabaseProperty property = DatabaseProperty.forName(node.name().text());
            String value = SettingValues.of(node.name().text(), node.value());
            session.write(scope -> scope.schema().setProperty(property, value));
        });
    }

    /** Drops an index and cancels its running build, if any. Inside a transaction, the build is canceled at commit. */
    private static CommandPlan dropIndex(DropIndex node, String schema) {
        return Command.of("DROP INDEX", session -> {
            TableName name = ObjectNames.resolve(node.name(), schema);
            IndexBuild build = session.database().builds().find(name);
            if (build != null
                    && build.kind() == BuildKind.INDEX
                    && session.autoCommits()
                    && OnlineBuilds.cancel(build, "DROP INDEX", session)) {
                return;
            }
            session.write(scope -> {
                Catalog catalog = scope.view().catalog();
                if (catalog.index(name) == null) {
                    if (node.ifExists()) {
                        return;
                    }
                    throw ObjectNames.undefinedIndex(node.name(), schema, catalog);
                }
                scope.schema().dropIndex(name);
            });
        });
    }

    private static CommandPlan renameIndex(RenameIndex node, String schema) {
        return Command.of("ALTER INDEX", session -> {
            TableName name = ObjectNames.resolve(node.name(), schema);
            session.write(scope -> {
                if (scope.view().catalog().index(name) != null) {
                    scope.schema().renameIndex(name, node.newName().text());
                } else if (!node.ifExists()) {
                    throw ObjectNames.undefinedIndex(
                            node.name(), schema, scope.view().catalog());
                }
            });
        });
    }

    /** Pauses, resumes or cancels a running build. */
    private static CommandPlan alterIndexBuild(AlterIndexBuild node, String schema) {
        return Command.of("ALTER INDEX", session -> {
            session.requireWritable("ALTER INDEX ... BUILD");
            IndexBuild build = OnlineBuilds.require(session, node.name(), schema);
            switch (node.action()) {
                case PAUSE -> build.alter(settings -> settings.withPaused(true), session.cancellation());
                case RESUME -> build.alter(settings -> settings.withPaused(false), session.cancellation());
                case CANCEL -> OnlineBuilds.cancelOrThrow(build, "ALTER INDEX ... CANCEL BUILD", session);
            }
        });
    }

    /** Changes the settings of a running build. */
    private static CommandPlan alterIndexOptions(AlterIndexOptions node, String schema) {
        return Command.of("ALTER INDEX", session -> {
            session.requireWritable("ALTER INDEX ... SET");
            UnaryOperator<BuildSettings> change = IndexOptions.parseChanges(node.options());
            OnlineBuilds.require(session, node.name(), schema).alter(change, session.cancellation());
        });
    }

    private static CommandPlan alterTable(AlterTable node, String schema) {
        return Command.of("ALTER TABLE", session -> {
            session.write(scope -> {
                Catalog catalog = scope.view().catalog();
                if (!node.ifExists() || catalog.table(ObjectNames.resolve(node.table(), schema)) != null) {
                    new AlterTableExecutor(
                                    scope,
                                    session.context(),
                                    ObjectNames.require(node.table(), schema, catalog),
                                    schema)
                            .run(node.action());
                }
            });
        });
    }

    private static CommandPlan setTableOptions(AlterTable node, SetOptions action, String schema) {
        return Command.of("ALTER TABLE", session -> {
            Map<TableOption, @Nullable String> options = TableSpecBuilder.parseOptions(action.options());
            session.write(scope -> {
                Catalog catalog = scope.view().catalog();
                if (!node.ifExists() || catalog.table(ObjectNames.resolve(node.table(), schema)) != null) {
                    scope.schema().setTableOptions(ObjectNames.require(node.table(), schema, catalog), options);
                }
            });
        });
    }

    /** Drops a constraint. If the constraint is being added online, cancels its build. */
    private static CommandPlan dropConstraint(AlterTable node, DropConstraint action, String schema) {
        return Command.of("ALTER TABLE", session -> {
            IndexBuild build = findConstraintBuild(node, action, schema, session);
            if (build != null && session.autoCommits() && OnlineBuilds.cancel(build, "DROP CONSTRAINT", session)) {
                return;
            }
            session.write(scope -> {
                Catalog catalog = scope.view().catalog();
                if (node.ifExists() && catalog.table(ObjectNames.resolve(node.table(), schema)) == null) {
                    return;
                }
                TableDef table = ObjectNames.require(node.table(), schema, catalog);
                String name = action.name().text();
                if (action.ifExists() && !isConstraintOf(table, name, catalog)) {
                    return;
                }
                boolean cascade = action.behavior() == DropBehavior.CASCADE;
                if (table.hasPrimaryKey() && table.primaryKeyName().equals(name)) {
                    dropPrimaryKey(scope, table, cascade);
                } else {
                    scope.schema().dropConstraint(table, name, cascade);
                }
            });
        });
    }

    /** Returns the online build that is adding the constraint, or null if there is none. */
    private static @Nullable IndexBuild findConstraintBuild(
            AlterTable node, DropConstraint action, String schema, SessionControl session) {
        TableName table = ObjectNames.resolve(node.table(), schema);
        TableDef confirmedTable = session.database().confirmed().catalog().table(table);
        IndexBuild build = session.database()
                .builds()
                .find(new TableName(table.schema(), action.name().text()));
        return confirmedTable != null
                        && build != null
                        && build.index().tableId() == confirmedTable.id()
                        && (build.kind() == BuildKind.UNIQUE_CONSTRAINT || build.kind() == BuildKind.FOREIGN_KEY)
                ? build
                : null;
    }

    /** Drops the primary key. The table is rewritten with generated row IDs as keys. */
    private static void dropPrimaryKey(StatementScope scope, TableDef table, boolean cascade) {
        if (cascade) {
            for (ForeignKeyReference reference : scope.view().catalog().referencesTo(table.id())) {
                if (reference.key().referencesPrimaryKey()) {
                    scope.schema()
                            .dropConstraint(reference.table(), reference.key().name(), false);
                }
            }
        }
        scope.schema().alterTable(table, new TableAlteration.ChangePrimaryKey(List.of(), table.primaryKeyName()));
    }

    private static boolean isConstraintOf(TableDef table, String name, Catalog catalog) {
        return catalog.tableOfConstraint(new TableName(table.name().schema(), name)) == table;
    }
}
