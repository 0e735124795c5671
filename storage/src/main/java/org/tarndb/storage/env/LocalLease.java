package org.tarndb.storage.env;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/**
 * An operating system file lock. It covers one byte far beyond the owner description, because Windows prevents other
 * processes from reading locked bytes.
 *
 * <p>POSIX releases a process's locks when <em>any</em> descriptor for the file is closed. This process must therefore
 * never open a locked file again, so {@link #HELD} and the {@linkplain #claim claims} of other class loaders are
 * checked first. An {@link OwnerFile} covers the case that the application opens it.
 */
final class LocalLease implements FileLease {
    static final long LOCKED_BYTE = Long.MAX_VALUE - 1;
    private static final int MAX_OWNER_BYTES = 256;
    private static final String OTHER_LOADER = "this process, through another class loader";

    /** The locks of this process, keyed by real path so that symbolic links cannot bypass the check. */
    @GuardedBy("HELD")
    private static final Map<Path, LocalLease> HELD = new HashMap<>();

    /** Strong references to files that the garbage collector must not close. See {@link #openAndLock}. */
    @GuardedBy("HELD")
    private static final List<RandomAccessFile> LEAKED_FILES = new ArrayList<>();

    private final Path key;
    private final String owner;
    private final RandomAccessFile file;
    private final @Nullable FileChannel claim;
    private final @Nullable OwnerFile ownerFile;

    private LocalLease(
            Path key, String owner, RandomAccessFile file, @Nullable FileChannel claim, @Nullable OwnerFile ownerFile) {
        this.ownerFile = ownerFile;
        this.claim = claim;
        this.key = key;
        this.owner = owner;
        this.file = file;
    }

    static LocalLease acquire(Path lockFile, String owner) {
        return acquire(lockFile, null, owner);
    }

    static LocalLease acquire(Path lockFile, @Nullable Path ownerPath, String owner) {
        synchronized (HELD) {
            try {
                Path key = realPath(lockFile);
                LocalLease holder = HELD.get(key);
                if (holder != null) {
                    throw inUse(lockFile, "this process (" + holder.owner + ")");
                }
                FileChannel claim = claim(key);
                RandomAccessFile file = null;
                try {
                    if (ownerPath != null && !Files.exists(lockFile)) {
                        createPrivate(lockFile);
                    }
                    file = openAndLock(lockFile);
                    if (ownerPath != null) {
                        OwnerFile.requireAbandoned(ownerPath);
                    }
                    describe(file, owner);
                    OwnerFile ownerFile =
                            ownerPath == null || owner.isEmpty() ? null : OwnerFile.create(ownerPath, owner);
                    LocalLease lease = new LocalLease(key, owner, file, claim, ownerFile);
                    HELD.put(key, lease);
                    return lease;
                } catch (IOException | RuntimeException e) {
                    try (claim;
                            RandomAccessFile opened = file) {
                        throw e;
                    }
                }
            } catch (IOException e) {
                throw IoErrors.of("lock", lockFile, e);
            }
        }
    }

    /** Creates a lock file that no other user can open, because even a reader could lock it. */
    private static void createPrivate(Path lockFile) throws IOException {
        try {
            LocalFileSystem.createPrivateFile(lockFile);
        } catch (FileAlreadyExistsException e) {
            // The lock decides between the two processes.
        }
    }

    private static void describe(RandomAccessFile file, String owner) throws IOException {
        if (!owner.isEmpty()) {
            // Truncating first would free the file's block, which takes longer than a sync.
            byte[] text = (owner + "\n").getBytes(UTF_8);
            file.write(text);
            if (file.length() > text.length) {
                file.setLength(text.length);
            }
        }
    }

    /**
     * Excludes the other class loaders without opening the lock file. The JVM rejects overlapping locks even if they
     * are shared, so a shared lock on the directory suffices. Returns null if directories cannot be locked, as on
     * Windows.
     */
    private static @Nullable FileChannel claim(Path lockFile) {
        try {
            FileChannel directory = FileChannel.open(lockFile.getParent());
            try {
                // Each file name has its own byte. Closing another descriptor of the directory releases the operating
                // system's lock, but the JVM keeps its record.
                directory.tryLock(String.valueOf(lockFile.getFileName()).hashCode() & Integer.MAX_VALUE, 1, true);
                return directory;
            } catch (IOException | RuntimeException e) {
                try (directory) {
                    throw e;
                }
            }
        } catch (OverlappingFileLockException e) {
            throw inUse(lockFile, OTHER_LOADER);
        } catch (IOException e) {
            return null;
        }
    }

    private static Path realPath(Path lockFile) throws IOException {
        Path directory = lockFile.toAbsolutePath().getParent();
        Path name = lockFile.getFileName();
        if (directory == null || name == null) {
            throw new IOException("path has no parent directory");
        }
        return directory.toRealPath().resolve(name);
    }

    /** Opens and locks the file. The lock is held until the returned file is closed. */
    @GuardedBy("HELD")
    private static RandomAccessFile openAndLock(Path lockFile) throws IOException {
        RandomAccessFile file = new RandomAccessFile(lockFile.toFile(), "rw");
        try {
            if (file.getChannel().tryLock(LOCKED_BYTE, 1, false) == null) {
                String holder = readOwner(file);
                file.close();
                throw inUse(lockFile, holder);
            }
            return file;
        } catch (OverlappingFileLockException e) {
            // The holder has no claim. Leak the file deliberately, because closing it would release the lock.
            LEAKED_FILES.add(file);
            throw inUse(lockFile, OTHER_LOADER);
        } catch (IOException e) {
            file.close();
            throw e;
        }
    }

    private static String readOwner(RandomAccessFile file) throws IOException {
        byte[] text = new byte[MAX_OWNER_BYTES];
        int length = Math.max(0, file.read(text));
        String owner = new String(text, 0, length, UTF_8).strip();
        return owner.isEmpty() ? "another process" : owner;
    }

    static TarnException inUse(Path lockFile, String owner) {
        return new TarnException(
                        ErrorCode.DATABASE_IN_USE,
                        "database directory \"" + lockFile.getParent() + "\" is in use by " + owner)
                .withHint("Only one process can open a database at a time. Close the database there and reconnect.");
    }

    @Override
    public void requireHeld() {
        if (ownerFile != null) {
            ownerFile.requireSoleReader();
        }
    }

    @Override
    public void close() {
        synchronized (HELD) {
            if (!HELD.remove(key, this)) {
                return;
            }
            try (claim;
                    file) {
                if (ownerFile != null) {
                    ownerFile.close();
                }
            } catch (IOException e) {
                throw IoErrors.of("unlock", key, e);
            }
        }
    }
}
