package org.tarndb.snapshots.provider;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.iceberg.ManifestFile;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.exceptions.NotFoundException;
import org.apache.iceberg.io.FileIO;
import org.tarndb.snapshots.iceberg.SnapshotManifests;

/**
 * A finder of the files that only expired snapshots use. Each file is listed before the manifest that references it, so
 * an interrupted deletion can be resumed.
 */
final class ExpiredFiles {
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
            FileIO io, Map<Integer, PartitionSpec> specs, Collection<Snapshot> expired, Collection<Snapshot> retained) {
        return expired.isEmpty() ? List.of() : new ExpiredFiles(io, specs).find(expired, retained);
    }

    private List<String> find(Collection<Snapshot> expiredSnapshots, Collection<Snapshot> retainedSnapshots) {
        retainedSnapshots.forEach(snapshot ->
                SnapshotManifests.of(snapshot, io).forEach(manifest -> retained.put(manifest.path(), manifest)));
        for (Snapshot snapshot : expiredSnapshots) {
            manifestsOf(snapshot).forEach(manifest -> expired.put(manifest.path(), manifest));
        }
        expired.keySet().removeAll(retained.keySet());
        Set<String> files = new LinkedHashSet<>();
        expired.values().forEach(manifest -> files.addAll(filesOf(manifest)));
        if (!files.isEmpty()) {
            // A rewritten manifest may still reference these files.
            retained.values().forEach(manifest -> files(manifest).forEach(files::remove));
        }
        files.addAll(expired.keySet());
        expiredSnapshots.forEach(snapshot -> files.add(snapshot.manifestListLocation()));
        return List.copyOf(files);
    }

    private List<ManifestFile> manifestsOf(Snapshot snapshot) {
        try {
            return SnapshotManifests.of(snapshot, io);
        } catch (NotFoundException e) {
            return List.of(); // an earlier run deleted the list and its manifests
        }
    }

    private List<String> filesOf(ManifestFile manifest) {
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
