package org.tarndb.txn;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.DatabaseDef;
import org.tarndb.storage.checkpoint.DatabaseFiles;
import org.tarndb.storage.env.FileSystem;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.run.Pin;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.backup.Backups;
import org.tarndb.txn.job.JobOptions;
import org.tarndb.txn.recovery.RecoveredDatabase;

/**
 * The contents of a server's databases other than the main one. The shared catalog decides which databases exist:
 * CREATE and DROP DATABASE {@linkplain #markPending mark} a database before they commit, and {@link #settle} then opens
 * or deletes it, if necessary after a crash. Thread-safe.
 */
public final class Databases implements AutoCloseable {
    private static final String DIRECTORY = DatabaseFiles.DATABASES_NAME;
    private static final String PENDING = ".pending";

    private final Database main;
    private final FileSystem files;
    /** The directory with a subdirectory for each database, or null if they are in memory. */
    private final @Nullable Path root;

    private final Map<Long, Database> open = new ConcurrentHashMap<>();
    /** The first versions of the in-memory databases that have not opened yet. */
    private final Map<Long, DatabaseVersion> copies = new ConcurrentHashMap<>();

    /** The number of statements that rely on each marker. A DROP can start before the CREATE has settled. */
    private final Map<Long, Integer> markerUsers = new HashMap<>();

    private final ReentrantLock lock = new ReentrantLock();
    private boolean recovered;
    private boolean closed;

    public Databases(Database main) {
        this.main = main;
        this.files = main.env().files();
        this.root = main.runtime.files == null
                ? null
                : main.runtime.files.directory().resolve(DIRECTORY);
        main.backups().setOtherDatabases(this::backupsOf);
    }

    private @Nullable Backups backupsOf(DatabaseDef database) {
        lock.lock();
        try {
            return main.isReplicated() || isEmpty(database) || (root != null && !isExpectedHere(database))
                    ? null
                    : get(database).backups();
        } finally {
            lock.unlock();
        }
    }

    /** Returns the directories of a closed server's other databases, except those of an interrupted CREATE or DROP. */
    public static List<Path> directories(FileSystem files, Path mainDirectory) {
        Path root = mainDirectory.resolve(DIRECTORY);
        return (files.exists(root) ? files.list(root) : List.<Path>of())
                .stream()
                        .filter(path -> String.valueOf(path.getFileName()).matches("\\d+")
                                && !files.exists(root.resolve(path.getFileName() + PENDING)))
                        .toList();
    }

    /** Throws FEATURE_NOT_SUPPORTED if founding a cluster would make another database of the server unavailable. */
    static void requireOnlyMain(FileSystem files, Path mainDirectory, Catalog catalog) {
        for (DatabaseDef other : catalog.access().shared().databases().values()) {
            if (files.exists(mainDirectory.resolve(DIRECTORY).resolve(Long.toString(other.oid())))) {
                throw new TarnException(
                                ErrorCode.FEATURE_NOT_SUPPORTED,
                                "cannot replicate a server that has the database \"" + other.name() + "\"")
                        .withHint("A cluster has only one database. Dump the others, and drop them.");
            }
        }
    }

    /** Opens the stored databases, and returns warnings about those that are damaged or missing. */
    public List<String> recover() {
        lock.lock();
        try {
            List<String> warnings = new ArrayList<>();
            if (root == null || main.isReplicated()) {
                return warnings;
            }
            // Each database may have a newer list than those before it.
            Set<Long> tried = new HashSet<>(Set.of(DatabaseDef.MAIN.oid()));
            while (!tried.containsAll(listed().keySet())) {
                for (DatabaseDef database : listed().values()) {
                    try {
                        if (tried.add(database.oid()) && listed().containsKey(database.oid()) && !isEmpty(database)) {
                            warnings.addAll(get(database).recoveryWarnings());
                        }
                    } catch (TarnException e) {
                        if (isExpectedHere(database)) {
                            warnings.add("database \"" + database.name() + "\" is unavailable: " + e.primaryMessage());
                        }
                    }
                }
            }
            recovered = true;
            main.runtime.context.group.stamp(main.runtime.lineage);
            Set<String> missing = DatabaseFiles.missingDatabases(
                            files,
                            Objects.requireNonNull(root.getParent()),
                            main.confirmedVersion().catalog())
                    .keySet();
            for (DatabaseDef database : listed().values()) {
                if (isEmpty(database) && missing.contains(database.name())) {
                    warnings.add("database \"" + database.name() + "\" is empty because \"" + directory(database.oid())
                            + "\" is missing");
                }
            }
            for (Path path : files.list(root)) {
                String name = String.valueOf(path.getFileName());
                if (name.matches("\\d{1,18}\\.pending")) {
                    removeLeftovers(Long.parseLong(name.replace(PENDING, "")));
                }
            }
            return warnings;
        } finally {
            lock.unlock();
        }
    }

    /** Returns false for the databases of the surrounding server if {@code databases/OID} was opened directly. */
    private boolean isExpectedHere(DatabaseDef database) {
        Path opened = Objects.requireNonNull(main.runtime.files).directory();
        return files.exists(directory(database.oid()))
                || DatabaseFiles.missingDatabases(
                                files, opened, main.confirmedVersion().catalog())
                        .containsKey(database.name());
    }

    private Map<Long, DatabaseDef> listed() {
        return main.confirmedVersion().catalog().access().shared().databases();
    }

    private Path directory(long oid) {
        return Objects.requireNonNull(root).resolve(Long.toString(oid));
    }

    private boolean isEmpty(DatabaseDef database) {
        return database.isCreatedOnDemand()
                && !open.containsKey(database.oid())
                && (root == null || !files.exists(directory(database.oid())));
    }

