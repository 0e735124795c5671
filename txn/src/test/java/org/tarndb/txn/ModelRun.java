package org.tarndb.txn;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.tarndb.storage.env.SimulatedFileSystem;
import org.tarndb.storage.env.SimulatedFileSystem.Fault;
import org.tarndb.storage.env.SimulatedFileSystem.Operation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.journal.Durability;
import org.tarndb.storage.journal.SyncPolicy;
import org.tarndb.storage.testkit.Call;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.isolation.IsolationLevel;
import org.tarndb.txn.job.JobOptions;
import org.tarndb.txn.lock.LockMode;

/**
 * One random schedule of transactions and an index build over a few keys, on either a controlled journal or simulated
 * files that can crash. The database is compared with the model after each event.
 */
final class ModelRun {
    private static final int TRANSACTIONS = 4;
    private static final int KEYS = 6;
    private static final Predicate<String> HELD_THREADS =
            name -> name.startsWith("tarn-job") || name.startsWith("tarn journal") || name.equals("tarn-checkpoint");
    private static final Duration LOCK_TIMEOUT = Duration.ofSeconds(10);
    private static final List<SyncPolicy> POLICIES =
            List.of(SyncPolicy.SYNC, SyncPolicy.SYNC, SyncPolicy.OFF, SyncPolicy.interval(LOCK_TIMEOUT.toNanos() / 2));
    private static final List<IsolationLevel> LEVELS = List.of(
            IsolationLevel.READ_COMMITTED,
            IsolationLevel.READ_COMMITTED,
            IsolationLevel.REPEATABLE_READ,
            IsolationLevel.REPEATABLE_READ,
            IsolationLevel.SERIALIZABLE);
    /** The durability levels that transactions request, weighted toward the default. */
    private static final List<Durability> DURABILITIES = List.of(
            Durability.DEFAULT,
            Durability.DEFAULT,
            Durability.DEFAULT,
            Durability.OFF,
            Durability.INTERVAL,
            Durability.SYNC);

    private final long seed;
    private final Random random;
    private final boolean onFiles;
    private final SyncPolicy policy;

    private final JobOptions buildOptions;
    private final ModelVersions model = new ModelVersions();
    private final List<String> trace = new ArrayList<>();
    private final List<ModelTransaction> transactions = new ArrayList<>();
    private SimulatedFileSystem files;
    private TestDatabase db;
    private ModelBuild build;
    private ModelDisk disk;

    private boolean journalFailed;
    private int actors;

    ModelRun(long seed) {
        this.seed = seed;
        this.files = new SimulatedFileSystem().encrypted(Math.floorMod(seed, 5) == 1);
        this.random = new Random(seed);
        this.onFiles = random.nextBoolean();
        this.policy = POLICIES.get(random.nextInt(POLICIES.size()));

        this.buildOptions = JobOptions.DEFAULT.withStepRows(1 + random.nextInt(3));
        this.db = open();
        this.build = new ModelBuild(db, model, buildOptions);
        this.disk = new ModelDisk(db, files, model);
        for (long a = 0; a < KEYS; a += 1 + random.nextInt(2)) {
            db.load(a, a);
        }
        model.restartWith(db.database.confirmedVersion().csn(), new TreeMap<>(db.rows()));
        if (onFiles && policy.durability() != Durability.SYNC) {
            // Under this policy, only a clean shutdown makes the initial rows durable.
            close();
            restart(files, List.of(model.confirmed()));
        }
    }

    private TestDatabase open() {

        // A small journal limit triggers automatic checkpoints.
        DatabaseOptions options = TestDatabase.withLargeValues(
                        TestStorage.forSeed(seed).options())
                .withSync(policy)
                .withLockTimeout(LOCK_TIMEOUT)
                .withCheckpointJournalBytes(2_000);

        if (onFiles) {
            return TestDatabase.onYieldingFiles(
                    random.nextLong(), files, options, buildOptions, HELD_THREADS, TestDatabase.WITH_LARGE_VALUES);
        }
        TestDatabase opened =
                new TestDatabase(random.nextLong(), options, buildOptions, TestDatabase.WITH_LARGE_VALUES);
        opened.scheduler.holdFutureActors(HELD_THREADS);
        return opened;
    }

    /** Runs the schedule. A failure reports the seed and the event trace. */
    void run(int events) {
        try {
            for (int i = 0; i < events; i++) {
                event();
                afterEvent();
            }
            quiesce();
            db.close();
        } catch (Throwable e) {
            throw new AssertionError(
                    "replay with -Dtarn.test.seed=" + seed
                            + (onFiles ? ", on files, " + policy : ", controlled journal")
                            + "; events:\n  " + String.join("\n  ", trace) + "\n" + transactions + "\n"
                            + model.confirmed() + " " + model.limbo() + "\n" + e,
                    e);
        }
    }

