package org.tarndb.storage.env;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.checkpoint.KeyFile;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/**
 * An in-memory file system that simulates the failures that the {@link FileSystem} contract allows.
 *
 * <ul>
 *   <li>{@link #crash} keeps forced bytes and synced directory entries. A seed decides which other changes survive.
 *       Sectors can be torn at any byte, and a file that grew can contain zeros or data from deleted files.
 *   <li>{@link #fail} injects errors. A failed write stores the first half of its data. After a failed force, unforced
 *       data remains readable but never becomes durable.
 *   <li>{@link #cutPowerAt} simulates power loss. The chosen operation is applied but is not durable, and it and all
 *       later operations throw.
 * </ul>
 *
 * <p>It also enforces the rules of Windows. Deleting, renaming or replacing an open or locked file, opening a locked
 * file, and creating a file whose name is invalid there or differs from another only in case throw {@link
 * IllegalStateException}, which no error handler mistakes for a disk failure.
 *
 * <p>{@link #crash} and {@link #kill} return a new instance, so threads that still use the old one cannot affect
 * recovery. Thread-safe.
 */
public final class SimulatedFileSystem implements FileSystem {
    /** An operation that can fail. {@link #CREATE} and all later constants modify the file system. */
    public enum Operation {
        OPEN,
        READ,
        LIST,
        STATUS,
        LOCK,
        CLOSE,
        CREATE,
        WRITE,
        FORCE,
        TRUNCATE,
        RENAME,
        LINK,
        DELETE,
        SYNC_DIRECTORY,
        CREATE_DIRECTORY;

        boolean isModifying() {
            return compareTo(CREATE) >= 0;
        }
    }

    /** The error to inject. */
    public enum Fault {
        IO_ERROR,
        DISK_FULL,
        TOO_MANY_OPEN_FILES,
        /** Throws an {@link OutOfMemoryError}, like an allocation just before or during the operation. */
        OUT_OF_MEMORY
    }

    /** A count for {@link #fail} that makes the fault permanent. */
    public static final long ALWAYS = Long.MAX_VALUE;

    private static final int STALE_FILES = 8;

    private static final Pattern INVALID_ON_WINDOWS =
            Pattern.compile("(?is).*[<>:\"|?*\\\\\\x00-\\x1f].*|.*[. ]|(con|prn|aux|nul|com\\d|lpt\\d)(\\..*)?");

    /** A modification time far in the future, so that age-based cleanup never deletes files that are in use. */
    private static final Instant MODIFIED = Instant.parse("9999-01-01T00:00:00Z");

    @GuardedBy("this")
    private final NavigableMap<Path, SimulatedDirectory> directories = new TreeMap<>();

    @GuardedBy("this")
    private final Map<Path, String> locks = new HashMap<>();

    @GuardedBy("this")
    private final List<FaultRule> faults = new ArrayList<>();

    /** Contents of deleted files, the newest last. */
    @GuardedBy("this")
    private final List<byte[]> stale = new ArrayList<>();

    private @Nullable EncryptionKey key;
    private boolean deletesOpenFiles;
    private boolean syncsDirectories = true;
    private volatile long usableBytes = Long.MAX_VALUE;

    @GuardedBy("this")
    private long changes;

    @GuardedBy("this")
    private long operations;

    @GuardedBy("this")
    private long bytesRead;

    @GuardedBy("this")
    private long bytesWritten;

    @GuardedBy("this")
    private long powerCutAt = ALWAYS;

    @GuardedBy("this")
    private int openHandles;

    // Fault injection and inspection

    /**
     * Injects a fault into matching operations.
     *
     * @param glob a pattern for the whole path, such as <code>**&#47;journal/*</code>
     * @param skipCount the number of matching operations that succeed first
     * @param failCount the number of matching operations that then fail
     */
    public synchronized void fail(Operation operation, String glob, long skipCount, long failCount, Fault fault) {
        faults.add(new FaultRule(operation, glob, skipCount, failCount, fault));
    }

    /** Removes all faults injected with {@link #fail}. */
    public synchronized void clearFaults() {
        faults.clear();
    }

    /**
     * Schedules power loss at the modifying operation with this zero-based number, as counted by {@link #changes()}.
     */
    public synchronized void cutPowerAt(long change) {
        powerCutAt = change;
    }

