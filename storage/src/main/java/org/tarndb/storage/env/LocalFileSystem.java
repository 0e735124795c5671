package org.tarndb.storage.env;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.FileDescriptor;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.env.FileSystem.OpenMode;

/** The local file system, implemented with JDK calls that are unaffected by interrupts. */
enum LocalFileSystem implements FileSystem {
    INSTANCE;

    private static final boolean WINDOWS = System.getProperty("os.name", "").startsWith("Windows");
    private static final boolean MAC_OS = System.getProperty("os.name", "").startsWith("Mac");
    private static final Set<PosixFilePermission> OWNER_ONLY = PosixFilePermissions.fromString("rwx------");
    private static final Set<PosixFilePermission> OWNER_READ_WRITE = PosixFilePermissions.fromString("rw-------");
    private static final long SHARING_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(2);
    private static final long SHARING_RETRY_MILLIS = 5;

    @FunctionalInterface
    private interface FileOperation<T> {
        T run() throws IOException;
    }

    @Override
    public FileHandle open(Path file, OpenMode mode) {
        return open(file, mode, MAC_OS);
    }

    @Override
    public FileHandle createShared(Path file) {
        return open(file, OpenMode.CREATE, MAC_OS, true);
    }

    static void createPrivateFile(Path file) throws IOException {
        Files.createFile(file, attributes(file, OWNER_READ_WRITE));
    }

    private static FileAttribute<?>[] attributes(Path path, Set<PosixFilePermission> permissions) {
        return hasPermissions(path)
                ? new FileAttribute<?>[] {PosixFilePermissions.asFileAttribute(permissions)}
                : new FileAttribute<?>[0];
    }

    private static boolean hasPermissions(Path path) {
        return path.getFileSystem().supportedFileAttributeViews().contains("posix");
    }

    @Override
    public void makeEntriesPrivate(Path directory) {
        if (hasPermissions(directory) && isShared(directory)) {
            for (Path entry : list(directory)) {
                try {
                    if (isShared(entry) && !Files.isSymbolicLink(entry)) {
                        Files.setPosixFilePermissions(entry, Files.isDirectory(entry) ? OWNER_ONLY : OWNER_READ_WRITE);
                    }
                } catch (IOException e) {
                    // The entry belongs to another user, or the volume has fixed permissions.
                }
            }
        }
    }

    private static boolean isShared(Path path) {
        try {
            return !OWNER_ONLY.containsAll(Files.getPosixFilePermissions(path));
        } catch (IOException e) {
            return false;
        }
    }

    /**
     * Opens a file.
     *
     * @param fullSync whether to force the file through a channel. On macOS, only a channel issues F_FULLFSYNC, which
     *     flushes the drive's cache. An asynchronous channel forces in the calling thread and ignores interrupts.
     */
    static FileHandle open(Path file, OpenMode mode, boolean fullSync) {
        return open(file, mode, fullSync, false);
    }

    private static FileHandle open(Path file, OpenMode mode, boolean fullSync, boolean shared) {
        if (mode != OpenMode.READ) {
            OwnerFile.requireOwned(file);
        }
        try {
            if (shared) {
                Files.createFile(file);
            } else if (mode == OpenMode.CREATE) {
                createPrivateFile(file);
            }
            RandomAccessFile opened;
            try {
                opened = retryWhileInUse(() -> openExisting(file, mode));
            } catch (IOException e) {
                // The caller may retry once it has freed a file descriptor.
                if (mode == OpenMode.CREATE && !file.toFile().delete()) {
                    e.addSuppressed(new IOException("could not delete " + file));
                }
                throw e;
            }
            try {
                return new LocalFile(
                        file,
                        opened,
                        fullSync && mode != OpenMode.READ
                                ? AsynchronousFileChannel.open(file, StandardOpenOption.WRITE)
                                : null);
            } catch (IOException e) {
                opened.close();
                throw e;
            }
        } catch (IOException e) {
            throw IoErrors.of(mode == OpenMode.CREATE ? "create" : "open", file, e);
        }
    }

    private static RandomAccessFile openExisting(Path file, OpenMode mode) throws IOException {
        // RandomAccessFile would create a missing file in "rw" mode.
        if (mode != OpenMode.CREATE
                && !Files.readAttributes(file, BasicFileAttributes.class).isRegularFile()) {
            throw new IOException("not a regular file");
        }
        return new RandomAccessFile(file.toFile(), mode == OpenMode.READ ? "r" : "rw");
    }

