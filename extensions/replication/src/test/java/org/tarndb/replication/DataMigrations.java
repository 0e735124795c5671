package org.tarndb.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;

/**
 * Migrations that move data on nodes a, b and c, with an insert after each statement. Each script runs in one schema
 * per statement, so that a single failover interrupts it at every position.
 *
 * <p>In the model, every script negates {@code n} in the rows inserted before its commit, and creates an index.
 */
final class DataMigrations implements AutoCloseable {
    private static final String SETUP = """
            CREATE TABLE t (id int PRIMARY KEY, n int, ticket serial UNIQUE);
            CREATE TABLE audit (id int, n int);
            CREATE FUNCTION record() RETURNS trigger LANGUAGE plpgsql
                AS 'BEGIN INSERT INTO audit VALUES (new.id, new.n); RETURN NULL; END';
            CREATE TRIGGER record AFTER INSERT ON t FOR EACH ROW EXECUTE FUNCTION record()""";

    /** Stays online until a round meets the fifth row, for which the function writes another table. */
    private static final String FALLBACK = """
            CREATE FUNCTION negate(i int) RETURNS int LANGUAGE plpgsql \
            AS 'BEGIN IF i > 4 THEN UPDATE audit SET n = -n WHERE id = i; END IF; RETURN 0; END'
            CREATE INDEX migrated ON t (n)
            UPDATE audit SET n = -n WHERE id <= 4
            UPDATE t SET n = n + negate(id)""";

    /** A migration with one statement per line, the table whose rows it changes, and its first interruption. */
    private record Script(String name, String table, int firstPosition, String sql) {
        Script(String name, String table, String sql) {
            this(name, table, 1, sql);
        }
    }

    private static final List<Script> SCRIPTS = List.of(
            new Script("swap", "t", """
                    CREATE TABLE t_new (id int, n int)
                    CREATE INDEX migrated ON t_new (n)
                    INSERT INTO t_new SELECT id, -n FROM t
                    DROP TABLE t
                    ALTER TABLE t_new RENAME TO t"""),
            new Script("backfill", "t", """
                    ALTER TABLE t ADD m int
                    CREATE INDEX migrated ON t (m)
                    UPDATE t SET m = -n
                    ALTER TABLE t DROP n
                    ALTER TABLE t RENAME m TO n"""),
            new Script("trigger", "audit", """
                    CREATE INDEX migrated ON t (n)
                    CREATE TABLE audit_new AS SELECT id, -n AS n FROM audit
                    DROP TABLE audit
                    ALTER TABLE audit_new RENAME TO audit"""),
            new Script("sequence", "t", """
                    ALTER TABLE t ALTER n TYPE bigint USING -n
                    CREATE SEQUENCE tickets
                    ALTER TABLE t ALTER ticket SET DEFAULT nextval('tickets')
                    SELECT setval('tickets', nextval('t_ticket_seq'))
                    CREATE INDEX migrated ON t (n)"""),
            new Script("fallback", "audit", 4, FALLBACK),
            new Script("savepoint", "audit", 6, FALLBACK + "\nSAVEPOINT s\nUPDATE t SET n = 0\nROLLBACK TO s"));

    private enum Outcome {
        COMMITTED,
        ROLLED_BACK,
        UNKNOWN
    }

    private interface Step {
        void run(Migration migration) throws Exception;
    }

    private final TestCluster cluster;
    private final List<Migration> migrations = new ArrayList<>();
    private final Queue<Connection> connections = new ConcurrentLinkedQueue<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private String leader;

    DataMigrations(TestCluster cluster) throws Exception {
        this.cluster = cluster;
        this.leader = cluster.leader();
        for (Script script : SCRIPTS) {
            for (int position = script.firstPosition;
                    position <= script.sql.lines().count() + 1;
                    position++) {
                migrations.add(new Migration(script, position));
            }
        }
    }

