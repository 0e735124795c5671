package org.tarndb.planner.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.StringJoiner;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.planner.session.MigrationWorkload.Program;
import org.tarndb.planner.session.MigrationWorkload.Unit;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.SimulatedFileSystem;
import org.tarndb.storage.testkit.Call;
import org.tarndb.storage.testkit.DeterministicScheduler;
import org.tarndb.storage.testkit.Sweep;
import org.tarndb.txn.Database;
import org.tarndb.txn.TestStorage;

/** Tests of exclusion constraints against a model that has no index, and compares all pairs of rows instead. */
@Tag("both-tiers")
@ParameterizedClass
@ValueSource(booleans = {false, true})
class ExclusionModelTest {
    private static final String TABLE = "CREATE TABLE t (id int PRIMARY KEY, room text, a int, z int)";
    private static final String ADD = "ALTER TABLE t ADD CONSTRAINT c EXCLUDE USING gist ";
    private static final String GUEST = "nullif(%s %% 7, 6) / 4";
    private static final String OVERLAPS = """
        SELECT count(*) FROM t x, t y WHERE x.id < y.id AND x.room = y.room
        AND greatest(x.a, y.a) < least(coalesce(x.z, 9999), coalesce(y.z, 9999))""";
    private static final String ROWS = "SELECT * FROM t ORDER BY id";
    private static final String EXISTS = "SELECT count(*) FROM pg_constraint WHERE contype = 'x'";
    private static final List<String> ISOLATION = List.of("READ COMMITTED", "REPEATABLE READ", "SERIALIZABLE");

    /** Whether the constraint lets the ranges of one guest overlap. The guest is derived from the ID. */
    private final boolean hasGuests;

    ExclusionModelTest(boolean hasGuests) {
        this.hasGuests = hasGuests;
    }

    private String add() {
        return ADD + "(" + (hasGuests ? "(" + GUEST.formatted("id") + ") WITH <>, " : "")
                + "int8range(a, z) WITH &&, room WITH =)";
    }

    private String conflicts() {
        return OVERLAPS + (hasGuests ? " AND " + GUEST.formatted("x.id") + " <> " + GUEST.formatted("y.id") : "");
    }

    /** A connection to a table without the constraint. A statement that leaves an overlap is undone. */
    private final class Model implements UnaryOperator<String>, AutoCloseable {
        private final InMemoryDatabase db = new InMemoryDatabase();
        private final Client client = db.connect();

        Model(List<String> setup) {
            client.run("CREATE TABLE enforced ()");
            setup.forEach(sql -> assertTrue(!alone(sql).startsWith(Client.ERROR), sql));
        }

        String alone(String sql) {
            client.run("BEGIN");
            String outcome = apply(sql);
            client.run(outcome.startsWith(Client.ERROR) ? "ROLLBACK" : "COMMIT");
            return outcome;
        }

        @Override
        public String apply(String sql) {
            if (!sql.matches("(INSERT|UPDATE|ALTER) .*")) {
                return client.outcome(sql);
            }
            client.run("SAVEPOINT model");
            String outcome = client.outcome(sql.startsWith(ADD) ? "INSERT INTO enforced SELECT" : sql);
            if (outcome.startsWith(Client.ERROR)
                    || client.text(conflicts() + " AND EXISTS (SELECT FROM enforced)")
                            .equals("[[0]]")) {
                return sql.startsWith(ADD) ? "0" : outcome;
            }
            client.run("ROLLBACK TO model");
            return sql.endsWith("DO NOTHING") ? "0" : Client.ERROR + "23P01";
        }

        @Override
        public void close() {
            client.close();
            db.close();
        }
    }