    /** Returns the state after a system crash. Handles, locks, faults and counters are reset. */
    public synchronized SimulatedFileSystem crash(long seed) {
        Random random = new Random(seed);
        int[] keepPercents = {0, 50, 90, 100};
        SimulatedFileSystem after = new SimulatedFileSystem().encrypted(key != null);
        synchronized (after) {
            for (Map.Entry<Path, SimulatedDirectory> entry : directories.entrySet()) {
                NavigableMap<String, SimulatedFile> disk = new TreeMap<>();
                int entryKeepPercent = keepPercents[random.nextInt(keepPercents.length)];
                int dataKeepPercent = keepPercents[random.nextInt(keepPercents.length)];
                List<byte[]> staleData = stale;
                entry.getValue()
                        .afterCrash(random, entryKeepPercent)
                        .forEach((name, file) -> disk.put(
                                name, SimulatedFile.ofDurable(file.afterCrash(random, dataKeepPercent, staleData))));
                after.directories.put(entry.getKey(), SimulatedDirectory.ofDurable(disk));
            }
            after.stale.addAll(stale);
        }
        return after;
    }

    /** Returns the state after a process crash. All writes are visible, but unforced writes are still not durable. */
    public synchronized SimulatedFileSystem kill() {
        SimulatedFileSystem after = new SimulatedFileSystem().encrypted(key != null);
        Map<SimulatedFile, SimulatedFile> copies = new IdentityHashMap<>();
        synchronized (after) {
            for (Map.Entry<Path, SimulatedDirectory> entry : directories.entrySet()) {
                SimulatedDirectory copy =
                        entry.getValue().copy(file -> copies.computeIfAbsent(file, SimulatedFile::copy));
                after.directories.put(entry.getKey(), copy);
            }
            after.stale.addAll(stale);
        }
        return after;
    }

    /** Returns a file's visible contents. */
    public synchronized byte[] contents(Path file) {
        return requireFile(file).current.toArray();
    }

    /** Durably creates or replaces a file. */
    public synchronized void setContents(Path file, byte[] bytes) {
        SimulatedBytes content = new SimulatedBytes();
        content.write(0, bytes, 0, bytes.length);
        SimulatedDirectory directory = directory(file);
        directory.link(name(file), SimulatedFile.ofDurable(content));
        directory.sync();
    }

    /** Returns the number of modifying operations so far, including failed ones. */
    public synchronized long changes() {
        return changes;
    }

    /** Sets the reported free space, which does not limit writes. */
    public void setUsableBytes(long bytes) {
        usableBytes = bytes;
    }

    public synchronized long operations() {
        return operations;
    }

    public synchronized long bytesRead() {
        return bytesRead;
    }

    public synchronized long bytesWritten() {
        return bytesWritten;
    }

    public synchronized int openHandles() {
        return openHandles;
    }

    /** Returns all files, sorted by directory and name. */
    public synchronized List<Path> allFiles() {
        List<Path> all = new ArrayList<>();
        directories.forEach(
                (path, directory) -> directory.current.keySet().forEach(name -> all.add(path.resolve(name))));
        return all;
    }

    // FileSystem implementation

    @Override
    public synchronized FileHandle open(Path file, OpenMode mode) {
        if (mode == OpenMode.CREATE) {
            if (exists(file)) {
                throw failure(Fault.IO_ERROR, Operation.CREATE, file, "file exists");
            }
            requirePortableName(file);
            SimulatedDirectory parentDirectory = directory(file);
            perform(Operation.CREATE, file, () -> parentDirectory.link(name(file), new SimulatedFile()), () -> {});
        } else {
            requireUnlocked(file, "opened");
            perform(Operation.OPEN, file, () -> {}, () -> {});
        }
        SimulatedFile opened = requireFile(file);
        opened.openHandles++;
        openHandles++;
        return new Handle(file, opened, mode != OpenMode.READ);
    }

    @Override
    public synchronized boolean exists(Path path) {
        SimulatedDirectory parent = directories.get(parent(path));
        return directories.containsKey(path) || (parent != null && parent.find(name(path)) != null);
    }

    @Override
    public long usableBytes(Path directory) {
        return usableBytes;
    }