    private void log(String event) {
        trace.add(event);
    }

    private void event() {
        int choice = random.nextInt(100);
        if (choice < 50) {
            transactionEvent();
        } else if (choice < 70) {
            journalEvent();
        } else if (choice < 90) {
            log("build: " + build.event(random, journalFailed));
        } else if (choice < 91) {
            log("time passes");
            transactions.forEach(ModelTransaction::onLockTimeoutElapsed);
            db.scheduler.advance(LOCK_TIMEOUT.toNanos() + 1);
        } else if (choice < 93) {
            cancelEvent();
        } else if (onFiles) {
            fileEvent();
        }
    }

    private void cancelEvent() {
        List<ModelTransaction> waiting =
                transactions.stream().filter(ModelTransaction::isWaiting).toList();
        if (!waiting.isEmpty()) {
            ModelTransaction transaction = waiting.get(random.nextInt(waiting.size()));
            log("cancel " + transaction);
            transaction.cancel();
        }
    }

    private void transactionEvent() {
        if (transactions.size() < TRANSACTIONS && random.nextInt(3) == 0) {
            IsolationLevel isolation = LEVELS.get(random.nextInt(LEVELS.size()));
            Durability durability = DURABILITIES.get(random.nextInt(DURABILITIES.size()));
            ModelTransaction transaction =
                    new ModelTransaction(db, model, db.scheduler.actor("T" + ++actors), isolation);
            transaction.setDurability(durability, policy);
            transactions.add(transaction);
            log("T" + actors + " begins, " + isolation + ", durability " + durability);
            return;
        }
        List<ModelTransaction> idle =
                transactions.stream().filter(ModelTransaction::isIdle).toList();
        if (idle.isEmpty()) {
            return;
        }
        ModelTransaction transaction = idle.get(random.nextInt(idle.size()));
        String before = transaction.toString();
        log(before + " " + act(transaction));
    }

    private String act(ModelTransaction transaction) {
        int choice = random.nextInt(100);
        if (choice < 48) {
            return statement(transaction);
        } else if (choice < 55) {
            transaction.query();
            return "query";
        } else if (choice < 62) {
            transaction.setSavepoint();
            return "savepoint";
        } else if (choice < 68) {
            transaction.rollbackToSavepoint();
            return "rollback to savepoint";
        } else if (choice < 75) {
            transaction.rollback();
            return "rollback";
        }
        transaction.commit();
        return "commit";
    }

    private String statement(ModelTransaction transaction) {
        long a = random.nextInt(KEYS);
        long other = random.nextInt(KEYS);
        Object b = random.nextInt(6) == 0 ? ModelVersions.NULL : (Object) (long) random.nextInt(KEYS + 2);
        return switch (random.nextInt(13)) {
            case 0, 1, 2 -> run(transaction, "insert {" + a + ", " + b + "}", recorder -> recorder.insert(a, b));
            case 3, 4 -> run(transaction, "update {" + a + ", " + b + "}", recorder -> recorder.update(a, b));
            case 5 ->
                run(
                        transaction,
                        "increment " + a,
                        recorder -> recorder.update(
                                a, recorder.read(a) instanceof Long old ? (Object) (old + 1) : ModelVersions.NULL));
            case 6 -> run(transaction, "delete " + a, recorder -> recorder.delete(a));
            case 7 -> run(transaction, "move " + a + " to " + other, recorder -> recorder.move(a, other));
            case 8 ->
                run(
                        transaction,
                        "touch " + a,
                        recorder ->
                                recorder.update(a, Objects.requireNonNullElse(recorder.read(a), ModelVersions.NULL)));
            case 9 ->
                run(transaction, "insert {" + a + ", " + b + "} and {" + other + ", " + b + "}", recorder -> {
                    recorder.insert(a, b);
                    recorder.insert(other, b);
                });
            case 10 ->
                run(transaction, "increment all", recorder -> {
                    for (long row = 0; row < KEYS; row++) {
                        recorder.update(
                                row, recorder.read(row) instanceof Long old ? (Object) (old + 1) : ModelVersions.NULL);
                    }
                });
            case 11 -> {
                LockMode mode = random.nextBoolean() ? LockMode.FOR_SHARE : LockMode.FOR_UPDATE;
                yield run(transaction, "lock " + a + " " + mode, recorder -> recorder.lock(a, mode));
            }
            default ->
                random.nextInt(3) == 0
                        ? run(transaction, "drop index", ModelTransaction.Recorder::dropIndex)
                        : run(transaction, "delete " + a + " and fail", recorder -> {
                            recorder.delete(a);
                            recorder.fail();
                        });
        };
    }

    private static String run(ModelTransaction transaction, String description, ModelTransaction.Body body) {
        transaction.execute(description, body);
        return description;
    }

