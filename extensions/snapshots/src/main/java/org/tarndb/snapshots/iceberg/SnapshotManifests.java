package org.tarndb.snapshots.iceberg;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.avro.AvroRuntimeException;
import org.apache.iceberg.ContentFile;
import org.apache.iceberg.ManifestContent;
import org.apache.iceberg.ManifestFile;
import org.apache.iceberg.ManifestFiles;
import org.apache.iceberg.ManifestReader;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.SnapshotSummary;
import org.apache.iceberg.exceptions.RuntimeIOException;
import org.apache.iceberg.io.FileIO;
import org.apache.iceberg.util.ThreadPools;
import org.jspecify.annotations.Nullable;
import org.tarndb.snapshots.objectstore.StoreErrors;
import org.tarndb.storage.error.TarnException;

/**
 * Validated access to the Avro manifests of an Iceberg snapshot.
 *
 * <p>Avro reads a truncated manifest list as a shorter list, which would lose rows and make live files look like
 * orphans. The file counts are therefore checked against the snapshot summary. Truncated manifests are detected by the
 * sizes in the list.
 */
public final class SnapshotManifests {
    /** The number of manifests that can be read within about one of Iceberg's polling intervals. */
    private static final int MAX_DIRECT_MANIFESTS = 8;

    private SnapshotManifests() {}

    /**
     * Returns all manifests of a snapshot.
     *
     * @throws TarnException SNAPSHOT_CORRUPTED
     */
    public static List<ManifestFile> of(Snapshot snapshot, FileIO io) {
        List<ManifestFile> manifests = read(snapshot, io);
        checkFileCount(snapshot, manifests, ManifestContent.DATA, SnapshotSummary.TOTAL_DATA_FILES_PROP);
        checkFileCount(snapshot, manifests, ManifestContent.DELETES, SnapshotSummary.TOTAL_DELETE_FILES_PROP);
        return manifests;
    }

    private static List<ManifestFile> read(Snapshot snapshot, FileIO io) {
        try {
            return snapshot.allManifests(io);
        } catch (RuntimeIOException | AvroRuntimeException e) {
            throw StoreErrors.corrupted(snapshot.manifestListLocation(), String.valueOf(e.getMessage()), e);
        }
    }

    /**
     * Returns the locations of the files in a manifest.
     *
     * @throws TarnException SNAPSHOT_CORRUPTED
     */
    public static List<String> files(ManifestFile manifest, FileIO io, Map<Integer, PartitionSpec> specs) {
        List<String> found = new ArrayList<>();
        try (ManifestReader<? extends ContentFile<?>> files = manifest.content() == ManifestContent.DATA
                ? ManifestFiles.read(manifest, io, specs)
                : ManifestFiles.readDeleteManifest(manifest, io, specs)) {
            files.forEach(file -> found.add(file.location()));
        } catch (IOException | RuntimeIOException | AvroRuntimeException e) {
            throw StoreErrors.corrupted(manifest.path(), String.valueOf(e.getMessage()), e);
        }
        return found;
    }

    private static void checkFileCount(
            Snapshot snapshot, List<ManifestFile> manifests, ManifestContent content, String property) {
        String expected = snapshot.summary().get(property);
        long found = manifests.stream()
                .filter(manifest -> manifest.content() == content)
                .mapToLong(manifest -> count(manifest.addedFilesCount()) + count(manifest.existingFilesCount()))
                .sum();
        if (expected != null && !expected.equals(String.valueOf(found))) {
            throw StoreErrors.corrupted(
                    snapshot.manifestListLocation(),
                    "found " + found + " files, but " + property + " is " + expected,
                    null);
        }
    }

    private static long count(@Nullable Integer files) {
        return files == null ? 0 : files;
    }

    /**
     * Returns the executor for reading manifests. Iceberg polls its worker pool every 10 ms, which would dominate the
     * time to publish a small change, so short lists are read in the calling thread.
     */
    public static ExecutorService executorFor(List<ManifestFile> manifests) {
        return manifests.size() <= MAX_DIRECT_MANIFESTS ? new DirectExecutor() : ThreadPools.getWorkerPool();
    }

    /** An executor that runs tasks in the calling thread and needs no shutdown. */
    private static final class DirectExecutor extends AbstractExecutorService {
        @Override
        public void execute(Runnable task) {
            task.run();
        }

        @Override
        public void shutdown() {}

        @Override
        public List<Runnable> shutdownNow() {
            return List.of();
        }

        @Override
        public boolean isShutdown() {
            return false;
        }

        @Override
        public boolean isTerminated() {
            return false;
        }

        @Override
        public boolean awaitTermination(long timeout, TimeUnit unit) {
            return true;
        }
    }
}
