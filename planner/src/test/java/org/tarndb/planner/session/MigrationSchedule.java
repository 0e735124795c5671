package org.tarndb.planner.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tarndb.planner.session.Client.ERROR;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tarndb.planner.session.MigrationWorkload.Attempt;
import org.tarndb.planner.session.MigrationWorkload.Program;
import org.tarndb.storage.journal.ControlledJournal;
import org.tarndb.storage.testkit.Actor;
import org.tarndb.storage.testkit.DeterministicScheduler;
import org.tarndb.txn.Database;
import org.tarndb.txn.TestStorage;
import org.tarndb.txn.commit.CommitRecord;
import org.tarndb.txn.commit.JournalEntry;
import org.tarndb.txn.ddl.CatalogChange;
import org.tarndb.txn.job.JobOptions;
import org.tarndb.txn.job.JobStatus;
import org.tarndb.txn.job.Jobs;

/** One execution of a migration and its writers on the deterministic scheduler, and its serial replay. */
final class MigrationSchedule {
    private static final String SEQUENCES =
            "SELECT sequencename::text, coalesce(last_value, 0) FROM pg_sequences WHERE schemaname = current_schema()";
    private static final Pattern POSITION = Pattern.compile("\\[(\\w+), (\\d+)]");

    /** The SQL of a schedule. */
    interface Workload {
        List<String> setup();

        /** Returns the connections' programs, of which the first is the migration. */
        List<Program> programs();

        /** Returns the state of the database that a connection sees. */
        List<String> contents(UnaryOperator<String> connection);

        /** Returns whether a transaction at READ COMMITTED may fail with 40001. */
        boolean mayConflict(Program program);

        /** Returns whether ONLINE statements are used, whose jobs reject writers before they take effect. */
        boolean startsJobs();
    }

    final List<String> log = new ArrayList<>();
    /** The number of the connection that started each statement. */
    final List<Integer> turns = new ArrayList<>();

    /** The number of prepared commits that have adopted a shadow table. */
    int adoptions;

    private final long seed;
    private final TestStorage storage;
    private final boolean faults;
    private final String onlineDdl;
    private final Random random;
    private final Workload workload;

    /** The transactions that have prepared, in CSN order, including those that were rolled back later. */
    private final List<Attempt> prepared = new ArrayList<>();
    /** The position of each CSN in that list. */
    private final Map<Long, Integer> positions = new HashMap<>();
    /** The first and last position in that list at which each transaction may have taken effect. */
    private final Map<Attempt, int[]> windows = new LinkedHashMap<>();

    private final Set<Attempt> rejectedByJob = new HashSet<>();
    private List<String> contents = List.of();
    private String sequences = "";

    /** @param faults whether to delay and reject commits, and to let time pass */
    MigrationSchedule(
            long seed, Random random, TestStorage storage, boolean faults, String onlineDdl, Workload workload) {
        this.seed = seed;
        this.random = random;
        this.storage = storage;
        this.faults = faults;
        this.onlineDdl = onlineDdl;
        this.workload = workload;
    }

    List<String> contents() {
        return contents;
    }

    void run() {
        ControlledJournal journal = new ControlledJournal();
        journal.setAutomatic(true);
        try (DeterministicScheduler scheduler = new DeterministicScheduler(seed)) {
            InMemoryDatabase db = new InMemoryDatabase(
                    Database.withJournal(
                            "migrations",
                            InMemoryDatabase.env(scheduler),
                            storage.optionsWithShadowTables(),
                            JobOptions.DEFAULT,
                            journal),
                    SqlEngine.PlanningPath.SIMPLE_FIRST);
            Client admin = db.connect();
            workload.setup().forEach(admin::run);
            journal.setAutomatic(!faults);
            interleave(scheduler, db, journal);
            journal.setAutomatic(true);
            scheduler.runUntilIdle();
            contents = workload.contents(admin::outcome);
            sequences = admin.outcome(SEQUENCES);
            assertEquals(List.of(), db.database().lockStatuses());
            admin.run("DROP TABLE IF EXISTS missing"); // Any writer repeats a drop that was rolled back.
            assertEquals(List.of(), db.database().confirmedVersion().catalog().shadows());
            if (adoptions > 0) {
                assertConsistent(admin);
            }
            db.close();
        }
    }

