package org.tarndb.planner.exec;

import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.tarndb.txn.snapshot.SnapshotLocation;
import org.tarndb.txn.snapshot.VersionSelector;

/**
 * The location and version of a table snapshot that a statement reads.
 *
 * @param version the version, or null if it is selected by a local timestamp
 * @param localTimestamp a timestamp to interpret in the session time zone, or null
 */
public record SnapshotSource(
        SnapshotLocation location,
        @Nullable VersionSelector version,
        @Nullable LocalDateTime localTimestamp) {
    public static SnapshotSource of(SnapshotLocation location, VersionSelector version) {
        return new SnapshotSource(location, version, null);
    }

    public static SnapshotSource at(SnapshotLocation location, LocalDateTime local) {
        return new SnapshotSource(location, null, local);
    }

    /** Returns the version to read in a session with the specified time zone. */
    public VersionSelector selector(ZoneId zone) {
        return localTimestamp != null
                ? new VersionSelector.At(localTimestamp.atZone(zone).toInstant())
                : Objects.requireNonNull(version);
    }
}