    /** Runs each migration up to its position, but commits none. */
    void pauseAfterEachStatement() throws Exception {
        inParallel(migration -> migration.begin(migration.position));
        assertTrue(migrations.stream().anyMatch(migration -> !migration.insert.isDone()), "no writer waits");
        assertTrue(migrations.stream().anyMatch(migration -> migration.hasReplayed), "no migration has replayed");
    }

    /** Starts one commit per script, and returns when they all wait for a quorum. */
    void startCommits() throws Exception {
        inParallel(migration -> {
            if (migration.isInterruptedInCommit()) {
                String id = TestCluster.run(migration.migrator, "SELECT tarn_transaction_id()");
                migration.commit = submit(migration.migrator, "COMMIT");
                cluster.await(() -> endsSoon(migration.commit)
                        || exists(
                                leader,
                                "tarn_transactions WHERE waits_for IS NOT NULL AND transaction_id = '" + id + "'"));
                assertTrue(!migration.commit.isDone(), "the commit did not wait");
            }
        });
    }

    /** Collects the outcomes on the deposed leader, where no paused migration may commit any more. */
    void endInterrupted() throws Exception {
        inParallel(migration -> {
            migration.insert.get(); // A writer must not keep waiting for the idle client of an aborted migration.
            if (!migration.isInterruptedInCommit()) {
                assertEquals(
                        Outcome.ROLLED_BACK,
                        submit(migration.migrator, "COMMIT").get());
            }
            migration.commit.get();
        });
        disconnect();
    }

    /** Runs the migrations that have not committed, and inserts another row after each. */
    void runToEnd() throws Exception {
        inParallel(migration -> {
            if (!migration.committed) {
                migration.begin(Integer.MAX_VALUE);
                TestCluster.run(migration.migrator, "COMMIT");
                migration.committed = true;
                assertEquals(Outcome.COMMITTED, migration.insert.get());
            }
            migration.insert(migration.connect());
            assertEquals(Outcome.COMMITTED, migration.insert.get());
        });
    }

    /** Compares every node with the model, and waits until none has a job or a lock. */
    void verify() throws Exception {
        leader = cluster.leader();
        cluster.awaitIndexes(leader); // A valid index shows that a migration has committed.
        for (Migration migration : migrations) {
            migration.resolveOutcomes();
        }
        for (String node : List.of("a", "b", "c")) {
            for (Migration migration : migrations) {
                migration.verify(node);
            }
            cluster.await(() -> !exists(node, "tarn_jobs WHERE ended IS NULL") && !exists(node, "tarn_locks"));
            long committed =
                    migrations.stream().filter(migration -> migration.committed).count();
            cluster.assertReads("" + committed, node, "SELECT count(*) FROM pg_class WHERE relname = 'migrated'");
        }
    }

    /** Waits briefly for a statement, which saves most of the costly queries of the system views. */
    private static boolean endsSoon(Future<Outcome> statement) throws Exception {
        try {
            statement.get(500, TimeUnit.MILLISECONDS);
            return true;
        } catch (TimeoutException e) {
            return false;
        }
    }

    private boolean exists(String node, String view) throws SQLException {
        return !cluster.run(node, "SELECT 1 FROM information_schema." + view).isEmpty();
    }

    private Future<Outcome> submit(Connection connection, String sql) {
        return threads.submit(() -> {
            try {
                TestCluster.run(connection, sql);
                return Outcome.COMMITTED;
            } catch (SQLException e) {
                return switch (e.getSQLState()) {
                    case "08007" -> Outcome.UNKNOWN;
                    case "25006", "40000", "40001", "57P03" -> Outcome.ROLLED_BACK;
                    default -> throw e;
                };
            }
        });
    }

    private void inParallel(Step step) throws Exception {
        List<Callable<Boolean>> calls = new ArrayList<>();
        for (Migration migration : migrations) {
            calls.add(() -> {
                try {
                    step.run(migration);
                    return true;
                } catch (Exception | AssertionError e) {
                    throw new AssertionError(migration.schema + ": " + e, e);
                }
            });
        }
        for (Future<Boolean> call : threads.invokeAll(calls)) {
            call.get();
        }
    }

