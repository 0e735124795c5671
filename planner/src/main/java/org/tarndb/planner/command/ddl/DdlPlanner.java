package org.tarndb.planner.command.ddl;

import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.statement.AddEnumValue;
import org.tarndb.parser.ast.statement.AlterIndexBuild;
import org.tarndb.parser.ast.statement.AlterIndexOptions;
import org.tarndb.parser.ast.statement.AlterOwner;
import org.tarndb.parser.ast.statement.AlterSequence;
import org.tarndb.parser.ast.statement.AlterTable;
import org.tarndb.parser.ast.statement.AlterTableAction;
import org.tarndb.parser.ast.statement.AlterUser;
import org.tarndb.parser.ast.statement.Analyze;
import org.tarndb.parser.ast.statement.ChangePrivileges;
import org.tarndb.parser.ast.statement.Comment;
import org.tarndb.parser.ast.statement.CreateEnum;
import org.tarndb.parser.ast.statement.CreateExtension;
import org.tarndb.parser.ast.statement.CreateIndex;
import org.tarndb.parser.ast.statement.CreateSchema;
import org.tarndb.parser.ast.statement.CreateSequence;
import org.tarndb.parser.ast.statement.CreateTable;
import org.tarndb.parser.ast.statement.CreateUser;
import org.tarndb.parser.ast.statement.Drop;
import org.tarndb.parser.ast.statement.DropOwned;
import org.tarndb.parser.ast.statement.DropUser;
import org.tarndb.parser.ast.statement.ObjectType;
import org.tarndb.parser.ast.statement.ReassignOwned;
import org.tarndb.parser.ast.statement.Reindex;
import org.tarndb.parser.ast.statement.Rename;
import org.tarndb.parser.ast.statement.SetDatabase;
import org.tarndb.parser.ast.statement.Statement;
import org.tarndb.parser.ast.statement.Truncate;
import org.tarndb.planner.analyzer.NameResolver;
import org.tarndb.planner.analyzer.SettingValues;
import org.tarndb.planner.analyzer.StatementErrors;
import org.tarndb.planner.exec.statement.Command;
import org.tarndb.planner.exec.statement.CommandPlan;
import org.tarndb.planner.exec.statement.SessionControl;
import org.tarndb.storage.catalog.Authorizer;
import org.tarndb.storage.catalog.DatabaseProperty;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.txn.indexbuild.BuildKind;
import org.tarndb.txn.indexbuild.BuildSettings;
import org.tarndb.txn.indexbuild.IndexBuild;

/** Planner for DDL statements. The plans resolve names when they run. Stateless and thread-safe. */
public final class DdlPlanner {
    /**
     * Extensions that CREATE EXTENSION accepts without effect. Their UUID functions are built in, and old dumps list
     * plpgsql.
     */
    private static final Set<String> IGNORED_EXTENSIONS = Set.of("uuid-ossp", "pgcrypto", "plpgsql");

    private DdlPlanner() {}

    /** Plans a DDL statement that contains no query. Returns null for any other statement. */
    public static @Nullable CommandPlan plan(Statement statement) {
        if (statement instanceof CreateTable node) {
            return command("CREATE TABLE", ddl -> TableCommands.create(ddl, node));
        }
        if (statement instanceof AlterTable node) {
            return alterTable(node);
        }
        if (statement instanceof Truncate node) {
            return command("TRUNCATE TABLE", ddl -> TableCommands.truncate(ddl, node));
        }
        if (statement instanceof CreateSequence node) {
            return command("CREATE SEQUENCE", ddl -> SequenceCommands.create(ddl, node));
        }
        if (statement instanceof CreateEnum node) {
            return command("CREATE TYPE", ddl -> EnumCommands.create(ddl, node));
        }
        if (statement instanceof AddEnumValue node) {
            return command("ALTER TYPE", ddl -> EnumCommands.addValue(ddl, node));
        }
        if (statement instanceof AlterSequence node) {
            return command("ALTER SEQUENCE", ddl -> SequenceCommands.alter(ddl, node));
        }
        if (statement instanceof CreateSchema node) {
            return command("CREATE SCHEMA", ddl -> ObjectCommands.createSchema(ddl, node));
        }
        if (statement instanceof Drop node) {
            return drop(node);
        }
        if (statement instanceof Rename node) {
            return command("ALTER " + node.type(), ddl -> ObjectCommands.rename(ddl, node));
        }
        if (statement instanceof Comment node) {
            return command("COMMENT", ddl -> ObjectCommands.comment(ddl, node));
        }
        if (statement instanceof CreateExtension node) {
            return createExtension(node);
        }
        if (statement instanceof Analyze node) {
            return analyze(node);
        }
        return statement instanceof SetDatabase node ? setDatabase(node) : planIndexCommand(statement);
    }

