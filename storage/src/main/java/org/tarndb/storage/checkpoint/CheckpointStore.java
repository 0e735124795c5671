package org.tarndb.storage.checkpoint;

import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.CatalogCodec;
import org.tarndb.storage.checkpoint.Checkpoint.CatalogDecoder;
import org.tarndb.storage.env.FileHandle;
import org.tarndb.storage.env.FileSystem;
import org.tarndb.storage.env.FileSystem.OpenMode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.format.FileErrors;
import org.tarndb.storage.run.Run;
import org.tarndb.storage.run.RunDirectory;
import org.tarndb.storage.version.DatabaseVersion;

/**
 * The manifests of a database. Any thread may read the latest checkpoint, but only one at a time may write.
 *
 * <p>A corrupted latest manifest is an error. Falling back to an older one would be unsafe, because the journal records
 * that follow it may have been deleted.
 */
public final class CheckpointStore {
    private static final System.Logger LOGGER = System.getLogger(CheckpointStore.class.getName());
    private static final Pattern MANIFEST = Pattern.compile("(\\d{10,18})\\.manifest(\\.tmp)?");
    private static final Pattern BASE = Pattern.compile("(\\d{10,18})\\.base");
    private static final int NUMBER_DIGITS = 10;

    private final FileSystem files;
    private final Path directory;
    private final UUID databaseId;
    private final Set<Path> obsolete = new TreeSet<>();

    /** The runs of manifests whose commit failed but that recovery might still find. */
    private final Set<Run> uncertainRuns = new HashSet<>();

    /** The bases of the latest manifest and of those that recovery might still find. */
    private final Set<Path> neededBases = new HashSet<>();

    /** Numbers are not reused, because an uncertain manifest may refer to the base of a failed attempt. */
    private long lastBaseNumber;

    private volatile @Nullable Checkpoint latest;

    private CheckpointStore(FileSystem files, Path directory, UUID databaseId) {
        this.files = files;
        this.directory = directory;
        this.databaseId = databaseId;
    }

    /**
     * Reads the latest manifest, without reading its runs or modifying the directory. Call {@link #removeLeftovers}
     * only once the journal is known to continue this checkpoint.
     *
     * @throws TarnException FILE_CORRUPTED if the manifest is corrupted or one of its runs is missing
     */
    public static CheckpointStore open(FileSystem files, RunDirectory runs, UUID databaseId) {
        return open(files, runs, databaseId, CatalogCodec::decode);
    }

    /** Behaves like {@link #open(FileSystem, RunDirectory, UUID)} for a catalog that may have another format. */
    public static CheckpointStore open(FileSystem files, RunDirectory runs, UUID databaseId, CatalogDecoder catalogs) {
        // A killed process may have renamed the latest manifest without syncing the directory. Make the rename durable
        // before anything depends on it, such as the deletion of journal segments.
        files.syncDirectory(runs.path());
        CheckpointStore store = new CheckpointStore(files, runs.path(), databaseId);
        long sequence = 0;
        for (Path path : files.list(runs.path())) {
            Matcher name = MANIFEST.matcher(nameOf(path));
            boolean isManifest = name.matches();
            if (isManifest && name.group(2) == null) {
                sequence = Math.max(sequence, Long.parseLong(name.group(1)));
            }
            Matcher base = BASE.matcher(nameOf(path));
            boolean isBase = base.matches();
            if (isBase) {
                store.lastBaseNumber = Math.max(store.lastBaseNumber, Long.parseLong(base.group(1)));
            }
            if (isManifest || isBase || runs.reserveName(path)) {
                store.obsolete.add(path);
            }
        }
        if (sequence > 0) {
            store.readLatest(sequence, runs, catalogs);
        }
        return store;
    }

    /** Returns the newest checkpoint whose manifest is readable, even if its runs are not. Modifies nothing. */
    public static Optional<Checkpoint> salvage(FileSystem files, RunDirectory runs, CatalogDecoder catalogs) {
        return files.list(runs.path()).stream()
                .filter(path -> nameOf(path).endsWith(".manifest"))
                .sorted(Comparator.reverseOrder())
                .flatMap(path -> Stream.ofNullable(Checkpoint.salvage(files, path, runs, catalogs)))
                .findFirst();
    }

    private void readLatest(long sequence, RunDirectory runs, CatalogDecoder catalogs) {
        Checkpoint checkpoint = Checkpoint.read(files, manifest(sequence), databaseId, sequence, runs, catalogs);
        obsolete.remove(manifest(sequence));
        keepBase(checkpoint);
        for (Run run : checkpoint.runs()) {
            if (!obsolete.remove(run.path())) {
                throw FileErrors.missing(run.path(), "The latest checkpoint references this file.");
            }
        }
        latest = checkpoint;
    }

