package org.tarndb.storage.env;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.FileInputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/**
 * A file that names the process that owns a directory. It backs up a POSIX lock, which the owner loses without notice if
 * the application reads or deletes the lock file.
 *
 * <p>A newcomer is rejected while the named process has the file open. It cannot see a process on another host or in
 * another PID namespace, and must assume a crash. It therefore replaces the file before it reads anything else, and an
 * owner {@linkplain #requireOwned(Path) stops writing} once the name refers to another file. The owner keeps its file
 * open, so that the inode number is not reused.
 */
final class OwnerFile implements AutoCloseable {
    private static final Path PROC = Path.of("/proc");
    private static final boolean LINUX = System.getProperty("os.name", "").equals("Linux");
    private static final int MAX_BYTES = 1024;

    /** How long a write relies on a check. A successor waits that long, so it finds what was written meanwhile. */
    private static final long WRITE_LEASE_NANOS = 100_000;

    /** How long a query relies on a check. A successor recovers meanwhile, and commits only afterward. */
    private static final long READ_LEASE_NANOS = 1_000_000;

    /** The position of the start time in /proc/PID/stat, counted from the field after the command. */
    private static final int START_FIELD = 19;

    private static final long OWN_PID = ProcessHandle.current().pid();
    private static final @Nullable String OWN_START = startOf(OWN_PID);

    /** The files of this class loader, by the directory that they protect. */
    private static final Map<Path, OwnerFile> OWNED = new ConcurrentHashMap<>();

    private final Path path;
    private final RandomAccessFile file;
    private final @Nullable Object inode;

    /** A time at which the name no longer referred to the file of a predecessor. */
    private final long takeoverNanos;

    private volatile long checkedNanos;

    private OwnerFile(Path path, RandomAccessFile file, long takeoverNanos) throws IOException {
        this.takeoverNanos = takeoverNanos;
        this.checkedNanos = takeoverNanos - READ_LEASE_NANOS;
        this.path = path;
        this.file = file;
        this.inode = inodeOf(path);
    }