    private static @Nullable CommandPlan planIndexCommand(Statement statement) {
        if (statement instanceof CreateIndex node) {
            return CreateIndexPlan.of(node);
        }
        if (statement instanceof AlterIndexBuild node) {
            return alterIndexBuild(node);
        }
        if (statement instanceof AlterIndexOptions node) {
            return alterIndexOptions(node);
        }
        return statement instanceof Reindex node ? ReindexPlan.of(node) : planAccessCommand(statement);
    }

    private static @Nullable CommandPlan planAccessCommand(Statement statement) {
        if (statement instanceof CreateUser node) {
            return command("CREATE ROLE", ddl -> UserCommands.create(ddl, node));
        }
        if (statement instanceof AlterUser node) {
            return command("ALTER ROLE", ddl -> UserCommands.alter(ddl, node));
        }
        if (statement instanceof DropUser node) {
            return command("DROP ROLE", ddl -> UserCommands.drop(ddl, node));
        }
        if (statement instanceof AlterOwner node) {
            return command("ALTER " + node.type(), ddl -> OwnerCommands.alter(ddl, node));
        }
        if (statement instanceof ReassignOwned node) {
            return command("REASSIGN OWNED", ddl -> OwnerCommands.reassign(ddl, node));
        }
        if (statement instanceof DropOwned node) {
            return command("DROP OWNED", ddl -> OwnerCommands.drop(ddl, node));
        }
        return statement instanceof ChangePrivileges node
                ? command(node.revoke() ? "REVOKE" : "GRANT", ddl -> new GrantExecutor(ddl, node).run())
                : null;
    }

    static CommandPlan command(String name, Consumer<DdlContext> body) {
        return Command.of(name, session -> DdlContext.run(session, body));
    }

    private static CommandPlan createExtension(CreateExtension node) {
        if (!IGNORED_EXTENSIONS.contains(node.name().text())) {
            throw StatementErrors.unsupported("extension \"" + node.name() + "\"", node.name());
        }
        return Command.of("CREATE EXTENSION", session -> {});
    }

    /** Plans VACUUM, which compacts the user's tables, or ANALYZE, which only validates names. */
    private static CommandPlan analyze(Analyze node) {
        return Command.of(node.vacuum() ? "VACUUM" : "ANALYZE", session -> {
            Set<Long> ids = new HashSet<>();
            for (Analyze.Target target : node.targets()) {
                SchemaObject table = DdlContext.names(session).requireRelation(target.table());
                target.columns().forEach(column -> NameResolver.requireColumn(table, column));
                ids.add(table.id());
            }
            if (node.vacuum()) {
                Authorizer user = session.authorizer();
                session.database().dump();
                session.database()
                        .compact(
                                table -> (ids.isEmpty() || ids.contains(table.id()))
                                        && user.owns(ObjectAddress.table(table.id())),
                                session.cancellation());
            }
        });
    }