    /**
     * Runs an operation, and on Windows repeats it while the file may be in use. Virus scanners and readers of published
     * tables open files briefly, which blocks deleting and renaming. A rename in turn blocks opening.
     */
    private static <T> T retryWhileInUse(FileOperation<T> operation) throws IOException {
        long startNanos = System.nanoTime();
        boolean interrupted = false;
        try {
            while (true) {
                try {
                    return operation.run();
                } catch (IOException e) {
                    if (!WINDOWS
                            || !mayBeSharingViolation(e)
                            || System.nanoTime() - startNanos > SHARING_TIMEOUT_NANOS) {
                        throw e;
                    }
                }
                try {
                    Thread.sleep(SHARING_RETRY_MILLIS);
                } catch (InterruptedException e) {
                    interrupted = true;
                }
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** The JDK has no exception class for a sharing violation, and the message is localized. */
    private static boolean mayBeSharingViolation(IOException e) {
        return e.getClass() == FileSystemException.class
                || e instanceof AccessDeniedException
                || e instanceof FileNotFoundException;
    }

    @Override
    public boolean exists(Path path) {
        // Files.exists also returns false after an I/O error, which would make a database look new.
        return Files.exists(path) || status(path).isPresent();
    }

    @Override
    public long usableBytes(Path directory) {
        long bytes = directory.toFile().getUsableSpace();
        return bytes == 0 && directory.toFile().getTotalSpace() == 0 ? Long.MAX_VALUE : bytes;
    }

    @Override
    public boolean isDirectory(Path path) {
        return Files.isDirectory(path)
                || status(path).filter(FileStatus::directory).isPresent();
    }

    @Override
    public Optional<FileStatus> status(Path path) {
        try {
            BasicFileAttributes attributes = Files.readAttributes(path, BasicFileAttributes.class);
            return Optional.of(new FileStatus(
                    attributes.isDirectory(),
                    attributes.size(),
                    attributes.lastModifiedTime().toInstant()));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (IOException e) {
            if (hasFileAncestor(path)) {
                return Optional.empty();
            }
            throw IoErrors.of("get the status of", path, e);
        }
    }

    /** Some file systems renumber their inodes when they are mounted, and a change of the owner sets the ctime. */
    @Override
    public List<String> fingerprints(Path file) {
        boolean isUnix = file.getFileSystem().supportedFileAttributeViews().contains("unix");
        try {
            return Files.readAttributes(file, isUnix ? "unix:ino,ctime" : "creationTime").entrySet().stream()
                    .map(attribute -> attribute.getKey() + "=" + attribute.getValue())
                    .toList();
        } catch (IOException e) {
            throw IoErrors.of("get the status of", file, e);
        }
    }

    /** Detects ENOTDIR (an ancestor is a regular file), for which readAttributes throws no specific exception. */
    private static boolean hasFileAncestor(Path path) {
        for (Path ancestor = path.getParent(); ancestor != null; ancestor = ancestor.getParent()) {
            if (Files.isRegularFile(ancestor)) {
                return true;
            }
        }
        return false;
    }

    @Override
    public List<Path> list(Path directory) {
        try (Stream<Path> names = Files.list(directory)) {
            return names.sorted().toList();
        } catch (NoSuchFileException | NotDirectoryException e) {
            return List.of();
        } catch (IOException e) {
            throw IoErrors.of("list", directory, e);
        } catch (UncheckedIOException e) {
            throw IoErrors.of("list", directory, new IOException(e.getMessage(), e));
        }
    }

    @Override
    public void createDirectories(Path directory) {
        createDirectories(directory, attributes(directory, OWNER_ONLY));
    }

    @Override
    public void createSharedDirectories(Path directory) {
        createDirectories(directory, new FileAttribute<?>[0]);
    }

    private void createDirectories(Path directory, FileAttribute<?>[] attributes) {
        Deque<Path> missing = new ArrayDeque<>();
        for (Path ancestor = directory;
                ancestor != null && !Files.isDirectory(ancestor);
                ancestor = ancestor.getParent()) {
            missing.push(ancestor);
        }
        for (Path ancestor : missing) {
            createDirectory(ancestor, attributes);
            Path parent = ancestor.getParent();
            if (parent != null) {
                syncDirectory(parent);
            }
        }
    }

    private static void createDirectory(Path directory, FileAttribute<?>[] attributes) {
        OwnerFile.requireOwned(directory);
        try {
            Files.createDirectory(directory, attributes);
        } catch (FileAlreadyExistsException e) {
            if (!Files.isDirectory(directory)) {
                throw IoErrors.of("create directory", directory, e);
            }
        } catch (IOException e) {
            throw IoErrors.of("create directory", directory, e);
        }
    }

    @Override
    public void createPrivateDirectory(Path directory) {
        try {
            Files.createDirectory(directory, attributes(directory, OWNER_ONLY));
        } catch (IOException e) {
            throw IoErrors.of("create directory", directory, e);
        }
    }

    @Override
    public void deleteDirectory(Path directory) {
        try {
            if (!Files.isDirectory(directory, LinkOption.NOFOLLOW_LINKS)) {
                throw new NotDirectoryException(directory.toString());
            }
            deleteEntry(directory);
        } catch (IOException e) {
            throw IoErrors.of("delete directory", directory, e);
        }
    }

    @Override
    public void rename(Path from, Path to) {
        OwnerFile.requireOwned(to);
        try {
            retryWhileInUse(
                    () -> Files.move(from, to, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING));
        } catch (IOException e) {
            throw IoErrors.of("rename \"" + from + "\" to", to, e);
        }
        forceName(to);
    }

    @Override
    public boolean link(Path file, Path name) {
        OwnerFile.requireOwned(name);
        try {
            Files.createLink(name, file);
            forceName(name);
            return true;
        } catch (FileAlreadyExistsException e) {
            return false;
        } catch (UnsupportedOperationException e) {
            throw IoErrors.of("link \"" + file + "\" to", name, new IOException("hard links are not supported", e));
        } catch (IOException e) {
            throw IoErrors.of("link \"" + file + "\" to", name, e);
        }
    }

    /** Makes a file's new name durable on Windows. Forcing a file there also forces the volume's metadata log. */
    private void forceName(Path path) {
        if (WINDOWS && Files.isRegularFile(path)) {
            try (FileHandle file = open(path, OpenMode.READ_WRITE)) {
                file.force();
            }
        }
    }

    @Override
    public void delete(Path file) {
        try {
            deleteEntry(file);
        } catch (IOException e) {
            throw IoErrors.of("delete", file, e);
        }
    }

    private static void deleteEntry(Path path) throws IOException {
        OwnerFile.requireOwned(path);
        retryWhileInUse(() -> {
            Files.delete(path);
            return path;
        });
    }

    @Override
    public boolean canDeleteOpenFiles() {
        return !WINDOWS;
    }

    /** Does nothing on Windows, where Java cannot open a directory. See {@link #forceName}. */
    @Override
    public void syncDirectory(Path directory) {
        if (WINDOWS) {
            return;
        }
        // Forcing a directory requires a channel, which an interrupt would close. Clear the interrupt status, retry
        // with a new channel if another interrupt arrives, and restore the status afterward.
        boolean interrupted = Thread.interrupted();
        try {
            while (!trySyncDirectory(directory)) {
                interrupted |= Thread.interrupted();
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private static boolean trySyncDirectory(Path directory) {
        try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
            channel.force(true);
            return true;
        } catch (ClosedByInterruptException e) {
            return false;
        } catch (IOException e) {
            if (IoErrors.isUnsupportedSync(e)) {
                return true; // Some file systems cannot sync a directory. PostgreSQL ignores the same errors.
            }
            throw IoErrors.of("sync directory", directory, e);
        }
    }

    @Override
    public FileLease lock(Path lockFile, String owner) {
        return LocalLease.acquire(lockFile, owner);
    }

    /** Needs no owner file on Windows, where a lock belongs to its handle and an open file cannot be deleted. */
    @Override
    public FileLease lockDirectory(Path lockFile, Path ownerFile, String owner) {
        return LocalLease.acquire(lockFile, WINDOWS ? null : ownerFile, owner);
    }

    @Override
    public void requireLock(Path path) {
        OwnerFile.requireOwned(path);
    }

    /**
     * A handle to a local file. It uses {@link RandomAccessFile} because interrupting one thread would close a
     * {@link java.nio.channels.FileChannel} for all threads.
     */
    private static final class LocalFile implements FileHandle {
        private final Path path;

        /** Guarded because each read or write must be atomic with the preceding seek. */
        @GuardedBy("this")
        private final RandomAccessFile file;

        private final @Nullable AsynchronousFileChannel syncChannel;

        /** The file pointer after a successful write, or -1. An append then needs no seek, which is a system call. */
        @GuardedBy("this")
        private long writeEnd = -1;

        LocalFile(Path path, RandomAccessFile file, @Nullable AsynchronousFileChannel syncChannel) {
            this.syncChannel = syncChannel;
            this.path = path;
            this.file = file;
        }

        @Override
        public synchronized int read(long position, byte[] target, int offset, int length) {
            try {
                writeEnd = -1;
                file.seek(position);
                int done = 0;
                while (done < length) {
                    int count = file.read(target, offset + done, length - done);
                    if (count < 0) {
                        break;
                    }
                    done += count;
                }
                return done;
            } catch (IOException e) {
                throw IoErrors.of("read", path, e);
            }
        }

        @Override
        public synchronized void write(long position, byte[] source, int offset, int length) {
            try {
                boolean appends = position == writeEnd;
                writeEnd = -1;
                if (!appends) {
                    file.seek(position);
                }
                file.write(source, offset, length);
                writeEnd = position + length;
            } catch (IOException e) {
                throw IoErrors.of("write to", path, e);
            }
        }

        @Override
        public void force() {
            try {
                if (syncChannel == null) {
                    descriptor().sync();
                } else {
                    syncChannel.force(true);
                }
            } catch (IOException e) {
                throw IoErrors.of("sync", path, e);
            }
        }

        /** Lets {@link #force} sync outside the lock, so that readers do not wait for the disk. */
        private synchronized FileDescriptor descriptor() throws IOException {
            return file.getFD();
        }

        @Override
        public synchronized long size() {
            try {
                return file.length();
            } catch (IOException e) {
                throw IoErrors.of("get the size of", path, e);
            }
        }

        @Override
        public synchronized void truncate(long size) {
            try {
                if (size < file.length()) {
                    writeEnd = -1;
                    file.setLength(size);
                }
            } catch (IOException e) {
                throw IoErrors.of("truncate", path, e);
            }
        }

        @Override
        public synchronized void close() {
            try (syncChannel) {
                file.close();
            } catch (IOException e) {
                throw IoErrors.of("close", path, e);
            }
        }
    }
}
