package org.tarndb.snapshots.provider;

import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.SnapshotRef;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.TableProperties;
import org.jspecify.annotations.Nullable;
import org.tarndb.snapshots.iceberg.ObjectStoreFileIO;
import org.tarndb.snapshots.iceberg.PublishedTableOperations;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.txn.snapshot.ExpiredSnapshots;
import org.tarndb.txn.snapshot.RetentionPolicy;
import org.tarndb.txn.snapshot.SnapshotCall;

/**
 * The implementation of EXPIRE SNAPSHOTS, which can be interrupted at any point.
 *
 * <ol>
 *   <li>Commit metadata without the expired snapshots.
 *   <li>Delete the files that only those snapshots use.
 *   <li>Delete the old metadata versions. Until then, they let a later run find the remaining files.
 *   <li>Delete orphan files.
 * </ol>
 */
final class SnapshotExpiry {
    private final SnapshotCall call;
    private final TableHandle table;
    private int expired;
    private long files;
    private long bytes;

    SnapshotExpiry(SnapshotCall call, TableHandle table) {
        this.call = call;
        this.table = table;
    }

    /** Runs one attempt and returns the totals of all attempts so far. */
    ExpiredSnapshots expire(RetentionPolicy policy, @Nullable Duration orphansOlderThan) {
        TableHistory history = TableHistory.read(table);
        history.requireWritable();
        requireDeletable(history.metadata());
        List<TableHistory.Entry> expiredEntries = expiredEntries(history, policy);
        call.cancellation().throwIfCancelled();
        if (!expiredEntries.isEmpty()) {
            removeSnapshots(history, expiredEntries);
            expired += expiredEntries.size();
        }
        List<Long> versions = obsoleteVersions();
        deleteFiles(versions);
        for (long version : versions) {
            call.cancellation().throwIfCancelled();
            table.manifests().deleteVersion(table.table(), version);
        }
        long orphans = orphansOlderThan == null ? 0 : new OrphanCleanup(call, table).delete(orphansOlderThan);
        return new ExpiredSnapshots(expired, files, bytes, orphans);
    }

    /** Honors {@code gc.enabled=false}, which other programs set when tables share files. */
    private void requireDeletable(TableMetadata metadata) {
        if (!metadata.propertyAsBoolean(TableProperties.GC_ENABLED, TableProperties.GC_ENABLED_DEFAULT)) {
            throw new TarnException(
                            ErrorCode.OBJECT_NOT_IN_STATE,
                            "cannot expire snapshots of table at \"" + table.uri() + "\"")
                    .withDetail("Table property " + TableProperties.GC_ENABLED + " is false.");
        }
    }

    /**
     * Removes exactly these snapshots, or fails on a concurrent commit. Iceberg's {@code ExpireSnapshots} would retry
     * on newer metadata, in which they may have been tagged.
     */
    private static void removeSnapshots(TableHistory history, List<TableHistory.Entry> expiredEntries) {
        Set<Long> ids = expiredEntries.stream()
                .map(entry -> entry.snapshot().snapshotId())
                .collect(Collectors.toSet());
        history.commit(
                TableMetadata.buildFrom(history.metadata()).removeSnapshots(ids).build());
    }

    private List<TableHistory.Entry> expiredEntries(TableHistory history, RetentionPolicy policy) {
        List<TableHistory.Entry> entries = history.entries();
        Set<Long> tagged = history.metadata().refs().values().stream()
                .map(SnapshotRef::snapshotId)
                .collect(Collectors.toSet());
        Duration age = policy.age();
        Instant cutoff = age == null ? Instant.MAX : call.env().clock().now().minus(age);
        return entries.subList(0, Math.max(0, entries.size() - policy.versions())).stream()
                .filter(entry -> !tagged.contains(entry.snapshot().snapshotId()))
                .filter(entry ->
                        Instant.ofEpochMilli(entry.snapshot().timestampMillis()).isBefore(cutoff))
                .toList();
    }

    /** Returns the metadata versions that are neither the latest nor those of retained snapshots, oldest first. */
    private List<Long> obsoleteVersions() {
        List<Long> versions = table.manifests().versions(table.table());
        // Read the history after the listing so that it covers every listed version.
        Set<Long> retained = new HashSet<>();
        TableHistory.read(table).entries().forEach(entry -> retained.add(entry.version()));
        return versions.subList(0, Math.max(0, versions.size() - 1)).stream()
                .filter(version -> !retained.contains(version))
                .toList();
    }

    /** Deletes the files of snapshots that appear in these metadata versions but not in the latest one. */
    private void deleteFiles(List<Long> versions) {
        TableMetadata newest = table.operations().current();
        if (newest == null) {
            return;
        }
        Map<Long, Snapshot> expired = new LinkedHashMap<>();
        for (long version : versions) {
            call.cancellation().throwIfCancelled();
            snapshots(version).forEach(snapshot -> expired.putIfAbsent(snapshot.snapshotId(), snapshot));
        }
        newest.snapshots().forEach(snapshot -> expired.remove(snapshot.snapshotId()));
        ObjectStoreFileIO io = table.operations().io();
        for (String location : ExpiredFiles.of(io, newest.specsById(), expired.values(), newest.snapshots())) {
            call.cancellation().throwIfCancelled();
            long sizeBytes = table.sizeOf(location);
            if (sizeBytes > 0) {
                io.deleteFile(location);
                bytes += sizeBytes;
                files++;
            } // files are never empty, so size 0 means already deleted
        }
    }

    private List<Snapshot> snapshots(long version) {
        PublishedTableOperations operations = table.operations();
        try {
            TableMetadata metadata = operations.open(version) ? operations.current() : null;
            return metadata == null ? List.of() : metadata.snapshots();
        } catch (TarnException e) {
            if (e.code() == ErrorCode.SNAPSHOT_NOT_FOUND) {
                return List.of(); // an earlier run deleted the manifest but not its row
            }
            throw e;
        }
    }
}
