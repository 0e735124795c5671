package org.tarndb.planner.command.snapshot;

import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.api.ListRows;
import org.tarndb.planner.api.ResultColumn;
import org.tarndb.planner.api.Rows;
import org.tarndb.planner.exec.statement.CommandPlan;
import org.tarndb.planner.exec.statement.SessionControl;
import org.tarndb.storage.type.SqlType;
import org.tarndb.txn.snapshot.SnapshotInfo;
import org.tarndb.txn.snapshot.SnapshotLocation;
import org.tarndb.txn.snapshot.Snapshots;

/** Returns one row per published version, oldest first. */
record ShowSnapshotsPlan(SnapshotLocation from) implements CommandPlan {
    private static final List<ResultColumn> COLUMNS = List.of(
            ListRows.number("version"),
            new ResultColumn("published", "published", SqlType.TIMESTAMP_TZ, true, null),
            ListRows.number("csn"),
            ListRows.text("publication_id"),
            ListRows.number("files"),
            ListRows.number("rows"),
            ListRows.number("bytes"),
            ListRows.text("tags"));

    @Override
    public List<ResultColumn> columns() {
        return COLUMNS;
    }

    @Override
    public String command() {
        return "SHOW SNAPSHOTS";
    }

    @Override
    public @Nullable Rows run(SessionControl session) {
        ZoneId zone = session.context().session().zone();
        List<@Nullable Object[]> rows = new ArrayList<>();
        for (SnapshotInfo info : Snapshots.provider().list(session.context().snapshotCall(), from)) {
            rows.add(row(info, zone));
        }
        return new ListRows(COLUMNS, rows);
    }

    private static @Nullable Object[] row(SnapshotInfo info, ZoneId zone) {
        OffsetDateTime published =
                info.published().truncatedTo(ChronoUnit.MICROS).atZone(zone).toOffsetDateTime();
        return new @Nullable Object[] {
            info.version(),
            published,
            info.csn(),
            info.publicationId(),
            info.files(),
            info.rows(),
            info.bytes(),
            info.tags().isEmpty() ? null : String.join(", ", info.tags())
        };
    }
}