    /** Throws DATABASE_IN_USE if another process owns the file. No class loader of this process may own it. */
    static void requireAbandoned(Path path) throws IOException {
        if (!Files.exists(path)) {
            return;
        }
        String[] lines;
        try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "r")) {
            byte[] text = new byte[MAX_BYTES];
            lines = new String(text, 0, Math.max(0, file.read(text)), UTF_8).split("\n", -1);
            if (file.getChannel().tryLock(LocalLease.LOCKED_BYTE, 1, true) == null) {
                throw LocalLease.inUse(path, lines[0].isEmpty() ? "another process" : lines[0]);
            }
        }
        if (lines.length > 2 && lines[1].matches("\\d{1,18}") && isOwner(Long.parseLong(lines[1]), path, lines[2])) {
            throw LocalLease.inUse(path, lines[0]);
        }
    }

    /** Tells the owner from a later process with its ID, and from the owner of the file that this one is a copy of. */
    private static boolean isOwner(long pid, Path path, String recorded) throws IOException {
        if (pid == OWN_PID) {
            return false;
        }
        Object inode = inodeOf(path);
        try (DirectoryStream<Path> descriptors = Files.newDirectoryStream(PROC.resolve(pid + "/fd"))) {
            for (Path descriptor : descriptors) {
                if (refersTo(descriptor, path, inode)) {
                    return true;
                }
            }
            return false;
        } catch (IOException | DirectoryIteratorException e) {
            // The process has ended or belongs to another user, or this is not Linux.
            String start = startOf(pid);
            return start != null && recorded.equals(start + " " + inode);
        }
    }

    private static boolean refersTo(Path descriptor, Path path, @Nullable Object inode) throws IOException {
        try {
            // Comparing names first avoids touching unrelated files, whose server may not respond.
            return Files.readSymbolicLink(descriptor).endsWith(path.getFileName())
                    && Objects.equals(inode, inodeOf(descriptor));
        } catch (NoSuchFileException e) {
            return false;
        }
    }

    /** Returns the start time of a process in an opaque form, or null if it is unknown. */
    private static @Nullable String startOf(long pid) {
        if (!LINUX) {
            return ProcessHandle.of(pid)
                    .flatMap(process -> process.info().startInstant())
                    .map(String::valueOf)
                    .orElse(null);
        }
        // The JDK's start time changes when the clock is set.
        try {
            String status = readProc(pid + "/stat");
            String[] fields = status.substring(status.lastIndexOf(')') + 2).split(" ", -1);
            return fields.length <= START_FIELD || fields[0].equals("Z")
                    ? null
                    : readProc("sys/kernel/random/boot_id").strip() + "+" + fields[START_FIELD];
        } catch (IOException e) {
            return null;
        }
    }

    private static String readProc(String name) throws IOException {
        try (FileInputStream in = new FileInputStream(PROC.resolve(name).toFile())) {
            byte[] text = new byte[MAX_BYTES];
            return new String(text, 0, Math.max(0, in.read(text)), ISO_8859_1);
        }
    }

    private static @Nullable Object inodeOf(Path path) throws IOException {
        return Files.readAttributes(path, BasicFileAttributes.class).fileKey();
    }

    /** Replaces an abandoned file. Returns null if the disk is too full even for an empty file. */
    static @Nullable OwnerFile create(Path path, String description) throws IOException {
        Files.deleteIfExists(path);
        long deletedNanos = System.nanoTime();
        OwnerFile owned = createNew(path, description, deletedNanos);
        spinUntil(deletedNanos + (owned == null ? READ_LEASE_NANOS : WRITE_LEASE_NANOS));
        return owned;
    }

    /** Returns the current time, once that has reached a deadline. */
    private static long spinUntil(long deadlineNanos) {
        long nowNanos;
        while ((nowNanos = System.nanoTime()) - deadlineNanos < 0) {
            Thread.onSpinWait();
        }
        return nowNanos;
    }

    private static @Nullable OwnerFile createNew(Path path, String description, long takeoverNanos) throws IOException {
        try {
            LocalFileSystem.createPrivateFile(path);
        } catch (FileAlreadyExistsException e) {
            throw LocalLease.inUse(path, "another process");
        } catch (IOException e) {
            requireDiskFull(e);
            return null;
        }
        RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw");
        try {
            if (file.getChannel().tryLock(LocalLease.LOCKED_BYTE, 1, false) == null) {
                throw LocalLease.inUse(path, "another process");
            }
            OwnerFile owned = new OwnerFile(path, file, takeoverNanos);
            try {
                file.write(
                        (description + "\n" + OWN_PID + "\n" + OWN_START + " " + owned.inode + "\n").getBytes(UTF_8));
            } catch (IOException e) {
                requireDiskFull(e);
            }
            OWNED.put(Objects.requireNonNull(path.getParent()), owned);
            return owned;
        } catch (IOException | RuntimeException e) {
            try (file) {
                throw e;
            }
        }
    }

    /** Ignores a full disk, on which a database must still open. */
    private static void requireDiskFull(IOException e) throws IOException {
        if (!IoErrors.isDiskFull(e)) {
            throw e;
        }
    }

    /** Throws DATABASE_IN_USE if a path is in a directory that this process has locked, and then lost. */
    static void requireOwned(Path path) {
        for (Path directory = path; directory != null; directory = directory.getParent()) {
            OwnerFile owned = OWNED.get(directory);
            if (owned != null) {
                owned.requireOwned(System.nanoTime(), WRITE_LEASE_NANOS);
                return;
            }
        }
    }

    /** Waits until no predecessor can start a query, and throws DATABASE_IN_USE if a successor may have committed. */
    void requireSoleReader() {
        requireOwned(spinUntil(takeoverNanos + READ_LEASE_NANOS), READ_LEASE_NANOS);
    }

    /** Throws DATABASE_IN_USE if the file has been lost before it was closed, unless a recent check has succeeded. */
    private void requireOwned(long nowNanos, long leaseNanos) {
        if (nowNanos - checkedNanos < leaseNanos) {
            return;
        }
        if (isCurrent()) {
            checkedNanos = nowNanos;
        } else if (OWNED.get(path.getParent()) == this) {
            throw new TarnException(
                            ErrorCode.DATABASE_IN_USE,
                            "lost the lock on database directory \"" + path.getParent() + "\"")
                    .withDetail("Another process has opened the database, or \"" + path + "\" was moved or deleted.")
                    .withHint("Close the database and open it again.");
        }
    }

    private boolean isCurrent() {
        try {
            return Objects.equals(inode, inodeOf(path));
        } catch (NoSuchFileException e) {
            return false;
        } catch (IOException e) {
            throw IoErrors.of("get the status of", path, e);
        }
    }

    /** Deletes the file, unless it belongs to a successor. */
    @Override
    public void close() throws IOException {
        OWNED.remove(path.getParent(), this);
        try (file) {
            if (isCurrent()) {
                Files.delete(path);
            }
        } catch (IOException | TarnException e) {
            // Once it is closed, the file counts as abandoned.
        }
    }
}