    private void journalEvent() {
        if (onFiles) {
            log(disk.journalEvent(random));
            return;
        }
        List<Long> pending = db.journal.pendingCsns();
        if (pending.isEmpty()) {
            db.journal.rejectPending();
            return;
        }
        long csn = pending.get(random.nextInt(pending.size()));
        int choice = random.nextInt(40);
        if (choice == 0) {
            log("journal fails from " + csn);
            db.journal.fail(csn);
            journalFailed = true;
            cascade(csn);
        } else if (choice < 10) {
            log("journal rejects " + csn);
            db.journal.reject(csn);
            cascade(csn);
        } else {
            log("journal acknowledges " + csn);
            db.journal.acknowledge(csn);
        }
    }

    private void cascade(long csn) {
        model.rollBackFrom(csn);
        transactions.forEach(ModelTransaction::onCascadingRollback);
    }

    private void fileEvent() {
        int choice = random.nextInt(32);
        if (choice < 20) {
            log(disk.checkpointEvent(random));
            if (disk.hasInjectedFault() && TestStorage.forSeed(seed) != TestStorage.MEMORY) {
                build.onDiskFault();
            }
        } else if (choice < 22) {
            log("close and open");
            close();
            restart(files, List.of(model.confirmed()));
        } else if (choice < 23) {
            log("crash during shutdown");
            crashWhileClosing();
        } else if (choice < 29) {
            log("crash");
            restart(files.crash(random.nextLong()), model.possibleAfterCrash());
        } else if (choice < 30) {
            log("kill");
            restart(files.kill(), model.possibleAfterKill(), model.possibleAfterCrash());
        } else {
            failDisk();
        }
    }

    private void crashWhileClosing() {
        db.scheduler.holdFutureActors(name -> false);
        Call<?> closing = db.scheduler.actor("close").submit(db.database::close);
        disk.releaseThreads();
        build.releaseThread();
        for (int turns = random.nextInt(60); turns > 0 && db.scheduler.runOne(); turns--) {
            // Each iteration runs one randomly chosen thread.
        }
        closing.failure();
        confirm();
        List<Map<Long, Object>> possible = model.possibleAfterCrash();

        restart(files.crash(random.nextLong()), possible);
    }

    /** Fails the journal's next write or force. If the database stops writing, crashes or closes it and reopens it. */
    private void failDisk() {
        Operation operation = random.nextBoolean() ? Operation.WRITE : Operation.FORCE;
        Fault fault = random.nextBoolean() ? Fault.DISK_FULL : Fault.IO_ERROR;
        log(fault + " at the journal's next " + operation);
        // The model cannot follow the timed retries of a shortage that persists. ResourceShortageTest covers them.
        boolean once = random.nextBoolean() || fault == Fault.DISK_FULL;
        files.fail(operation, "**/journal/*", 0, once ? 1 : SimulatedFileSystem.ALWAYS, fault);
        long tipCsn = db.database.pipeline().tip().csn();
        db.scheduler.background("tarn journal").proceed();
        journalFailed = db.database.writeError() != null;
        if (journalFailed) {
            confirm();
            List<Map<Long, Object>> unknownAfterCrash = model.possibleAfterCrash();
            List<Map<Long, Object>> unknownAfterKill = model.possibleAfterKill();
            transactions.forEach(ModelTransaction::onCascadingRollback);
            db.scheduler.runUntilIdle();
            boolean unknown = transactions.stream()
                    .anyMatch(transaction -> transaction.commitError() == ErrorCode.OUTCOME_UNKNOWN);
            model.rollBackFrom(Long.MIN_VALUE);
            afterEvent();
            boolean crash = random.nextBoolean();
            if (!crash) {
                close();
            }
            files.clearFaults();
            if (crash) {
                restart(files.crash(random.nextLong()), unknown ? unknownAfterCrash : model.possibleAfterCrash());
            } else {
                restart(
                        files,
                        unknown ? unknownAfterKill : List.of(model.confirmed()),
                        unknown ? unknownAfterCrash : model.possibleAfterCrash());
            }
        } else {
            if (db.database.pipeline().tip().csn() < tipCsn) {
                confirm();
                cascade(db.database.pipeline().tip().csn() + 1);
            }
            db.scheduler.advance(Duration.ofMillis(50).toNanos()); // Ends the journal's retry delay.
        }
        files.clearFaults();
    }

    private void close() {
        db.scheduler.holdFutureActors(name -> false);
        Call<?> closing = db.scheduler.actor("close").submit(db.database::close);
        disk.releaseThreads();
        build.releaseThread();
        db.scheduler.runUntilIdle();
        wakeCheckpointer();
        db.scheduler.runUntilIdle();
        closing.result();
        confirm();

        transactions.forEach(ModelTransaction::poll);
        assertEquals(List.of(), model.limbo(), "no commit may be pending after shutdown");
    }

