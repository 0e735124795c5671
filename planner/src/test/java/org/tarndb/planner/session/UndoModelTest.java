package org.tarndb.planner.session;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.tarndb.parser.script.LineSource;
import org.tarndb.parser.script.ScriptEntry;
import org.tarndb.parser.script.ScriptReader;
import org.tarndb.planner.session.UndoModel.Merge;
import org.tarndb.planner.session.UndoModel.Rejected;
import org.tarndb.planner.session.UndoWorkload.Statement;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.SimulatedFileSystem;
import org.tarndb.storage.testkit.Actor;
import org.tarndb.storage.testkit.Call;
import org.tarndb.storage.testkit.DeterministicScheduler;
import org.tarndb.storage.testkit.Sweep;
import org.tarndb.storage.testkit.YieldingFileSystem;
import org.tarndb.txn.Database;
import org.tarndb.txn.DatabaseOptions;
import org.tarndb.txn.TestStorage;

/**
 * Tests of random migrations and undos beside a writer, with power failures. After each of them, the database must equal
 * {@link UndoModel} for some position of the commit among the writes. {@code -Dschedules} and {@code -Dseed} select the
 * schedules.
 */
@Tag("both-tiers")
class UndoModelTest {
    private static final Path DIRECTORY = Path.of("/db").toAbsolutePath();
    private static final int ROUNDS = 6;

    /** The outcome of a statement that a power failure has interrupted. */
    private static final String IN_DOUBT = "in doubt";

    private static final String COMMITTED = "committed";

    @Test
    void undosEqualThreeWayMerge(TestReporter reporter) {
        Map<String, Integer> outcomes = new TreeMap<>();
        long first = Long.getLong("seed", 0);
        for (long seed = first; seed < first + Integer.getInteger("schedules", Sweep.count(4, 12)); seed++) {
            try (Schedule schedule = new Schedule(seed, outcomes)) {
                try {
                    schedule.run();
                } catch (AssertionError | RuntimeException e) {
                    throw new AssertionError("seed " + seed + "\n" + String.join("\n", schedule.log), e);
                }
            }
        }
        reporter.publishEntry("outcomes", outcomes.toString());
        assertTrue(outcomes.containsKey("undo committed") && outcomes.containsKey("undo refused"), outcomes::toString);
    }

    /** A committed migration. {@code tables} has the numbers of the tables that its statements name. */
    private record Migration(long id, UndoModel before, UndoModel after, Set<Integer> tables, boolean isUndo) {}

    /** A state that explains all outcomes so far. There can be several, which differ only in their history. */
    private record World(UndoModel now, List<Migration> history) {}

    /** What a migration may do: commit with the result, if there is one, or fail, if there is a reason. */
    private record Prediction(
            @Nullable UndoModel result, @Nullable String refusal) {}

    private record Write(Statement statement, String outcome) {}

    /** A migration or an undo, and the writes beside it. */
    private static final class Race {
        final List<Write> writes = new ArrayList<>();
        final Set<Integer> tables = new TreeSet<>();
        Function<World, Prediction> prediction = world -> new Prediction(world.now(), null);
        boolean isUndo;

        /** Small data statements without DDL take ordinary locks, and do not act as if they ran at their commit. */
        boolean allowsWrites = true;

        String outcome = IN_DOUBT;
        int startedWrites;

        /** The numbers of writes that can precede the commit or the failure. */
        int earliest;

        int latest = Integer.MAX_VALUE;
    }

    private static final class Schedule implements AutoCloseable {
        final List<String> log = new ArrayList<>();
        private final long seed;
        private final Map<String, Integer> outcomes;
        private final Random random;
        private final UndoWorkload workload;
        private SimulatedFileSystem files = new SimulatedFileSystem();
        private Instance instance;
        private Set<World> worlds = Set.of();
        private long powerCut = Long.MAX_VALUE;
        private long lastId;

        Schedule(long seed, Map<String, Integer> outcomes) {
            this.seed = seed;
            this.outcomes = outcomes;
            random = new Random(new Random(seed).nextLong());
            workload = new UndoWorkload(random);
            instance = new Instance(seed, files, 0);
        }

