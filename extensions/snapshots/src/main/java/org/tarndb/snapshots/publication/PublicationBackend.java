package org.tarndb.snapshots.publication;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.txn.snapshot.ExpiredSnapshots;
import org.tarndb.txn.snapshot.PublishedTable;
import org.tarndb.txn.snapshot.RetentionPolicy;
import org.tarndb.txn.snapshot.SnapshotCall;
import org.tarndb.txn.snapshot.SnapshotLocation;

/** The store operations that publications perform. Implementations must be thread-safe. */
public interface PublicationBackend {
    /** Publishes a new version of each table. The snapshots are durable and visible on return. */
    List<PublishedTable> publish(PublishRequest request);

    /**
     * Expires versions as specified by {@link org.tarndb.txn.snapshot.SnapshotProvider#expire}.
     *
     * @param owner the table that must own the location, or null to skip that check
     */
    ExpiredSnapshots expire(
            SnapshotCall call,
            SnapshotLocation location,
            RetentionPolicy policy,
            @Nullable Duration orphansOlderThan,
            @Nullable TableOwner owner);

    /**
     * Finalizes the pending versions of a dropped publication and deletes its manifest store rows. The tables remain
     * readable and can be published to again. Idempotent.
     */
    void unregister(SnapshotCall call, SnapshotLocation location, List<TableDef> tables);
}
