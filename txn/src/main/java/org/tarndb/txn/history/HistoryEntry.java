package org.tarndb.txn.history;

import org.jspecify.annotations.Nullable;
import org.tarndb.storage.version.DatabaseVersion;

/** A confirmed version with its timestamp. The mutable fields are guarded by the history's monitor. */
final class HistoryEntry {
    final DatabaseVersion version;
    /** Microseconds since the Unix epoch; strictly increasing. */
    final long confirmedMicros;
    /** The version that replaced this one; null for the newest. */
    @Nullable
    HistoryEntry next;
    /** The heap size not shared with the next version, or 0 until measured. */
    long bytes;

    HistoryEntry(DatabaseVersion version, long confirmedMicros) {
        this.version = version;
        this.confirmedMicros = confirmedMicros;
    }
}
