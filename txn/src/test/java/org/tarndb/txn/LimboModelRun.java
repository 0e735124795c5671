package org.tarndb.txn;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.journal.Durability;
import org.tarndb.storage.testkit.Call;
import org.tarndb.txn.commit.CommitMode;
import org.tarndb.txn.commit.CommitRecord;
import org.tarndb.txn.commit.ConfirmedState;
import org.tarndb.txn.commit.JournalEntry;
import org.tarndb.txn.commit.LimboEntry;
import org.tarndb.txn.indexbuild.BuildOptions;
import org.tarndb.txn.quorum.LocalQuorum;
import org.tarndb.txn.recovery.Replays;
import org.tarndb.txn.status.TransactionId;
import org.tarndb.txn.status.TransactionStatus;

/**
 * One random schedule of synchronous and asynchronous commits, journal writes and failures, quorum acknowledgments and
 * timeouts. After each event, both the live state and the state that recovery would produce are compared with a model.
 */
final class LimboModelRun {
    private static final int EVENTS = 14;
    private static final long TIMEOUT_NANOS = Duration.ofSeconds(1).toNanos();

    private enum Outcome {
        OPEN,
        CONFIRMED,
        ROLLED_BACK,
        UNKNOWN
    }

    /** The model's view of a commit. */
    private static final class ModelCommit {
        final long key;
        final boolean synchronous;
        final TransactionId id;
        final Call<?> call;
        final long csn;
        final long preparedNanos;
        /** The CSN of the quorum decision record, or 0 if there is none. */
        long decisionCsn;

        Outcome outcome = Outcome.OPEN;

        ModelCommit(long key, boolean synchronous, TransactionId id, Call<?> call, long csn, long preparedNanos) {
            this.key = key;
            this.synchronous = synchronous;
            this.id = id;
            this.call = call;
            this.csn = csn;
            this.preparedNanos = preparedNanos;
        }
    }

    private final Random random;
    private final LocalQuorum quorum = new LocalQuorum(3, 2);
    private final TestDatabase db;
    private final List<ModelCommit> commits = new ArrayList<>();
    private final List<String> events = new ArrayList<>();
    /** The CSN of the newest durable journal record. */
    private long durableCsn;

    private long acknowledgedCsn;
    private boolean failed;

    private LimboModelRun(long seed) {
        random = new Random(seed);
        db = new TestDatabase(
                seed,
                DatabaseOptions.defaults().withQuorum(quorum).withLimboTimeout(Duration.ofNanos(TIMEOUT_NANOS)),
                BuildOptions.DEFAULT);
        durableCsn = db.database.confirmedVersion().csn();
    }

    static void run(long seed) {
        LimboModelRun run = new LimboModelRun(seed);
        try {
            for (int i = 0; i < EVENTS; i++) {
                run.event();
                run.check();
            }
            run.db.close();
        } catch (AssertionError | RuntimeException e) {
            throw new AssertionError("seed " + seed + ", after " + run.events + ": " + e.getMessage(), e);
        }
    }

    private void event() {
        switch (random.nextInt(failed ? 4 : 10)) {
            case 0, 1, 2, 3 -> prepare();
            case 4, 5, 6 -> makeDurable();
            case 7 -> acknowledge();
            case 8 -> advanceClock();
            default -> injectJournalError();
        }
        db.scheduler.runUntilIdle();
    }

    private void prepare() {
        boolean synchronous = random.nextBoolean();
        long key = commits.size() + 1;
        Transaction transaction = db.begin();
        transaction.setCommitMode(new CommitMode(Durability.DEFAULT, synchronous));
        Call<?> call = db.scheduler.actor("T" + key).call(() -> {
            db.insert(transaction, key, key);
            transaction.commit();
        });
        events.add((synchronous ? "sync " : "async ") + key);
        if (failed) {
            assertEquals(
                    ErrorCode.DATABASE_READ_ONLY,
                    call.failure(TarnException.class).code());
            return;
        }
        List<Long> pending = db.journal.pendingCsns();
        commits.add(new ModelCommit(
                key, synchronous, transaction.id(), call, pending.get(pending.size() - 1), db.scheduler.nanoTime()));
    }

    private void makeDurable() {
        List<Long> pending = db.journal.pendingCsns();
        if (!pending.isEmpty()) {
            durableCsn = pending.get(random.nextInt(pending.size()));
            events.add("durable " + durableCsn);
            db.journal.acknowledge(durableCsn);
            confirm();
        }
    }

    private void acknowledge() {
        if (quorum.appendedCsn() <= acknowledgedCsn) {
            return;
        }
        acknowledgedCsn += 1 + random.nextInt((int) (quorum.appendedCsn() - acknowledgedCsn));
        events.add("acknowledged " + acknowledgedCsn);
        quorum.acknowledge(0, acknowledgedCsn);
        check();
        List<Long> before = db.journal.pendingCsns();
        quorum.acknowledge(2, acknowledgedCsn);
        decide(before);
        confirm();
    }

    /** Checks that all newly acknowledged commits share one decision record, and stores its CSN. */
    private void decide(List<Long> before) {
        List<Long> after = new ArrayList<>(db.journal.pendingCsns());
        after.removeAll(before);
        List<ModelCommit> decided = commits.stream()
                .filter(commit -> commit.outcome == Outcome.OPEN
                        && commit.synchronous
                        && commit.decisionCsn == 0
                        && commit.csn <= acknowledgedCsn)
                .toList();
        after.removeIf(csn -> !isDecision(csn));
        assertEquals(decided.isEmpty() ? 0 : 1, after.size(), "decision records");
        decided.forEach(commit -> commit.decisionCsn = after.get(0));
    }

    private boolean isDecision(long csn) {
        return CommitRecord.decode(db.journal.pendingRecord(csn), "pending record") instanceof JournalEntry.Confirm;
    }