    /** Returns a random change to the rows whose IDs start at {@code first}, so that writers share no rows. */
    private static String write(Random random, int first) {
        int id = first + random.nextInt(12);
        int start = random.nextInt(120);
        String room = List.of("'east'", "'east'", "'east'", "'west'", "NULL").get(random.nextInt(5));
        String end = random.nextInt(20) == 0 ? "NULL" : Integer.toString(start + random.nextInt(15));
        String some = " WHERE id BETWEEN %d AND %d".formatted(id, id + random.nextInt(20));
        return switch (random.nextInt(8)) {
            case 0 -> "DELETE FROM t" + some;
            case 1 -> "UPDATE t SET a = a + %1$d, z = z + %1$d".formatted(random.nextInt(9) - 4) + some;
            case 2 -> "UPDATE t SET room = %s, a = %d, z = %s WHERE id = %d".formatted(room, start, end, id);
            case 3 ->
                "INSERT INTO t SELECT %d + g, %s, %d + 2 * g, %3$d + 2 * g + 2 FROM generate_series(0, %d) g"
                        .formatted(first + 12, room, start, random.nextInt(9));
            default -> "INSERT INTO t VALUES (%d, %s, %d, %s)".formatted(id, room, start, end);
        };
    }

    private List<String> setup(boolean enforced) {
        return Stream.concat(
                        Stream.of(
                                "CREATE EXTENSION btree_gist",
                                TABLE,
                                "INSERT INTO t SELECT 1000 * (g % 3 + 1) + g, 'east', 20 * g, 20 * g + 4 FROM generate_series(0, 5) g"),
                        enforced ? Stream.of(add()) : Stream.empty())
                .toList();
    }

    /** Three writers beside a connection that adds the constraint, rewrites the table or backfills it. */
    private record Bookings(List<String> setup, List<Program> programs, boolean startsJobs, String conflicts)
            implements MigrationSchedule.Workload {
        static Bookings of(Random random, ExclusionModelTest test) {
            int kind = random.nextInt(6);
            List<String> migration = switch (kind) {
                case 0 -> List.of(test.add() + MigrationWorkload.ONLINE);
                case 1, 2 -> List.of(test.add());
                case 3 -> List.of("ALTER TABLE t ALTER id TYPE bigint, ALTER z TYPE bigint");
                case 4 -> List.of("ALTER TABLE t ALTER a TYPE bigint", "UPDATE t SET z = z + 2");
                default -> List.of("REINDEX TABLE t");
            };
            List<Program> programs = new ArrayList<>();
            programs.add(new Program(ISOLATION.get(0), List.of(new Unit(migration, kind > 1))));
            for (int first = 1000; first <= 3000; first += 1000) {
                List<Unit> units = new ArrayList<>();
                for (int i = 0; i < 5; i++) {
                    String sql = write(random, first);
                    units.add(
                            switch (random.nextInt(4)) {
                                case 0 ->
                                    new Unit(
                                            List.of(sql.contains("VALUES") ? sql + " ON CONFLICT DO NOTHING" : sql),
                                            false);
                                case 1 ->
                                    new Unit(List.of("SAVEPOINT s", sql, "ROLLBACK TO s", write(random, first)), true);
                                default -> new Unit(List.of(sql, write(random, first)), true);
                            });
                }
                programs.add(new Program(ISOLATION.get(kind == 4 ? 0 : random.nextInt(3)), units));
            }
            return new Bookings(test.setup(kind > 2), programs, kind == 0, test.conflicts());
        }

        @Override
        public List<String> contents(UnaryOperator<String> connection) {
            assertTrue(connection.apply(EXISTS).equals("[[0]]")
                    || connection.apply(conflicts).equals("[[0]]"));
            return List.of(connection.apply(ROWS));
        }

        @Override
        public boolean mayConflict(Program program) {
            return true;
        }
    }

    @Test
    void concurrentWritersEqualSerialModel() {
        long first = Long.getLong("seed", 0);
        for (long seed = first;
                seed < first + Integer.getInteger("schedules", Sweep.count(12, hasGuests ? 30 : 120));
                seed++) {
            Random random = new Random(new Random(seed).nextLong());
            Bookings bookings = Bookings.of(random, this);
            MigrationSchedule schedule =
                    new MigrationSchedule(seed, random, TestStorage.forSeed(seed), seed % 4 != 0, "prefer", bookings);
            try (Model model = new Model(bookings.setup)) {
                schedule.run();
                if (schedule.log.stream().anyMatch(event -> event.startsWith("reject"))) {
                    // A transaction that failed later may have used a range that the rejected commit had freed (case
                    // D5).
                    bookings.programs.stream()
                            .flatMap(program -> program.attempts.stream())
                            .filter(attempt -> !attempt.failure.isEmpty() && attempt.statements.size() > 1)
                            .forEach(attempt -> attempt.failure = "40000");
                }
                if (!bookings.startsJobs) { // An online build has no single place in the order of commits.
                    schedule.replaySerially(model);
                }
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("seed " + seed + "\n" + String.join("\n", schedule.log), e);
            }
        }
    }

