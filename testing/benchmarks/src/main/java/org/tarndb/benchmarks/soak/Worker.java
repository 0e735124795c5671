package org.tarndb.benchmarks.soak;

import com.sun.management.UnixOperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.tarndb.cli.support.TemporaryDirectory;

/**
 * The process that runs the database until it is killed. It exits on the first unexpected error, and reports to the
 * supervisor in these lines on standard output:
 *
 * <pre>
 * COMMIT writer number latencyMicros conflicts
 * BEGIN step
 * END step
 * SAMPLE heapBytes threads descriptors
 * </pre>
 */
record Worker(Bank bank, String properties) {
    static final String BACKUP = "backup";
    static final String PUBLISH = "publish";

    /** The exit code after an error. It differs from that of a killed process on all platforms. */
    static final int FAILURE = 3;

    private static final int COMMITS_PER_CONNECTION = 100;

    /** A maintenance operation. */
    private record Step(String name, Callable<?> action) {}

    public static void main(String[] args) throws IOException, SQLException {
        Worker worker = new Worker(new Bank(Path.of(args[0]), Integer.parseInt(args[1])), args[2]);
        long intervalNanos = TimeUnit.SECONDS.toNanos(Bank.WRITERS) / Integer.parseInt(args[3]);
        long cycleNanos = TimeUnit.SECONDS.toNanos(Integer.parseInt(args[4]));
        SplittableRandom random = new SplittableRandom(Long.parseLong(args[5]));
        try (Connection connection = worker.connect()) {
            List<String> commits = Bank.execute(connection, "SELECT commits FROM writer ORDER BY id");
            for (int writer = 0; writer < Bank.WRITERS; writer++) {
                Teller teller = new Teller(worker.bank, writer, random.split());
                start(() -> worker.write(teller, Long.parseLong(commits.get(teller.writer())), intervalNanos));
            }
            start(() -> worker.maintain(connection, cycleNanos));
            // The input ends if the supervisor dies.
            System.in.readAllBytes();
            Runtime.getRuntime().halt(FAILURE);
        }
    }

    private static void start(Callable<?> task) {
        new Thread(() -> {
                    try {
                        task.call();
                    } catch (Throwable e) {
                        fail(e);
                    }
                })
                .start();
    }

    /** Prints an error and ends the process. */
    static void fail(Throwable error) {
        try {
            error.printStackTrace();
        } finally {
            Runtime.getRuntime().halt(FAILURE);
        }
    }

    private Connection connect() throws SQLException {
        return bank.connect(bank.database() + properties);
    }

    private Void write(Teller teller, long commits, long intervalNanos) throws SQLException, InterruptedException {
        long due = System.nanoTime() + intervalNanos * teller.writer() / Bank.WRITERS;
        while (true) {
            try (Connection connection = connect()) {
                for (int i = 0; i < COMMITS_PER_CONNECTION; i++, due += intervalNanos) {
                    TimeUnit.NANOSECONDS.sleep(due - System.nanoTime());
                    int conflicts = teller.commit(connection, ++commits);
                    long micros = (System.nanoTime() - due) / 1000;
                    System.out.println("COMMIT " + teller.writer() + " " + commits + " " + micros + " " + conflicts);
                }
            }
        }
    }

    private Void maintain(Connection connection, long cycleNanos) throws Exception {
        // Recovery resumes the job that the kill interrupted.
        while (!Bank.execute(connection, "SELECT 1 FROM information_schema.tarn_jobs WHERE ended IS NULL")
                .isEmpty()) {
            Thread.sleep(100);
        }
        List<String> errors =
                Bank.execute(connection, "SELECT name, error FROM information_schema.tarn_jobs WHERE phase = 'FAILED'");
        if (!errors.isEmpty()) {
            throw new IllegalStateException("a resumed job failed: " + errors);
        }
        List<Step> steps = steps(connection, new Replica(bank, connect()));
        while (true) {
            long due = System.nanoTime();
            for (Step step : steps) {
                System.out.println("BEGIN " + step.name());
                step.action().call();
                System.out.println("END " + step.name());
                due += cycleNanos / steps.size();
                TimeUnit.NANOSECONDS.sleep(due - System.nanoTime());
            }
            sample();
        }
    }