    /** Checks the indexes, constraints and large values of all tables. */
    static void assertConsistent(Client client) {
        for (var table : client.rows("SELECT tablename::text FROM pg_tables WHERE schemaname = 'public'")) {
            client.rows("CHECK TABLE " + table.get(0)).forEach(row -> assertEquals("OK", row.get(0), row::toString));
        }
    }

    private void interleave(DeterministicScheduler scheduler, InMemoryDatabase db, ControlledJournal journal) {
        Map<String, Program> programsByThread = new HashMap<>();
        List<Actor> actors = new ArrayList<>();
        List<Client> clients = new ArrayList<>();
        for (Program program : workload.programs()) {
            programsByThread.put("c" + actors.size(), program);
            actors.add(scheduler.actor("c" + actors.size()));
            clients.add(db.connect());
            clients.get(clients.size() - 1).run("SET default_transaction_isolation = '" + program.isolation + "'");
        }
        clients.get(0).run("SET online_ddl = " + onlineDdl);
        clients.get(0).run("SET online_dml = on");
        journal.onAppend((record, csn) -> {
            positions.put(csn, prepared.size());
            prepared.add(attemptOf(CommitRecord.decode(record, "record"), programsByThread));
        });
        for (int events = 0; !workload.programs().stream().allMatch(Program::isDone); events++) {
            assertTrue(events < 5000, "stalled");
            if (events > 1000 && !faults) {
                scheduler.advance(1_000_000); // A cut-over that backs off needs time to pass.
            }
            int next = random.nextInt(actors.size() + (faults ? 2 : 0));
            if (next >= actors.size()) {
                disturb(scheduler, journal);
            } else if (actors.get(next).isIdle()
                    && !workload.programs().get(next).isDone()) {
                turns.add(next);
                actors.get(next)
                        .call(() -> step(
                                workload.programs().get(next),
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
        if (record.changes().catalogChanges().stream().anyMatch(CatalogChange.AdoptRows.class::isInstance)) {
            adoptions++;
        }
        if (record.id() != null) {
            return Objects.requireNonNull(
                            programsByThread.get(Thread.currentThread().getName()))
                    .current();
        }
        if (record.changes().catalogChanges().stream().noneMatch(CatalogChange.CutOver.class::isInstance)) {
            return new Attempt();
        }
        Attempt migration = workload.programs().get(0).current();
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
        int firstPending =
                journal.pendingCsns().stream().findFirst().map(positions::get).orElse(prepared.size());
        int[] window = windows.computeIfAbsent(program.next(), attempt -> new int[] {firstPending, 0});
        program.step(sql -> {
            String name = Thread.currentThread().getName();
            log.add(name + " (" + program.isolation + "): " + sql);
            long endedJobs = jobs.statuses().stream().filter(JobStatus::isEnded).count();
            String outcome = client.outcome(sql);
            if (workload.startsJobs()
                    && outcome.startsWith(ERROR + "23")
                    && program != workload.programs().get(0)
                    && jobs.statuses().size() > endedJobs) {
                rejectedByJob.add(program.current());
            }
            log.add(name + " -> " + outcome);
            assertFalse(
                    outcome.equals(ERROR + "40P01")
                            && program == workload.programs().get(0)
                            && !onlineDdl.equals("off")
                            && !workload.startsJobs()
                            && Stream.concat(program.current().statements.stream(), Stream.of(sql))
                                    .anyMatch(statement -> statement.matches("(ALTER|CREATE|DROP|TRUNCATE).*")),
                    "a migration has lost a deadlock");
            assertTrue(
                    !outcome.equals(ERROR + "40001")
                            || !program.isolation.equals("READ COMMITTED")
                            || workload.mayConflict(program),
                    "serialization failure at READ COMMITTED");
            return outcome;
        });
        window[1] = prepared.size();
    }

    /** Replays the schedule on a new Tarn database, without concurrency or {@code online_ddl}. */
    void replaySerially() {
        try (InMemoryDatabase db = new InMemoryDatabase();
                Client client = db.connect()) {
            workload.setup().forEach(client::run);
            replaySerially(client::outcome);
        }
    }

    /**
     * Repeats the commits on one connection, after the setup. A transaction that failed or changed nothing must
     * have the same outcome at some point between its start and its end.
     */
    void replaySerially(UnaryOperator<String> connection) {
        windows.keySet().removeIf(attempt -> prepared.contains(attempt) || attempt.failure.startsWith("40"));
        // An ONLINE job rejects the rows that its target would, even if it then fails or takes effect much later.
        windows.keySet().removeIf(rejectedByJob::contains);
        windows.keySet()
                .removeIf(attempt -> attempt.failure.equals("0A000") // No job can do it.
                        && (workload.startsJobs() || onlineDdl.equals("require")));
        for (int i = 0; i <= prepared.size(); i++) {
            int position = i;
            windows.entrySet()
                    .removeIf(open -> open.getValue()[0] <= position
                            && position <= open.getValue()[1]
                            && explains(probe(connection, open.getKey()), open.getKey()));
            if (i < prepared.size()
                    && prepared.get(i).failure.isEmpty()
                    && !prepared.get(i).statements.isEmpty()) {
                Attempt commit = prepared.get(i);
                assertEquals(
                        comparable(commit, replay(connection, commit, "COMMIT")),
                        comparable(commit, commit.outcomes),
                        commit::toString);
            }
        }
        assertEquals(workload.contents(connection), contents);
        assertEquals(List.of(), List.copyOf(windows.keySet()), "outcomes that no serial order explains");

        // Rollbacks leave gaps, so a sequence may only be ahead of its serial position.
        Map<String, Long> serial = positions(connection.apply(SEQUENCES));
        Map<String, Long> actual = positions(sequences);
        assertEquals(serial.keySet(), actual.keySet());
        serial.forEach((name, value) -> assertTrue(
                actual.getOrDefault(name, 0L) >= value, () -> "sequences " + actual + " are behind " + serial));
    }

    /** A repair can report the violation of an earlier statement, which a writer has caused meanwhile. */
    private boolean explains(List<String> serial, Attempt attempt) {
        return comparable(attempt, serial).equals(comparable(attempt, attempt.outcomes))
                || (isMigration(attempt)
                        && attempt.failure.matches("2[23]...")
                        && serial.stream()
                                .filter(outcome -> outcome.startsWith("error"))
                                .findFirst()
                                .equals(Optional.of("error " + attempt.failure)));
    }

    private boolean isMigration(Attempt attempt) {
        return !onlineDdl.equals("off")
                && attempt.statements.stream().anyMatch(sql -> sql.matches("(?s)(ALTER|CREATE|DO|DROP|TRUNCATE) .*"));
    }

    /** Removes the update counts of a migration, which may come from an earlier state (invariant M2). */
    private List<String> comparable(Attempt attempt, List<String> outcomes) {
        boolean isMigration = isMigration(attempt);
        return outcomes.stream()
                .map(outcome -> isMigration && outcome.matches("\\d+") ? "count" : outcome)
                .toList();
    }

    private static Map<String, Long> positions(String outcome) {
        return POSITION.matcher(outcome)
                .results()
                .collect(Collectors.toMap(match -> match.group(1), match -> Long.parseLong(match.group(2))));
    }

    /** Returns the outcomes of a transaction, and leaves the tables and sequences as they were. */
    private static List<String> probe(UnaryOperator<String> connection, Attempt attempt) {
        Runnable restore = saveSequences(connection);
        List<String> outcomes = replay(connection, attempt, "ROLLBACK");
        restore.run();
        return outcomes;
    }

    /** Returns an action that restores the current positions of the sequences. */
    static Runnable saveSequences(UnaryOperator<String> connection) {
        Map<String, Long> saved = positions(connection.apply(SEQUENCES));
        return () -> saved.forEach((name, value) -> {
            String unused =
                    connection.apply("SELECT setval('%s', %d, %b)".formatted(name, Math.max(value, 1), value > 0));
        });
    }

    private static List<String> replay(UnaryOperator<String> connection, Attempt attempt, String end) {
        assertEquals("0", connection.apply("BEGIN"));
        List<String> outcomes = attempt.statements.stream()
                .map(sql -> connection.apply(sql.replace(MigrationWorkload.ONLINE, "")))
                .toList();
        assertEquals("0", connection.apply(end));
        return outcomes;
    }
}
