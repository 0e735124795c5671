package org.tarndb.planner.command.ddl;

import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.statement.AlterJob;
import org.tarndb.parser.ast.statement.AlterTable;
import org.tarndb.parser.ast.statement.AlterTableAction;
import org.tarndb.parser.ast.statement.Analyze;
import org.tarndb.parser.ast.statement.CreateExtension;
import org.tarndb.parser.ast.statement.Drop;
import org.tarndb.parser.ast.statement.ObjectType;
import org.tarndb.parser.ast.statement.SetDatabase;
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
import org.tarndb.txn.job.Job;
import org.tarndb.txn.job.JobKind;
import org.tarndb.txn.job.JobSettings;

/** Planner for DDL statements. The plans resolve names when they run. Stateless and thread-safe. */
public final class DdlPlanner {
    /**
     * Extensions that CREATE EXTENSION accepts without effect. Their UUID functions are built in, and old dumps list
     * plpgsql.
     */
    private static final Set<String> IGNORED_EXTENSIONS = Set.of("uuid-ossp", "pgcrypto", "plpgsql");

    private DdlPlanner() {}

    /** Returns a plan that runs {@code body} as a writing statement. */
    public static CommandPlan command(Consumer<DdlContext> body) {
        return Command.of(session -> DdlContext.run(session, body));
    }

    public static CommandPlan createExtension(CreateExtension node) {
        if (!IGNORED_EXTENSIONS.contains(node.name().text())) {
            throw StatementErrors.unsupported("extension \"" + node.name() + "\"", node.name());
        }
        return Command.of(session -> {});
    }

    /** Plans VACUUM, which compacts the user's tables, or ANALYZE, which only validates names. */
    public static CommandPlan analyze(Analyze node) {
        return Command.of(session -> {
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
    public static CommandPlan setDatabase(SetDatabase node) {
        return command(ddl -> {
            DatabaseProperty property = DatabaseProperty.forName(node.name().text());
            String value = SettingValues.of(node.name().text(), node.value());
            if (value != null && property == DatabaseProperty.ARCHIVE) {
                value = ddl.session()
                        .database()
                        .backups()
                        .authorizeArchive(
                                value,
                                ddl.schema().latestCatalog(),
                                ddl.session().context().externalAccess(),
                                ddl.session().cancellation());
            } else if (value != null && property == DatabaseProperty.ARCHIVE_OBJECT_STORE) {
                ddl.session().database().externalAccess().objectStore(value); // Rejects an undefined name.
            }
            ddl.schema().setProperty(property, value);
        });
    }

    /** Dropping a single index cancels its build at once. Otherwise, a running build is canceled at commit. */
    public static CommandPlan drop(Drop node) {
        return Command.of(session -> {
            Job build = node.type() == ObjectType.INDEX && node.names().size() == 1
                    ? session.database()
                            .jobs()
                            .find(DdlContext.names(session)
                                    .resolveIndex(node.names().get(0)))
                    : null;
            if (build == null || build.kind() != JobKind.INDEX || !cancel(build, "DROP INDEX", session)) {
                DdlContext.run(session, ddl -> ObjectCommands.drop(ddl, node));
            }
        });
    }

    private static boolean cancel(Job build, String statement, SessionControl session) {
        session.requireWritable(statement);
        return session.autoCommits() && OnlineBuilds.cancel(build, statement, session);
    }

    /** Pauses, resumes, cancels or reconfigures a running job. */
    public static CommandPlan alterJob(AlterJob node) {
        UnaryOperator<JobSettings> change = IndexOptions.parseChanges(node.options());
        return Command.of(session -> {
            session.requireWritable("ALTER JOB");
            Job build = OnlineBuilds.require(session, node.name());
            switch (node.action()) {
                case PAUSE -> build.alter(settings -> settings.withPaused(true), session.cancellation());
                case RESUME -> build.alter(settings -> settings.withPaused(false), session.cancellation());
                case CANCEL -> OnlineBuilds.cancelOrThrow(build, "ALTER JOB ... CANCEL", session);
                case SET -> build.alter(change, session.cancellation());
            }
        });
    }

    public static CommandPlan alterTable(AlterTable node) {
        for (AlterTableAction action : node.actions()) {
            if (action instanceof AlterTableAction.AddConstraint add && node.online() != null) {
                if (node.actions().size() > 1) {
                    throw StatementErrors.unsupported("combining ONLINE with other actions", node.online());
                }
                return AddConstraintOnlinePlan.of(node, add, node.online());
            }
        }
        return Command.of(session -> {
            Job build = droppedConstraintBuild(node, session);
            if (build == null || !cancel(build, "DROP CONSTRAINT", session)) {
                DdlContext.run(session, ddl -> AlterTableExecutor.execute(ddl, node));
            }
        });
    }

    /** If the statement only drops a constraint that is being added online, returns that build. */
    private static @Nullable Job droppedConstraintBuild(AlterTable node, SessionControl session) {
        if (node.actions().size() > 1
                || !(node.actions().get(0) instanceof AlterTableAction.DropConstraint drop)
                || !(DdlContext.names(session).find(node.table()) instanceof TableDef table)) {
            return null;
        }
        Job build = session.database()
                .jobs()
                .find(new ObjectName(table.name().schema(), drop.name().text()));
        return build != null
                        && build.tableId() == table.id()
                        && (build.kind() == JobKind.UNIQUE_CONSTRAINT || build.kind() == JobKind.FOREIGN_KEY)
                ? build
                : null;
    }
}