        void run() {
            UndoModel model = new UndoModel(new TreeMap<>(), new ArrayList<>());
            for (String sql : workload.setup(model)) {
                log.add(sql + ";");
                instance.call(client -> client.run(sql));
            }
            worlds = Set.of(new World(model, List.of()));
            lastId = instance.call(Schedule::lastCommittedId);
            for (int round = 1; round <= ROUNDS; round++) {
                boolean losesPower = random.nextInt(4) == 0;
                if (losesPower) {
                    powerCut = files.changes() + random.nextInt(1 << random.nextInt(8));
                    files.cutPowerAt(powerCut);
                }
                Race race = new Race();
                boolean undoes = !world().history().isEmpty() && random.nextInt(3) != 0;
                interleave(race, undoes ? undo(race) : migration(race));
                if (losesPower || random.nextInt(6) == 0) {
                    log.add("-- power failure");
                    files = files.crash(seed);
                    instance.scheduler.close();
                    instance = new Instance(seed, files, round);
                    powerCut = Long.MAX_VALUE;
                }
                verify(race);
                if (random.nextInt(6) == 0) {
                    log.add("CHECKPOINT;");
                    instance.call(client -> client.run("CHECKPOINT"));
                }
            }
            instance.call(client -> {
                MigrationSchedule.assertConsistent(client);
                return true;
            });
        }

        private World world() {
            return worlds.iterator().next();
        }

        private Actor.Action migration(Race race) {
            List<Statement> statements = workload.migration(world().now());
            statements.forEach(statement -> race.tables.add(statement.table()));
            race.allowsWrites = statements.stream().map(Statement::sql).anyMatch(MigrationSchedule::isDdl);
            race.prediction = world -> {
                UndoModel result = world.now().copy();
                statements.forEach(statement -> statement.applyTo(result));
                return new Prediction(result, null);
            };
            List<String> script =
                    new ArrayList<>(List.of("BEGIN", "SET LOCAL online_ddl = prefer", "SET LOCAL online_dml = on"));
            statements.forEach(statement -> script.add(statement.sql()));
            script.add("COMMIT");
            return () -> runScript(race, script);
        }

        private Actor.Action undo(Race race) {
            List<Migration> history = world().history();
            int index = random.nextInt(3) == 0 ? random.nextInt(history.size()) : history.size() - 1;
            race.isUndo = true;
            race.tables.addAll(history.get(index).tables());
            race.prediction = world -> predictUndo(world, index);
            String query = "SELECT tarn_undo(" + history.get(index).id() + ")";
            return () -> {
                String script = execute(instance.migrator, query);
                if (script.startsWith("[[")) {
                    runScript(race, split(script.substring(2, script.length() - 2)));
                } else {
                    race.outcome = script;
                }
            };
        }

        private static Prediction predictUndo(World world, int index) {
            Migration target = world.history().get(index);
            Merge merge = new Merge(target.before(), target.after(), world.now());
            if (target.before().tables().equals(target.after().tables())) {
                merge.doubts.add("a migration that has changed nothing needs no restore point");
            }
            List<Migration> later =
                    world.history().subList(index + 1, world.history().size());
            for (Migration other : later) {
                // Undos can cancel the later migrations.
                UndoModel.require(
                        later.stream().anyMatch(Migration::isUndo)
                                || Collections.disjoint(
                                        other.before().differences(other.after()),
                                        target.before().differences(target.after())),
                        "a later migration has changed the same column");
                if (!Collections.disjoint(other.tables(), target.tables())) {
                    merge.doubts.add("a later migration has changed the same table");
                }
            }
            return new Prediction(merge.result, merge.doubts.isEmpty() ? null : merge.doubts.get(0));
        }

        private static List<String> split(String script) throws IOException {
            List<String> statements = new ArrayList<>();
            ScriptReader reader = new ScriptReader(LineSource.of(script), null);
            for (ScriptEntry entry = reader.next(); entry != null; entry = reader.next()) {
                statements.add(entry.text());
            }
            return statements;
        }

