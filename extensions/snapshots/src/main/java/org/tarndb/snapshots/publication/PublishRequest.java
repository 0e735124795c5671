package org.tarndb.snapshots.publication;

import java.nio.file.Path;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.snapshot.SnapshotCall;
import org.tarndb.txn.snapshot.SnapshotLocation;

/**
 * A request to publish tables from one database version.
 *
 * @param call the context, whose cancellation is honored until the versions are claimed
 * @param temporaryDirectory holds files before they are uploaded; created if missing
 * @param version the confirmed version to publish
 * @param tables one or more tables of that version
 * @param location the table's location, or a parent under which each table uses its lower-case name
 * @param takeoverId the ID under which to take over the locations first, or null
 * @param tipCsn supplies the tip's CSN, which is used to detect active writers and yield the CPU to them
 * @param cache the cache of previous snapshots, updated on success
 */
public record PublishRequest(
        SnapshotCall call,
        SourceDatabase database,
        Path temporaryDirectory,
        DatabaseVersion version,
        List<TableDef> tables,
        SnapshotLocation location,
        @Nullable String takeoverId,
        PublishListener listener,
        LongSupplier tipCsn,
        PublishedVersionCache cache) {
    public PublishRequest {
        tables = List.copyOf(tables);
    }
}
