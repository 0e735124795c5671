package org.tarndb.planner.session;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.sql.SQLException;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tarndb.planner.session.MigrationWorkload.Program;
import org.tarndb.storage.testkit.Sweep;
import org.tarndb.txn.TestStorage;

/**
 * Runs migrations against writers under random schedules, and compares the results with two models that know nothing of
 * Tarn's locks: serial execution, and PostgreSQL. {@code -Dschedules} and {@code -Dseed} select the schedules.
 */
class MigrationModelTest {
    private static LongStream seeds(int count) {
        long first = Long.getLong("seed", 0);
        return LongStream.range(first, first + Integer.getInteger("schedules", count));
    }

    @Test
    @Tag("both-tiers")
    void equalsSerialExecutionInCommitOrder() {
        // In seed 618, a write reads a table under migration. In the others, it is planned on DDL that rolls back.
        LongStream.concat(seeds(Sweep.count(20, 120)), LongStream.of(618, 4886, 52919, 75404))
                .forEach(seed -> compareWithSerialExecution(seed, false, false));
    }

    /** The migrations run as online and provisional jobs, and the serial execution uses the blocking form. */
    @Test
    @Tag("both-tiers")
    void jobsEqualSerialExecutionInCommitOrder() {
        seeds(Sweep.count(10, 80)).forEach(seed -> compareWithSerialExecution(seed, true, false));
    }

    /** Neither a restart nor a job may fire a trigger that the serial execution does not. */
    @Test
    @Tag("both-tiers")
    void triggersEqualSerialExecutionInCommitOrder() {
        seeds(Sweep.count(6, 60)).forEach(seed -> compareWithSerialExecution(seed, seed % 4 < 2, true));
    }

    private static void compareWithSerialExecution(long seed, boolean online, boolean triggers) {
        MigrationSchedule schedule = schedule(seed, true, online, triggers).schedule;
        try {
            schedule.run();
            schedule.replaySerially();
        } catch (AssertionError | RuntimeException e) {
            throw new AssertionError("seed " + seed + "\n" + String.join("\n", schedule.log), e);
        }
    }

    private record Case(MigrationWorkload workload, MigrationSchedule schedule) {}

    /** @param faults whether to disturb the commits, and to use all isolation levels */
    private static Case schedule(long seed, boolean faults, boolean online, boolean triggers) {
        Random random = new Random(new Random(seed).nextLong());
        MigrationWorkload workload =
                new MigrationWorkload(random, !faults || random.nextBoolean(), seed % 3 == 0, online, triggers);
        return new Case(
                workload,
                new MigrationSchedule(
                        seed, random, TestStorage.forSeed(seed), faults, online ? "prefer" : "off", workload));
    }

    @Test
    @Tag("interop")
    void equalsPostgres() throws SQLException {
        for (long seed : seeds(Sweep.count(1, 100)).toArray()) {
            Case tarn = schedule(seed, false, false, seed % 4 == 1);
            tarn.schedule.run();
            if (!outcomesOf(tarn.workload).contains("40P01")) { // The two systems may choose different victims.
                assertEquals(
                        runOnPostgres(schedule(seed, false, false, seed % 4 == 1).workload, tarn.schedule.turns),
                        outcomesOf(tarn.workload) + tarn.schedule.contents(),
                        () -> "seed " + seed + "\n" + String.join("\n", tarn.schedule.log));
            }
        }
    }

    private static String runOnPostgres(MigrationWorkload workload, List<Integer> turns) throws SQLException {
        try (PostgresConnections postgres = new PostgresConnections()) {
            workload.setup().forEach(postgres::outcome);
            for (int turn : turns) {
                Program program = workload.programs().get(turn);
                CompletableFuture<?> unused = postgres.turn(turn, connection -> {
                    if (!program.isDone()) {
                        program.step(connection);
                    }
                    return program;
                });
            }
            return outcomesOf(workload) + workload.contents(postgres::outcome);
        }
    }

    private static String outcomesOf(MigrationWorkload workload) {
        return workload.programs().stream()
                .map(program -> program.attempts + "\n")
                .toList()
                .toString();
    }
}
