package org.tarndb.txn;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.DatabaseProperty;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.check.CheckResult;
import org.tarndb.storage.env.SimulatedFileSystem;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.lsm.StorageOptions;
import org.tarndb.storage.testkit.Call;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.access.ExternalAccess;
import org.tarndb.txn.backup.Archiver;
import org.tarndb.txn.backup.BackupInfo;
import org.tarndb.txn.backup.BackupLocation;
import org.tarndb.txn.backup.Backups.EncryptionChange;
import org.tarndb.txn.backup.RecoveryTarget;
import org.tarndb.txn.check.DirectoryCheck;
import org.tarndb.txn.job.JobOptions;
import org.tarndb.txn.recovery.RecoveredDatabase;
import org.tarndb.txn.snapshot.RetentionPolicy;

/** A database on simulated files, with a random workload and a model of its rows at every CSN. */
final class BackupFixture implements AutoCloseable {
    static final Path REPOSITORY = Path.of("/backups").toAbsolutePath();
    static final BackupLocation LOCATION = new BackupLocation(REPOSITORY.toString(), null);
    static final ExternalAccess ALL = ExternalAccess.allowing("*");

    private static final AtomicLong COPIES = new AtomicLong();

    final SimulatedFileSystem files;
    final TestDatabase db;

    /** The expected rows by CSN. The last entry may belong to a commit that failed. */
    final NavigableMap<Long, Map<Long, Object>> history;

    private final DatabaseOptions options;
    private final Random random;

    BackupFixture(long seed, DatabaseOptions options) {
        this(seed, options, false);
    }

    BackupFixture(long seed, DatabaseOptions options, boolean encrypted) {
        this(seed, new SimulatedFileSystem().encrypted(encrypted), options, new TreeMap<>(Map.of(0L, Map.of())));
    }

    private BackupFixture(
            long seed,
            SimulatedFileSystem files,
            DatabaseOptions options,
            NavigableMap<Long, Map<Long, Object>> history) {
        this.files = TestDatabase.withTemporaryDirectory(files);
        this.options = TestDatabase.withLargeValues(options).withExternalAccess(ALL);
        this.random = new Random(seed);
        this.db = TestDatabase.onFiles(
                seed, files, this.options, JobOptions.DEFAULT, name -> false, TestDatabase.WITH_LARGE_VALUES);
        this.history = new TreeMap<>(history.headMap(csn(), true));
    }

    /** Opens an image of the files, a day after this database was opened. */
    BackupFixture reopen(SimulatedFileSystem image) {
        BackupFixture reopened = new BackupFixture(history.size(), image, options, history);
        reopened.db.scheduler.advance(db.scheduler.nanoTime() + TimeUnit.DAYS.toNanos(1));
        return reopened;
    }

    long csn() {
        return db.database.confirmedVersion().csn();
    }

    Map<Long, Object> expected(long csn) {
        return Objects.requireNonNull(history.floorEntry(csn)).getValue();
    }

    Archiver archiver() {
        return Objects.requireNonNull(db.database.backups().archiver());
    }

    static void setArchive(Transaction transaction, @Nullable String address) {
        transaction.execute("SET DATABASE", Cancellation.never(), scope -> {
            scope.schema().setProperty(DatabaseProperty.ARCHIVE, address);
            return 0;
        });
    }

    void setArchive(@Nullable String address) {
        commit(transaction -> setArchive(transaction, address));
    }

    private void commit(Consumer<Transaction> body) {
        run(() -> {
            Transaction transaction = db.begin();
            body.accept(transaction);
            transaction.commit();
        });
    }

    /** Runs an action on its own thread, and rethrows its error. Time passes while it waits for background work. */
    void run(Runnable action) {
        AtomicReference<TarnException> error = new AtomicReference<>();
        Call<?> call = db.scheduler.actor("client").call(() -> {
            try {
                action.run();
            } catch (TarnException e) {
                error.set(e);
            }
        });
        for (int i = 0; call.isBlocked() && i < 10_000; i++) {
            db.scheduler.advance(TimeUnit.MILLISECONDS.toNanos(1));
            db.scheduler.runUntilIdle();
        }
        call.result();
        if (error.get() != null) {
            throw error.get();
        }
    }

    /** Lets time pass, and runs the background work that becomes due. */
    void pass(long seconds) {
        db.scheduler.advance(TimeUnit.SECONDS.toNanos(seconds));
        db.scheduler.runUntilIdle();
    }

    /** Commits changes to random rows after one second. The values of column B are unique. */
    void write(int rows, int keys) {
        pass(1);
        Map<Long, Object> model = new TreeMap<>(expected(csn()));
        history.put(csn() + 1, model);
        commit(transaction -> {
            for (int i = 0; i < rows; i++) {
                long key = random.nextInt(keys);
                long value = random.nextInt(1000) * (long) keys + key;
                if (!model.containsKey(key)) {
                    db.insert(transaction, key, value);
                    model.put(key, value);
                } else if (random.nextBoolean()) {
                    db.update(transaction, key, value);
                    model.put(key, value);
                } else {
                    db.delete(transaction, key);
                    model.remove(key);
                }
            }
        });
    }

    void checkpoint() {
        run(db.database::checkpoint);
    }

    BackupInfo backUp(@Nullable RetentionPolicy retention) {
        return db.database.backups().create(LOCATION, retention, ALL, Cancellation.never());
    }

    List<BackupInfo> list() {
        return db.database.backups().list(LOCATION, ALL, Cancellation.never());
    }

    /** Returns the objects that fail the check. */
    List<String> check() {
        return db.database.backups().check(LOCATION, ALL, Cancellation.never()).stream()
                .filter(result -> !result.isOk())
                .map(CheckResult::object)
                .toList();
    }

    static Path newDirectory() {
        return Path.of("/copy" + COPIES.incrementAndGet()).toAbsolutePath();
    }

    /** Restores to a new directory, checks it against the model, and returns its CSN. */
    long restore(RecoveryTarget target) {
        Path directory = newDirectory();
        long csn = db.database
                .backups()
                .restore(
                        LOCATION,
                        target,
                        directory.toString(),
                        EncryptionChange.KEEP,
                        warning -> {},
                        ALL,
                        Cancellation.never())
                .csn();
        assertEquals(expected(csn), read(files, directory), "rows at CSN " + csn);
        return csn;
    }

    static RecoveryTarget atCsn(long csn) {
        return new RecoveryTarget(null, csn, null);
    }

    /** Checks a closed database, and returns the rows of table T. */
    static Map<Long, Object> read(SimulatedFileSystem files, Path directory) {
        assertEquals(
                List.of(),
                DirectoryCheck.run(files.env(5, directory), directory).problems());
        try (RecoveredDatabase opened =
                RecoveredDatabase.open(files.env(6, directory), directory, StorageOptions.defaults())) {
            DatabaseVersion version = opened.recovered().state().version();
            TableDef table = version.catalog().table(TestDatabase.T);
            return table == null
                    ? Map.of()
                    : TestDatabase.decode(table, Objects.requireNonNull(version.table(table.id())));
        }
    }

    @Override
    public void close() {
        db.close();
    }
}
