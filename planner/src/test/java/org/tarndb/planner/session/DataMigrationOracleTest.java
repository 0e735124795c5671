package org.tarndb.planner.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.tarndb.planner.session.MigrationWorkload.Program;
import org.tarndb.storage.testkit.Sweep;
import org.tarndb.txn.TestStorage;

/**
 * Tests of invariants M1 to M7. Random migrations that move data run beside writers, and a serial replay of the commits
 * must then give the same results. {@code -Dschedules} and {@code -Dseed} select the schedules.
 */
class DataMigrationOracleTest {
    private static final List<String> SETTINGS = List.of("prefer", "off", "prefer", "require", "prefer");

    @Test
    void equalsSerialReplay(TestReporter reporter) {
        run(20, MigrationSchedule::replaySerially, reporter);
    }

    @Test
    @Tag("both-tiers")
    void backfillsEqualSerialReplay() {
        long first = Long.getLong("seed", 0);
        int adoptions = 0;
        for (long seed = first; seed < first + Integer.getInteger("schedules", Sweep.count(12, 120)); seed++) {
            Random random = new Random(new Random(seed).nextLong());
            MigrationSchedule schedule = new MigrationSchedule(
                    seed,
                    random,
                    TestStorage.forSeed(seed),
                    seed % 4 != 0,
                    "prefer",
                    DataMigrationWorkload.ofBackfills(random));
            try {
                schedule.run();
                schedule.replaySerially();
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("seed " + seed + "\n" + String.join("\n", schedule.log), e);
            }
            adoptions += schedule.adoptions;
        }
        assertTrue(adoptions > 0);
    }

    @Test
    @Tag("both-tiers")
    void fallbacksEqualSerialReplay() {
        long first = Long.getLong("seed", 0);
        int lateFallbacks = 0;
        LongStream seeds = LongStream.range(first, first + Integer.getInteger("schedules", Sweep.count(16, 120)));
        // In seed 15990, a replay with a savepoint meets 0A000. In 18263, a streamed query reads the time.
        // In 1009199, it reads the time of a migration whose DDL has been undone.
        // In 1038367, a migration needs a replay after it has been aborted.
        for (long seed : LongStream.concat(seeds, LongStream.of(15990, 18263, 1009199, 1038367))
                .toArray()) {
            MigrationSchedule schedule = withFallbacks(seed);
            try {
                schedule.run();
                schedule.replaySerially();
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("seed " + seed + "\n" + String.join("\n", schedule.log), e);
            }
            lateFallbacks += schedule.lateFallbacks;
        }
        assertTrue(lateFallbacks > 0);
    }

    @Test
    @Tag("both-tiers")
    void pairsOfStatementsHaveOneTime() {
        long first = Long.getLong("seed", 0);
        int fallbacks = 0;
        for (long seed = first; seed < first + Integer.getInteger("schedules", Sweep.count(8, 120)); seed++) {
            MigrationSchedule schedule = withFallbacks(seed, true);
            try {
                schedule.run();
                schedule.replaySerially();
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("seed " + seed + "\n" + String.join("\n", schedule.log), e);
            }
            fallbacks += schedule.fallbacks;
        }
        assertTrue(fallbacks > 0);
    }

    static MigrationSchedule withFallbacks(long seed) {
        return withFallbacks(seed, false);
    }

    private static MigrationSchedule withFallbacks(long seed, boolean pairs) {
        Random random = new Random(new Random(seed).nextLong());
        return new MigrationSchedule(
                seed,
                random,
                TestStorage.forSeed(seed),
                random.nextInt(4) == 0,
                random.nextInt(8) == 0 ? "require" : "prefer",
                new FallbackWorkload(random, pairs));
    }

    @Test
    @Tag("both-tiers")
    void partitionsEqualSerialReplay() {
        runWithPartitions(Sweep.count(6, 60), false, MigrationSchedule::replaySerially);
        runWithPartitions(Sweep.count(3, 30), true, MigrationSchedule::replaySerially);
    }