    @Override
    public synchronized boolean isDirectory(Path path) {
        return directories.containsKey(path);
    }

    @Override
    public synchronized Optional<FileStatus> status(Path path) {
        perform(Operation.STATUS, path, () -> {}, () -> {});
        if (directories.containsKey(path)) {
            return Optional.of(new FileStatus(true, 0, MODIFIED));
        }
        SimulatedDirectory parent = directories.get(parent(path));
        SimulatedFile file = parent == null ? null : parent.find(name(path));
        return file == null ? Optional.empty() : Optional.of(new FileStatus(false, file.current.size(), MODIFIED));
    }

    @Override
    public synchronized List<Path> list(Path directory) {
        perform(Operation.LIST, directory, () -> {}, () -> {});
        SimulatedDirectory listed = directories.get(directory);
        if (listed == null) {
            return List.of();
        }
        TreeSet<Path> names = new TreeSet<>();
        listed.current.keySet().forEach(name -> names.add(directory.resolve(name)));
        directories.keySet().stream()
                .filter(path -> directory.equals(path.getParent()))
                .forEach(names::add);
        return List.copyOf(names);
    }

    @Override
    public synchronized void createDirectories(Path directory) {
        Map<Path, SimulatedDirectory> all = directories;
        Runnable create = () -> {
            for (Path ancestor = directory; ancestor != null; ancestor = ancestor.getParent()) {
                all.computeIfAbsent(ancestor, path -> new SimulatedDirectory());
            }
        };
        perform(Operation.CREATE_DIRECTORY, directory, create, () -> {});
    }

    @Override
    public synchronized void createPrivateDirectory(Path directory) {
        if (exists(directory) || !directories.containsKey(parent(directory))) {
            throw failure(Fault.IO_ERROR, Operation.CREATE_DIRECTORY, directory, "path exists or parent is missing");
        }
        Map<Path, SimulatedDirectory> all = directories;
        perform(Operation.CREATE_DIRECTORY, directory, () -> all.put(directory, new SimulatedDirectory()), () -> {});
    }

    @Override
    public synchronized void deleteDirectory(Path directory) {
        SimulatedDirectory deleted = directories.get(directory);
        boolean hasSubdirectory = directories.keySet().stream().anyMatch(path -> directory.equals(path.getParent()));
        if (deleted == null || hasSubdirectory || !deleted.current.isEmpty()) {
            throw failure(Fault.IO_ERROR, Operation.DELETE, directory, "not an empty directory");
        }
        Map<Path, SimulatedDirectory> all = directories;
        perform(Operation.DELETE, directory, () -> all.remove(directory), () -> {});
    }

    @Override
    public synchronized void rename(Path from, Path to) {
        if (!parent(from).equals(parent(to))) {
            throw new IllegalArgumentException("cannot rename across directories: " + from + " to " + to);
        }
        requireFile(from);
        requireClosed(from, "renamed");
        requireClosed(to, "replaced");
        requirePortableName(to);
        SimulatedDirectory parentDirectory = directory(from);
        perform(Operation.RENAME, from, () -> parentDirectory.rename(name(from), name(to)), () -> {});
        forceMetadataLog();
    }

    @Override
    public synchronized boolean link(Path file, Path name) {
        SimulatedFile linked = requireFile(file);
        if (exists(name)) {
            return false;
        }
        requirePortableName(name);
        SimulatedDirectory parentDirectory = directory(name);
        perform(Operation.LINK, name, () -> parentDirectory.link(name(name), linked), () -> {});
        forceMetadataLog();
        return true;
    }

    /**
     * Allows open files to be deleted and replaced, as POSIX does. Use this for files that other processes read or
     * share; a database must never delete its own files while they are open.
     */
    public synchronized SimulatedFileSystem allowDeletingOpenFiles() {
        deletesOpenFiles = true;
        return this;
    }

    @Override
    public synchronized boolean canDeleteOpenFiles() {
        return deletesOpenFiles;
    }

    /**
     * Makes {@link #syncDirectory} do nothing, as on Windows. Directory entries then become durable when any file is
     * forced, which {@link LocalFileSystem} also does after a rename or a link.
     */
    public synchronized SimulatedFileSystem withoutDirectorySync() {
        syncsDirectories = false;
        return this;
    }