    private void disconnect() throws SQLException {
        while (!connections.isEmpty()) {
            connections.remove().close();
        }
    }

    @Override
    public void close() throws SQLException {
        threads.shutdownNow();
        disconnect();
    }

    /** One schema with its clients and its model. */
    private final class Migration {
        final Script script;
        final int position;
        final String schema;
        final SortedSet<Integer> ids = new TreeSet<>();
        Connection migrator;
        Future<Outcome> insert = CompletableFuture.completedFuture(Outcome.COMMITTED);
        Future<Outcome> commit = CompletableFuture.completedFuture(Outcome.ROLLED_BACK);
        boolean committed;
        boolean hasReplayed;
        int lastId;
        int lastIdBeforeCommit;

        Migration(Script script, int position) throws SQLException {
            this.script = script;
            this.position = position;
            this.schema = script.name + position;
            this.migrator = connect();
            TestCluster.run(migrator, "CREATE SCHEMA " + schema + "; " + SETUP);
        }

        boolean isInterruptedInCommit() {
            return position > script.sql.lines().count();
        }

        Connection connect() throws SQLException {
            Connection connection = DriverManager.getConnection(cluster.url(leader));
            connections.add(connection);
            TestCluster.run(connection, "SET lock_timeout = 0; SET search_path = " + schema);
            return connection;
        }

        void begin(int statements) throws Exception {
            Connection writer = connect();
            migrator = connect();
            TestCluster.run(migrator, "SET online_dml = on; SET online_ddl = prefer");
            for (String sql :
                    ("BEGIN\n" + script.sql).lines().limit(statements + 1L).toList()) {
                try (Statement statement = migrator.createStatement()) {
                    statement.execute(sql);
                    hasReplayed |= !sql.contains("negate")
                            && String.valueOf(statement.getWarnings()).contains("negate");
                }
                if (insert.isDone()) {
                    insert(writer);
                }
            }
            lastIdBeforeCommit = insert.isDone() ? lastId : lastId - 1;
        }

        /** Inserts a row, and returns when the insert has committed or waits for a lock. */
        void insert(Connection writer) throws Exception {
            ids.add(++lastId);
            insert = submit(writer, "INSERT INTO " + schema + ".t (id, n) VALUES (" + lastId + ", " + lastId + ")");
            cluster.await(() -> endsSoon(insert)
                    || cluster.run(leader, "SELECT owner FROM information_schema.tarn_locks WHERE is_granted = 'NO'")
                            .contains(schema));
            if (insert.isDone()) {
                assertEquals(Outcome.COMMITTED, insert.get());
            }
        }

        /** Updates the model. Only an outcome that the client could not know comes from the database. */
        void resolveOutcomes() throws Exception {
            committed |= hasCommitted(commit, indexQuery());
            if (!hasCommitted(insert, "SELECT count(*) FROM " + schema + ".t WHERE id = " + lastId)) {
                ids.remove(lastId);
            }
        }

        boolean hasCommitted(Future<Outcome> outcome, String countQuery) throws Exception {
            return outcome.get() == Outcome.UNKNOWN
                    ? cluster.run(leader, countQuery).equals("1")
                    : outcome.get() == Outcome.COMMITTED;
        }

        String indexQuery() {
            return "SELECT count(*) FROM pg_index WHERE indisvalid AND indexrelid = to_regclass('" + schema
                    + ".migrated')";
        }

        void verify(String node) throws Exception {
            String rows = ids.stream()
                    .map(id -> schema + " " + (committed && id <= lastIdBeforeCommit ? -id : id))
                    .collect(Collectors.joining(","));
            cluster.assertReads(
                    rows, node, "SELECT '" + schema + " ' || n FROM " + schema + "." + script.table + " ORDER BY id");
        }
    }
}