    private void advanceClock() {
        long nanos = random.nextBoolean() ? TIMEOUT_NANOS / 2 : TIMEOUT_NANOS;
        events.add("wait " + nanos);
        db.scheduler.advance(nanos);
        db.scheduler.runUntilIdle();
        long now = db.scheduler.nanoTime();
        commits.stream()
                .filter(commit -> commit.outcome == Outcome.OPEN
                        && commit.synchronous
                        && commit.decisionCsn == 0
                        && now - commit.preparedNanos >= TIMEOUT_NANOS)
                .findFirst()
                .ifPresent(first -> rollBackFrom(first.csn, Outcome.ROLLED_BACK));
    }

    private void rollBackFrom(long csn, Outcome outcome) {
        commits.stream()
                .filter(commit -> commit.outcome == Outcome.OPEN && commit.csn >= csn)
                .forEach(commit -> commit.outcome = outcome);
    }

    private void injectJournalError() {
        List<Long> pending = db.journal.pendingCsns();
        if (pending.isEmpty()) {
            return;
        }
        long from = pending.get(random.nextInt(pending.size()));
        boolean permanent = random.nextInt(3) == 0;
        boolean unknown = permanent && random.nextBoolean();
        events.add((permanent ? unknown ? "unknown from " : "failed from " : "journal rejects from ") + from);
        long firstUndecided = commits.stream()
                .filter(commit -> commit.outcome == Outcome.OPEN && commit.synchronous && commit.decisionCsn == 0)
                .mapToLong(commit -> commit.csn)
                .findFirst()
                .orElse(Long.MAX_VALUE);
        rollBackFrom(firstUndecided, permanent ? Outcome.ROLLED_BACK : Outcome.OPEN);
        rollBackFrom(from, unknown ? Outcome.UNKNOWN : Outcome.ROLLED_BACK);
        long firstUnsettled = commits.stream()
                .filter(commit -> commit.outcome == Outcome.OPEN && commit.synchronous && commit.decisionCsn >= from)
                .mapToLong(commit -> commit.csn)
                .findFirst()
                .orElse(Long.MAX_VALUE);
        if (permanent) {
            rollBackFrom(firstUnsettled, unknown ? Outcome.UNKNOWN : Outcome.ROLLED_BACK);
        }
        commits.forEach(commit -> commit.decisionCsn = commit.decisionCsn >= from ? 0 : commit.decisionCsn);
        List<Long> kept = pending.stream().filter(csn -> csn < from).toList();
        if (!permanent) {
            db.journal.reject(from);
            decide(kept);
        } else {
            failed = true;
            db.journal.fail(
                    from,
                    new TarnException(unknown ? ErrorCode.OUTCOME_UNKNOWN : ErrorCode.IO_ERROR, "injected by test"));
        }
        confirm();
    }

    /** Confirms, in order, the commits whose record and any required decision are durable. */
    private void confirm() {
        for (ModelCommit commit : commits) {
            if (commit.outcome == Outcome.OPEN) {
                boolean decided = commit.decisionCsn != 0 && commit.decisionCsn <= durableCsn;
                if (commit.csn > durableCsn || (commit.synchronous && !decided)) {
                    return;
                }
                commit.outcome = Outcome.CONFIRMED;
            }
        }
    }

    private void check() {
        db.scheduler.runUntilIdle();
        db.checkInvariants();
        Map<Long, Object> rows = new TreeMap<>();
        for (ModelCommit commit : commits) {
            assertEquals(outcome(commit.outcome), outcome(commit.call), "commit " + commit.key);
            assertEquals(status(commit.outcome), db.database.status(commit.id), "status of " + commit.key);
            if (commit.outcome == Outcome.CONFIRMED) {
                rows.put(commit.key, commit.key);
            }
        }
        assertEquals(rows, db.rows(), "confirmed rows");
        assertEquals(
                commits.stream()
                        .filter(commit -> commit.outcome == Outcome.OPEN)
                        .map(commit -> commit.csn)
                        .toList(),
                db.database.limbo().stream().map(LimboEntry::csn).toList(),
                "limbo");
        checkRecovered(rows);
    }

    /** Checks that a crash at this point would recover exactly the confirmed commits. */
    private void checkRecovered(Map<Long, Object> rows) {
        ConfirmedState recovered = Replays.replay(db.journal.durableRecords());
        assertEquals(rows, db.rows(recovered.version()), "recovered rows");
        for (ModelCommit commit : commits) {
            TransactionStatus expected =
                    commit.outcome == Outcome.CONFIRMED ? TransactionStatus.COMMITTED : TransactionStatus.ROLLED_BACK;
            assertEquals(expected, recovered.outcomes().statusOf(commit.id, 2, 0), "recovered status of " + commit.key);
        }
    }

    private static @Nullable Object outcome(Outcome outcome) {
        return switch (outcome) {
            case OPEN -> "open";
            case CONFIRMED -> "confirmed";
            case ROLLED_BACK -> ErrorCode.COMMIT_ROLLED_BACK;
            case UNKNOWN -> ErrorCode.OUTCOME_UNKNOWN;
        };
    }

    private static @Nullable Object outcome(Call<?> call) {
        if (!call.isDone()) {
            return "open";
        }
        Throwable failure = call.failure();
        return failure instanceof TarnException e ? e.code() : failure == null ? "confirmed" : failure;
    }

    private static TransactionStatus status(Outcome outcome) {
        return switch (outcome) {
            case OPEN, UNKNOWN -> TransactionStatus.UNKNOWN;
            case CONFIRMED -> TransactionStatus.COMMITTED;
            case ROLLED_BACK -> TransactionStatus.ROLLED_BACK;
        };
    }
}