    @GuardedBy("this")
    private void forceMetadataLog() {
        if (!syncsDirectories) {
            directories.values().forEach(SimulatedDirectory::sync);
        }
    }

    @Override
    public synchronized void delete(Path file) {
        SimulatedFile deleted = requireFile(file);
        requireClosed(file, "deleted");
        SimulatedDirectory parentDirectory = directory(file);
        perform(Operation.DELETE, file, () -> parentDirectory.unlink(name(file)), () -> {});
        stale.add(deleted.current.toArray());
        if (stale.size() > STALE_FILES) {
            stale.remove(0);
        }
    }

    /** A handle counts even if it was opened through another link. */
    @GuardedBy("this")
    private void requireClosed(Path path, String action) {
        requireUnlocked(path, action);
        SimulatedFile file = directory(path).find(name(path));
        if (file != null && file.openHandles > 0 && !deletesOpenFiles) {
            throw new IllegalStateException(path + " is " + action + " while it is open");
        }
    }

    @GuardedBy("this")
    private void requireUnlocked(Path path, String action) {
        if (locks.containsKey(path)) {
            throw new IllegalStateException(path + " is " + action + " while it is locked");
        }
    }

    @GuardedBy("this")
    private void requirePortableName(Path path) {
        String name = name(path);
        if (INVALID_ON_WINDOWS.matcher(name).matches()
                || directory(path).current.keySet().stream()
                        .anyMatch(other -> other.equalsIgnoreCase(name) && !other.equals(name))) {
            throw new IllegalStateException(path + " is not a portable name");
        }
    }

    @Override
    public synchronized void syncDirectory(Path directory) {
        SimulatedDirectory synced = directories.get(directory);
        if (synced == null) {
            throw failure(Fault.IO_ERROR, Operation.SYNC_DIRECTORY, directory, "no such directory");
        }
        perform(Operation.SYNC_DIRECTORY, directory, syncsDirectories ? synced::sync : () -> {}, () -> {});
    }

    @Override
    public synchronized FileLease lock(Path lockFile, String owner) {
        String holder = locks.get(lockFile);
        if (holder != null) {
            throw LocalLease.inUse(lockFile, holder);
        }
        perform(Operation.LOCK, lockFile, () -> {}, () -> {});
        if (!exists(lockFile)) {
            directory(lockFile).link(name(lockFile), new SimulatedFile());
        }
        locks.put(lockFile, owner);
        return () -> unlock(lockFile, owner);
    }

    private synchronized void unlock(Path lockFile, String owner) {
        locks.remove(lockFile, owner);
    }

    /**
     * Counts an operation and runs it, unless a fault applies.
     *
     * @param onFault the partial effect of the operation when a fault is injected
     */
    @GuardedBy("this")
    private void perform(Operation operation, Path path, Runnable action, Runnable onFault) {
        operations++;
        if (changes > powerCutAt) {
            throw failure(Fault.IO_ERROR, operation, path, "the power is off");
        }
        long change = changes;
        if (operation.isModifying()) {
            changes++;
        }
        for (FaultRule rule : faults) {
            if (rule.shouldFail(operation, path)) {
                onFault.run();
                throw failure(rule.fault, operation, path, "injected fault");
            }
        }
        boolean powerFails = operation.isModifying() && change == powerCutAt;
        boolean makesDurable = operation == Operation.FORCE || operation == Operation.SYNC_DIRECTORY;
        if (!(powerFails && makesDurable)) {
            action.run();
        }
        if (powerFails) {
            throw failure(Fault.IO_ERROR, operation, path, "the power went off");
        }
    }

    /** Applies injected faults to a close. Closes are not counted and are unaffected by power loss. */
    @GuardedBy("this")
    private void failClose(Path path) {
        for (FaultRule rule : faults) {
            if (rule.shouldFail(Operation.CLOSE, path)) {
                throw failure(rule.fault, Operation.CLOSE, path, "injected fault");
            }
        }
    }

    private static TarnException failure(Fault fault, Operation operation, Path path, String reason) {
        if (fault == Fault.OUT_OF_MEMORY) {
            throw new OutOfMemoryError("simulated");
        }
        ErrorCode code = ErrorCode.valueOf(fault.name());
        return new TarnException(code, "simulated " + fault + ": " + operation + " " + path + ", " + reason);
    }