    /** Returns a database if it is open, or null. */
    public @Nullable Database find(long oid) {
        return oid == DatabaseDef.MAIN.oid() ? main : open.get(oid);
    }

    /** Returns a database with an up-to-date shared catalog, opening it if necessary. */
    public Database get(DatabaseDef definition) {
        lock.lock();
        try {
            Database database = find(definition.oid());
            if (database == null) {
                requireStandalone();
                if (closed || !listed().containsKey(definition.oid())) {
                    throw new TarnException(
                            ErrorCode.UNDEFINED_DATABASE, "database \"" + definition.name() + "\" does not exist");
                }
                database = new Database(start(definition));
                try {
                    main.runtime.context.group.add(definition, database.runtime.context);
                } catch (RuntimeException | Error e) {
                    database.close();
                    throw e;
                }
                open.put(definition.oid(), database);
                copies.remove(definition.oid());
                if (recovered) {
                    main.runtime.context.group.stamp(main.runtime.lineage);
                }
            }
            main.runtime.context.group.refresh(database.runtime.context);
            return database;
        } finally {
            lock.unlock();
        }
    }

    /** Throws FEATURE_NOT_SUPPORTED in a cluster, which replicates only one journal. */
    public void requireStandalone() {
        if (main.isReplicated()) {
            throw new TarnException(
                    ErrorCode.FEATURE_NOT_SUPPORTED,
                    "a cluster supports only the database \"" + Catalog.SQL_NAME + "\"");
        }
    }

    private DatabaseRuntime start(DatabaseDef definition) {
        DatabaseOptions options = main.runtime.options;
        if (root == null) {
            return DatabaseRuntime.startInMemory(
                    main.name() + "/" + definition.oid(),
                    main.env(),
                    options,
                    JobOptions.DEFAULT,
                    null,
                    copies.getOrDefault(definition.oid(), DatabaseVersion.empty()),
                    main.runtime);
        }
        if (!definition.isCreatedOnDemand()) {
            DatabaseFiles.requireExists(files, directory(definition.oid()));
        }
        RecoveredDatabase stored = RecoveredDatabase.open(main.env(), directory(definition.oid()), options.storage());
        try {
            return DatabaseRuntime.startWriter(stored, main.env(), options, JobOptions.DEFAULT, main.runtime);
        } catch (RuntimeException | Error e) {
            stored.close();
            throw e;
        }
    }

    /** Durably allows the deletion of a database's files once the shared catalog does not list it. */
    public void markPending(long oid) {
        lock.lock();
        try {
            markerUsers.merge(oid, 1, Integer::sum);
            if (root != null && !files.exists(root.resolve(oid + PENDING))) {
                files.createDirectories(root);
                files.open(root.resolve(oid + PENDING), FileSystem.OpenMode.CREATE)
                        .close();
                files.syncDirectory(root);
            }
        } finally {
            lock.unlock();
        }
    }

    /** Creates the contents of a new database. The caller must keep the template from being dropped. */
    public void copy(DatabaseDef template, long oid, UnaryOperator<Catalog> change, Cancellation cancellation) {
        if (root != null && files.exists(directory(oid))) {
            throw new TarnException(
                            ErrorCode.OBJECT_NOT_IN_STATE, "directory \"" + directory(oid) + "\" already exists")
                    .withHint("Repeat the statement, which then chooses another directory.");
        }
        markPending(oid);
        Database source = isEmpty(template) ? null : get(template);
        try (Pin pin = source == null ? Pin.NONE : source.stores().pin()) {
            DatabaseVersion version = source == null
                    ? DatabaseVersion.empty()
                    : root == null ? source.detachedCopy() : source.versionToCopy();
            version = version.withCatalog(change.apply(version.catalog()));
            main.runtime.context.group.expect(oid, version.catalog().access());
            if (root == null) {
                copies.put(oid, version);
            } else {
                main.backups().copy(version, directory(oid), cancellation);
            }
        }
    }

    /** Completes CREATE or DROP DATABASE after its transaction has ended, whatever the outcome. */
    public void settle(long oid) {
        lock.lock();
        try {
            markerUsers.computeIfPresent(oid, (key, users) -> users == 1 ? null : users - 1);
            // After a journal failure, only recovery can determine the outcome.
            if (closed || main.runtime.context.group.writeError() != null) {
                return;
            }
            main.runtime.context.group.refresh(main.runtime.context);
            removeLeftovers(oid);
            DatabaseDef definition = listed().get(oid);
            if (definition != null && !isEmpty(definition)) {
                get(definition);
            }
        } catch (TarnException e) {
            if (e.code() != ErrorCode.UNDEFINED_DATABASE) { // Otherwise a concurrent DROP DATABASE settles it.
                throw e;
            }
        } finally {
            lock.unlock();
        }
    }

    private void removeLeftovers(long oid) {
        boolean exists = listed().containsKey(oid);
        if (!exists) {
            copies.remove(oid);
            close(oid);
        }
        if (root != null && !markerUsers.containsKey(oid) && files.exists(root.resolve(oid + PENDING))) {
            if (!exists) {
                DatabaseFiles.deleteTree(files, directory(oid));
                files.syncDirectory(root);
            }
            files.delete(root.resolve(oid + PENDING));
            files.syncDirectory(root);
        }
    }

    private void close(long oid) {
        try (Database database = open.remove(oid)) {
            main.runtime.context.group.remove(oid);
        }
    }

    /** Closes all databases but the main one, even if some fail. */
    @Override
    public void close() {
        lock.lock();
        try {
            closed = true;
            TarnException failure = null;
            for (long oid : List.copyOf(open.keySet())) {
                try {
                    close(oid);
                } catch (TarnException e) {
                    failure = e;
                }
            }
            if (failure != null) {
                throw failure;
            }
        } finally {
            lock.unlock();
        }
    }
}