    /** Small tables of long ranges have conflicts between entries that are not neighbors. */
    @Test
    void findsConflictsOfNestedRanges() {
        for (int seed = 0; seed < Sweep.count(30, 60); seed++) {
            Random random = new Random(new Random(seed).nextLong());
            List<String> setup = List.of("CREATE EXTENSION btree_gist", TABLE);
            try (Model model = new Model(setup);
                    InMemoryDatabase db = new InMemoryDatabase(
                            Database.open(
                                    Path.of("/db").toAbsolutePath(),
                                    Env.system().withFiles(new SimulatedFileSystem()),
                                    TestStorage.forSeed(seed).options()),
                            SqlEngine.PlanningPath.SIMPLE_FIRST);
                    Client client = db.connect()) {
                setup.forEach(client::run);
                for (int i = 0, added = random.nextInt(5); i < 12; i++) {
                    StringJoiner rows = new StringJoiner(", ", "INSERT INTO t VALUES ", "");
                    for (int row = random.nextInt(4); row >= 0; row--) {
                        int start = random.nextInt(100);
                        int end = start + random.nextInt(random.nextInt(4) == 0 ? 60 : 4);
                        int guest = end - start > 3 ? 0 : random.nextInt(7);
                        rows.add("(%d, 'east', %d, %d)".formatted(28 * i + 7 * row + guest, start, end));
                    }
                    String sql = i == added
                            ? add()
                            : i % 4 == 3 ? "UPDATE t SET z = z + 3 WHERE id % 2 = 0" : rows.toString();
                    assertEquals(model.alone(sql), client.outcome(sql), "seed " + seed + ": " + sql);
                }
            }
        }
    }

    @Test
    void holdsAfterPowerLossDuringBuild() {
        for (int seed = 0; seed < Sweep.count(3, hasGuests ? 6 : 30); seed++) {
            Random random = new Random(new Random(seed).nextLong());
            SimulatedFileSystem files = new SimulatedFileSystem();
            SimulatedFileSystem[] image = new SimulatedFileSystem[1];
            run(files, seed, client -> {
                setup(false).forEach(client::run);
                client.run(add() + " ONLINE NOWAIT");
                long cut = files.changes() + random.nextInt(150);
                files.cutPowerAt(cut);
                for (int i = 0; i < 100 && files.changes() < cut; i++) {
                    String unused = client.outcome(write(random, 1000));
                }
                image[0] = files.crash(cut);
            });
            run(image[0], seed, client -> {
                MigrationSchedule.assertConsistent(client);
                List<String> recovered = new ArrayList<>(List.of(TABLE));
                client.rows("SELECT format('INSERT INTO t VALUES (%s, %L, %s, %L)', id, room, a, z) FROM t")
                        .forEach(row -> recovered.add((String) row.get(0)));
                if (client.text(EXISTS).equals("[[1]]")) {
                    recovered.add(add());
                }
                try (Model model = new Model(recovered)) {
                    for (int i = 0; i < 40; i++) {
                        String sql = write(random, 1000);
                        String expected = model.alone(sql);
                        assertEquals(expected, client.outcome(sql), sql);
                    }
                }
            });
        }
    }

    /** Opens a database, lets its jobs finish, and runs an action. */
    private static void run(SimulatedFileSystem files, int seed, Consumer<Client> action) {
        try (DeterministicScheduler scheduler = new DeterministicScheduler(seed)) {
            Call<Database> opened = scheduler
                    .actor("open")
                    .call(() -> Database.open(
                            Path.of("/db").toAbsolutePath(),
                            InMemoryDatabase.env(scheduler).withFiles(files),
                            TestStorage.forSeed(seed).options()));
            scheduler.runUntilIdle();
            Call<?> done = scheduler
                    .actor("client")
                    .submit(() -> action.accept(new Client(new SqlEngine(opened.result(), () -> {}))));
            scheduler.runUntilIdle();
            done.result();
        }
    }
}
