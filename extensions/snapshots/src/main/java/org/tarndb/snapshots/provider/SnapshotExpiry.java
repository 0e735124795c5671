package org.tarndb.snapshots.provider;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.iceberg.ManifestFile;
import org.apache.iceberg.MetadataUpdate;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.SnapshotRef;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.TableProperties;
import org.apache.iceberg.exceptions.NotFoundException;
import org.apache.iceberg.io.FileIO;
import org.jspecify.annotations.Nullable;
import org.tarndb.snapshots.iceberg.ObjectStoreFileIO;
import org.tarndb.snapshots.iceberg.PublishedTableOperations;
import org.tarndb.snapshots.iceberg.SnapshotManifests;
import org.tarndb.snapshots.manifest.OrphanCollector;
import org.tarndb.snapshots.provider.TableHandle.WarningFormatter;
import org.tarndb.snapshots.publication.TableOwner;
import org.tarndb.snapshots.table.SnapshotProperties;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.txn.snapshot.ExpiredSnapshots;
import org.tarndb.txn.snapshot.RetentionPolicy;
import org.tarndb.txn.snapshot.SnapshotCall;

/**
 * The implementation of EXPIRE SNAPSHOTS, which can be interrupted at any point.
 *
 * <ol>
 *   <li>Commit metadata without the expired snapshots and the schemas that only they use.
 *   <li>Delete the files that only those snapshots use.
 *   <li>Delete the old metadata versions. Until then, they let a later run find the remaining files.
 *   <li>Delete orphan files.
 * </ol>
 */
final class SnapshotExpiry {
    private final SnapshotCall call;
    private final TableHandle table;
    private final @Nullable TableOwner owner;
    private int expired;
    private long files;
    private long bytes;

    /** Creates an expiry that fails unless {@code owner} is null or owns the table. */
    SnapshotExpiry(SnapshotCall call, TableHandle table, @Nullable TableOwner owner) {
        this.owner = owner;
        this.call = call;
        this.table = table;
    }

    /** Runs one attempt and returns the totals of all attempts so far. */
    ExpiredSnapshots expire(RetentionPolicy policy, @Nullable Duration orphansOlderThan) {
        TableHistory history = TableHistory.read(table);
        history.requireWritable();
        if (owner != null) {
            owner.requireOwns(history.metadata().location(), history.metadata().properties());
        }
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

    boolean hasRemovedVersions() {
        return expired > 0;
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
        TableMetadata base = history.metadata();
        TableMetadata.Builder builder = TableMetadata.buildFrom(base).removeSnapshots(ids);
        // Otherwise, every change of the table's columns would enlarge all later metadata files.
        Set<Integer> unusedSchemas = new HashSet<>(base.schemasById().keySet());
        unusedSchemas.remove(base.currentSchemaId());
        base.snapshots().stream()
                .filter(snapshot -> !ids.contains(snapshot.snapshotId()))
                .forEach(snapshot -> unusedSchemas.remove(snapshot.schemaId()));
        new MetadataUpdate.RemoveSchemas(unusedSchemas).applyTo(builder);
        history.commit(builder.build());
    }

    private List<TableHistory.Entry> expiredEntries(TableHistory history, RetentionPolicy policy) {
        List<TableHistory.Entry> entries = history.entries();
        Set<Long> tagged = history.metadata().refs().values().stream()
                .map(SnapshotRef::snapshotId)
                .collect(Collectors.toSet());
        Duration age = policy.age();
        Instant cutoff = age == null ? Instant.MAX : call.env().clock().now().minus(age);
        // A version ages from its replacement, so that the table stays readable as of any time in the interval.
        return IntStream.range(0, entries.size() - policy.versions())
                .filter(i -> Instant.ofEpochMilli(entries.get(i + 1).snapshot().timestampMillis())
                        .isBefore(cutoff))
                .mapToObj(entries::get)
                .filter(entry -> !tagged.contains(entry.snapshot().snapshotId()))
                .toList();
    }

    /**
     * Returns the metadata versions that are no longer needed, oldest first. The version of the latest takeover stays,
     * so that a stalled put-if-absent of the previous owner cannot recreate it.
     */
    private List<Long> obsoleteVersions() {
        List<Long> versions = table.manifests().versions(table.table());
        // Read the history after the listing so that it covers every listed version.
        Set<Long> retained = new HashSet<>();
        TableHistory history = TableHistory.read(table);
        history.entries().forEach(entry -> retained.add(entry.version()));
        retained.add(history.metadata().propertyAsLong(SnapshotProperties.TAKEOVER_VERSION, 0));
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

    /**
     * A finder of the files that only expired snapshots use. Each file is listed before the manifest that references it, so
     * an interrupted deletion can be resumed.
     */
    private static final class ExpiredFiles {
        private final FileIO io;
        private final Map<Integer, PartitionSpec> specs;
        private final Map<String, ManifestFile> retained = new LinkedHashMap<>();
        private final Map<String, ManifestFile> expired = new LinkedHashMap<>();

        private ExpiredFiles(FileIO io, Map<Integer, PartitionSpec> specs) {
            this.io = io;
            this.specs = specs;
        }

        /** Returns the locations used by {@code expired} but not by {@code retained}, in deletion order. */
        static List<String> of(
                FileIO io,
                Map<Integer, PartitionSpec> specs,
                Collection<Snapshot> expired,
                Collection<Snapshot> retained) {
            return expired.isEmpty() ? List.of() : new ExpiredFiles(io, specs).find(expired, retained);
        }

        private List<String> find(Collection<Snapshot> expiredSnapshots, Collection<Snapshot> retainedSnapshots) {
            retainedSnapshots.forEach(snapshot ->
                    SnapshotManifests.of(snapshot, io).forEach(manifest -> retained.put(manifest.path(), manifest)));
            for (Snapshot snapshot : expiredSnapshots) {
                manifestsIfPresent(snapshot).forEach(manifest -> expired.put(manifest.path(), manifest));
            }
            expired.keySet().removeAll(retained.keySet());
            Set<String> files = new LinkedHashSet<>();
            expired.values().forEach(manifest -> files.addAll(filesIfPresent(manifest)));
            if (!files.isEmpty()) {
                // A rewritten manifest may still reference these files.
                retained.values().forEach(manifest -> files(manifest).forEach(files::remove));
            }
            files.addAll(expired.keySet());
            expiredSnapshots.forEach(snapshot -> files.add(snapshot.manifestListLocation()));
            return List.copyOf(files);
        }

        private List<ManifestFile> manifestsIfPresent(Snapshot snapshot) {
            try {
                return SnapshotManifests.of(snapshot, io);
            } catch (NotFoundException e) {
                return List.of(); // an earlier run deleted the list and its manifests
            }
        }

        private List<String> filesIfPresent(ManifestFile manifest) {
            try {
                return files(manifest);
            } catch (NotFoundException e) {
                return List.of(); // an earlier run deleted the manifest and its files
            }
        }

        private List<String> files(ManifestFile manifest) {
            return SnapshotManifests.files(manifest, io, specs);
        }
    }

    /** The cleanup of files left behind by runs that crashed or could not delete them. */
    private static final class OrphanCleanup {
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
                    .collectAll(
                            table.table(), path -> TARN_FILE.matcher(path).matches(), this::referencedPaths, olderThan)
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
                        SnapshotManifests.files(manifest, io, newest.specsById())
                                .forEach(add);
                    }
                }
            }
            return paths;
        }
    }
}
