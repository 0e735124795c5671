package org.tarndb.planner.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.tarndb.storage.env.SimulatedFileSystem;
import org.tarndb.storage.testkit.Call;
import org.tarndb.storage.testkit.DeterministicScheduler;
import org.tarndb.storage.testkit.Sweep;
import org.tarndb.txn.Database;
import org.tarndb.txn.TestStorage;

/** Tests indexes on stored functions, most of which are not really immutable, beside writers and across a crash. */
@Tag("both-tiers")
class IndexFunctionsTest {
    private static final List<String> SCHEMA = List.of(
            "CREATE TABLE t (id int PRIMARY KEY, n int, s text, other int)",
            "INSERT INTO t SELECT i, i, 's' || i FROM generate_series(1, 150) i",
            "CREATE FUNCTION magnitude(n int) RETURNS int IMMUTABLE RETURN (SELECT abs(n))",
            "CREATE FUNCTION drawn(s text) RETURNS text IMMUTABLE RETURN s || random()",
            "CREATE FUNCTION counted(n int) RETURNS bigint IMMUTABLE RETURN n + (SELECT count(*) FROM t)",
            "CREATE UNIQUE INDEX by_chance ON t (drawn(s))");

    private static final List<String> CHANGES = List.of(
            "CREATE UNIQUE INDEX IF NOT EXISTS by_magnitude ON t (magnitude(n)) ONLINE",
            "CREATE INDEX ON t USING gin ((ARRAY[drawn(s), s])) WHERE counted(n) % 2 = 0 ONLINE NOWAIT",
            "CREATE INDEX ON t (drawn(s)) INCLUDE (other) ONLINE NOWAIT",
            "CREATE INDEX ON t (drawn(s), n)",
            "SET online_ddl = prefer",
            "REINDEX INDEX by_chance ONLINE",
            "REINDEX INDEX by_chance",
            "ALTER TABLE t ALTER other TYPE int USING other + 1 ONLINE",
            "ALTER TABLE t ALTER s TYPE text USING s || '.' ONLINE",
            "CREATE OR REPLACE FUNCTION drawn(s text) RETURNS text IMMUTABLE RETURN random() || s",
            "CHECKPOINT");

    static LongStream seeds() {
        return LongStream.range(0, Sweep.count(3, 30)).map(i -> Sweep.seed() + i);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void keepsEntriesConsistent(long seed) {
        SimulatedFileSystem files = new SimulatedFileSystem();
        Random random = new Random(seed);
        try (DeterministicScheduler scheduler = new DeterministicScheduler(seed)) {
            SqlEngine engine = open(scheduler, files, seed, client -> SCHEMA.forEach(client::run));
            List<Call<?>> calls = new ArrayList<>();
            calls.add(submit(scheduler, engine, "schema", 8, i -> CHANGES.get(random.nextInt(CHANGES.size()))));
            for (int i = 0; i < 2; i++) {
                calls.add(submit(scheduler, engine, "writer" + i, 80, step -> write(random, step)));
            }
            scheduler.runAll();
            calls.forEach(Call::result);
            run(scheduler, () -> {
                Client client = new Client(engine);
                verify(client);
                client.run("CREATE INDEX resumed ON t (drawn(s || 'x')) ONLINE NOWAIT");
                client.run("UPDATE t SET s = s || 'y' WHERE id % 7 = 0");
                files.cutPowerAt(files.changes() + random.nextInt(3));
            });
        }
        try (DeterministicScheduler scheduler = new DeterministicScheduler(seed)) {
            open(scheduler, files.crash(seed), seed, client -> {
                client.run("CREATE INDEX IF NOT EXISTS resumed ON t (drawn(s || 'x')) ONLINE");
                verify(client);
                client.run("DELETE FROM t WHERE id % 2 = 0");
                verify(client);
            });
        }
    }

    private static String write(Random random, int step) {
        int id = random.nextInt(170);
        int n = random.nextInt(2000) - 300;
        return switch (step % 5 == 0 ? -1 : step % 5 == 4 ? -2 : random.nextInt(7)) {
            case -1 -> random.nextBoolean() ? "BEGIN" : "BEGIN ISOLATION LEVEL REPEATABLE READ";
            case -2 -> "COMMIT";
            case 0 -> "DELETE FROM t WHERE id = " + id;
            case 1 -> "INSERT INTO t VALUES (%d, %d, 'new') ON CONFLICT (id) DO UPDATE SET s = 'old'".formatted(id, n);
            case 2 -> "UPDATE t SET n = %d WHERE magnitude(n) = %d".formatted(n, id);
            case 3 -> "UPDATE t SET id = id + 1000 WHERE id = " + id;
            case 4 -> "UPDATE t SET s = s || 'z' WHERE id %% 2 = %d".formatted(id % 20);
            default -> "UPDATE t SET other = %d WHERE id BETWEEN %d AND %d + 5".formatted(n, id, id);
        };
    }

    private static void verify(Client client) {
        for (List<?> result : client.rows("CHECK TABLE t")) {
            assertTrue(result.contains("OK"), result::toString);
        }
        assertEquals(
                client.rows("SELECT id FROM t WHERE abs(n) BETWEEN 20 AND 30 ORDER BY id"),
                client.rows("SELECT id FROM t WHERE magnitude(n) BETWEEN 20 AND 30 ORDER BY id"));
        assertEquals(
                false,
                client.value(
                        "SELECT to_regclass('by_magnitude') IS NOT NULL AND count(DISTINCT abs(n)) < count(n) FROM t"));
    }

    private static Call<?> submit(
            DeterministicScheduler scheduler, SqlEngine engine, String name, int count, IntFunction<String> sql) {
        return scheduler.actor(name).submit(() -> {
            try (Client client = new Client(engine)) {
                for (int i = 0; i < count; i++) {
                    String statement = sql.apply(i);
                    String outcome = client.outcome(statement);
                    // No job can convert a table that one of its indexed functions reads.
                    boolean needsBlocking = statement.startsWith("ALTER TABLE t ALTER s")
                            && outcome.equals(Client.ERROR + "0A000")
                            && !client.rows("SELECT 1 FROM pg_indexes WHERE indexdef LIKE '%counted%'")
                                    .isEmpty();
                    assertFalse(
                            !needsBlocking && outcome.matches(Client.ERROR + "(XX|42|0A|22).*"),
                            statement + ": " + outcome);
                    scheduler.yieldTurn();
                }
            }
        });
    }

    private static SqlEngine open(
            DeterministicScheduler scheduler, SimulatedFileSystem files, long seed, Consumer<Client> action) {
        List<SqlEngine> opened = new ArrayList<>();
        TestStorage storage = TestStorage.forSeed(seed);
        run(scheduler, () -> {
            opened.add(new SqlEngine(
                    Database.open(
                            Path.of("/db").toAbsolutePath(),
                            InMemoryDatabase.env(scheduler).withFiles(files),
                            seed % 2 == 0 ? storage.options() : storage.optionsWithLargeValues()),
                    () -> {}));
            action.accept(new Client(opened.get(0)));
        });
        return opened.get(0);
    }

    private static void run(DeterministicScheduler scheduler, Runnable action) {
        Call<?> call = scheduler.actor("client").submit(action::run);
        scheduler.runAll();
        call.result();
    }
}
