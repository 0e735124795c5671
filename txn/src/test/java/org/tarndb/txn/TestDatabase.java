package org.tarndb.txn;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.IndexColumn;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.IndexEntries;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.check.CheckResult;
import org.tarndb.storage.check.TableCheck;
import org.tarndb.storage.checkpoint.KeyFile;
import org.tarndb.storage.env.Clock;
import org.tarndb.storage.env.EncryptionKey;
import org.tarndb.storage.env.Entropy;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.FileSystem;
import org.tarndb.storage.env.SimulatedFileSystem;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.journal.ControlledJournal;
import org.tarndb.storage.testkit.DeterministicScheduler;
import org.tarndb.storage.testkit.YieldingFileSystem;
import org.tarndb.storage.tree.Cursor;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.IndexVersion;
import org.tarndb.storage.version.TableVersion;
import org.tarndb.txn.commit.CommitPipeline;
import org.tarndb.txn.ddl.IndexSpec;
import org.tarndb.txn.ddl.TableAlteration;
import org.tarndb.txn.ddl.TableSpec;
import org.tarndb.txn.isolation.IsolationLevel;
import org.tarndb.txn.job.Job;
import org.tarndb.txn.job.JobOptions;
import org.tarndb.txn.job.JobSettings;
import org.tarndb.txn.replica.ReplicatedLog;

/**
 * A test database that runs on a deterministic scheduler, with either a test-controlled journal or simulated files. By
 * default it has one table, {@code T (A INTEGER PRIMARY KEY, B INTEGER)}.
 */
public final class TestDatabase implements AutoCloseable {
    public static final Path DIRECTORY = Path.of("/db").toAbsolutePath();
    public static final ObjectName T = new ObjectName("public", "T");
    private static final ColumnDef INTEGER_B = new ColumnDef("B", SqlType.INTEGER, true, null);

    /** The threshold at which most values of {@link #WITH_LARGE_VALUES} are stored outside their rows. */
    private static final int LARGE_VALUE_BYTES = 8;

    /** Table T with a third column, whose value {@link #row} derives from the others and {@link #decode} verifies. */
    public static final TableSpec WITH_LARGE_VALUES =
            table(INTEGER_B, new ColumnDef("LARGE", SqlType.TEXT, true, null));

    public final DeterministicScheduler scheduler;
    public final ControlledJournal journal = new ControlledJournal();
    public final Database database;
    /** A hook that runs whenever a database thread reads the monotonic clock. Tests use it to suspend the thread. */
    public volatile Runnable onClock = () -> {};

    public TestDatabase(long seed, JobOptions buildOptions) {
        this(seed, DatabaseOptions.defaults(), buildOptions);
    }

    public TestDatabase(long seed, DatabaseOptions options, JobOptions buildOptions) {
        this(seed, options, buildOptions, table(INTEGER_B));
    }

    /** Creates a database with a controlled journal and a custom definition of table T. */
    public TestDatabase(long seed, DatabaseOptions options, JobOptions buildOptions, TableSpec table) {
        scheduler = new DeterministicScheduler(seed);
        database = Database.withJournal(
                "test",
                env(withTemporaryDirectory(new SimulatedFileSystem())),
                withFixedMemtableSize(options),
                buildOptions,
                journal);
        createTable(table);
    }

    private TestDatabase(long seed, FileSystem files, DatabaseOptions options, JobOptions buildOptions) {
        scheduler = new DeterministicScheduler(seed);
        database = Database.withJournal(
                "test", env(withTemporaryDirectory(files)), withFixedMemtableSize(options), buildOptions, journal);
        createTable(table(INTEGER_B));
    }

    /** Creates a database with a controlled journal that writes backups to {@code files}. */
    static TestDatabase withBackups(
            long seed, SimulatedFileSystem files, DatabaseOptions options, JobOptions buildOptions) {
        return new TestDatabase(seed, files, options, buildOptions);
    }