    private void keepBase(Checkpoint checkpoint) {
        Checkpoint.Base base = checkpoint.base();
        if (base != null) {
            Path path = Checkpoint.Base.path(directory, base.number());
            neededBases.add(path);
            obsolete.remove(path);
        }
    }

    static String nameOf(Path path) {
        return String.valueOf(path.getFileName());
    }

    private Path manifest(long sequence) {
        return numbered(directory, sequence, ".manifest");
    }

    static Path numbered(Path directory, long number, String extension) {
        String digits = Long.toString(number);
        return directory.resolve("0".repeat(Math.max(0, NUMBER_DIGITS - digits.length())) + digits + extension);
    }

    public Optional<Checkpoint> latest() {
        return Optional.ofNullable(latest);
    }

    /** Returns the runs that recovery may need. */
    public Set<Run> neededRuns() {
        Set<Run> runs = new HashSet<>(uncertainRuns);
        latest().ifPresent(checkpoint -> runs.addAll(checkpoint.runs()));
        return runs;
    }

    /**
     * Durably installs a checkpoint. After a failure, recovery finds either this checkpoint or the previous one.
     *
     * @param version a version without frozen memtables; its other memtables are stored in the manifest
     * @param properties additional metadata, stored verbatim
     * @throws TarnException DISK_FULL or IO_ERROR
     */
    public Checkpoint write(DatabaseVersion version, byte[] properties) {
        Checkpoint previous = latest;
        if (previous != null && version.csn() < previous.csn()) {
            throw TarnException.internal(
                    "checkpoint CSN " + version.csn() + " is lower than previous checkpoint CSN " + previous.csn());
        }
        // After a failure the sequence number is reused, so the rename replaces any uncertain manifest.
        long sequence = previous == null ? 1 : previous.sequence() + 1;
        Path path = manifest(sequence);
        Path temporary = directory.resolve(nameOf(path) + ".tmp");
        obsolete.add(temporary);
        try {
            Checkpoint.Base base = previous == null ? null : previous.baseFor(version);
            boolean writesBase = base == null && Checkpoint.needsBase(version);
            Checkpoint checkpoint =
                    new Checkpoint(sequence, version, properties, writesBase ? writeBase(version) : base);
            if (writesBase || previous == null || !new HashSet<>(previous.runs()).containsAll(checkpoint.runs())) {
                files.syncDirectory(directory); // The new files must not be lost with their names.
            }
            writeForced(temporary, checkpoint.encode(databaseId));
            uncertainRuns.addAll(checkpoint.runs());
            keepBase(checkpoint);
            files.rename(temporary, path);
            files.syncDirectory(directory);
            latest = checkpoint;
            uncertainRuns.clear();
            obsolete.add(manifest(sequence - 1));
            obsolete.addAll(neededBases);
            neededBases.clear();
            keepBase(checkpoint);
            return checkpoint;
        } finally {
            removeLeftovers();
        }
    }

    private Checkpoint.Base writeBase(DatabaseVersion version) {
        // A manifest identifies its base by number, which must not repeat that of a deleted or a copied base.
        lastBaseNumber = Math.max(lastBaseNumber + 1, version.commitMicros());
        Checkpoint.Base base = Checkpoint.Base.of(lastBaseNumber, version);
        Path path = Checkpoint.Base.path(directory, base.number());
        obsolete.add(path);
        writeForced(path, base.encode(databaseId));
        return base;
    }

    private void writeForced(Path path, byte[] section) {
        byte[] bytes = Checkpoint.twoCopies(files, section);
        deleteIfExists(path);
        try (FileHandle file = files.open(path, OpenMode.CREATE)) {
            file.write(0, bytes, 0, bytes.length);
            file.force();
        }
    }

    private void deleteIfExists(Path path) {
        if (files.exists(path)) {
            files.delete(path);
        }
    }

    /** Deletes older manifests and the files left by a crash. After a failure, the next checkpoint tries again. */
    public void removeLeftovers() {
        for (Path path : obsoleteFiles()) {
            try {
                deleteIfExists(path);
                obsolete.remove(path);
            } catch (TarnException e) {
                LOGGER.log(System.Logger.Level.DEBUG, "Could not delete an obsolete checkpoint file", e);
            }
        }
    }

    /** Returns the files that {@link #removeLeftovers} would delete. */
    public List<Path> obsoleteFiles() {
        return List.copyOf(obsolete);
    }
}
