package org.tarndb.snapshots.format;

import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.tarndb.snapshots.manifest.CommitAuthority;
import org.tarndb.snapshots.manifest.ManifestLog;
import org.tarndb.snapshots.manifest.ManifestTable;
import org.tarndb.snapshots.publication.PublishListener;
import org.tarndb.snapshots.publication.SourceDatabase;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.snapshot.SnapshotCall;

/**
 * A request to publish one table in a {@link TableFormat}.
 *
 * @param call the context, whose cancellation is honored until the version is claimed
 * @param takeoverId the ID under which to take over the destination, or null
 * @param publicationId an ID shared by the tables that are published together
 * @param publicationTables the number of those tables
 * @param version the confirmed version to publish
 * @param target the destination
 * @param manifests the log that commits versions at the destination
 * @param authority the kind of store behind that log, which the format must check and record
 */
public record TableExport(
        SnapshotCall call,
        SourceDatabase database,
        @Nullable String takeoverId,
        UUID publicationId,
        int publicationTables,
        DatabaseVersion version,
        TableDef table,
        ManifestTable target,
        ManifestLog manifests,
        CommitAuthority authority,
        PublishListener listener) {}
