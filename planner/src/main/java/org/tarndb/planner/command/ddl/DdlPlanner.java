package org.tarndb.planner.command.ddl;

import java.util.HashSet;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.statement.AlterJob;
import org.tarndb.parser.ast.statement.Analyze;
import org.tarndb.parser.ast.statement.Drop;
import org.tarndb.parser.ast.statement.ObjectType;
import org.tarndb.parser.ast.statement.SetDatabase;
import org.tarndb.parser.ast.statement.Truncate;
import org.tarndb.planner.analyzer.NameResolver;
import org.tarndb.planner.analyzer.SettingValues;
import org.tarndb.planner.analyzer.StatementErrors;
import org.tarndb.planner.api.Rows;
import org.tarndb.planner.catalog.SystemRelation;
import org.tarndb.planner.exec.statement.Command;
import org.tarndb.planner.exec.statement.CommandPlan;
import org.tarndb.planner.exec.statement.SessionControl;
import org.tarndb.storage.catalog.Authorizer;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.DatabaseProperty;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.txn.job.Job;
import org.tarndb.txn.job.JobKind;
import org.tarndb.txn.job.JobSettings;

/** Planner for DDL statements. The plans resolve names when they run. Stateless and thread-safe. */
public final class DdlPlanner {
    private DdlPlanner() {}

    /** Plans VACUUM, which compacts the user's tables, or ANALYZE, which only validates names. */
    public static CommandPlan analyze(Analyze node) {
        return Command.of(session -> {
            Set<Long> ids = new HashSet<>();
            for (Analyze.Target target : node.targets()) {
                ObjectName name = DdlContext.names(session).resolve(target.table());
                SystemRelation system = Catalog.isSystemSchema(name.schema()) ? SystemRelation.find(name.name()) : null;
                if (system != null) { // A system view stores nothing.
                    target.columns().forEach(column -> requireColumn(system, column));
                    continue;
                }
                SchemaObject table = DdlContext.names(session).requireRelation(target.table());
                target.columns().forEach(column -> NameResolver.requireColumn(table, column));
                ids.add(table.id());
                if (table instanceof TableDef stored) {
                    session.view().catalog().leavesOf(stored).forEach(leaf -> ids.add(leaf.id()));
                }
            }
            if (node.vacuum() && (node.targets().isEmpty() || !ids.isEmpty())) {
                Authorizer user = session.authorizer();
                session.database().dump();
                session.database()
                        .compact(
                                table -> (ids.isEmpty() || ids.contains(table.id()))
                                        && user.owns(ObjectAddress.of(table)),
                                session.cancellation());
            }
        });
    }

    private static void requireColumn(SystemRelation relation, Identifier column) {
        if (relation.columns().stream().noneMatch(known -> known.name().equals(column.text()))) {
            throw StatementErrors.errorAt(
                    column,
                    ErrorCode.UNDEFINED_COLUMN,
                    "column \"" + column + "\" of relation \"" + relation.name() + "\" does not exist");
        }
    }

    /** Sets a persistent database property as part of the transaction. */
    public static CommandPlan setDatabase(SetDatabase node) {
        return Command.of(session -> DdlContext.run(session, ddl -> {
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
        }));
    }

    /** Dropping a single index cancels its build at once. Otherwise, a running build is canceled at commit. */
    public static CommandPlan drop(Drop node) {
        return new DdlCommand(null) {
            @Override
            void apply(DdlContext ddl) {
                ObjectCommands.drop(ddl, node);
            }

            @Override
            public @Nullable Rows run(SessionControl session) {
                Job build = node.type() == ObjectType.INDEX && node.names().size() == 1
                        ? session.database()
                                .jobs()
                                .find(DdlContext.names(session)
                                        .resolveIndex(node.names().get(0)))
                        : null;
                return build != null
                                && build.kind() == JobKind.INDEX
                                && OnlineJobs.cancelDropped(build, "DROP INDEX", session)
                        ? null
                        : super.run(session);
            }
        };
    }

    /** Plans TRUNCATE. */
    public static CommandPlan truncate(Truncate node) {
        return new DdlCommand(null) {
            @Override
            void apply(DdlContext ddl) {
                TableCommands.truncate(ddl, node);
            }

            @Override
            boolean mayReadRows() {
                return false;
            }
        };
    }

    /** Pauses, resumes, cancels, awaits or reconfigures a job. */
    public static CommandPlan alterJob(AlterJob node) {
        UnaryOperator<JobSettings> change = IndexOptions.parseChanges(node.options());
        return Command.of(session -> {
            session.requireWritable("ALTER JOB");
            Job build = OnlineJobs.require(session, node.name(), node.action() == AlterJob.Action.WAIT);
            switch (node.action()) {
                case PAUSE -> build.alter(settings -> settings.withPaused(true), session.cancellation());
                case RESUME -> build.alter(settings -> settings.withPaused(false), session.cancellation());
                case CANCEL -> OnlineJobs.cancelOrThrow(build, "ALTER JOB ... CANCEL", session);
                case WAIT -> {
                    OnlineJobs.requireNoBlock(session, "ALTER JOB ... WAIT");
                    OnlineJobs.awaitNamed(build, session);
                }
                case SET -> build.alter(change, session.cancellation());
            }
        });
    }
}
