package org.tarndb.snapshots.provider;

import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.apache.iceberg.ManifestFile;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.TableMetadata;
import org.tarndb.snapshots.iceberg.ObjectStoreFileIO;
import org.tarndb.snapshots.iceberg.PublishedTableOperations;
import org.tarndb.snapshots.iceberg.SnapshotManifests;
import org.tarndb.snapshots.manifest.OrphanCollector;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.txn.snapshot.SnapshotCall;

/** The cleanup of files left behind by runs that crashed or could not delete them. */
final class OrphanCleanup {
    private static final String UUID = "\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}";
    /**
     * Matches the manifests, manifest lists and data files that Tarn writes. Other names and deeper paths may belong to
     * the user or to another table.
     */
    private static final Pattern TARN_FILE = Pattern.compile("metadata/(snap-\\d+-\\d+-" + UUID + "|" + UUID
            + "-m\\d+)\\.avro" + "|data/" + UUID + "-\\d{5,}-(data|deletes)\\.parquet");

    private final SnapshotCall call;
    private final TableHandle table;

    OrphanCleanup(SnapshotCall call, TableHandle table) {
        this.call = call;
        this.table = table;
    }

    /** Deletes the orphans and returns their number. */
    long delete(Duration olderThan) {
        return new OrphanCollector(table.manifests(), call.env().clock(), new WarningFormatter(call.warnings()))
                .collectAll(table.table(), path -> TARN_FILE.matcher(path).matches(), this::referencedPaths, olderThan)
                .size();
    }

    /** Returns the relative paths of all files reachable from the latest metadata. */
    private Set<String> referencedPaths() {
        Set<String> paths = new HashSet<>();
        PublishedTableOperations operations = table.operations();
        TableMetadata newest = operations.current();
        if (newest == null) {
            throw new TarnException(
                            ErrorCode.SNAPSHOT_NOT_FOUND,
                            "table at \"" + table.uri() + "\" was dropped during orphan collection")
                    .withDetail("No orphan files were deleted.");
        }
        ObjectStoreFileIO io = operations.io();
        int prefixLength = table.location().prefix().length();
        Consumer<String> add = location -> paths.add(io.key(location).substring(prefixLength));
        Set<String> visited = new HashSet<>();
        for (Snapshot snapshot : newest.snapshots()) {
            add.accept(snapshot.manifestListLocation());
            for (ManifestFile manifest : SnapshotManifests.of(snapshot, io)) {
                if (visited.add(manifest.path())) {
                    call.cancellation().throwIfCancelled();
                    add.accept(manifest.path());
                    SnapshotManifests.files(manifest, io, newest.specsById()).forEach(add);
                }
            }
        }
        return paths;
    }
}
