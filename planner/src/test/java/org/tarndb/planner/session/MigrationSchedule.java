package org.tarndb.planner.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tarndb.planner.session.Client.ERROR;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.tarndb.planner.session.MigrationWorkload.Attempt;
import org.tarndb.planner.session.MigrationWorkload.Program;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.env.Clock;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.journal.ControlledJournal;
import org.tarndb.storage.testkit.Actor;
import org.tarndb.storage.testkit.DeterministicScheduler;
import org.tarndb.txn.Database;
import org.tarndb.txn.TestStorage;
import org.tarndb.txn.commit.CommitRecord;
import org.tarndb.txn.commit.JournalEntry;
import org.tarndb.txn.ddl.CatalogChange;
import org.tarndb.txn.index.SortSpace;
import org.tarndb.txn.job.JobOptions;
import org.tarndb.txn.job.JobStatus;
import org.tarndb.txn.job.Jobs;

/** One execution of a migration and its writers on the deterministic scheduler, and its serial replay. */
final class MigrationSchedule {
    private static final String SEQUENCES =
            "SELECT sequencename::text, coalesce(last_value, 0) FROM pg_sequences WHERE schemaname = current_schema()";
    private static final Pattern POSITION = Pattern.compile("\\[(\\w+), (\\d+)]");
    private static final Pattern TARGET = Pattern.compile("(?:UPDATE|DELETE FROM|INSERT INTO) (\\w+)");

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