    /** Returns a definition of table T with primary key A followed by the given columns. */
    public static TableSpec table(ColumnDef... others) {
        List<ColumnDef> columns = new ArrayList<>();
        columns.add(new ColumnDef("A", SqlType.INTEGER, false, null));
        columns.addAll(List.of(others));
        return new TableSpec(T, columns, List.of(0), "T_PKEY", List.of());
    }

    private TestDatabase(
            long seed,
            SimulatedFileSystem files,
            boolean yielding,
            DatabaseOptions options,
            JobOptions buildOptions,
            Predicate<String> heldThreads) {
        scheduler = new DeterministicScheduler(seed);
        scheduler.holdFutureActors(heldThreads);
        FileSystem fileSystem = yielding ? new YieldingFileSystem(files, scheduler) : files;
        database =
                Database.open(DIRECTORY, unlock(env(fileSystem), files), withFixedMemtableSize(options), buildOptions);
    }

    /**
     * Opens the database in {@link #DIRECTORY}, creating table T if necessary.
     *
     * @param heldThreads selects, by name, the background threads that run only when the test releases them
     */
    static TestDatabase onFiles(
            long seed,
            SimulatedFileSystem files,
            DatabaseOptions options,
            JobOptions buildOptions,
            Predicate<String> heldThreads) {
        return onFiles(seed, files, options, buildOptions, heldThreads, table(INTEGER_B));
    }

    /** Opens the database in {@link #DIRECTORY} with a custom definition of table T. */
    public static TestDatabase onFiles(
            long seed,
            SimulatedFileSystem files,
            DatabaseOptions options,
            JobOptions buildOptions,
            Predicate<String> heldThreads,
            TableSpec table) {
        return withTable(new TestDatabase(seed, files, false, options, buildOptions, heldThreads), table);
    }

    /** Opens the database like {@link #onFiles}, but threads yield to the scheduler before each file modification. */
    static TestDatabase onYieldingFiles(
            long seed,
            SimulatedFileSystem files,
            DatabaseOptions options,
            JobOptions buildOptions,
            Predicate<String> heldThreads) {
        return onYieldingFiles(seed, files, options, buildOptions, heldThreads, table(INTEGER_B));
    }

    /** Opens the database on yielding files with a custom definition of table T. */
    public static TestDatabase onYieldingFiles(
            long seed,
            SimulatedFileSystem files,
            DatabaseOptions options,
            JobOptions buildOptions,
            Predicate<String> heldThreads,
            TableSpec table) {
        return withTable(new TestDatabase(seed, files, true, options, buildOptions, heldThreads), table);
    }

    /** Opens a cluster node without creating table T. */
    TestDatabase(SimulatedFileSystem files, DatabaseOptions options, JobOptions buildOptions, ReplicatedLog log) {
        scheduler = new DeterministicScheduler(1);
        database =
                Database.open(DIRECTORY, unlock(env(files), files), withFixedMemtableSize(options), buildOptions, log);
    }

    private static TestDatabase withTable(TestDatabase opened, TableSpec table) {
        if (opened.database.confirmedVersion().catalog().table(T) == null) {
            opened.createTable(table);
        }
        return opened;
    }

    /** Creates the directory in which an in-memory database keeps its runs. */
    static <F extends FileSystem> F withTemporaryDirectory(F files) {
        files.createDirectories(Path.of(System.getProperty("java.io.tmpdir")));
        return files;
    }

    private static Env unlock(Env env, SimulatedFileSystem files) {
        EncryptionKey key = files.key();
        return key == null ? env : KeyFile.unlockOrCreate(env, DIRECTORY, key);
    }

    private Env env(FileSystem files) {
        Clock clock = new Clock() {
            @Override
            public long nanoTime() {
                onClock.run();
                return scheduler.nanoTime();
            }

            @Override
            public Instant now() {
                return scheduler.now();
            }
        };
        return new Env(files, clock, scheduler, scheduler, Entropy.system());
    }

    private void createTable(TableSpec table) {
        run("create table", () -> {
            Transaction transaction = begin();
            transaction.execute(
                    "CREATE TABLE",
                    Cancellation.never(),
                    statement -> statement.schema().createTable(table));
            transaction.commit();
        });
    }

