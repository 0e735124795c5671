package org.tarndb.storage.sort;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.tarndb.storage.env.FileHandle;
import org.tarndb.storage.env.FileSystem;
import org.tarndb.storage.env.FileSystem.OpenMode;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/**
 * The manager of a database's temporary sort files. A failed deletion is not an error; it is retried before the next
 * file is created and at startup. Thread-safe.
 */
public final class SortFiles {
    private static final String EXTENSION = ".sort";
    /** The extension of files staged for upload to an object store, which share the temporary directory. */
    private static final String UPLOAD_EXTENSION = ".tmp";

    /** An instance that disables spilling. A sort that exceeds its budget fails with OUT_OF_MEMORY. */
    public static final SortFiles NONE =
            new SortFiles(FileSystem.local(), new FixedDirectory(FileSystem.local(), Path.of("")), "");

    private final FileSystem files;
    private final SpillDirectory directory;
    private final String prefix;
    private final AtomicLong lastNumber;
    /** Files whose deletion failed and must be retried. */
    private final Queue<Path> leftovers;

    private final Set<SpillFile> openFiles = ConcurrentHashMap.newKeySet();
    private final AtomicInteger newFiles = new AtomicInteger();
    private final LongConsumer onGrowth;

    private SortFiles(FileSystem files, SpillDirectory directory, String prefix) {
        this.files = files;
        this.directory = directory;
        this.prefix = prefix;
        this.lastNumber = new AtomicLong();
        this.leftovers = new ConcurrentLinkedQueue<>();
        this.onGrowth = bytes -> {};
    }

    private SortFiles(SortFiles parent, LongConsumer onGrowth) {
        this.files = parent.files;
        this.directory = parent.directory;
        this.prefix = parent.prefix;
        this.lastNumber = parent.lastNumber;
        this.leftovers = parent.leftovers;
        this.onGrowth = onGrowth;
    }
    /** Returns a manager for a group of files in the same directory, which reports the bytes appended to them. */
    public SortFiles newGroup(LongConsumer onGroupGrowth) {
        return new SortFiles(this, onGroupGrowth);
    }
    /** Deletes the remaining files of this group. No other thread may be using them. */
    public void deleteAll() {
        openFiles.forEach(SpillFile::close);
    }

    /** Returns the number of files that this group has created since the last call. */
    public int takeNewFileCount() {
        return newFiles.getAndSet(0);
    }

    void register(SpillFile file) {
        newFiles.incrementAndGet();
        openFiles.add(file);
    }

    boolean unregister(SpillFile file) {
        return openFiles.remove(file);
    }

    void onGrowth(long bytes) {
        onGrowth.accept(bytes);
    }

    /** Uses a dedicated directory, which is created on first use. */
    public static SortFiles in(FileSystem files, Path directory) {
        return new SortFiles(files, new FixedDirectory(files, directory), "");
    }

    /**
     * Uses a shared directory, which is created on first use.
     *
     * @param prefix a file name prefix that is unique within the directory
     */
    public static SortFiles in(FileSystem files, Path directory, String prefix) {
        return new SortFiles(files, new FixedDirectory(files, directory), prefix);
    }

    /**
     * Uses a private subdirectory of {@code java.io.tmpdir} that exists only while it contains files. Subdirectories
     * left by killed processes are removed before the first spill.
     *
     * @param names a source of unique subdirectory names
     */
    public static SortFiles inSystemDirectory(FileSystem files, Supplier<UUID> names) {
        Path parent = Path.of(System.getProperty("java.io.tmpdir", ".")).toAbsolutePath();
        return inShared(files, parent, names);
    }

    static SortFiles inShared(FileSystem files, Path parent, Supplier<UUID> names) {
        return new SortFiles(files, new LeasedDirectory(files, parent, names), "");
    }

    /**
     * Deletes temporary files that earlier sorts and publications left behind. Call before the first sort.
     *
     * @return a one-line warning for each failure
     */
    public static List<String> deleteLeftovers(FileSystem files, Path directory) {
        List<String> warnings = new ArrayList<>();
        try {
            for (Path file : files.list(directory)) {
                if (isTemporary(file)) {
                    deleteLeftover(files, file, warnings);
                }
            }
        } catch (TarnException e) {
            warnings.add("Could not list temporary files in \"" + directory + "\": " + e.primaryMessage());
        }
        return warnings;
    }

    private static void deleteLeftover(FileSystem files, Path file, List<String> warnings) {
        try {
            files.delete(file);
        } catch (TarnException e) {
            warnings.add("Could not delete stale temporary file \"" + file + "\": " + e.primaryMessage()
                    + ". Delete it manually, or Tarn will retry when the database is next opened");
        }
    }

    static boolean isTemporary(Path file) {
        String name = String.valueOf(file.getFileName());
        return name.endsWith(EXTENSION) || name.endsWith(UPLOAD_EXTENSION);
    }

    /**
     * Reserves an unused path. The caller must pass it to {@link #delete} even if it never creates the file.
     *
     * @throws TarnException OUT_OF_MEMORY if spilling is disabled; DISK_FULL or IO_ERROR if the directory cannot be
     *     created
     */
    public Path reservePath() {
        if (this == NONE) {
            throw new TarnException(
                    ErrorCode.OUT_OF_MEMORY, "sort exceeds its memory limit and temporary files are not available");
        }
        for (Path file; (file = leftovers.poll()) != null && tryDelete(file); ) {
            continue;
        }
        return nextUnusedPath(directory.acquire());
    }

    /** Returns the next path, skipping files left by an earlier process. */
    private Path nextUnusedPath(Path parent) {
        Path name;
        do {
            name = parent.resolve(prefix + lastNumber.incrementAndGet() + EXTENSION);
        } while (files.exists(name));
        return name;
    }

    public FileSystem fileSystem() {
        return files;
    }

    FileHandle create(Path file) {
        return files.open(file, OpenMode.CREATE);
    }

    FileHandle open(Path file) {
        return files.open(file, OpenMode.READ);
    }

    /** Deletes a closed file, or queues it for a retry if deletion fails. */
    public void delete(Path file) {
        tryDelete(file);
    }

    private boolean tryDelete(Path file) {
        try {
            if (files.exists(file)) {
                files.delete(file);
            }
        } catch (TarnException e) {
            leftovers.add(file);
            return false;
        }
        directory.release();
        return true;
    }

    /** A permanent directory that is created on first use. */
    private record FixedDirectory(FileSystem files, Path path) implements SpillDirectory {
        @Override
        public Path acquire() {
            files.createDirectories(path);
            return path;
        }

        @Override
        public void release() {}
    }
}
