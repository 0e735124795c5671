package org.tarndb.planner.command.ddl;

import static java.util.Objects.requireNonNull;
import static org.tarndb.planner.analyzer.StatementErrors.errorAt;

import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.query.Query;
import org.tarndb.parser.ast.statement.CreateTableAs;
import org.tarndb.parser.ast.statement.ObjectType;
import org.tarndb.parser.ast.statement.OnlineClause;
import org.tarndb.parser.ast.statement.Refresh;
import org.tarndb.planner.analyzer.NameResolver;
import org.tarndb.planner.analyzer.QueryPlanner;
import org.tarndb.planner.analyzer.StatementErrors;
import org.tarndb.planner.analyzer.SyntaxCache;
import org.tarndb.planner.api.Rows;
import org.tarndb.planner.exec.modify.RowAssembler;
import org.tarndb.planner.exec.statement.CommandPlan;
import org.tarndb.planner.exec.statement.SessionControl;
import org.tarndb.planner.exec.statement.StatementContext;
import org.tarndb.planner.exec.statement.StatementPlan;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.ObjectKind;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.StoredSql;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.run.Pin;
import org.tarndb.txn.RowReplacement;
import org.tarndb.txn.RowWriter;
import org.tarndb.txn.ddl.TableSpec;
import org.tarndb.txn.job.Job;
import org.tarndb.txn.job.JobSettings;
import org.tarndb.txn.job.Jobs;
import org.tarndb.txn.job.RefreshJob;
import org.tarndb.txn.lock.LockMode;
import org.tarndb.txn.view.ReadView;

/**
 * One execution of CREATE or REFRESH MATERIALIZED VIEW. A refresh truncates the view's table and inserts the rows of
 * its query in the session's transaction, so readers see the old rows until that commits. With CONCURRENTLY, it writes
 * only the rows that differ, and is a job. A background job executes the statement again in a session of its own.
 */
public final class MaterializedViews {
    private static final String REFRESH = "REFRESH MATERIALIZED VIEW";

    /** The settings under which the query runs, so that the owner's functions cannot find the caller's objects. */
    private static final Map<String, String> SETTINGS = Map.of("search_path", "pg_catalog, pg_temp");

    private final SessionControl session;
    private final Function<@Nullable StoredSql, CreateTableAsPlan.SourcePlanner> sources;
    private @Nullable RefreshJob job;
    private long count;

    private MaterializedViews(
            SessionControl session, Function<@Nullable StoredSql, CreateTableAsPlan.SourcePlanner> sources) {
        this.session = session;
        this.sources = sources;
    }

    /** Plans CREATE MATERIALIZED VIEW, given the plan of its query when the statement was prepared. */
    public static CommandPlan planCreate(
            CreateTableAs statement,
            StatementPlan source,
            CreateViewPlan views,
            Function<@Nullable StoredSql, CreateTableAsPlan.SourcePlanner> sources) {
        return new CreateTableAsPlan(statement, source, sources.apply(null)) {
            @Override
            String tag() {
                return name();
            }

            @Override
            String name() {
                return "CREATE MATERIALIZED VIEW";
            }

            @Override
            Fill define(ObjectName name, DdlContext ddl) {
                TableDef view = createView(ddl, name, node, views);
                return new Fill(view, parse(view, ddl.names().catalog()));
            }

            @Override
            long create(ObjectName name, DdlContext ddl) {
                TableDef view = createView(ddl, name, node, views);
                return node.withData() ? new MaterializedViews(ddl.session(), sources).fill(ddl, view) : NOT_FILLED;
            }
        };
    }

    private static TableDef createView(DdlContext ddl, ObjectName name, CreateTableAs node, CreateViewPlan views) {
        CreateViewPlan.Definition definition = views.define(ddl, node.query(), node.columns(), node);
        if (name.isTemporary() || definition.usesTemporary()) {
            throw StatementErrors.unsupported("a materialized view that is or uses a temporary object", node);
        }
        definition.columns().forEach(column -> ddl.lockType(column, name));
        TableDef view = ddl.schema()
                .createMaterializedView(
                        new TableSpec(name, definition.columns(), List.of(), "", List.of())
                                .withOptions(TableCommands.validateOptions(node.options())),
                        new TableDef.Materialization(definition.query(), node.withData()));
        ddl.own(view);
        return view;
    }

    /** Runs an action as the owner of a view, under the settings for its query. */
    static long runRestricted(SessionControl session, TableDef view, LongSupplier action) {
        long[] result = {0};
        session.runAs(
                session.view().catalog().ownerOf(view),
                SETTINGS,
                session.cancellation(),
                context -> result[0] = action.getAsLong());
        return result[0];
    }

