package org.tarndb.storage.checkpoint;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.DatabaseDef;
import org.tarndb.storage.env.Encryption;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.FileHandle;
import org.tarndb.storage.env.FileLease;
import org.tarndb.storage.env.FileSystem;
import org.tarndb.storage.env.FileSystem.OpenMode;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.format.FileErrors;
import org.tarndb.storage.journal.FileJournal;
import org.tarndb.storage.journal.JournalFiles;

/**
 * An exclusively locked database directory.
 *
 * <pre>
 *   tarn.identity    database ID and format version; written last during creation
 *   tarn.key         wrapped keys of an encrypted database
 *   tarn.lineage     distinguishes the directory from its copies
 *   tarn.lock        locked while the database is open; names the owning process
 *   tarn.opens       number of times the database has been opened
 *   tarn.owner       exists while the database is open; backs up the lock
 *   tarn.unfinished  marks a restore or salvage in progress
 *   tarn.watermark   durable end of the journal
 *   journal/         journal segments
 *   checkpoint/      manifests and runs
 *   archive/         journal records that await upload to the archive
 *   tmp/             temporary files, deleted at startup
 *   raft/            the log of a cluster node
 *   databases/       the other databases of a server
 *   damaged/         the unreadable database of a cluster node, until it has copied another node's
 * </pre>
 */
public final class DatabaseFiles implements AutoCloseable {
    public static final String RAFT_NAME = "raft";
    public static final String DATABASES_NAME = "databases";

    /** The file with a server's first password, which the user can put in a new directory. */
    public static final String PASSWORD_NAME = "admin.password";

    private static final String DAMAGED_NAME = "damaged";
    private static final String LOCK_NAME = "tarn.lock";
    private static final String OWNER_NAME = "tarn.owner";
    private static final String WATERMARK_NAME = "tarn.watermark";
    private static final String JOURNAL_NAME = "journal";
    private static final String CHECKPOINT_NAME = "checkpoint";
    private static final String TEMPORARY_NAME = "tmp";

    private static final String UNFINISHED_NAME = "tarn.unfinished";

    /** The names that an interrupted database creation can leave behind. */
    private static final Set<String> CREATION_FILES = Set.of(
            LOCK_NAME,
            OWNER_NAME,
            JOURNAL_NAME,
            CHECKPOINT_NAME,
            DatabaseIdentity.TEMPORARY_NAME,
            KeyFile.FILE_NAME,
            KeyFile.TEMPORARY_NAME);

    private final Path directory;
    private final UUID databaseId;
    private final FileLease lease;

    private DatabaseFiles(Path directory, UUID databaseId, FileLease lease) {
        this.directory = directory;
        this.databaseId = databaseId;
        this.lease = lease;
    }

    /**
     * Locks a database directory, creating the database if necessary. A new database is durable on return. If creation
     * is interrupted by a crash, the next call starts over.
     *
     * @param path an absolute or relative path; missing parent directories are created
     * @throws TarnException DATABASE_IN_USE if the directory is locked; CANNOT_CONNECT if the path is a file or
     *     contains unrelated files; FILE_FORMAT_UNKNOWN or FILE_CORRUPTED if the identity file cannot be read
     */
    public static DatabaseFiles open(Env env, Path path) {
        FileSystem files = env.files();
        Path directory = path.toAbsolutePath().normalize();
        FileLease lease = lockUsable(files, directory);
        try {
            // Check again under the lock, because another process may have created the database.
            requireUsable(files, directory);
            if (!files.exists(directory.resolve(DatabaseIdentity.FILE_NAME))) {
                create(env, directory);
            }
            return read(files, directory, lease);
        } catch (RuntimeException | Error e) {
            lease.close();
            throw e;
        }
    }

    static FileLease lockUsable(FileSystem files, Path directory) {
        requireUsable(files, directory);
        files.createPrivateRoot(directory);
        files.makeEntriesPrivate(directory);
        return lock(files, directory, ProcessIdentity.describe());
    }

