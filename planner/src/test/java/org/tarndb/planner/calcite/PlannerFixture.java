package org.tarndb.planner.calcite;

import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.SqlParser;
import org.tarndb.parser.ast.query.Query;
import org.tarndb.parser.ast.statement.Delete;
import org.tarndb.parser.ast.statement.Insert;
import org.tarndb.parser.ast.statement.Statement;
import org.tarndb.parser.ast.statement.Update;
import org.tarndb.planner.api.Parameters;
import org.tarndb.planner.api.Rows;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.Explainer;
import org.tarndb.planner.exec.MemoryBudget;
import org.tarndb.planner.exec.PlanRows;
import org.tarndb.planner.exec.VersionResolver;
import org.tarndb.planner.function.SessionInfo;
import org.tarndb.planner.function.TransactionInfo;
import org.tarndb.planner.optimizer.AccessPaths;
import org.tarndb.planner.session.DefaultSession;
import org.tarndb.planner.session.SqlEngine;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.env.Entropy;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.type.SqlType;
import org.tarndb.txn.Database;
import org.tarndb.txn.DatabaseOptions;

/** An in-memory database that plans every query with Calcite, bypassing the fast path for simple statements. */
final class PlannerFixture implements AutoCloseable {
    private static final AtomicInteger NUMBER = new AtomicInteger();

    private final Database database =
            Database.openInMemory("queries" + NUMBER.incrementAndGet(), Env.system(), DatabaseOptions.defaults());
    private final SqlEngine engine = new SqlEngine(database, () -> {});
    private final DefaultSession session = engine.openSession();
    private final QueryPlanner planner = new QueryPlanner(database);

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

    PlannedQuery plan(String sql) {
        return plan(sql, AccessPaths.ALL);
    }

    PlannedQuery plan(String sql, AccessPaths access) {
        return plan(
                sql,
                new PlanContext(session.view(), Catalog.DEFAULT_SCHEMA, List.of(), access, VersionResolver.CURRENT));
    }

    PlannedQuery plan(String sql, PlanContext context) {
        Statement statement = new SqlParser().parse(sql);
        if (statement instanceof Insert insert) {
            return planner.planInsert(insert, context);
        }
        if (statement instanceof Update update) {
            return planner.planUpdate(update, context);
        }
        return statement instanceof Delete delete
                ? planner.planDelete(delete, context)
                : planner.planQuery((Query) statement, context);
    }

    PlanContext context(List<@Nullable SqlType> parameterTypes) {
        return new PlanContext(
                session.view(), Catalog.DEFAULT_SCHEMA, parameterTypes, AccessPaths.ALL, VersionResolver.CURRENT);
    }

    List<String> explain(String sql) {
        return Explainer.explain(plan(sql).plan());
    }

    /** Runs a query with parameter values in their internal representation. */
    List<List<@Nullable Object>> rows(String sql, @Nullable Object... values) {
        return rows(plan(sql), values);
    }

    List<List<@Nullable Object>> rows(PlannedQuery query, @Nullable Object... values) {
        Parameters parameters = new Parameters(values.length);
        for (int i = 0; i < values.length; i++) {
            parameters.set(i, query.parameterTypes().get(i), values[i]);
        }
        ExecutionContext context = new ExecutionContext(
                session.view(),
                parameters,
                Cancellation.never(),
                Instant.parse("2024-02-29T12:00:00Z"),
                MemoryBudget.ofDefault(),
                new SessionInfo("TESTER", Catalog.DEFAULT_SCHEMA, "TEST", ZoneOffset.UTC, TransactionInfo.NONE),
                Entropy.system(),
                VersionResolver.CURRENT);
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
}