    @GuardedBy("this")
    private SimulatedDirectory directory(Path file) {
        SimulatedDirectory directory = directories.get(parent(file));
        if (directory == null) {
            throw failure(Fault.IO_ERROR, Operation.OPEN, file, "no such directory");
        }
        return directory;
    }

    @GuardedBy("this")
    private SimulatedFile requireFile(Path file) {
        SimulatedFile found = directory(file).find(name(file));
        if (found == null) {
            throw failure(Fault.IO_ERROR, Operation.OPEN, file, "no such file");
        }
        return found;
    }

    private static Path parent(Path path) {
        Path parent = path.getParent();
        return parent == null ? path : parent;
    }

    private static String name(Path path) {
        return String.valueOf(path.getFileName());
    }

    private final class Handle implements FileHandle {
        private final Path path;
        private final SimulatedFile file;
        private final boolean writable;

        @GuardedBy("SimulatedFileSystem.this")
        private boolean closed;

        Handle(Path path, SimulatedFile file, boolean writable) {
            this.path = path;
            this.file = file;
            this.writable = writable;
        }

        @Override
        public int read(long position, byte[] target, int offset, int length) {
            synchronized (SimulatedFileSystem.this) {
                checkOpen(false);
                perform(Operation.READ, path, () -> {}, () -> {});
                bytesRead += length;
                return file.current.read(position, target, offset, length);
            }
        }

        @Override
        public void write(long position, byte[] source, int offset, int length) {
            synchronized (SimulatedFileSystem.this) {
                checkOpen(true);
                bytesWritten += length;
                Runnable write = () -> file.write(position, source, offset, length);
                Runnable partialWrite = () -> file.write(position, source, offset, length / 2);
                perform(Operation.WRITE, path, write, partialWrite);
            }
        }

        @Override
        public void force() {
            synchronized (SimulatedFileSystem.this) {
                checkOpen(true);
                perform(Operation.FORCE, path, file::force, file::loseDirty);
                forceMetadataLog();
            }
        }

        @Override
        public long size() {
            synchronized (SimulatedFileSystem.this) {
                checkOpen(false);
                return file.current.size();
            }
        }

        @Override
        public void truncate(long size) {
            synchronized (SimulatedFileSystem.this) {
                checkOpen(true);
                perform(Operation.TRUNCATE, path, () -> file.truncate(size), () -> {});
            }
        }

        @Override
        public void close() {
            synchronized (SimulatedFileSystem.this) {
                if (!closed) {
                    closed = true;
                    file.openHandles--;
                    openHandles--;
                    failClose(path);
                }
            }
        }

        @GuardedBy("SimulatedFileSystem.this")
        private void checkOpen(boolean forWriting) {
            if (closed || (forWriting && !writable)) {
                throw new IllegalStateException(path + " is not open" + (forWriting ? " for writing" : ""));
            }
        }
    }

    /** Selects whether the fixtures encrypt the databases on these files and on their images. */
    public SimulatedFileSystem encrypted(boolean encrypted) {
        key = encrypted ? new EncryptionKey("5a".repeat(32), null) : null;
        return this;
    }

    /** Returns the key of the databases on these files, or null. */
    public @Nullable EncryptionKey key() {
        return key;
    }

    /** Returns an environment that can read the existing database in a directory. */
    public Env env(long seed, Path directory) {
        return KeyFile.unlock(env(seed), directory, key);
    }

    /** Returns an environment without a database directory. Its data key, if any, is the same for all seeds. */
    public Env keyedEnv(long seed) {
        if (key == null) {
            return env(seed);
        }
        byte[] wrapped = Encryption.create(key, env(0).entropy(), keys -> {}).wrappedKeys();
        Env env = env(seed);
        return env.withFiles(Encryption.unwrap(wrapped, key, "test", env.entropy(), keys -> {})
                .protect(this));
    }

    /** Returns an environment with this file system, real threads, the system clock and seeded randomness. */
    public Env env(long seed) {
        Random random = new Random(seed);
        Env system = Env.system();
        return new Env(this, system.clock(), system.waits(), system.threads(), random::nextLong);
    }
}