    public CommitPipeline pipeline() {
        return database.pipeline();
    }

    /** Runs an action to completion on its own thread, acknowledging journal records while it is blocked. */
    public void run(String name, Runnable action) {
        var call = scheduler.actor(name).call(() -> {
            action.run();
            return 0;
        });
        while (call.isBlocked() && !journal.pendingCsns().isEmpty()) {
            journal.acknowledgeAll();
            scheduler.runUntilIdle();
        }
        if (call.isBlocked()) {
            scheduler.background("tarn journal").proceed();
            scheduler.runUntilIdle();
        }
        call.result();
    }

    public Transaction begin() {
        return database.begin(IsolationLevel.READ_COMMITTED, false);
    }

    public TableDef table() {
        TableDef table = database.pipeline().tip().catalog().table(T);
        assertTrue(table != null);
        return table;
    }

    public byte[] row(long a, @Nullable Long b) {
        return table().layout().encode(new Object[] {a, b, largeValue(a, b)});
    }

    /** Returns a value that is null, small or large. An update of B changes it in about half of the cases. */
    private static @Nullable String largeValue(long a, @Nullable Long b) {
        long kind = b == null ? 0 : Math.floorMod(b, 8);
        return kind == 0 ? null : kind == 1 ? "small" : "large value " + kind / 5 + " of row " + a;
    }

    /** Returns the rows of a definition of table T as a map from A to B. */
    static Map<Long, Object> decode(TableDef table, TableVersion data) {
        Map<Long, Object> rows = new TreeMap<>();
        int large = table.ordinalOf("LARGE");
        for (Cursor<byte[]> cursor = data.rows(table, column -> true).cursor(KeyRange.all()); cursor.next(); ) {
            Object[] values = table.layout().decode(cursor.value());
            rows.put((Long) values[0], values[1] == null ? "NULL" : values[1]);
            if (large >= 0) {
                assertEquals(largeValue((Long) values[0], (Long) values[1]), values[large]);
            }
        }
        return rows;
    }

    public byte[] key(long a) {
        return table().keyCodec().encode(a);
    }

    public void insert(Transaction transaction, long a, @Nullable Long b) {
        transaction.execute("INSERT {" + a + ", " + b + "}", Cancellation.never(), statement -> {
            statement.rows().insert(table(), row(a, b));
            return 0;
        });
    }

    /** Sets column B of the row with key {@code a} and returns the update count. */
    public int update(Transaction transaction, long a, @Nullable Long b) {
        return transaction.execute("UPDATE {" + a + ", " + b + "}", Cancellation.never(), statement -> {
            byte[] old = statement.view().table(table()).get(key(a));
            return old != null && TestRows.update(statement.rows(), table(), key(a), old, row(a, b)) ? 1 : 0;
        });
    }

    public int delete(Transaction transaction, long a) {
        return transaction.execute("DELETE {" + a + "}", Cancellation.never(), statement -> {
            byte[] old = statement.view().table(table()).get(key(a));
            return old != null && TestRows.delete(statement.rows(), table(), key(a), old) ? 1 : 0;
        });
    }

    public static boolean isSpilled(Transaction transaction) {
        return transaction.state().changes().writeSet().isSpilled();
    }

    /** Inserts and commits rows given as arrays of column values. */
    public void insert(List<Object[]> rows) {
        run("load", () -> {
            Transaction transaction = begin();
            transaction.execute("INSERT", Cancellation.never(), statement -> {
                rows.forEach(
                        row -> statement.rows().insert(table(), table().layout().encode(row)));
                return 0;
            });
            transaction.commit();
        });
    }

    /** Inserts and commits rows given as alternating values of A and B. */
    public void load(long... pairs) {
        run("load", () -> {
            Transaction transaction = begin();
            for (int i = 0; i < pairs.length; i += 2) {
                insert(transaction, pairs[i], pairs[i + 1]);
            }
            transaction.commit();
        });
    }

    public static IndexSpec indexOnB(String name, boolean unique) {
        return new IndexSpec(name, List.of(new IndexColumn(1, false, false)), unique, false);
    }