    /** Sets a persistent database property as part of the transaction. */
    private static CommandPlan setDatabase(SetDatabase node) {
        return command("SET DATABASE", ddl -> {
            DatabaseProperty property = DatabaseProperty.forName(node.name().text());
            String value = SettingValues.of(node.name().text(), node.value());
            if (value != null && property == DatabaseProperty.ARCHIVE) {
                value = ddl.session()
                        .database()
                        .backups()
                        .authorizeArchive(value, ddl.schema().latestCatalog(), ddl.session().context().externalAccess(), ddl.session().cancellation());
            } else if (value != null && property == DatabaseProperty.ARCHIVE_OBJECT_STORE) {
                ddl.session().database().externalAccess().objectStore(value); // Rejects an undefined name.
            }
            ddl.schema().setProperty(property, value);
        });
    }

    /** Dropping a single index cancels its build at once. Otherwise, a running build is canceled at commit. */
    private static CommandPlan drop(Drop node) {
        return Command.of("DROP " + node.type(), session -> {
            IndexBuild build = node.type() == ObjectType.INDEX && node.names().size() == 1
                    ? session.database()
                            .builds()
                            .find(DdlContext.names(session)
                                    .resolveIndex(node.names().get(0)))
                    : null;
            if (build == null || build.kind() != BuildKind.INDEX || !cancel(build, "DROP INDEX", session)) {
                DdlContext.run(session, ddl -> ObjectCommands.drop(ddl, node));
            }
        });
    }

    private static boolean cancel(IndexBuild build, String statement, SessionControl session) {
        session.requireWritable(statement);
        return session.autoCommits() && OnlineBuilds.cancel(build, statement, session);
    }

    /** Pauses, resumes or cancels a running build. */
    private static CommandPlan alterIndexBuild(AlterIndexBuild node) {
        return Command.of("ALTER INDEX", session -> {
            session.requireWritable("ALTER INDEX ... BUILD");
            IndexBuild build = OnlineBuilds.require(session, node.name());
            switch (node.action()) {
                case PAUSE -> build.alter(settings -> settings.withPaused(true), session.cancellation());
                case RESUME -> build.alter(settings -> settings.withPaused(false), session.cancellation());
                case CANCEL -> OnlineBuilds.cancelOrThrow(build, "ALTER INDEX ... CANCEL BUILD", session);
            }
        });
    }

    /** Changes the settings of a running build. */
    private static CommandPlan alterIndexOptions(AlterIndexOptions node) {
        return Command.of("ALTER INDEX", session -> {
            session.requireWritable("ALTER INDEX");
            UnaryOperator<BuildSettings> change = IndexOptions.parseChanges(node.options());
            OnlineBuilds.require(session, node.name()).alter(change, session.cancellation());
        });
    }

    private static CommandPlan alterTable(AlterTable node) {
        for (AlterTableAction action : node.actions()) {
            if (action instanceof AlterTableAction.AddConstraint add && add.online() != null) {
                if (node.actions().size() > 1) {
                    throw StatementErrors.unsupported("combining ONLINE with other actions", add.online());
                }
                return AddConstraintOnlinePlan.of(node, add, add.online());
            }
        }
        return Command.of("ALTER " + node.type(), session -> {
            IndexBuild build = droppedConstraintBuild(node, session);
            if (build == null || !cancel(build, "DROP CONSTRAINT", session)) {
                DdlContext.run(session, ddl -> AlterTableExecutor.execute(ddl, node));
            }
        });
    }

    /** If the statement only drops a constraint that is being added online, returns that build. */
    private static @Nullable IndexBuild droppedConstraintBuild(AlterTable node, SessionControl session) {
        if (node.actions().size() > 1
                || !(node.actions().get(0) instanceof AlterTableAction.DropConstraint drop)
                || !(DdlContext.names(session).find(node.table()) instanceof TableDef table)) {
            return null;
        }
        IndexBuild build = session.database()
                .builds()
                .find(new ObjectName(table.name().schema(), drop.name().text()));
        return build != null
                        && build.index().tableId() == table.id()
                        && (build.kind() == BuildKind.UNIQUE_CONSTRAINT || build.kind() == BuildKind.FOREIGN_KEY)
                ? build
                : null;
    }
}
