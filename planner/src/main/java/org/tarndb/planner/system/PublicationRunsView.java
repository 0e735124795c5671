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
import org.tarndb.txn.Database;
import org.tarndb.txn.publication.RunStatus;
import org.tarndb.txn.snapshot.PublishProgress;

/**
 * TARN_PUBLICATION_RUNS: the tables that are being published, by publications and by statements, and the last ones that
 * were. Each query reads the live state.
 */
final class PublicationRunsView {
    static final String NAME = "tarn_publication_runs";

    private static final List<Column> COLUMNS = List.of(
            new Column("id", BIGINT),
            new Column("publication_name", VARCHAR),
            new Column("table_schema", VARCHAR),
            new Column("table_name", VARCHAR),
            new Column("location", VARCHAR),
            new Column("phase", VARCHAR),
            new Column("rows_done", BIGINT),
            new Column("rows_total", BIGINT),
            new Column("rows_per_second", BIGINT),
            new Column("bytes_written", BIGINT),
            new Column("started", TIMESTAMP_TZ),
            new Column("estimated_end", TIMESTAMP_TZ),
            new Column("ended", TIMESTAMP_TZ),
            new Column("restarts", BIGINT),
            new Column("error_code", BIGINT),
            new Column("sql_state", VARCHAR),
            new Column("error", VARCHAR));

    private PublicationRunsView() {}

    /** Creates the view of running and recently finished publication runs, with one row per table. */
    static VirtualTable of(@Nullable Database database) {
        return new VirtualTable(NAME, COLUMNS, context -> {
            List<@Nullable Object[]> rows = new ArrayList<>();
            if (database != null) {
                ZoneId zone = context.session().zone();
                database.publications().publisher().runs().forEach(status -> rows.add(row(status, zone)));
            }
            return rows;
        });
    }

    private static @Nullable Object[] row(RunStatus status, ZoneId zone) {
        TarnException failure = status.failure();
        return new @Nullable Object[] {
            status.runId(),
            status.publication(),
            status.table().schema(),
            status.table().name(),
            status.location(),
            status.phase().name(),
            status.rowsDone(),
            status.rowsTotal() == PublishProgress.UNKNOWN ? null : status.rowsTotal(),
            status.rowsPerSecond() == 0 ? null : status.rowsPerSecond(),
            status.bytesWritten(),
            time(status.started(), zone),
            time(status.estimatedEnd(), zone),
            time(status.ended(), zone),
            (long) status.restarts(),
            failure == null ? null : (long) failure.code().number(),
            failure == null ? null : failure.code().sqlState(),
            failure == null ? null : failure.getMessage()
        };
    }

    private static @Nullable OffsetDateTime time(@Nullable Instant instant, ZoneId zone) {
        return instant == null ? null : instant.atZone(zone).toOffsetDateTime();
    }
}