    /**
     * Executes REFRESH.
     *
     * @param queries creates a planner for the view's query
     */
    public static void refresh(
            SessionControl session,
            Refresh node,
            Function<@Nullable StoredSql, CreateTableAsPlan.SourcePlanner> sources,
            BiFunction<ReadView, StatementContext, QueryPlanner> queries) {
        MaterializedViews execution = new MaterializedViews(session, sources);
        session.adoptStages();
        // A refresh starts a migration only if it changes whether the view is populated.
        Runnable statement = () -> session.write(scope -> execution.refresh(new DdlContext(session, scope), node));
        Jobs jobs = session.database().jobs();
        OnlineClause online = node.online();
        execution.job = session.backgroundJob();
        if (execution.job != null || !node.concurrently()) {
            statement.run();
        } else if (online != null || (session.runsAlone() && !execution.needsSession(node, queries))) {
            OnlineJobs.requireNoTransaction(session, REFRESH + (online == null ? "" : " ... ONLINE"));
            JobSettings settings =
                    online == null ? JobSettings.DEFAULT : IndexOptions.ofNewIndex(online.options(), true);
            Job job = session.launch(
                    resolve(DdlContext.names(session), node).name().name(), jobs.newRefresh(settings, status -> {}));
            if (online == null || !online.nowait()) {
                OnlineJobs.await(List.of(job), REFRESH, session);
            }
        } else {
            execution.job = jobs.newRefresh(JobSettings.DEFAULT, session::reportProgress);
            execution.job.run(statement);
        }
    }

    /** Returns whether a view's query may use the temporary tables, advisory locks or other state of its session. */
    private boolean needsSession(Refresh node, BiFunction<ReadView, StatementContext, QueryPlanner> queries) {
        AtomicBoolean stateful = new AtomicBoolean(true);
        try (Pin pin = session.database().stores().pin()) {
            ReadView current = session.view();
            NameResolver names = new NameResolver(current.catalog(), session.searchPath());
            if (names.find(node.name()) instanceof TableDef view && view.query() != null) {
                StoredSql sql = requireNonNull(view.query());
                session.runAs(current.catalog().ownerOf(view), SETTINGS, session.cancellation(), context -> {
                    QueryPlanner planner = queries.apply(current, context);
                    planner.context().inStoredSql(sql, () -> planner.plan(parse(view, names.catalog())));
                    stateful.set(planner.context().isStateful()
                            || context.session().services().isSeeded());
                });
            }
        }
        return stateful.get();
    }

    private static Query parse(TableDef view, Catalog catalog) {
        return SyntaxCache.query(catalog.queryOf(view));
    }

    private static TableDef resolve(NameResolver names, Refresh node) {
        SchemaObject found = names.find(node.name());
        if (found != null && found.kind().hasRows() && found.kind() != ObjectKind.MATERIALIZED_VIEW) {
            throw StatementErrors.unsupported("refreshing " + found.describe(), node.name());
        }
        return (TableDef) ObjectHandler.of(ObjectType.MATERIALIZED_VIEW).resolve(names, node.name());
    }

    private void refresh(DdlContext ddl, Refresh node) {
        LockMode mode = node.concurrently() || session.runsAlone() ? LockMode.EXCLUSIVE : LockMode.ACCESS_EXCLUSIVE;
        TableDef view = ddl.schema().lockToRefresh(resolve(ddl.names(), node), mode);
        if (job != null) {
            requireConcurrent(view, node);
            if (node.online() != null) {
                session.recordMigration();
            }
            job.register(view, session.cancellation());
        }
        if (!node.withData() || !view.isPopulated()) {
            ddl.schema().clearMaterializedView(view, node.withData());
        }
        if (node.withData()) {
            fill(ddl, ddl.current(view));
        }
    }

    private static void requireConcurrent(TableDef view, Refresh node) {
        if (!view.isPopulated()) {
            throw StatementErrors.unsupported("CONCURRENTLY on a materialized view that is not populated", node);
        }
        if (!node.withData()) {
            throw errorAt(node, ErrorCode.SYNTAX_ERROR, "CONCURRENTLY and WITH NO DATA cannot be used together");
        }
        if (keyOf(view) == null) {
            throw errorAt(node, ErrorCode.OBJECT_NOT_IN_STATE, "cannot refresh " + view.describe() + " concurrently")
                    .withHint("Create a unique index on some of its columns, without a WHERE clause.");
        }
    }

    private static @Nullable IndexDef keyOf(TableDef view) {
        return view.indexes().stream()
                .filter(index -> index.shape().isKey()
                        && index.isActive()
                        && !index.shape().isComputed())
                .findFirst()
                .orElse(null);
    }

    /** Runs the query of a view as the view's owner, and replaces the rows. Returns their number, unless in a job. */
    private long fill(DdlContext ddl, TableDef view) {
        StoredSql sql = requireNonNull(view.query());
        Query query = parse(view, ddl.names().catalog());
        long owner = ddl.catalog().ownerOf(view);
        RowAssembler assembler = new RowAssembler(view, List.of());
        RowWriter writer = ddl.scope().rows();
        RefreshJob running = job;
        session.runAs(owner, SETTINGS, running == null ? session.cancellation() : running.cancellation(), context -> {
            try (Rows rows = sources.apply(sql)
                    .plan(query, ddl.scope(), context)
                    .open(ddl.scope().view(), context)) {
                // A query that calls stored functions has finished by now, so they have seen the old rows.
                if (running == null) {
                    ddl.schema().clearMaterializedView(view, true);
                    for (; rows.next(); count++) {
                        writer.insert(view, assembler.encode(rows.toArray(), context));
                    }
                } else {
                    RowReplacement replacement = writer.replaceAll(view, requireNonNull(keyOf(view)));
                    for (running.start(); rows.next(); running.afterRow()) {
                        replacement.add(assembler.encode(rows.toArray(), context));
                    }
                    replacement.finish(running.cancellation());
                }
            }
        });
        return count;
    }
}
