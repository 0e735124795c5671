package org.tarndb.planner.system;

import static org.tarndb.storage.type.SqlType.BIGINT;
import static org.tarndb.storage.type.SqlType.TIMESTAMP_TZ;
import static org.tarndb.storage.type.SqlType.VARCHAR;

import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.calcite.schema.VirtualTable;
import org.tarndb.planner.calcite.schema.VirtualTable.Column;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;
import org.tarndb.txn.Database;
import org.tarndb.txn.indexbuild.BuildSettings;
import org.tarndb.txn.indexbuild.BuildStatus;

/** TARN_INDEX_BUILDS: the online builds that run, and the last ones that ended. Each query reads the live state. */
final class IndexBuildsView {
    static final String NAME = "tarn_index_builds";

    private static final List<Column> COLUMNS = List.of(
            column("id", BIGINT),
            column("table_schema", VARCHAR),
            column("table_name", VARCHAR),
            column("index_name", VARCHAR),
            column("kind", VARCHAR),
            column("is_unique", VARCHAR),
            column("phase", VARCHAR),
            column("rows_done", BIGINT),
            column("rows_total", BIGINT),
            column("rows_per_second", BIGINT),
            column("max_rows_per_second", BIGINT),
            column("memory_bytes", BIGINT),
            column("started", TIMESTAMP_TZ),
            column("estimated_end", TIMESTAMP_TZ),
            column("ended", TIMESTAMP_TZ),
            column("wait_reason", VARCHAR),
            column("waits_for", VARCHAR),
            column("restarts", BIGINT),
            column("spilled_bytes", BIGINT),
            column("catch_up_rounds", BIGINT),
            column("latch_share_percent", BIGINT),
            column("latch_holds", BIGINT),
            column("latch_p99_micros", BIGINT),
            column("longest_latch_micros", BIGINT),
            column("error_code", BIGINT),
            column("sql_state", VARCHAR),
            column("error", VARCHAR));

    private IndexBuildsView() {}

    /** Creates the view of running and recently finished online builds. */
    static VirtualTable of(@Nullable Database database) {
        return new VirtualTable(NAME, COLUMNS, context -> {
            List<@Nullable Object[]> rows = new ArrayList<>();
            if (database != null) {
                ZoneId zone = context.session().zone();
                database.builds().statuses().forEach(status -> rows.add(row(status, zone)));
            }
            return rows;
        });
    }

    private static @Nullable Object[] row(BuildStatus status, ZoneId zone) {
        BuildStatus.Metrics progress = status.metrics();
        BuildSettings settings = status.settings();
        TarnException failure = status.failure();
        return new @Nullable Object[] {
            status.indexId(),
            status.table().schema(),
            status.table().name(),
            status.indexName(),
            words(status.kind()),
            status.unique() ? "YES" : "NO",
            words(status.phase()),
            progress.rowsDone(),
            progress.rowsTotal(),
            nullIfZero(progress.rowsPerSecond()),
            nullIfZero(settings.maxRowsPerSecond()),
            nullIfZero(settings.memoryBytes()),
            time(progress.started(), zone),
            time(progress.estimatedEnd(), zone),
            time(progress.ended(), zone),
            status.waitReason() == null ? null : words(status.waitReason()),
            status.blockers().isEmpty() ? null : String.join(", ", status.blockers()),
            (long) progress.restarts(),
            progress.spilledBytes(),
            (long) progress.rounds(),
            (long) progress.latchSharePercent(),
            progress.latchHolds(),
            progress.latchP99Nanos() / 1000,
            progress.longestLatchNanos() / 1000,
            failure == null ? null : (long) failure.code().number(),
            failure == null ? null : failure.code().sqlState(),
            failure == null ? null : failure.getMessage()
        };
    }

    private static @Nullable Long nullIfZero(long value) {
        return value == 0 ? null : value;
    }

    private static @Nullable OffsetDateTime time(@Nullable Instant instant, ZoneId zone) {
        return instant == null ? null : instant.atZone(zone).toOffsetDateTime();
    }

    private static String words(Enum<?> value) {
        return value.name().replace('_', ' ');
    }

    private static Column column(String name, SqlType type) {
        return new Column(name, type);
    }
}
