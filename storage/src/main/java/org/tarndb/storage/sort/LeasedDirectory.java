package org.tarndb.storage.sort;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.nio.file.Path;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.env.FileLease;
import org.tarndb.storage.env.FileSystem;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/**
 * A private subdirectory of a shared temporary directory. It exists only while it contains spill files.
 *
 * <p>The owner holds a file lock in the subdirectory. An unlocked subdirectory is therefore stale, and the next process
 * that spills removes it. A new subdirectory can be mistaken for a stale one before it is locked, so its creator checks
 * that the lock file still exists after locking and retries otherwise.
 */
final class LeasedDirectory implements SpillDirectory {
    private static final String DIRECTORY_PREFIX = "tarn-sort-";
    private static final String LOCK_FILE_NAME = "tarn-sort.lock";
    private static final int MAX_ATTEMPTS = 5;

    private final FileSystem files;
    private final Path parent;
    private final Supplier<UUID> names;

    @GuardedBy("this")
    private int referenceCount;

    @GuardedBy("this")
    private @Nullable LockedDirectory directory;

    @GuardedBy("this")
    private boolean staleRemoved;

    private record LockedDirectory(Path path, FileLease lease) {}

    /** Creates an instance that takes unique directory names from {@code names}. */
    LeasedDirectory(FileSystem files, Path parent, Supplier<UUID> names) {
        this.files = files;
        this.parent = parent;
        this.names = names;
    }

    @Override
    public synchronized Path acquire() {
        LockedDirectory current = directory;
        if (current == null) {
            if (!staleRemoved) {
                staleRemoved = true;
                removeStale();
            }
            current = createAndLock();
            directory = current;
        }
        referenceCount++;
        return current.path;
    }

    private LockedDirectory createAndLock() {
        for (int i = 0; i < MAX_ATTEMPTS; i++) {
            Path path = parent.resolve(DIRECTORY_PREFIX + names.get());
            files.createPrivateDirectory(path);
            LockedDirectory locked = tryLock(path);
            if (locked != null) {
                return locked;
            }
        }
        throw new TarnException(ErrorCode.IO_ERROR, "could not create a temporary sort directory in \"" + parent + "\"")
                .withDetail("Another process removed each new directory immediately.")
                .withHint("Set java.io.tmpdir to a different directory.");
    }

    private @Nullable LockedDirectory tryLock(Path path) {
        Path lock = path.resolve(LOCK_FILE_NAME);
        try {
            FileLease lease = files.lock(lock, "in-memory database sort");
            if (files.exists(lock)) {
                return new LockedDirectory(path, lease);
            }
            lease.close();
            return null;
        } catch (TarnException e) {
            if (e.code() != ErrorCode.DATABASE_IN_USE && files.exists(path)) {
                throw e;
            }
            return null;
        }
    }

    @Override
    public synchronized void release() {
        referenceCount--;
        LockedDirectory current = directory;
        if (referenceCount == 0 && current != null) {
            directory = null;
            remove(current.path, current.lease);
        }
    }

    /** Removes directories left by dead processes. Errors are ignored, because the next process retries. */
    private void removeStale() {
        tryCleanup(() -> {
            for (Path path : files.list(parent)) {
                if (String.valueOf(path.getFileName()).startsWith(DIRECTORY_PREFIX) && files.isDirectory(path)) {
                    tryCleanup(() -> removeIfStale(path));
                }
            }
        });
    }

    /**
     * Removes a directory unless it is locked. An empty directory without a lock file is also safe to remove, because
     * its creator is dead or will retry.
     */
    private void removeIfStale(Path path) {
        Path lock = path.resolve(LOCK_FILE_NAME);
        if (files.exists(lock)) {
            FileLease lease = files.lock(lock, "stale directory cleanup");
            remove(path, lease);
        } else {
            files.deleteDirectory(path);
        }
    }

    /**
     * Removes a locked directory. The lock is released before its file is deleted, because Windows cannot delete open
     * files. If spill files remain, the lock file is kept so that another process can recognize them as stale.
     */
    private void remove(Path path, FileLease lease) {
        boolean emptied = deleteTemporary(path);
        tryCleanup(lease::close);
        if (emptied) {
            tryCleanup(() -> files.delete(path.resolve(LOCK_FILE_NAME)));
            tryCleanup(() -> files.deleteDirectory(path));
        }
    }

    private boolean deleteTemporary(Path path) {
        try {
            boolean deleted = true;
            for (Path file : files.list(path)) {
                deleted &= !SortFiles.isTemporary(file) || tryCleanup(() -> files.delete(file));
            }
            return deleted;
        } catch (TarnException e) {
            return false;
        }
    }

    /** Runs a cleanup step and returns whether it succeeded. */
    private static boolean tryCleanup(Runnable step) {
        try {
            step.run();
            return true;
        } catch (TarnException e) {
            return false;
        }
    }
}