    private static FileLease lock(FileSystem files, Path directory, String owner) {
        return files.lockDirectory(directory.resolve(LOCK_NAME), directory.resolve(OWNER_NAME), owner);
    }

    /** Locks a directory without modifying it. Throws DATABASE_IN_USE. */
    public static FileLease lockUnchanged(FileSystem files, Path directory) {
        try {
            if (files.exists(directory.resolve(LOCK_NAME)) || files.exists(directory.resolve(OWNER_NAME))) {
                return lock(files, directory, "");
            }
        } catch (TarnException e) {
            FileErrors.requireDamage(e); // A read-only volume cannot be locked.
        }
        return () -> {};
    }

    /** Throws CANNOT_CONNECT unless the directory contains a database. Needs no key, and writes and locks nothing. */
    public static void requireExists(FileSystem files, Path directory) {
        if (!lacksKey(files, directory)) {
            requireUsable(files, directory);
        }
        if (!files.exists(directory.resolve(DatabaseIdentity.FILE_NAME))) {
            throw new TarnException(ErrorCode.CANNOT_CONNECT, "database \"" + directory + "\" does not exist");
        }
    }

    private static DatabaseFiles read(FileSystem files, Path directory, FileLease lease) {
        UUID id = DatabaseIdentity.read(files, directory);
        requireDirectory(files, directory.resolve(JOURNAL_NAME));
        requireDirectory(files, directory.resolve(CHECKPOINT_NAME));
        FileJournal.requireSegment(files, directory.resolve(JOURNAL_NAME));
        return new DatabaseFiles(directory, id, lease);
    }

    /**
     * Locks the directory of an existing database.
     *
     * @throws TarnException CANNOT_CONNECT if the database does not exist, or any error of {@link #open}
     */
    public static DatabaseFiles openExisting(Env env, Path path) {
        FileSystem files = env.files();
        Path directory = path.toAbsolutePath().normalize();
        requireExists(files, directory);
        FileLease lease = lockUsable(files, directory);
        try {
            return read(files, directory, lease);
        } catch (RuntimeException | Error e) {
            lease.close();
            throw e;
        }
    }

    /**
     * Opens a database directory that may be damaged or read-only, without modifying it. The database ID is not read.
     *
     * @throws TarnException CANNOT_CONNECT if there is no database, or DATABASE_IN_USE
     */
    public static DatabaseFiles openDamaged(FileSystem files, Path path) {
        Path directory = path.toAbsolutePath().normalize();
        if (!files.isDirectory(directory.resolve(CHECKPOINT_NAME))
                && !files.isDirectory(directory.resolve(JOURNAL_NAME))) {
            throw new TarnException(ErrorCode.CANNOT_CONNECT, "database \"" + directory + "\" does not exist");
        }
        requireKey(files, directory);
        return new DatabaseFiles(directory, new UUID(0, 0), lockUnchanged(files, directory));
    }

    /**
     * Creates a new database that is populated by a callback. The database is durable on return. {@link #open} rejects
     * a directory left by a failed or interrupted call.
     *
     * @param path a nonexistent or empty directory
     * @param checkpointWriter the callback, which must write a checkpoint and return its CSN
     * @return the absolute path of the directory
     * @throws TarnException BACKUP_TARGET_NOT_EMPTY if the path is in use
     */
    public static Path createCopy(Env env, Path path, ToLongFunction<DatabaseFiles> checkpointWriter) {
        FileSystem files = env.files();
        Path directory = path.toAbsolutePath().normalize();
        requireEmpty(files, directory);
        files.createPrivateRoot(directory);
        try (FileLease lease = lock(files, directory, ProcessIdentity.describe())) {
            requireEmpty(files, directory);
            markUnfinished(files, directory);
            DatabaseFiles copy = new DatabaseFiles(directory, env.entropy().nextUuid(), lease);
            try {
                copy.writeAll(env, checkpointWriter);
            } catch (RuntimeException | Error e) {
                copy.removeAll(files, e);
                throw e;
            }
        }
        return directory;
    }