    @Test
    @Tag("interop")
    void partitionsEqualSerialReplayOnPostgres() throws SQLException {
        try (PostgresConnections postgres = new PostgresConnections()) {
            runWithPartitions(
                    Sweep.count(1, 60), false, replayOn(postgres, DataMigrationWorkload.partitionedSetup(false)));
        }
    }

    private static void runWithPartitions(int count, boolean users, Consumer<MigrationSchedule> replay) {
        long first = Long.getLong("seed", 0);
        for (long seed = first; seed < first + Integer.getInteger("schedules", count); seed++) {
            Random random = new Random(new Random(seed).nextLong());
            MigrationSchedule schedule = new MigrationSchedule(
                    seed,
                    random,
                    TestStorage.forSeed(seed),
                    seed % 4 != 0,
                    seed % 5 == 0 ? "require" : "prefer",
                    DataMigrationWorkload.ofPartitions(random, DataMigrationWorkload.partitionedSetup(users)));
            try {
                schedule.run();
                replay.accept(schedule);
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("seed " + seed + "\n" + String.join("\n", schedule.log), e);
            }
        }
    }

    @Test
    @Tag("interop")
    void equalsSerialReplayOnPostgres(TestReporter reporter) throws SQLException {
        try (PostgresConnections postgres = new PostgresConnections()) {
            run(Sweep.count(1, 300), replayOn(postgres), reporter);
        }
    }

    /** Replays each schedule in one transaction that it rolls back, which is much faster than repeating the setup. */
    static Consumer<MigrationSchedule> replayOn(PostgresConnections postgres) {
        return replayOn(postgres, DataMigrationWorkload.SETUP);
    }

    private static Consumer<MigrationSchedule> replayOn(PostgresConnections postgres, List<String> setup) {
        setup.forEach(sql -> assertFalse(postgres.outcome(sql).startsWith(Client.ERROR), sql));
        Runnable restoreSequences = MigrationSchedule.saveSequences(postgres::outcome);
        return schedule -> {
            assertEquals("0", postgres.outcome("BEGIN"));
            try {
                schedule.replaySerially(sql -> postgres.outcome(
                        switch (sql) {
                            case "BEGIN" -> "SAVEPOINT attempt";
                            case "COMMIT" -> "RELEASE attempt";
                            case "ROLLBACK" -> "ROLLBACK TO attempt; RELEASE attempt";
                            default -> sql;
                        }));
            } finally {
                assertEquals("0", postgres.outcome("ROLLBACK"));
                restoreSequences.run();
            }
        };
    }

    /** Divides the seeds among the engines and the settings of {@code online_ddl}. */
    private static void run(int count, Consumer<MigrationSchedule> replay, TestReporter reporter) {
        Map<String, Integer> outcomes = new TreeMap<>();
        long first = Long.getLong("seed", 0);
        LongStream seeds = LongStream.range(first, first + Integer.getInteger("schedules", count));
        // In seed 13476, a writer violates a foreign key whose prepared commit then rolls back. In 18584, one restarts
        // and needs a sequence that is not confirmed yet. In 100432, a trigger needs such a table.
        for (long seed :
                LongStream.concat(seeds, LongStream.of(13476, 18584, 100432)).toArray()) {
            Random random = new Random(new Random(seed).nextLong());
            String setting = SETTINGS.get(Math.floorMod(seed, SETTINGS.size()));
            DataMigrationWorkload workload =
                    new DataMigrationWorkload(random, !setting.equals("off"), seed % 7 == 0 || seed % 7 == 3);
            MigrationSchedule schedule =
                    new MigrationSchedule(seed, random, TestStorage.forSeed(seed), seed % 2 == 0, setting, workload);
            try {
                schedule.run();
                replay.accept(schedule);
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("seed " + seed + ", " + setting + "\n" + String.join("\n", schedule.log), e);
            }
            for (Program program : workload.programs()) {
                String role = program == workload.programs().get(0) ? "migration " : "writer ";
                program.attempts.forEach(attempt -> outcomes.merge(
                        role + (attempt.failure.isEmpty() ? "commit" : attempt.failure), 1, Integer::sum));
            }
        }
        reporter.publishEntry("outcomes", outcomes.toString());
        assertTrue(outcomes.containsKey("migration commit"), outcomes::toString);
    }
}