        private void runScript(Race race, List<String> script) {
            for (String sql : script) {
                instance.scheduler.yieldTurn();
                int finishedWrites = race.writes.size();
                String outcome = execute(instance.migrator, sql);
                if (outcome.startsWith(Client.ERROR) || outcome.equals(IN_DOUBT)) {
                    race.outcome = outcome;
                    race.latest = race.startedWrites;
                    execute(instance.migrator, "ROLLBACK");
                    return;
                }
                if (sql.startsWith("COMMIT")) {
                    race.outcome = COMMITTED;
                    race.earliest = finishedWrites;
                    race.latest = race.startedWrites;
                }
            }
        }

        private String execute(Client client, String sql) {
            String outcome = client.outcome(sql);
            boolean failed = outcome.startsWith(Client.ERROR);
            log.add((client == instance.writer ? "    /* writer */ " : "") + sql + "; -- "
                    + (failed ? outcome + " " + client.lastError() : outcome.startsWith("[[") ? "" : outcome));
            return failed && files.changes() > powerCut ? IN_DOUBT : outcome;
        }

        /** Runs some writes before the migration, and others between and during its statements. */
        private void interleave(Race race, Actor.Action migration) {
            DeterministicScheduler scheduler = instance.scheduler;
            int writesBefore = random.nextInt(race.isUndo ? 6 : 2);
            int writes = writesBefore + (race.allowsWrites ? random.nextInt(5) : 0);
            int turnsPerWrite = 1 << random.nextInt(6);
            Call<?> migrating = null;
            Call<?> writing = null;
            for (int turns = 0; ; turns++) {
                assertTrue(turns < 1_000_000, "no progress");
                boolean writerIsIdle = writing == null || writing.isDone();
                if (writerIsIdle && writing != null) {
                    writing.result();
                }
                boolean hasPower = files.changes() <= powerCut;
                if (writerIsIdle && migrating == null && (race.writes.size() == writesBefore || !hasPower)) {
                    race.earliest = race.writes.size();
                    migrating = instance.migrating.submit(migration);
                } else if (writerIsIdle && migrating != null && migrating.isDone()) {
                    migrating.result();
                    return;
                } else if (writerIsIdle
                        && hasPower
                        && race.startedWrites < writes
                        && random.nextInt(turnsPerWrite) == 0) {
                    Statement write = race.isUndo && migrating != null && random.nextBoolean()
                            ? workload.reuseKey(
                                    world().now(), race.tables.iterator().next())
                            : workload.write(world().now());
                    race.startedWrites++;
                    writing = instance.writing.submit(
                            () -> race.writes.add(new Write(write, execute(instance.writer, write.sql()))));
                }
                if (!scheduler.runOne() && !(writerIsIdle && migrating == null)) {
                    scheduler.advance(1_000_000); // A cut-over that backs off needs time to pass.
                }
            }
        }

        private void verify(Race race) {
            Map<String, List<String>> actual = instance.call(Schedule::contents);
            long id = instance.call(Schedule::lastCommittedId);
            Set<World> candidates = new LinkedHashSet<>();
            for (int position = race.earliest; position <= Math.min(race.latest, race.writes.size()); position++) {
                Stream<World> states = worlds.stream();
                for (int i = 0; i <= race.writes.size(); i++) {
                    if (i == position) {
                        states = states.flatMap(world -> migrate(world, race, id));
                    }
                    if (i < race.writes.size()) {
                        Write write = race.writes.get(i);
                        states = states.flatMap(world -> write(world, write));
                    }
                }
                states.forEach(candidates::add);
            }
            List<?> expected = candidates.stream()
                    .map(world -> world.now().contents())
                    .distinct()
                    .toList();
            candidates.removeIf(world -> !world.now().contents().equals(actual));
            assertFalse(candidates.isEmpty(), () -> "found\n" + actual + "\ninstead of one of\n" + expected);
            worlds = candidates;
            log.add(id == lastId ? "-- verified" : "-- verified migration " + id);
            lastId = id;
            outcomes.merge(
                    (race.isUndo ? "undo " : "migration ")
                            + (race.outcome.startsWith(Client.ERROR) ? "refused" : race.outcome),
                    1,
                    Integer::sum);
        }