    /** Checks that the target is empty, apart from the remains of a failed copy. */
    private static void requireEmpty(FileSystem files, Path directory) {
        boolean empty = !files.exists(directory) || files.isDirectory(directory);
        for (Path entry : files.list(directory)) {
            String name = CheckpointStore.nameOf(entry);
            empty &= name.equals(LOCK_NAME)
                    || name.equals(OWNER_NAME)
                    || name.equals(UNFINISHED_NAME)
                    || (Set.of(JOURNAL_NAME, CHECKPOINT_NAME, TEMPORARY_NAME).contains(name)
                            && files.list(entry).isEmpty());
        }
        if (!empty) {
            throw new TarnException(
                            ErrorCode.BACKUP_TARGET_NOT_EMPTY,
                            "target \"" + directory + "\" exists and is not an empty directory")
                    .withHint("Specify an empty directory or a new path.");
        }
    }

    private static void markUnfinished(FileSystem files, Path directory) {
        Path marker = directory.resolve(UNFINISHED_NAME);
        if (!files.exists(marker)) {
            files.open(marker, OpenMode.CREATE).close();
        }
        files.syncDirectory(directory);
    }

    private void writeAll(Env env, ToLongFunction<DatabaseFiles> checkpointWriter) {
        FileSystem files = env.files();
        KeyFile.writeIfMain(files, directory);
        files.createDirectories(journalDirectory());
        files.createDirectories(checkpointDirectory());
        FileJournal.createForCopy(env, journalFiles(), checkpointWriter.applyAsLong(this));
        DatabaseIdentity.create(files, directory, databaseId);
        files.delete(directory.resolve(UNFINISHED_NAME));
        files.syncDirectory(directory);
    }

    /** Cleans up a failed copy. Deletes the identity file first, so that a partial database cannot be opened. */
    private void removeAll(FileSystem files, Throwable cause) {
        try {
            markUnfinished(files, directory);
            for (String name : List.of(
                    DatabaseIdentity.FILE_NAME,
                    DatabaseIdentity.TEMPORARY_NAME,
                    KeyFile.FILE_NAME,
                    KeyFile.TEMPORARY_NAME,
                    WATERMARK_NAME,
                    DATABASES_NAME)) {
                deleteTree(files, directory.resolve(name));
            }
            files.syncDirectory(directory);
            files.list(journalDirectory()).forEach(files::delete);
            files.list(checkpointDirectory()).forEach(files::delete);
            files.list(temporaryDirectory()).forEach(files::delete);
        } catch (TarnException e) {
            cause.addSuppressed(e);
        }
    }

    private static boolean lacksKey(FileSystem files, Path directory) {
        return files.encryption() == null && KeyFile.isEncrypted(files, directory);
    }

    /** Keeps encrypted files from being mistaken for damaged ones. */
    private static void requireKey(FileSystem files, Path directory) {
        if (lacksKey(files, directory)) {
            throw Encryption.invalidKey(KeyFile.subject(directory), null);
        }
        if (files.encryption() == null) {
            KeyFile.requireNotLost(files, directory);
        }
    }

