package org.tarndb.planner.exec.statement;

import java.time.ZoneId;
import java.util.HashMap;
import java.util.Map;
import org.tarndb.planner.exec.SnapshotSource;
import org.tarndb.txn.snapshot.SnapshotCall;
import org.tarndb.txn.snapshot.SnapshotTable;
import org.tarndb.txn.snapshot.Snapshots;

/** The table snapshots opened by one execution. Each source resolves to a single version for the whole execution. */
final class OpenSnapshots {
    private final SnapshotCall call;
    private final ZoneId zone;
    private final Map<SnapshotSource, SnapshotTable> tables = new HashMap<>();

    OpenSnapshots(SnapshotCall call, ZoneId zone) {
        this.call = call;
        this.zone = zone;
    }

    /** Returns the table snapshot for a source, opening it on first use. */
    SnapshotTable table(SnapshotSource source) {
        SnapshotTable table = tables.get(source);
        if (table == null) {
            table = Snapshots.provider().open(call, source.location(), source.choice(zone));
            tables.put(source, table);
        }
        return table;
    }

    /** Closes every table snapshot and then rethrows the first failure, if any. */
    void close() {
        RuntimeException failure = null;
        for (SnapshotTable table : tables.values()) {
            try {
                table.close();
            } catch (RuntimeException e) {
                if (failure == null) {
                    failure = e;
                } else {
                    failure.addSuppressed(e);
                }
            }
        }
        tables.clear();
        if (failure != null) {
            throw failure;
        }
    }
}
