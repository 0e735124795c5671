package org.tarndb.planner.analyzer.query;

import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.SqlParser;
import org.tarndb.parser.ast.query.Query;
import org.tarndb.parser.ast.statement.Statement;
import org.tarndb.planner.analyzer.BindContext;
import org.tarndb.planner.analyzer.NameResolver;
import org.tarndb.planner.analyzer.ParameterTypes;
import org.tarndb.planner.analyzer.PlannedQuery;
import org.tarndb.planner.analyzer.QueryPlanner;
import org.tarndb.planner.analyzer.dml.DmlPlanner;
import org.tarndb.planner.api.Parameters;
import org.tarndb.planner.api.ResultColumn;
import org.tarndb.planner.api.Rows;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.Explainer;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.PlanRows;
import org.tarndb.planner.exec.PlanRunner;
import org.tarndb.planner.function.SessionInfo;
import org.tarndb.planner.function.SessionServices;
import org.tarndb.planner.optimizer.AccessPaths;
import org.tarndb.planner.optimizer.statistics.PlanGuards;
import org.tarndb.planner.session.DefaultSession;
import org.tarndb.planner.session.SqlEngine;
import org.tarndb.planner.system.InformationSchema;
import org.tarndb.storage.catalog.SearchPath;
import org.tarndb.storage.env.Entropy;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.type.SqlType;
import org.tarndb.txn.Database;
import org.tarndb.txn.DatabaseOptions;
import org.tarndb.txn.memory.SessionMemory;

/** An in-memory database that plans every query with Calcite, bypassing the fast path for simple statements. */
final class PlannerFixture implements AutoCloseable {
    private static final AtomicInteger NUMBER = new AtomicInteger();

    private final Database database =
            Database.openInMemory("queries" + NUMBER.incrementAndGet(), Env.system(), DatabaseOptions.defaults());
    private final SqlEngine engine = new SqlEngine(database, () -> {});
    private final DefaultSession session = engine.openSession();
    final SessionMemory memory = database.newSessionMemory();
    private final InformationSchema systemViews = new InformationSchema(database);

    /** The number of table rows and index entries that queries have read. */
    long rowsRead;

    /** The operators of a statement and its metadata. */
    record Planned(Plan plan, List<ResultColumn> columns, List<SqlType> parameterTypes) {}

    /** Executes a setup statement through a normal session. */
    void run(String sql) {
        session.execute(session.prepare(sql), new Parameters(0), 0);
    }

    /** Executes a statement through a normal session and returns its update count. */
    long update(String sql) {
        return session.execute(session.prepare(sql), new Parameters(0), 0).updateCount();
    }

    Database database() {
        return database;
    }

    Planned plan(String sql) {
        return plan(sql, AccessPaths.ALL);
    }

    Planned plan(String sql, AccessPaths access) {
        return plan(sql, access, List.of());
    }

    Planned plan(String sql, AccessPaths access, List<@Nullable SqlType> parameterTypes) {
        Statement statement = new SqlParser().parse(sql);
        BindContext context = new BindContext(
                new NameResolver(session.view().catalog(), SearchPath.DEFAULT),
                new ParameterTypes(ParameterTypes.declarations(parameterTypes)),
                Cancellation.never());
        QueryPlanner planner = new QueryCompilation(
                context,
                new PlanContext(
                        session.view(),
                        PlanRunner.CURRENT,
                        () -> systemViews,
                        access,
                        PlanGuards.withoutValues(session.view())));
        PlannedQuery planned = statement instanceof Query query
                ? planner.plan(query)
                : new PlannedQuery(
                        Objects.requireNonNull(
                                DmlPlanner.plan(statement, planner).operators()),
                        List.of());
        return new Planned(
                planned.plan(), planned.columns(), context.parameters().toList());
    }

    List<SqlType> parameterTypes(String sql) {
        return session.prepare(sql).parameterTypes();
    }

    List<String> explain(String sql) {
        return PlannerFixture.explain(plan(sql).plan());
    }

    /** Runs a query with parameter values in their internal representation. */
    List<List<@Nullable Object>> rows(String sql, @Nullable Object... values) {
        return rows(plan(sql), values);
    }

    List<List<@Nullable Object>> rows(Planned query, @Nullable Object... values) {
        Parameters parameters = new Parameters(values.length);
        for (int i = 0; i < values.length; i++) {
            parameters.set(i, query.parameterTypes().get(i), values[i]);
        }
        ExecutionContext context = new ExecutionContext(
                session.view(),
                parameters,
                Cancellation.never(),
                Instant.parse("2024-02-29T12:00:00Z"),
                memory.newQuery(),
                () -> new SessionInfo("TESTER", SearchPath.DEFAULT, "TEST", ZoneOffset.UTC, SessionServices.NONE),
                Entropy.system(),
                PlanRunner.CURRENT);
        context.setReadListener(count -> rowsRead += count);
        List<List<@Nullable Object>> result = new ArrayList<>();
        try (Rows rows = new PlanRows(query.plan(), query.columns(), context)) {
            while (rows.next()) {
                List<@Nullable Object> row = new ArrayList<>();
                for (int i = 0; i < query.columns().size(); i++) {
                    row.add(rows.get(i));
                }
                result.add(row);
            }
        }
        return result;
    }

    String text(String sql, @Nullable Object... values) {
        return rows(sql, values).toString();
    }

    @Override
    public void close() {
        session.close();
        engine.close();
        database.close();
    }

    static List<String> explain(Plan root) {
        return new Explainer(true, false, null).format(Explainer.Node.of(root));
    }
}