    /** Returns one maintenance cycle, which can start in any state that a kill leaves. */
    private List<Step> steps(Connection connection, Replica replica) {
        String shop = bank.publications().toString();
        StringBuilder expire = new StringBuilder();
        for (String table : Bank.TABLES) {
            expire.append("EXPIRE SNAPSHOTS FROM '%s/%s' RETAIN 3 VERSIONS WITH (manifest_store = 'main');"
                    .formatted(shop, table));
        }
        return List.of(
                // The script is one transaction. It locks the tables in the writers' order to avoid a deadlock.
                sql(connection, "drop", """
                        ALTER TABLE account DROP COLUMN IF EXISTS token, DROP COLUMN IF EXISTS region,
                            DROP COLUMN IF EXISTS place;
                        ALTER TABLE payment DROP CONSTRAINT IF EXISTS positive, DROP CONSTRAINT IF EXISTS payee;
                        DROP INDEX IF EXISTS payment_amount, payment_reference, payment_memo, payment_route"""),
                sql(connection, "index", "CREATE INDEX payment_amount ON payment (amount, target) ONLINE"),
                sql(connection, "to-numeric", "ALTER TABLE payment ALTER amount TYPE numeric(12) ONLINE"),
                sql(connection, "unique-index", "CREATE UNIQUE INDEX payment_reference ON payment (reference) ONLINE"),
                sql(connection, "add-column", "ALTER TABLE account ADD token uuid DEFAULT gen_random_uuid() ONLINE"),
                sql(connection, BACKUP, "BACKUP TO '" + bank.backups() + "' RETAIN 3 VERSIONS"),
                sql(connection, "to-integer", "ALTER TABLE payment ALTER amount TYPE int ONLINE"),
                sql(
                        connection,
                        "inverted-index",
                        "CREATE INDEX payment_memo ON payment USING gin (to_tsvector('simple', memo)) ONLINE"),
                sql(connection, "migration", """
                        BEGIN;
                        SET LOCAL online_ddl = require; SET LOCAL online_dml = on;
                        ALTER TABLE account ADD region text NOT NULL DEFAULT 'eu';
                        ALTER TABLE payment ADD CONSTRAINT positive CHECK (amount > 0);
                        COMMIT"""),
                sql(connection, "backfill", """
                        BEGIN;
                        SET LOCAL online_ddl = require; SET LOCAL online_dml = on;
                        ALTER TABLE account ADD place vector(3);
                        UPDATE account SET place = ARRAY[sin(id), cos(id), sin(7 * id)];
                        ALTER TABLE account ALTER place SET NOT NULL;
                        COMMIT"""),
                sql(connection, "mistake", """
                        BEGIN;
                        SET LOCAL online_ddl = require; SET LOCAL online_dml = on;
                        UPDATE account SET region = 'us';
                        ALTER TABLE account DROP place;
                        COMMIT"""),
                new Step("undo", () -> undo(connection)),
                sql(connection, "vector-index", "CREATE INDEX ON account USING hnsw (place vector_l2_ops) ONLINE"),
                sql(
                        connection,
                        "vector-lists",
                        "CREATE INDEX payment_route ON payment"
                                + " USING hnsw ((ARRAY[source, target]::vector(2)) vector_l2_ops) ONLINE"),
                sql(connection, "vector-reindex", "REINDEX INDEX payment_route ONLINE"),
                new Step("vector-search", () -> findNearest(connection)),
                sql(
                        connection,
                        "foreign-key",
                        "ALTER TABLE payment ADD CONSTRAINT payee FOREIGN KEY (target) REFERENCES account ONLINE"),
                sql(
                        connection,
                        PUBLISH,
                        "PUBLISH TABLE %s TO '%s' WITH (manifest_store = 'main')"
                                .formatted(String.join(", ", Bank.TABLES), shop)),
                sql(connection, "expire", expire.toString()),
                new Step("stream", replica::awaitCurrent),
                new Step("restore", () -> restore(connection)));
    }

    private static Step sql(Connection connection, String name, String sql) {
        return new Step(name, () -> Bank.execute(connection, sql));
    }

    private Void undo(Connection connection) throws SQLException {
        Bank.execute(connection, Bank.execute(connection, "SELECT tarn_undo()").get(0));
        Teller.expect(
                connection,
                "SELECT count(*) FROM account"
                        + " WHERE region = 'eu' AND place = ARRAY[sin(id), cos(id), sin(7 * id)]::vector",
                bank.accounts());
        return null;
    }

    private static Void findNearest(Connection connection) throws SQLException {
        Teller.expect(
                connection,
                "SELECT id FROM account ORDER BY place <-> (SELECT place FROM account WHERE id = 7) LIMIT 1",
                7);
        return null;
    }

    private Void restore(Connection connection) throws SQLException, IOException {
        Bank.check(connection, "CHECK BACKUPS FROM '" + bank.backups() + "'");
        try (TemporaryDirectory copy = new TemporaryDirectory(
                Files.createTempDirectory(bank.directory().getParent(), "restored"))) {
            Bank.execute(connection, "RESTORE FROM '" + bank.backups() + "' TO '" + copy.path() + "'");
            try (Connection restored = bank.connect(copy.path())) {
                Bank.check(restored, "CHECK TABLE account");
            }
        }
        return null;
    }

    private static void sample() {
        System.gc();
        // The usage right after the collection excludes what the writers have allocated since.
        long heapBytes = ManagementFactory.getMemoryPoolMXBeans().stream()
                .map(pool -> pool.getCollectionUsage())
                .mapToLong(usage -> usage == null ? 0 : usage.getUsed())
                .sum();
        long descriptors = ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
                ? unix.getOpenFileDescriptorCount()
                : 0;
        System.out.println("SAMPLE " + heapBytes + " "
                + ManagementFactory.getThreadMXBean().getThreadCount() + " " + descriptors);
    }
}
