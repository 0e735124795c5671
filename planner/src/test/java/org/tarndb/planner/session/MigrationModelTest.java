package org.tarndb.planner.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tarndb.planner.session.Client.ERROR;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tarndb.planner.session.MigrationWorkload.Attempt;
import org.tarndb.planner.session.MigrationWorkload.Program;
import org.tarndb.storage.journal.ControlledJournal;
import org.tarndb.storage.testkit.Actor;
import org.tarndb.storage.testkit.DeterministicScheduler;
import org.tarndb.storage.testkit.Sweep;
import org.tarndb.txn.Database;
import org.tarndb.txn.TestStorage;
import org.tarndb.txn.commit.CommitRecord;
import org.tarndb.txn.commit.JournalEntry;
import org.tarndb.txn.ddl.CatalogChange;
import org.tarndb.txn.job.JobOptions;
import org.tarndb.txn.job.JobStatus;
import org.tarndb.txn.job.Jobs;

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
        Schedule schedule = new Schedule(seed, true, online, triggers);
        try {
            schedule.run();
            schedule.replaySerially();
        } catch (AssertionError | RuntimeException e) {
            throw new AssertionError("seed " + seed + "\n" + String.join("\n", schedule.log), e);
        }
    }

    @Test
    @Tag("interop")
    void equalsPostgres() throws SQLException {
        for (long seed : seeds(100 * Sweep.BUDGET).toArray()) {
            Schedule schedule = new Schedule(seed, false, false, seed % 4 == 1);
            schedule.run();
            if (!schedule.outcomes().contains("40P01")) { // The two systems may choose different victims.
                assertEquals(
                        runOnPostgres(new Schedule(seed, false, false, seed % 4 == 1).workload, schedule.turns),
                        schedule.outcomes() + schedule.contents,
                        () -> "seed " + seed + "\n" + String.join("\n", schedule.log));
            }
        }
    }

    private static String runOnPostgres(MigrationWorkload workload, List<Integer> turns) throws SQLException {
        try (PostgresConnections postgres = new PostgresConnections()) {
            workload.setup.forEach(postgres::outcome);
            for (int turn : turns) {
                Program program = workload.programs.get(turn);
                CompletableFuture<?> unused = postgres.turn(turn, connection -> {
                    if (!program.isDone()) {
                        program.step(connection);
                    }
                    return program;
                });
            }
            return outcomesOf(workload) + contents(postgres::outcome);
        }
    }

    private static String outcomesOf(MigrationWorkload workload) {
        return workload.programs.stream()
                .map(program -> program.attempts + "\n")
                .toList()
                .toString();
    }

    private static List<String> contents(UnaryOperator<String> connection) {
        return MigrationWorkload.TABLES.stream()
                .map(table -> connection.apply("SELECT to_jsonb(r)::text FROM " + table + " r ORDER BY id"))
                .toList();
    }

    /** One execution on the deterministic scheduler. */
    private static final class Schedule {
        private final long seed;
        private final boolean faults;
        private final boolean online;
        private final Random random;
        private final MigrationWorkload workload;
        private final List<String> log = new ArrayList<>();
        /** The number of the connection that started each statement. */
        private final List<Integer> turns = new ArrayList<>();

        /** The transactions that have prepared, in CSN order, including those that were rolled back later. */
        private final List<Attempt> prepared = new ArrayList<>();
        /** The position of each CSN in that list. */
        private final Map<Long, Integer> positions = new HashMap<>();
        /** The first and last position in that list at which each transaction may have taken effect. */
        private final Map<Attempt, int[]> windows = new LinkedHashMap<>();

        private final Set<Attempt> rejectedByJob = new HashSet<>();
        private List<String> contents = List.of();

        /** @param faults whether to delay and reject commits, let time pass, and use all isolation levels */
        Schedule(long seed, boolean faults, boolean online, boolean triggers) {
            this.seed = seed;
            this.faults = faults;
            this.online = online;
            this.random = new Random(new Random(seed).nextLong());
            this.workload =
                    new MigrationWorkload(random, !faults || random.nextBoolean(), seed % 3 == 0, online, triggers);
        }

        String outcomes() {
            return outcomesOf(workload);
        }

        void run() {
            ControlledJournal journal = new ControlledJournal();
            journal.setAutomatic(true);
            try (DeterministicScheduler scheduler = new DeterministicScheduler(seed)) {
                InMemoryDatabase db = new InMemoryDatabase(
                        Database.withJournal(
                                "migrations",
                                InMemoryDatabase.env(scheduler),
                                TestStorage.forSeed(seed).optionsWithLargeValues(),
                                JobOptions.DEFAULT,
                                journal),
                        SqlEngine.PlanningPath.SIMPLE_FIRST);
                Client admin = db.connect();
                workload.setup.forEach(admin::run);
                journal.setAutomatic(!faults);
                interleave(scheduler, db, journal);
                journal.setAutomatic(true);
                scheduler.runUntilIdle();
                contents = contents(admin::outcome);
                assertEquals(List.of(), db.database().lockStatuses());
                db.close();
            }
        }

        private void interleave(DeterministicScheduler scheduler, InMemoryDatabase db, ControlledJournal journal) {
            Map<String, Program> programsByThread = new HashMap<>();
            List<Actor> actors = new ArrayList<>();
            List<Client> clients = new ArrayList<>();
            for (Program program : workload.programs) {
                programsByThread.put("c" + actors.size(), program);
                actors.add(scheduler.actor("c" + actors.size()));
                clients.add(db.connect());
                clients.get(clients.size() - 1).run("SET default_transaction_isolation = '" + program.isolation + "'");
            }
            clients.get(0).run("SET online_ddl = " + (online ? "prefer" : "off"));
            journal.onAppend((record, csn) -> {
                positions.put(csn, prepared.size());
                prepared.add(attemptOf(CommitRecord.decode(record, "record"), programsByThread));
            });
            for (int events = 0; !workload.programs.stream().allMatch(Program::isDone); events++) {
                assertTrue(events < 5000, "stalled");
                int next = random.nextInt(actors.size() + (faults ? 2 : 0));
                if (next >= actors.size()) {
                    disturb(scheduler, journal);
                } else if (actors.get(next).isIdle()
                        && !workload.programs.get(next).isDone()) {
                    turns.add(next);
                    actors.get(next)
                            .call(() -> step(
                                    workload.programs.get(next),
                                    clients.get(next),
                                    journal,
                                    db.database().jobs()));
                }
                if (!faults || random.nextBoolean()) {
                    scheduler.runUntilIdle();
                }
            }
        }

        /** Returns the transaction that a record commits, which has no statements for the bookkeeping of a job. */
        private Attempt attemptOf(JournalEntry record, Map<String, Program> programsByThread) {
            if (record.id() != null) {
                return Objects.requireNonNull(
                                programsByThread.get(Thread.currentThread().getName()))
                        .current();
            }
            if (record.changes().catalogChanges().stream().noneMatch(CatalogChange.CutOver.class::isInstance)) {
                return new Attempt();
            }
            Attempt migration = workload.programs.get(0).current();
            prepared.replaceAll(earlier -> earlier == migration ? new Attempt() : earlier); // It was rolled back.
            return migration;
        }

        private void disturb(DeterministicScheduler scheduler, ControlledJournal journal) {
            List<Long> pending = journal.pendingCsns();
            if (pending.isEmpty()) {
                scheduler.advance(random.nextInt(8_000_000));
                return;
            }
            long csn = pending.get(random.nextInt(pending.size()));
            if (random.nextInt(8) == 0) {
                log.add("reject " + csn + " of " + pending);
                journal.reject(csn);
            } else if (random.nextBoolean()) {
                log.add("confirm " + csn + " of " + pending);
                journal.acknowledge(csn);
            }
        }

        private void step(Program program, Client client, ControlledJournal journal, Jobs jobs) {
            int firstPending = journal.pendingCsns().stream()
                    .findFirst()
                    .map(positions::get)
                    .orElse(prepared.size());
            int[] window = windows.computeIfAbsent(program.next(), attempt -> new int[] {firstPending, 0});
            program.step(sql -> {
                String name = Thread.currentThread().getName();
                log.add(name + " (" + program.isolation + "): " + sql);
                long endedJobs =
                        jobs.statuses().stream().filter(JobStatus::isEnded).count();
                String outcome = client.outcome(sql);
                if (outcome.startsWith(ERROR + "23")
                        && program != workload.programs.get(0)
                        && jobs.statuses().size() > endedJobs) {
                    rejectedByJob.add(program.current());
                }
                log.add(name + " -> " + outcome);
                assertTrue(
                        !outcome.equals(ERROR + "40001") || !program.isolation.equals("READ COMMITTED"),
                        "serialization failure at READ COMMITTED");
                return outcome;
            });
            window[1] = prepared.size();
        }

        /**
         * Repeats the commits on one connection. A transaction that failed or changed nothing must have the same
         * outcome at some point between its start and its end.
         */
        void replaySerially() {
            windows.keySet().removeIf(attempt -> prepared.contains(attempt) || attempt.failure.startsWith("40"));
            // A job rejects the rows that its target would, even if it then fails or takes effect much later.
            windows.keySet().removeIf(rejectedByJob::contains);
            windows.keySet().removeIf(attempt -> online && attempt.failure.equals("0A000")); // No job can do it.
            try (InMemoryDatabase db = new InMemoryDatabase();
                    Client client = db.connect()) {
                workload.setup.forEach(client::run);
                for (int i = 0; i <= prepared.size(); i++) {
                    int position = i;
                    windows.entrySet()
                            .removeIf(open -> open.getValue()[0] <= position
                                    && position <= open.getValue()[1]
                                    && replay(client, open.getKey(), "ROLLBACK").equals(open.getKey().outcomes));
                    if (i < prepared.size() && prepared.get(i).failure.isEmpty()) {
                        Attempt commit = prepared.get(i);
                        assertEquals(replay(client, commit, "COMMIT"), commit.outcomes, commit::toString);
                    }
                }
                assertEquals(contents(client::outcome), contents);
                assertEquals(List.of(), List.copyOf(windows.keySet()), "outcomes that no serial order explains");
            }
        }

        private static List<String> replay(Client client, Attempt attempt, String end) {
            client.run("BEGIN");
            List<String> outcomes = attempt.statements.stream()
                    .map(sql -> client.outcome(sql.replace(MigrationWorkload.ONLINE, "")))
                    .toList();
            client.run(end);
            return outcomes;
        }
    }
}
