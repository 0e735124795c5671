package org.tarndb.storage.checkpoint;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.FileSystem;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.format.FileErrors;

/**
 * The checkpoint directory of a database, which holds the latest checkpoint and at most one in progress.
 *
 * <p>A corrupted latest checkpoint is an error. Falling back to an older one would be unsafe, because the journal
 * records that follow it may have been deleted.
 *
 * <p>Thread-safe.
 */
public final class CheckpointStore {
    private final FileSystem files;
    private final Path directory;
    private final UUID databaseId;

    @GuardedBy("this")
    private @Nullable Checkpoint latest;

    @GuardedBy("this")
    private boolean writing;

    private CheckpointStore(FileSystem files, Path directory, UUID databaseId, @Nullable Checkpoint latest) {
        this.files = files;
        this.directory = directory;
        this.databaseId = databaseId;
        this.latest = latest;
    }

    /**
     * Opens an existing checkpoint directory without modifying it. Call {@link #removeLeftovers} after recovery
     * succeeds.
     *
     * @throws TarnException FILE_CORRUPTED if the latest manifest is corrupted
     */
    public static CheckpointStore open(Env env, Path directory, UUID databaseId) {
        FileSystem files = env.files();
        // A killed process may have renamed the latest manifest without syncing the directory. Make the rename durable
        // before anything depends on it, such as the deletion of journal segments.
        files.syncDirectory(directory);
        Path latestPath = null;
        long latestSequence = -1;
        for (Path path : files.list(directory)) {
            OptionalLong sequence = CheckpointNames.manifestSequence(path);
            if (sequence.isPresent() && sequence.getAsLong() > latestSequence) {
                latestSequence = sequence.getAsLong();
                latestPath = path;
            }
        }
        Checkpoint latest = latestPath == null ? null : read(files, latestPath, latestSequence, databaseId);
        return new CheckpointStore(files, directory, databaseId, latest);
    }

    private static Checkpoint read(FileSystem files, Path path, long sequence, UUID databaseId) {
        Manifest manifest = Manifest.read(files, path);
        if (!manifest.databaseId().equals(databaseId)) {
            throw FileErrors.corruptedAt(
                    path, 0, "manifest belongs to database " + manifest.databaseId() + ", expected " + databaseId);
        }
        if (manifest.sequence() != sequence) {
            throw FileErrors.corruptedAt(
                    path, 0, "sequence number " + manifest.sequence() + " does not match the file name");
        }
        Path directory = path.toAbsolutePath().getParent();
        if (directory == null) {
            throw TarnException.internal(path + " has no parent directory");
        }
        return new Checkpoint(files, directory, manifest);
    }

    /** Returns the latest committed checkpoint. */
    public synchronized Optional<Checkpoint> latest() {
        return Optional.ofNullable(latest);
    }

    /**
     * Starts a checkpoint. The writer must be committed or closed before the next checkpoint starts.
     *
     * @param csn the CSN of the version to write; at least that of the latest checkpoint
     * @param catalog the serialized catalog, stored verbatim
     * @param properties additional metadata, stored verbatim
     */
    public CheckpointWriter begin(long csn, byte[] catalog, byte[] properties) {
        Checkpoint previous = startWriting();
        try {
            if (previous != null && csn < previous.csn()) {
                throw TarnException.internal(
                        "checkpoint CSN " + csn + " is lower than previous checkpoint CSN " + previous.csn());
            }
            deleteObsoleteFiles(previous);
            long sequence = previous == null ? 1 : previous.manifest().sequence() + 1;
            return new CheckpointWriter(
                    this,
                    files,
                    directory,
                    previous,
                    new Manifest(databaseId, sequence, csn, properties, catalog, List.of()));
        } catch (RuntimeException | Error e) {
            finishWriting(null);
            throw e;
        }
    }

    private synchronized @Nullable Checkpoint startWriting() {
        if (writing) {
            throw TarnException.internal("another checkpoint is already in progress");
        }
        writing = true;
        return latest;
    }

    /** Ends the checkpoint in progress. {@code committed} is null if it was aborted. */
    synchronized void finishWriting(@Nullable Checkpoint committed) {
        writing = false;
        if (committed != null) {
            latest = committed;
        }
    }

    /**
     * Deletes files left by a crash that the latest checkpoint does not reference. Call once after recovery, while no
     * checkpoint is in progress.
     */
    public void removeLeftovers() {
        Checkpoint needed = startWriting();
        try {
            deleteObsoleteFiles(needed);
        } finally {
            finishWriting(null);
        }
    }

    /**
     * Deletes all checkpoint files except those of {@code needed}. Manifests are deleted durably first: a failed commit
     * may have left a renamed manifest, which must not outlive its runs.
     */
    void deleteObsoleteFiles(@Nullable Checkpoint needed) {
        List<Path> obsolete = obsoleteFiles(needed);
        List<Path> manifests = obsolete.stream()
                .filter(path -> CheckpointNames.manifestSequence(path).isPresent())
                .toList();
        if (!manifests.isEmpty()) {
            manifests.forEach(files::delete);
            files.syncDirectory(directory);
        }
        obsolete.stream().filter(path -> !manifests.contains(path)).forEach(files::delete);
    }

    /** Returns the files that {@link #removeLeftovers} would delete. */
    public List<Path> obsoleteFiles() {
        return obsoleteFiles(latest().orElse(null));
    }

    private List<Path> obsoleteFiles(@Nullable Checkpoint needed) {
        Set<String> neededNames = new HashSet<>();
        if (needed != null) {
            neededNames.add(CheckpointNames.manifest(needed.manifest().sequence()));
            needed.manifest().runs().forEach(run -> neededNames.add(run.fileName()));
        }
        return files.list(directory).stream()
                .filter(CheckpointNames::isCheckpointFile)
                .filter(path -> !neededNames.contains(CheckpointNames.nameOf(path)))
                .toList();
    }
}