        /** Returns the migration's setting of {@code online_dml}. */
        default boolean onlineDml() {
            return true;
        }
    }

    final List<String> log = new ArrayList<>();
    /** The number of the connection that started each statement. */
    final List<Integer> turns = new ArrayList<>();

    /** The number of prepared commits that have adopted a shadow table. */
    int adoptions;
    /** The number of warnings that a statement blocks writers. */
    int fallbacks;
    /** The number of those that came after the statement's first run. */
    int lateFallbacks;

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

    /** The first position at which each transaction may have run its latest statement. */
    private final Map<Attempt, Integer> lastSteps = new HashMap<>();

    /** The failed transactions that no serial order has to explain. */
    private final Set<Attempt> excused = new HashSet<>();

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

    /**
     * Returns an environment in which each reading of the wall clock is later than the previous one, and earlier than
     * those of a new scheduler that recovers the database.
     */
    static Env env(DeterministicScheduler scheduler) {
        AtomicLong readings = new AtomicLong();
        Clock clock = new Clock() {
            @Override
            public long nanoTime() {
                return scheduler.nanoTime();
            }

            @Override
            public Instant now() {
                return scheduler.now().minus(1, ChronoUnit.DAYS).plus(readings.incrementAndGet(), ChronoUnit.MICROS);
            }
        };
        return new Env(
                Env.system().files(), clock, scheduler, scheduler, Env.system().entropy());
    }

    static boolean isDdl(String sql) {
        return sql.matches("(ALTER|CREATE(?! TEMP)|DROP|TRUNCATE).*");
    }

    static List<String> tables(UnaryOperator<String> connection) {
        String names = connection.apply("SELECT tablename::text FROM pg_tables WHERE schemaname = current_schema()");
        return Stream.of(names.split("\\W+"))
                .filter(name -> !name.isEmpty())
                .sorted()
                .toList();
    }

    void run() {
        ControlledJournal journal = new ControlledJournal();
        journal.setAutomatic(true);
        try (DeterministicScheduler scheduler = new DeterministicScheduler(seed)) {
            InMemoryDatabase db = new InMemoryDatabase(
                    Database.withJournal(
                            "migrations",
                            env(scheduler),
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
            assertEquals(List.of(), db.database().confirmedVersion().catalog().backfillShadows());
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
        clients.get(0).run("SET online_dml = " + workload.onlineDml());
        log.add("online_ddl = " + onlineDdl + ", online_dml = " + workload.onlineDml());
        journal.onAppend((record, csn) -> {
            positions.put(csn, prepared.size());
            prepared.add(attemptOf(
                    CommitRecord.decode(record, "record", Catalog.empty(), SortSpace.HEAP), programsByThread));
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
        lastSteps.put(program.current(), firstPending);
        program.step(sql -> {
            client.session().setNoticeListener(notice -> onNotice(notice.message(), sql));
            String name = Thread.currentThread().getName();
            log.add(name + " (" + program.isolation + "): " + sql);
            long endedJobs = jobs.statuses().stream().filter(JobStatus::isEnded).count();
            String outcome = client.outcome(sql);
            if (workload.startsJobs()
                    && outcome.startsWith(ERROR + "23")
                    && program != workload.programs().get(0)
                    && jobs.statuses().size() > endedJobs) {
                excused.add(program.current());
            }
            if (outcome.equals(ERROR + "40001")
                    && String.valueOf(client.lastError()).contains("already moved")) {
                excused.add(program.current()); // PostgreSQL has this error too.
            }
            log.add(name + " -> " + outcome + (outcome.startsWith(ERROR) ? " " + client.lastError() : ""));
            assertFalse(
                    outcome.equals(ERROR + "40P01")
                            && program == workload.programs().get(0)
                            && !onlineDdl.equals("off")
                            && !workload.startsJobs()
                            && Stream.concat(program.current().statements.stream(), Stream.of(sql))
                                    .anyMatch(MigrationSchedule::isDdl),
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

    private void onNotice(String message, String sql) {
        if (message.contains("blocks writers")) {
            log.add(message);
            fallbacks++;
            lateFallbacks +=
                    message.contains(sql.substring(0, Math.min(sql.length(), 100))) && !sql.equals("COMMIT") ? 0 : 1;
        }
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
     * have the same outcome at some point between its start and its end. A migration that failed with 40001 must have
     * another result, or an error, at some point during its last statement (invariant M4).
     */
    void replaySerially(UnaryOperator<String> connection) {
        keepMissesOfOldSnapshots();
        windows.keySet()
                .removeIf(attempt ->
                        prepared.contains(attempt) || (attempt.failure.startsWith("40") && !hasConflicted(attempt)));
        windows.forEach((attempt, window) -> window[0] = hasConflicted(attempt) ? lastSteps.get(attempt) : window[0]);
        // Before its first DDL, a transaction has one time, and a check can reject that for a newer row.
        windows.keySet()
                .removeIf(attempt -> attempt.failure.equals("23514")
                        && workload instanceof FallbackWorkload
                        && workload.programs().get(0).attempts.contains(attempt)
                        && attempt.statements.stream().noneMatch(MigrationSchedule::isDdl));
        // Until then, it is also an ordinary transaction, whose INSERT may select a parent that a writer is deleting.
        windows.keySet()
                .removeIf(attempt -> attempt.failure.equals("23503")
                        && workload.programs().get(0).attempts.contains(attempt)
                        && !isMigration(attempt)
                        && attempt.statements.get(attempt.statements.size() - 1).matches("INSERT .* FROM users"));
        // An ONLINE job rejects the rows that its target would, even if it then fails or takes effect much later.
        windows.keySet().removeIf(excused::contains);
        windows.keySet()
                .removeIf(attempt -> attempt.failure.equals("0A000") // No job can do it.
                        && (workload.startsJobs() || onlineDdl.equals("require")));
        for (int i = 0; i <= prepared.size(); i++) {
            int position = i;
            windows.entrySet()
                    .removeIf(open -> open.getValue()[0] <= position
                            && position <= open.getValue()[1]
                            && explains(connection, open.getKey()));
            if (i < prepared.size()
                    && prepared.get(i).failure.isEmpty()
                    && !prepared.get(i).statements.isEmpty()) {
                Attempt commit = prepared.get(i);
                verifyUndoneQueries(connection, commit);
                assertEquals(
                        comparable(commit.statements, replay(connection, commit.statements, "COMMIT"), commit),
                        comparable(commit.statements, commit.outcomes, commit),
                        commit::toString);
            }
        }
        assertEquals(workload.contents(connection), contents);
        assertEquals(List.of(), List.copyOf(windows.keySet()), "outcomes that no serial order explains");

        // Rollbacks leave gaps, so a sequence may only be ahead of its serial position.
        Map<String, Long> serial = positions(connection);
        Map<String, Long> actual = positions(sequences);
        assertEquals(serial.keySet(), actual.keySet());
        serial.forEach((name, value) -> assertTrue(
                actual.getOrDefault(name, 0L) >= value, () -> "sequences " + actual + " are behind " + serial));
    }

    /** A writer at REPEATABLE READ does not find the rows that a migration has committed after its snapshot. */
    private void keepMissesOfOldSnapshots() {
        List<Attempt> migrations = workload.programs().get(0).attempts;
        for (Program writer : workload.programs().subList(1, workload.programs().size())) {
            for (Attempt attempt : writer.attempts) {
                int end = prepared.indexOf(attempt);
                if (writer.isolation.equals("REPEATABLE READ")
                        && end >= 0
                        && prepared.subList(Math.min(windows.get(attempt)[0], end), end).stream()
                                .anyMatch(migrations::contains)) {
                    for (int i = 0; i < attempt.outcomes.size(); i++) {
                        String sql = attempt.statements.get(i);
                        if (attempt.outcomes.get(i).equals("0") && sql.matches("(UPDATE|DELETE) .* WHERE id = \\d+")) {
                            attempt.statements.set(i, sql + " AND false"); // Its statement triggers still fire.
                        }
                    }
                }
            }
        }
    }

    /** Checks the rows that a migration has received before it rolled back to a savepoint. */
    private void verifyUndoneQueries(UnaryOperator<String> connection, Attempt commit) {
        List<String> received = queryResults(commit.received);
        if (isMigration(commit)
                && received.size() > queryResults(commit.outcomes).size()) {
            List<String> serial = queryResults(probe(connection, commit.sent));
            // Undone DDL may fail by now, and then skips the queries after it.
            assertEquals(serial.size() == received.size() ? serial : received, received, commit.sent::toString);
        }
    }

    private static List<String> queryResults(List<String> outcomes) {
        return outcomes.stream().filter(outcome -> outcome.startsWith("[")).toList();
    }

    /** Returns whether a migration has failed with 40001. Before its first DDL, a read snapshot may conflict as usual. */
    private boolean hasConflicted(Attempt attempt) {
        return attempt.failure.equals("40001")
                && !onlineDdl.equals("off")
                && !workload.startsJobs()
                && workload.programs().get(0).attempts.contains(attempt)
                && (workload.programs().get(0).isolation.equals("READ COMMITTED")
                        || attempt.sent.stream().anyMatch(MigrationSchedule::isDdl));
    }

    private boolean explains(UnaryOperator<String> connection, Attempt attempt) {
        if (hasConflicted(attempt)) {
            List<String> serial = comparable(attempt.sent, probe(connection, attempt.sent), attempt);
            List<String> received = comparable(attempt.sent, attempt.received, attempt);
            return IntStream.range(0, serial.size())
                    .anyMatch(i -> received.get(i).equals(ERROR + "40001")
                            ? serial.get(i).startsWith(ERROR)
                            : !serial.get(i).equals(received.get(i)));
        }
        List<String> serial = probe(connection, attempt.statements);
        List<String> errors =
                serial.stream().filter(outcome -> outcome.startsWith(ERROR)).toList();
        String failure = ERROR + attempt.failure;
        // A repair can report the violation of an earlier statement, which a writer has caused meanwhile. The job of a
        // DDL statement can report its own violation before the next round finds the earlier one.
        int last = serial.size() - 1;
        boolean isOwnViolation = last >= 0
                && isDdl(attempt.statements.get(last))
                && failure.startsWith(ERROR + "23")
                && attempt.outcomes.get(last).equals(failure)
                && serial.get(last).equals(failure);
        return comparable(attempt.statements, serial, attempt)
                        .equals(comparable(attempt.statements, attempt.outcomes, attempt))
                || (isMigration(attempt)
                        && attempt.failure.matches("2[23]...|P0001")
                        && (isOwnViolation || errors.indexOf(failure) == 0));
    }

    private boolean isMigration(Attempt attempt) {
        return !onlineDdl.equals("off")
                && attempt.statements.stream().anyMatch(sql -> sql.matches("(?s)(ALTER|CREATE|DO|DROP|TRUNCATE) .*"));
    }

    /** Removes the update counts that may come from an earlier state (invariant M7). */
    private List<String> comparable(List<String> statements, List<String> outcomes, Attempt attempt) {
        return IntStream.range(0, outcomes.size())
                .mapToObj(i -> outcomes.get(i).matches("\\d+") && !hasTrueCount(statements.get(i), attempt)
                        ? "count"
                        : outcomes.get(i))
                .toList();
    }

    private boolean hasTrueCount(String sql, Attempt attempt) {
        if (!isMigration(attempt) || workload.onlineDml()) {
            return !isMigration(attempt);
        }
        // Until the commit, a replay does not know which tables the transaction will redefine.
        Matcher target = TARGET.matcher(sql);
        return hasConflicted(attempt)
                || (!isDdl(sql)
                        && target.find()
                        && attempt.statements.stream()
                                .noneMatch(
                                        ddl -> isDdl(ddl) && ddl.matches(".*(TABLE|ON) " + target.group(1) + " .*")));
    }

    static Map<String, Long> positions(UnaryOperator<String> connection) {
        return positions(connection.apply(SEQUENCES));
    }

    private static Map<String, Long> positions(String outcome) {
        return POSITION.matcher(outcome)
                .results()
                .collect(Collectors.toMap(match -> match.group(1), match -> Long.parseLong(match.group(2))));
    }

    /** Returns the outcomes of a transaction, and leaves the tables and sequences as they were. */
    private static List<String> probe(UnaryOperator<String> connection, List<String> statements) {
        Runnable restore = saveSequences(connection);
        List<String> outcomes = replay(connection, statements, "ROLLBACK");
        restore.run();
        return outcomes;
    }

    /** Returns an action that restores the current positions of the sequences. */
    static Runnable saveSequences(UnaryOperator<String> connection) {
        Map<String, Long> saved = positions(connection);
        return () -> saved.forEach((name, value) -> {
            String unused =
                    connection.apply("SELECT setval('%s', %d, %b)".formatted(name, Math.max(value, 1), value > 0));
        });
    }

    private static List<String> replay(UnaryOperator<String> connection, List<String> statements, String end) {
        assertEquals("0", connection.apply("BEGIN"));
        List<String> outcomes = statements.stream()
                .map(sql -> connection.apply(sql.replace(MigrationWorkload.ONLINE, "")))
                .toList();
        assertEquals("0", connection.apply(end));
        return outcomes;
    }
}