        /** Returns the states after a migration that agree with its outcome and with the history's last ID. */
        private Stream<World> migrate(World world, Race race, long id) {
            Prediction prediction;
            try {
                prediction = race.prediction.apply(world);
            } catch (Rejected e) {
                prediction = new Prediction(null, e.getMessage());
            }
            UndoModel result = prediction.result();
            log.add("-- the model " + (result == null ? "refuses" : "accepts") + "; reason to refuse: "
                    + prediction.refusal());
            boolean failed = race.outcome.startsWith(Client.ERROR);
            if (id == lastId) {
                boolean unchanged = failed
                        ? prediction.refusal() != null
                        : race.outcome.equals(IN_DOUBT) || world.now().equals(result);
                return unchanged ? Stream.of(world) : Stream.empty();
            }
            if (failed || result == null) {
                return Stream.empty();
            }
            List<Migration> history = new ArrayList<>(world.history());
            history.add(new Migration(id, world.now(), result, race.tables, race.isUndo));
            return Stream.of(new World(result, history));
        }

        /** Returns the states after a write that agree with its outcome. */
        private static Stream<World> write(World world, Write write) {
            String outcome = write.outcome();
            if (outcome.startsWith(Client.ERROR + "40")) {
                return Stream.of(world);
            }
            UndoModel changed = world.now().copy();
            try {
                String count = Integer.toString(write.statement().applyTo(changed));
                World next = new World(changed, world.history());
                return outcome.equals(IN_DOUBT)
                        ? Stream.of(world, next)
                        : Stream.of(next).filter(any -> outcome.equals(count));
            } catch (Rejected e) {
                return Stream.of(world).filter(any -> outcome.equals(IN_DOUBT) || outcome.startsWith(Client.ERROR));
            }
        }

        private static long lastCommittedId(Client client) {
            return (Long) Objects.requireNonNull(client.value(
                    "SELECT coalesce(max(id), 0) FROM information_schema.tarn_migrations WHERE outcome = 'committed'"));
        }

        private static Map<String, List<String>> contents(Client client) {
            Map<String, List<String>> contents = new TreeMap<>();
            for (String table : MigrationSchedule.tables(client::outcome)) {
                contents.put(
                        table,
                        Stream.of(
                                        client.rows("""
                                                SELECT attname::text, format_type(atttypid, atttypmod), attnotnull, atthasdef
                                                FROM pg_attribute WHERE attrelid = ?::regclass AND attnum > 0 AND NOT attisdropped
                                                ORDER BY attnum""", table),
                                        client.rows("""
                                                SELECT conname::text FROM pg_constraint
                                                WHERE conrelid = ?::regclass AND contype IN ('u', 'c')
                                                ORDER BY conname || ']' COLLATE "C\"""", table),
                                        client.rows("SELECT t::text FROM " + table + " t ORDER BY id"))
                                .flatMap(List::stream)
                                .map(Object::toString)
                                .toList());
            }
            return contents;
        }

        @Override
        public void close() {
            instance.scheduler.close();
        }
    }

    /** An open database and its connections. Every file operation ends a thread's turn. */
    private static final class Instance {
        final DeterministicScheduler scheduler;
        final Actor migrating;
        final Actor writing;
        final Client migrator;
        final Client writer;

        Instance(long seed, SimulatedFileSystem files, int minute) {
            scheduler = new DeterministicScheduler(seed + minute);
            scheduler.advance(TimeUnit.MINUTES.toNanos(minute));
            migrating = scheduler.actor("migration");
            writing = scheduler.actor("writer");
            Env env = MigrationSchedule.env(scheduler).withFiles(new YieldingFileSystem(files, scheduler));
            TestStorage storage = TestStorage.forSeed(seed);
            DatabaseOptions options = seed % 2 == 0 ? storage.optionsWithShadowTables() : storage.options();
            Call<List<Client>> open = migrating.submit(() -> {
                SqlEngine engine = new SqlEngine(Database.open(DIRECTORY, env, options), () -> {});
                return List.of(new Client(engine), new Client(engine));
            });
            scheduler.runAll();
            migrator = open.result().get(0);
            writer = open.result().get(1);
        }

        <T> T call(Function<Client, T> action) {
            Call<T> call = writing.submit(() -> action.apply(writer));
            scheduler.runAll();
            return call.result();
        }
    }
}