    /** Checks, without writing, that the directory is a supported database or can become one. */
    private static void requireUsable(FileSystem files, Path directory) {
        requireKey(files, directory);
        if (files.exists(directory) && !files.isDirectory(directory)) {
            throw new TarnException(
                            ErrorCode.CANNOT_CONNECT, "could not open database \"" + directory + "\": not a directory")
                    .withHint("Specify a database directory or a new path.");
        }
        if (files.exists(directory.resolve(DatabaseIdentity.FILE_NAME))) {
            // Reject an unsupported format before locking, because locking writes to the directory.
            DatabaseIdentity.read(files, directory);
            return;
        }
        if (files.exists(directory.resolve(OpenCounter.FILE_NAME)) || files.exists(directory.resolve(RAFT_NAME))) {
            throw FileErrors.missing(
                    directory.resolve(DatabaseIdentity.FILE_NAME), "The directory contains other database files.");
        }
        requireFinished(files, directory);
        for (Path path : files.list(directory)) {
            String name = CheckpointStore.nameOf(path);
            if (!CREATION_FILES.contains(name) && !name.equals(PASSWORD_NAME)) {
                throw new TarnException(
                                ErrorCode.CANNOT_CONNECT,
                                "directory \"" + directory + "\" is not empty and does not contain a database")
                        .withDetail("The directory contains \"" + name + "\".")
                        .withHint("Specify a database directory, an empty directory or a new path.");
            }
        }
        if (!FileJournal.isUnused(files, directory.resolve(JOURNAL_NAME))
                || !files.list(directory.resolve(CHECKPOINT_NAME)).isEmpty()) {
            throw FileErrors.missing(
                    directory.resolve(DatabaseIdentity.FILE_NAME), "The directory contains other database files.");
        }
    }

    /** Throws CANNOT_CONNECT if a restore or a salvage into the directory was interrupted. */
    static void requireFinished(FileSystem files, Path directory) {
        if (files.exists(directory.resolve(UNFINISHED_NAME))
                && !files.exists(directory.resolve(DatabaseIdentity.FILE_NAME))) {
            throw new TarnException(
                            ErrorCode.CANNOT_CONNECT,
                            "could not open database \"" + directory + "\": restore or salvage is incomplete")
                    .withHint("Delete the directory and repeat the operation.");
        }
    }

    /** Creates an empty database. Writes the identity file last, so that an interrupted creation is repeated. */
    private static void create(Env env, Path directory) {
        FileSystem files = env.files();
        files.createDirectories(directory.resolve(JOURNAL_NAME));
        files.createDirectories(directory.resolve(CHECKPOINT_NAME));
        UUID id = env.entropy().nextUuid();
        FileJournal.create(env, directory.resolve(JOURNAL_NAME), id, 0);
        DatabaseIdentity.create(files, directory, id);
    }

    /**
     * Moves a cluster node's database into a subdirectory, and creates an empty one. If an earlier call has left a file
     * there, that file is kept instead.
     */
    public static void setAside(Env env, Path path) {
        FileSystem files = env.files();
        Path directory = path.toAbsolutePath().normalize();
        Path damaged = directory.resolve(DAMAGED_NAME);
        try (FileLease lease = lock(files, directory, ProcessIdentity.describe())) {
            files.createDirectories(damaged);
            // Without the identity file, the next open finds the database damaged and repeats an interrupted call.
            for (String name : List.of(DatabaseIdentity.FILE_NAME, CHECKPOINT_NAME, JOURNAL_NAME, WATERMARK_NAME)) {
                if (files.exists(damaged.resolve(name))) {
                    deleteTree(files, directory.resolve(name));
                } else if (files.exists(directory.resolve(name))) {
                    files.rename(directory.resolve(name), damaged.resolve(name));
                }
                files.syncDirectory(damaged);
                files.syncDirectory(directory);
            }
            create(env, directory);
        }
    }

    /** Deletes the database that was {@linkplain #setAside set aside}, if any. */
    public void deleteDamaged(FileSystem files) {
        deleteTree(files, directory.resolve(DAMAGED_NAME));
    }

    /** Deletes a file or a directory with its contents, if it exists. Does not sync the parent. */
    public static void deleteTree(FileSystem files, Path path) {
        if (files.isDirectory(path)) {
            files.list(path).forEach(entry -> deleteTree(files, entry));
            files.deleteDirectory(path);
        } else if (files.exists(path)) {
            files.delete(path);
        }
    }

