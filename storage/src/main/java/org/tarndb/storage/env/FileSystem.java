package org.tarndb.storage.env;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.TarnException;

/**
 * The file operations that Tarn uses. Crash safety relies only on the following guarantees:
 *
 * <ul>
 *   <li>Written bytes survive a system crash once {@link FileHandle#force} returns. Before that, any subset of the
 *       bytes may survive.
 *   <li>Creating, linking, renaming or deleting a file is durable once {@link #syncDirectory} returns. Before that, any
 *       subset of these changes may survive. Forcing the file is not sufficient.
 *   <li>{@link #rename} is atomic, even across a crash: an existing target name always refers to either the old or the
 *       new file.
 *   <li>If {@code force} fails, all bytes written since the last successful force must be treated as lost. Forcing
 *       again does not recover them.
 *   <li>Interrupts never fail a call or close a file, and the thread's interrupt status is preserved.
 *   <li>Failures throw {@link org.tarndb.storage.error.TarnException} with DISK_FULL if space or quota is exhausted,
 *       TOO_MANY_OPEN_FILES if descriptors are, and IO_ERROR otherwise. The message names the operation and the file.
 * </ul>
 *
 * <p>Callers follow the rules of Windows on every platform. They never delete, rename or replace a file that they have
 * open or locked, never open a locked file, and never rely on the case of a name to distinguish two files.
 *
 * <p>Implementations are thread-safe. They do not normalize paths, so callers should pass absolute paths.
 */
public interface FileSystem {
    enum OpenMode {
        /** Opens an existing file for reading. */
        READ,
        /** Opens an existing file for reading and writing. */
        READ_WRITE,
        /** Creates a file that only its owner can read and write. Fails if it already exists. */
        CREATE
    }

    FileHandle open(Path file, OpenMode mode);

    /** Creates a file that is meant for other programs, with the permissions that the umask allows. */
    default FileHandle createShared(Path file) {
        return open(file, OpenMode.CREATE);
    }

    /** Returns the keys with which {@link #open} encrypts every file, or null. */
    default @Nullable Encryption encryption() {
        return null;
    }

    /**
     * Returns the same files without encryption. The caller must write only sealed messages, files without user data,
     * or files that are meant for other readers. An architecture test lists the callers.
     */
    default FileSystem plain() {
        return this;
    }

    boolean exists(Path path);

    boolean isDirectory(Path path);

    /** Returns the free space in a directory's volume, or {@code Long.MAX_VALUE} if it is unknown. */
    default long usableBytes(Path directory) {
        return Long.MAX_VALUE;
    }

    /** Returns the attributes of a path, or an empty result if it does not exist. Any other failure throws. */
    Optional<FileStatus> status(Path path);

    /**
     * Returns values that tell an unmodified file from its copies. A rename, a remount or a change of permissions
     * preserves at least one of them. The list is empty if the file system has none.
     */
    default List<String> fingerprints(Path file) {
        return List.of();
    }

    /** Returns the sorted entries of a directory, or an empty list if the directory does not exist. */
    List<Path> list(Path directory);

    /** Durably creates a directory and any missing parents, for the owner only. Does nothing if the directory exists. */
    void createDirectories(Path directory);

    /** Behaves like {@link #createDirectories}, but gives the permissions that the umask allows. */
    default void createSharedDirectories(Path directory) {
        createDirectories(directory);
    }

    /** Revokes the access of other users to the entries of a directory, as far as this user may. */
    default void makeEntriesPrivate(Path directory) {}

    /**
     * Creates a directory with owner-only permissions, if the platform supports them. Does not sync the parent.
     *
     * @throws org.tarndb.storage.error.TarnException IO_ERROR if the path exists or its parent does not
     */
    void createPrivateDirectory(Path directory);

    /** Behaves like {@link #createDirectories}, but new parents are {@linkplain #createSharedDirectories shared}. */
    default void createPrivateRoot(Path directory) {
        Path parent = directory.toAbsolutePath().getParent();
        if (parent != null && !isDirectory(directory)) {
            createSharedDirectories(parent);
            try {
                createPrivateDirectory(directory);
            } catch (TarnException e) {
                if (!isDirectory(directory)) {
                    throw e;
                }
            }
            syncDirectory(parent);
        }
    }

    /** Deletes an empty directory. Does not sync the parent. */
    void deleteDirectory(Path directory);

    /**
     * Atomically renames a file within its directory, replacing the target if it exists. The {@link #local} file system
     * can also move a file or directory within its volume.
     */
    void rename(Path from, Path to);

    /**
     * Creates a hard link on the same volume. If several processes race to create the name, exactly one succeeds.
     *
     * @return false if the name already exists
     * @throws org.tarndb.storage.error.TarnException IO_ERROR on failure, including when hard links are not supported
     */
    boolean link(Path file, Path name);

    /** Deletes a file, which must not be open. */
    void delete(Path file);

    /** Returns whether a file can be deleted while another user has it open, even through another hard link. */
    default boolean canDeleteOpenFiles() {
        return false;
    }

    /** Makes all changes to the directory's entries durable. */
    void syncDirectory(Path directory);

    /**
     * Acquires a lock that excludes other processes and other callers in this process. The lock file is created if
     * necessary and is not deleted on release. The lock is released automatically if the process dies.
     *
     * @param owner a one-line description of the holder for error messages, or empty to leave the file unchanged
     * @throws org.tarndb.storage.error.TarnException DATABASE_IN_USE if the lock is held
     */
    FileLease lock(Path lockFile, String owner);

    /**
     * Locks the directory that contains both files. Unlike a plain lock, this one survives reading or deleting the lock
     * file. If a process that cannot see this one takes the directory over, {@link #requireLock} fails, and so does every
     * attempt to create, rename or delete a file in the directory, or to open one for writing.
     *
     * @param ownerFile a file that exists while the lock is held, unless {@code owner} is empty
     */
    default FileLease lockDirectory(Path lockFile, Path ownerFile, String owner) {
        return lock(lockFile, owner);
    }

    /**
     * Throws DATABASE_IN_USE if a path is in a {@linkplain #lockDirectory locked directory} that has been taken over.
     * Otherwise, the next owner will see everything that was written before the call.
     */
    default void requireLock(Path path) {}

    static FileSystem local() {
        return LocalFileSystem.INSTANCE;
    }
}