    private void restart(SimulatedFileSystem found, List<Map<Long, Object>> expected) {
        restart(found, expected, expected);
    }

    /**
     * Reopens the database and checks the recovered rows.
     *
     * @param expected the allowed states
     * @param afterCrash the allowed states if the power fails during recovery
     */
    private void restart(
            SimulatedFileSystem found, List<Map<Long, Object>> expected, List<Map<Long, Object>> afterCrash) {
        transactions.forEach(ModelTransaction::poll);
        transactions.clear();
        build.end();
        disk.check();
        db.close();
        files = found;
        files.clearFaults();
        journalFailed = false;
        List<Map<Long, Object>> possible = random.nextInt(4) == 0 ? crashWhileOpening(expected, afterCrash) : expected;
        db = open();
        Map<Long, Object> rows = new TreeMap<>(db.rows());
        assertTrue(possible.contains(rows), () -> "recovered " + rows + ", expected one of " + possible);
        model.restartWith(db.database.confirmedVersion().csn(), rows);
        build = new ModelBuild(db, model, buildOptions);
        build.attachResumedBuild();
        disk = new ModelDisk(db, files, model);
    }

    /** Cuts the power during recovery and returns the allowed states. A completed recovery must be durable. */
    private List<Map<Long, Object>> crashWhileOpening(
            List<Map<Long, Object>> possible, List<Map<Long, Object>> afterCrash) {
        List<Map<Long, Object>> found = afterCrash;
        files.cutPowerAt(files.changes() + random.nextInt(12));
        try {
            TestDatabase opened = open();
            found = List.of(new TreeMap<>(opened.rows()));
            opened.close();
            assertTrue(possible.containsAll(found), () -> "recovered state is not one of " + possible);
        } catch (TarnException e) {
            assertEquals(ErrorCode.IO_ERROR, e.code(), () -> "unexpected error after power failure: " + e);
        }
        files = files.crash(random.nextLong());
        return found;
    }

    /** Updates the model's confirmed and durable CSNs from the database. */
    private void confirm() {
        model.confirmUpTo(db.database.confirmedVersion().csn());
        disk.check();
        for (ModelTransaction transaction : transactions) {
            if (transaction.isDurable()) {
                model.markDurable(transaction.csn());
            }
        }
    }

    private void afterEvent() {
        db.scheduler.runUntilIdle();
        confirm();

        for (ModelTransaction transaction : List.copyOf(transactions)) {
            Boolean succeeded = transaction.commitSucceeded();
            if (succeeded != null) {
                boolean confirmed = model.limbo().stream().noneMatch(p -> p.csn() == transaction.csn())
                        && transaction.csn() <= db.database.confirmedVersion().csn();
                assertTrue(!succeeded || confirmed, () -> transaction + " returned from commit before confirmation");
                if (succeeded && transaction.hasDdl()) {
                    build.dropConfirmed();
                }
            }
            transaction.poll();
        }
        transactions.removeIf(ModelTransaction::isFinished);
        db.checkInvariants();
        for (DatabaseVersion version : db.database.pipeline().openVersions()) {
            assertEquals(model.at(version.csn()), db.rows(version), () -> "the rows of version " + version.csn());
        }
        transactions.forEach(ModelTransaction::checkView);
        BuildFixture.checkIndexScans(db.database.confirmed());
        build.check();
    }

    /** Ends the sleep with which a dump or compaction yields the processor. */
    private void wakeCheckpointer() {
        db.scheduler.advance(Duration.ofMillis(1).toNanos());
    }

    private boolean isQuiescent() {
        return transactions.isEmpty()
                && build.isFinished()
                && db.database.pipeline().limboSize() == 0;
    }

    /** Finishes all transactions and the build, then checks for leaks. */
    private void quiesce() {
        log("quiesce");
        if (onFiles) {
            files.clearFaults();
            disk.releaseThreads();
        }
        build.resume();
        for (int i = 0; i < 100 && !isQuiescent(); i++) {
            transactions.stream().filter(ModelTransaction::isIdle).forEach(ModelTransaction::rollback);
            if (journalFailed) {
                db.journal.rejectPending();
            } else {
                db.journal.acknowledgeAll();
            }
            build.releaseThread();
            wakeCheckpointer();
            if (i >= 50 && transactions.isEmpty()) {
                db.scheduler.advance(Duration.ofSeconds(1).toNanos()); // A build backs off after a failed checkpoint.
            }
            afterEvent();
        }
        assertEquals(List.of(), transactions, "every transaction ends");
        assertTrue(build.isFinished(), "the build ends");
        db.checkNoLeaks();
        if (!journalFailed) {
            assertNull(db.database.writeError());
        }
    }
}
