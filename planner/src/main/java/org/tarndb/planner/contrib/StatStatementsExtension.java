package org.tarndb.planner.contrib;

import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.catalog.PgObjects;
import org.tarndb.planner.function.Arguments;
import org.tarndb.planner.function.Declarations;
import org.tarndb.planner.function.SessionServices;
import org.tarndb.planner.function.StatementStatistics;
import org.tarndb.planner.function.ViewProvider;
import org.tarndb.storage.catalog.Authorizer;
import org.tarndb.storage.catalog.PredefinedRole;
import org.tarndb.storage.type.DateTimes;

/** The extension {@code pg_stat_statements}. Sessions count their statements while their database has it. */
public final class StatStatementsExtension extends BundledExtension implements ViewProvider {
    public StatStatementsExtension() {
        super(StatementStatistics.EXTENSION, "1.12", "track execution statistics of SQL statements");
    }

    @Override
    public boolean isTrusted() {
        return false;
    }

    @Override
    public Map<String, String> views() {
        return new TreeMap<>(Map.of("pg_stat_statements", "true", "pg_stat_statements_info", ""));
    }

    @Override
    public void declare(Declarations d) {
        d.setReturning(
                        "pg_stat_statements(showtext boolean) -> table(userid oid, dbid oid, toplevel boolean,"
                                + " queryid bigint, query text, plans bigint, total_plan_time float8, calls bigint,"
                                + " total_exec_time float8, min_exec_time float8, max_exec_time float8,"
                                + " mean_exec_time float8, stddev_exec_time float8, rows bigint, shared_blks_hit bigint,"
                                + " shared_blks_read bigint, stats_since timestamptz, minmax_stats_since timestamptz)",
                        "The counters of each statement.",
                        a -> {
                            Authorizer user = services(a).authorizer();
                            boolean showsText = a.bool(0);
                            return services(a).statementStatistics().rows().stream()
                                    .<@Nullable Object[]>map(row -> toArray(row, user, showsText))
                                    .iterator();
                        })
                .stable();
        d.setReturning(
                        "pg_stat_statements_info() -> table(dealloc bigint, stats_reset timestamptz)",
                        "The number of evictions, and the time of the last reset.",
                        a -> Stream.of(services(a).statementStatistics())
                                .<@Nullable Object[]>map(
                                        all -> new Object[] {all.evictions(), DateTimes.toMicros(all.lastReset())})
                                .iterator())
                .stable();
        d.scalar(
                        "pg_stat_statements_reset(userid oid = 0, dbid oid = 0, queryid bigint = 0,"
                                + " minmax_only boolean = false) -> timestamptz",
                        "Discards the counters that match the arguments other than 0.",
                        StatStatementsExtension::reset)
                .volatileResult();
    }

    private static SessionServices services(Arguments a) {
        return a.context().session().services();
    }

    private static @Nullable Object[] toArray(StatementStatistics.Row row, Authorizer user, boolean showsText) {
        boolean isVisible = row.key().userId() == user.userId() || user.inherits(PredefinedRole.READ_ALL_STATS.id());
        return new @Nullable Object[] {
            PgObjects.userOid(row.key().userId()),
            row.key().databaseOid(),
            true,
            isVisible ? row.key().queryId() : null,
            !showsText ? null : isVisible ? row.text() : "<insufficient privilege>",
            0L,
            0.0,
            row.calls(),
            row.total(),
            row.min(),
            row.max(),
            row.total() / row.calls(),
            row.deviation(),
            row.rows(),
            0L,
            0L,
            DateTimes.toMicros(row.since()),
            DateTimes.toMicros(row.extremesSince())
        };
    }

    private static long reset(Arguments a) {
        services(a).authorizer().requireAdministrator("reset the statistics of statements");
        Instant now = services(a).env().clock().now();
        services(a)
                .statementStatistics()
                .reset(
                        key -> (a.integer(0) == 0 || a.integer(0) == PgObjects.userOid(key.userId()))
                                && (a.integer(1) == 0 || a.integer(1) == key.databaseOid())
                                && (a.integer(2) == 0 || a.integer(2) == key.queryId()),
                        a.bool(3),
                        now);
        return DateTimes.toMicros(now);
    }
}