    /** Registers an online build of an index on B. The build advances when the scheduler runs its thread. */
    public Job startBuild(String name, boolean unique) {
        Job[] build = new Job[1];
        run("register " + name, () -> build[0] = database.jobs().start(table(), indexOnB(name, unique)));
        return build[0];
    }

    /** Returns the confirmed rows as a map from A to B, with the string "NULL" for null. */
    public Map<Long, Object> rows() {
        return rows(database.confirmedVersion());
    }

    public Map<Long, Object> rows(DatabaseVersion version) {
        TableVersion data = version.table(table().id());
        return data == null ? new TreeMap<>() : decode(table(), data);
    }

    /** Returns the confirmed entries of an index, each formatted as "(b, a)". */
    public Set<String> entries(String indexName) {
        DatabaseVersion version = database.confirmedVersion();
        IndexDef index = version.catalog().index(new ObjectName("public", indexName));
        assertTrue(index != null, "index " + indexName + " exists");
        TableDef table = version.catalog().table(index.tableId());
        TableVersion tableVersion = version.table(index.tableId());
        assertTrue(table != null && tableVersion != null);
        IndexVersion entries = tableVersion.index(index.id());
        IndexEntries codec = table.entries(index);
        assertTrue(entries != null);
        Set<String> found = new TreeSet<>();
        Cursor<byte[]> cursor = entries.entries().cursor(KeyRange.all());
        while (cursor.next()) {
            found.add("(" + codec.codec().decode(cursor.key())[0] + ", "
                    + table.keyCodec().decode(codec.rowKey(cursor.key()))[0] + ")");
        }
        return found;
    }

    public boolean indexExists(String indexName) {
        return database.confirmedVersion().catalog().index(new ObjectName("public", indexName)) != null;
    }

    /** Checks CSN order, index contents and constraints in the confirmed version and in every prepared version. */
    public void checkInvariants() {
        long last = Long.MIN_VALUE;
        for (DatabaseVersion version : database.pipeline().openVersions()) {
            assertTrue(version.csn() >= last, "CSNs must not decrease");
            last = version.csn();
            for (TableDef table : version.catalog().tables()) {
                for (CheckResult result : TableCheck.check(version, table, Cancellation.never())) {
                    assertEquals(CheckResult.OK, result.status(), () -> "version " + version.csn() + ": " + result);
                }
            }
        }
    }

    /** Checks that no locks, transactions, prepared commits or transaction memory remain. */
    public void checkNoLeaks() {
        assertEquals(
                0,
                database.locks().heldCount(),
                () -> "locks held: " + database.locks().snapshot());
        assertEquals(0, database.locks().waitingCount(), "waiting lock requests");
        assertEquals(0, database.pipeline().activeTransactionCount(), "registered transactions");
        assertEquals(0, database.pipeline().limboSize(), "prepared transactions");
        assertEquals(0, database.memory().transactionBytes(), "memory of transactions");
    }

    @Override
    public void close() {
        scheduler.close();
    }

    /** The default size depends on the number of open databases, which includes those that other tests have crashed. */
    private static DatabaseOptions withFixedMemtableSize(DatabaseOptions options) {
        return options.storage().memtableBytes() > 0
                ? options
                : options.withStorage(options.storage().withMemtableBytes(64 << 20));
    }

    /** Starts a job that converts the values of {@link #WITH_LARGE_VALUES} to another type. */
    void startConvertingLargeValues(Transaction transaction) {
        TableAlteration change = new TableAlteration.ChangeType(2, SqlType.varchar(99), ZoneOffset.UTC, null);
        transaction
                .migrations()
                .startJob(
                        "ALTER",
                        Cancellation.never(),
                        JobSettings.DEFAULT,
                        scope -> scope.schema().alterTable(table(), change));
    }

    /** Returns options with the threshold for {@link #WITH_LARGE_VALUES}. */
    static DatabaseOptions withLargeValues(DatabaseOptions options) {
        return options.withStorage(options.storage().withLargeValueBytes(LARGE_VALUE_BYTES));
    }
}