    /** Creates or replaces a file atomically and durably. */
    static void writeAtomically(FileSystem files, Path directory, String name, byte[] content) {
        Path temporary = directory.resolve(name + ".tmp");
        if (files.exists(temporary)) {
            files.delete(temporary);
        }
        try (FileHandle file = files.open(temporary, OpenMode.CREATE)) {
            file.write(0, content, 0, content.length);
            file.force();
        }
        files.rename(temporary, directory.resolve(name));
        files.syncDirectory(directory);
    }

    private static void requireDirectory(FileSystem files, Path directory) {
        if (!files.isDirectory(directory)) {
            throw FileErrors.missing(directory, "Every database has this subdirectory.");
        }
    }

    /** Returns the absolute path of the directory. */
    public Path directory() {
        return directory;
    }

    /** Throws DATABASE_IN_USE if another process has taken over the directory. See {@link FileLease#requireHeld}. */
    public void requireLock() {
        lease.requireHeld();
    }

    public UUID databaseId() {
        return databaseId;
    }

    /**
     * Durably increments the open counter. Call once each time the database is opened.
     *
     * @return a number greater than {@code floor} and greater than all earlier results
     */
    public long incrementOpenCount(FileSystem fileSystem, long floor) {
        return OpenCounter.next(fileSystem.plain(), directory, floor);
    }

    /**
     * Checks that the open counter is readable.
     *
     * @throws TarnException FILE_CORRUPTED if it is not
     */
    public void verifyOpenCounter(FileSystem fileSystem) {
        OpenCounter.verify(fileSystem.plain(), directory);
    }

    public JournalFiles journalFiles() {
        return new JournalFiles(journalDirectory(), directory.resolve(WATERMARK_NAME), databaseId);
    }

    public Path journalDirectory() {
        return directory.resolve(JOURNAL_NAME);
    }

    public Path checkpointDirectory() {
        return directory.resolve(CHECKPOINT_NAME);
    }

    /** Returns the directory for journal records that await archiving, which may not exist yet. */
    public Path archiveDirectory() {
        return directory.resolve("archive");
    }

    /** Returns the directory for temporary files, which may not exist yet. */
    public Path temporaryDirectory() {
        return directory.resolve(TEMPORARY_NAME);
    }

    /** Unlocks the directory. Close all files in it first. */
    @Override
    public void close() {
        lease.close();
    }

    /** Returns the main database's directory if a directory has the place of a server's other database, or null. */
    static @Nullable Path mainDirectoryOf(Path directory) {
        Path root = directory.toAbsolutePath().normalize().getParent();
        return root == null || !root.endsWith(DATABASES_NAME) ? null : root.getParent();
    }

    /**
     * Returns whether an opened directory is {@code databases/OID} for a database that its own catalog lists. The other
     * listed databases then belong to the surrounding server.
     */
    public static boolean isOpenedDirectly(Path directory, long oid) {
        return mainDirectoryOf(directory) != null
                && directory.toAbsolutePath().normalize().endsWith(Long.toString(oid));
    }

    /** Returns whether a main database's catalog expects another database to have a directory. */
    public static boolean hasDirectory(Catalog catalog, DatabaseDef other) {
        return !other.isMain()
                && (!other.isCreatedOnDemand() || catalog.properties().containsKey(other.creationKey()));
    }

    /**
     * Returns the absent directories of the other databases that a main database lists, by database name. Every database
     * of a server has that list, so the result is empty for any but the main one.
     */
    public static Map<String, Path> missingDatabases(FileSystem files, Path directory, Catalog catalog) {
        Map<String, Path> missing = new TreeMap<>();
        for (DatabaseDef other : catalog.access().shared().databases().values()) {
            if (isOpenedDirectly(directory, other.oid())) {
                return Map.of();
            }
            Path path = directory.resolve(DATABASES_NAME).resolve(Long.toString(other.oid()));
            if (hasDirectory(catalog, other) && !files.exists(path)) {
                missing.put(other.name(), path);
            }
        }
        return missing;
    }
}
