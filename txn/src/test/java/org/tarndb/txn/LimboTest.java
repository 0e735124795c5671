package org.tarndb.txn;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.tarndb.storage.catalog.DatabaseProperty;
import org.tarndb.storage.catalog.TableOption;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.journal.Durability;
import org.tarndb.storage.testkit.Call;
import org.tarndb.txn.commit.CommitMode;
import org.tarndb.txn.commit.LimboEntry;
import org.tarndb.txn.commit.LimboEntry.WaitReason;
import org.tarndb.txn.indexbuild.BuildOptions;
import org.tarndb.txn.indexbuild.BuildPhase;
import org.tarndb.txn.indexbuild.IndexBuild;
import org.tarndb.txn.indexbuild.ManualBuild;
import org.tarndb.txn.quorum.LocalQuorum;
import org.tarndb.txn.status.TransactionStatus;

/** Tests the limbo, the queue of prepared commits, with synchronous commits, asynchronous commits and index builds. */
class LimboTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final BuildOptions ONE_ROW_STEPS = BuildOptions.DEFAULT.withStepRows(1);

    private final LocalQuorum quorum = new LocalQuorum(1, 1);
    private final TestDatabase db =
            new TestDatabase(1, DatabaseOptions.defaults().withQuorum(quorum).withLimboTimeout(TIMEOUT), ONE_ROW_STEPS);

    private int actors;

    LimboTest() {
        db.scheduler.holdFutureActors(name -> name.startsWith("tarn-build"));
    }

    @AfterEach
    void close() {
        db.checkInvariants();
        db.close();
    }

    private Transaction begin(@Nullable Boolean synchronous) {
        Transaction transaction = db.begin();
        transaction.setCommitMode(new CommitMode(Durability.DEFAULT, synchronous));
        return transaction;
    }

    /** Runs the action on a new thread until it blocks or ends. */
    private Call<?> call(Runnable action) {
        Call<?> call = db.scheduler.actor("T" + ++actors).call(() -> action.run());
        return call;
    }

    private Call<?> commit(Transaction transaction) {
        return call(transaction::commit);
    }

    private Call<?> insert(@Nullable Boolean synchronous, long key, long value) {
        Transaction transaction = begin(synchronous);
        call(() -> db.insert(transaction, key, value)).result();
        return commit(transaction);
    }

    private void flushJournal() {
        db.journal.acknowledgeAll();
        db.scheduler.runUntilIdle();
        db.checkInvariants();
    }

    private void acknowledge() {
        quorum.acknowledge(0, quorum.appendedCsn());
        db.scheduler.runUntilIdle();
        db.checkInvariants();
    }

    private void timeOut() {
        db.scheduler.advance(TIMEOUT.toNanos());
        db.scheduler.runUntilIdle();
        db.checkInvariants();
    }

    private static void assertRolledBack(Call<?> commit) {
        assertEquals(
                ErrorCode.COMMIT_ROLLED_BACK,
                commit.failure(TarnException.class).code());
    }

    private List<WaitReason> waitReasons() {
        return db.database.limbo().stream().map(LimboEntry::waitReason).toList();
    }

    @Test
    void synchronousCommitWaitsForJournalQuorumAndDecision() {
        Call<?> commit = insert(true, 1, 1);
        assertEquals(List.of(WaitReason.JOURNAL), waitReasons());
        flushJournal();
        assertEquals(List.of(WaitReason.QUORUM), waitReasons());
        acknowledge();
        assertEquals(List.of(WaitReason.DECISION), waitReasons());
        assertTrue(commit.isBlocked());
        flushJournal();
        commit.result();
        assertEquals(Map.of(1L, 1L), db.rows());
    }

    @Test
    void quorumMayAcknowledgeBeforeJournal() {
        Call<?> commit = insert(true, 1, 1);
        acknowledge();
        assertTrue(commit.isBlocked());
        flushJournal();
        commit.result();
    }

    @Test
    void confirmsCommitsInOrder() {
        Call<?> first = insert(false, 1, 1);
        Call<?> second = insert(true, 2, 2);
        Call<?> third = insert(false, 3, 3);
        flushJournal();
        first.result();
        assertTrue(third.isBlocked());
        assertEquals(List.of(WaitReason.QUORUM, WaitReason.EARLIER_COMMIT), waitReasons());
        acknowledge();
        flushJournal();
        second.result();
        third.result();
    }

    @Test
    void oneDecisionServesManyCommits() {
        Call<?> first = insert(true, 1, 1);
        Call<?> second = insert(true, 2, 2);
        flushJournal();
        acknowledge();
        assertEquals(1, db.journal.pendingCsns().size());
        flushJournal();
        first.result();
        second.result();
    }

    @Test
    void timeoutRollsBackCommitAndAllLaterOnes() {
        db.load(1, 1);
        Call<?> first = insert(false, 2, 2);
        Transaction second = begin(true);
        call(() -> assertEquals(1, db.update(second, 1, 10L))).result();
        Call<?> secondCommit = commit(second);
        Call<?> third = insert(false, 3, 3);
        Transaction reader = begin(false);
        call(() -> assertEquals(1, db.update(reader, 1, 11L), "updates the prepared row"))
                .result();
        flushJournal();
        timeOut();
        first.result();
        assertRolledBack(secondCommit);
        assertRolledBack(third);
        assertEquals(
                ErrorCode.DEPENDENCY_ROLLED_BACK,
                commit(reader).failure(TarnException.class).code());
        Call<?> next = insert(false, 4, 4);
        flushJournal();
        next.result();
        assertEquals(Map.of(1L, 1L, 2L, 2L, 4L, 4L), db.rows());
    }

    @Test
    void acknowledgedCommitDoesNotTimeOut() {
        Call<?> commit = insert(true, 1, 1);
        acknowledge();
        timeOut();
        assertTrue(commit.isBlocked());
        flushJournal();
        commit.result();
        assertEquals(Map.of(1L, 1L), db.rows());
    }

    /** The first commit's deadline passes after its acknowledgment, before the second commit's deadline. */
    @Test
    void deadlineOfAcknowledgedCommitDoesNotAffectLaterOnes() {
        Call<?> first = insert(true, 1, 1);
        acknowledge();
        db.scheduler.advance(TIMEOUT.toNanos() / 2);
        Call<?> second = insert(true, 2, 2);
        db.scheduler.advance(TIMEOUT.toNanos() / 2);
        db.scheduler.runUntilIdle();
        assertTrue(first.isBlocked() && second.isBlocked());
        acknowledge();
        flushJournal();
        first.result();
        second.result();
    }

    @Test
    void ignoresLateAcknowledgment() {
        Call<?> commit = insert(true, 1, 1);
        flushJournal();
        timeOut();
        assertRolledBack(commit);
        acknowledge();
        flushJournal();
        assertEquals(Map.of(), db.rows());
        Call<?> next = insert(true, 2, 2);
        flushJournal();
        assertTrue(next.isBlocked());
        acknowledge();
        flushJournal();
        next.result();
    }

    @Test
    void interruptDoesNotEndCommitWait() {
        Transaction transaction = begin(true);
        call(() -> db.insert(transaction, 1, 1L)).result();
        boolean[] interrupted = {false};
        Call<?> commit = call(() -> {
            Thread.currentThread().interrupt();
            transaction.commit();
            interrupted[0] = Thread.interrupted();
        });
        assertTrue(commit.isBlocked());
        acknowledge();
        flushJournal();
        commit.result();
        assertTrue(interrupted[0]);
    }

    @Test
    void closeRollsBackUndecidedCommits() {
        Transaction transaction = begin(true);
        call(() -> db.insert(transaction, 1, 1L)).result();
        Call<?> commit = commit(transaction);
        Call<?> close = call(db.database::close);
        flushJournal();
        assertRolledBack(commit);
        close.result();
        assertEquals(TransactionStatus.ROLLED_BACK, db.database.status(transaction.id()));
    }

    @Test
    void unknownOutcomeErrorNamesTransaction() {
        Transaction transaction = begin(false);
        call(() -> db.insert(transaction, 1, 1L)).result();
        Call<?> commit = commit(transaction);
        db.journal.fail(
                db.journal.pendingCsns().get(0), new TarnException(ErrorCode.OUTCOME_UNKNOWN, "injected by test"));
        db.scheduler.runUntilIdle();
        TarnException unknown = commit.failure(TarnException.class);
        assertEquals(ErrorCode.OUTCOME_UNKNOWN, unknown.code());
        assertEquals("08007", unknown.code().sqlState());
        assertTrue(
                String.valueOf(unknown.getMessage())
                        .contains("SELECT tarn_transaction_status('" + transaction.id() + "')"),
                unknown::toString);
        assertEquals(TransactionStatus.UNKNOWN, db.database.status(transaction.id()));
    }

    @Test
    void statusTracksTransactionLifecycle() {
        Transaction transaction = begin(true);
        transaction.register();
        assertEquals(TransactionStatus.IN_PROGRESS, db.database.status(transaction.id()));
        call(() -> db.insert(transaction, 1, 1L)).result();
        assertEquals(TransactionStatus.IN_PROGRESS, db.database.status(transaction.id()));
        commit(transaction);
        assertEquals(TransactionStatus.UNKNOWN, db.database.status(transaction.id()), "prepared");
        acknowledge();
        flushJournal();
        assertEquals(TransactionStatus.COMMITTED, db.database.status(transaction.id()));

        Transaction rolledBack = begin(true);
        call(() -> db.insert(rolledBack, 2, 2L)).result();
        rolledBack.rollback();
        assertEquals(TransactionStatus.ROLLED_BACK, db.database.status(rolledBack.id()));

        Transaction changedNothing = begin(null);
        changedNothing.register();
        changedNothing.commit();
        assertEquals(TransactionStatus.COMMITTED, db.database.status(changedNothing.id()));
    }

    /** The transaction's setting overrides the table's, which overrides the database's. */
    @Test
    void mostSpecificSynchronousSettingWins() {
        Boolean[] choices = {null, false, true};
        long key = 0;
        for (Boolean byDatabase : choices) {
            changeSetting(scope -> scope.schema().setProperty(DatabaseProperty.SYNCHRONOUS, text(byDatabase)));
            for (Boolean byTable : choices) {
                changeSetting(scope -> scope.schema().setTableOptions(db.table(), tableOptions(byTable)));
                for (Boolean byTransaction : choices) {
                    boolean expected = byTransaction != null
                            ? byTransaction
                            : byTable != null ? byTable : byDatabase != null && byDatabase;
                    Call<?> commit = insert(byTransaction, ++key, 1);
                    boolean synchronous = db.database.limbo().get(0).synchronous();
                    assertEquals(
                            expected,
                            synchronous,
                            "database " + byDatabase + ", table " + byTable + ", transaction " + byTransaction);
                    acknowledge();
                    flushJournal();
                    commit.result();
                }
            }
        }
    }

    private static @Nullable String text(@Nullable Boolean value) {
        return value == null ? null : value.toString();
    }

    private static Map<TableOption, @Nullable String> tableOptions(@Nullable Boolean value) {
        return Collections.singletonMap(TableOption.SYNCHRONOUS, text(value));
    }

    private void changeSetting(Consumer<StatementScope> change) {
        Transaction transaction = begin(false);
        call(() -> transaction.execute("SET", Cancellation.never(), scope -> {
                    change.accept(scope);
                    return 0;
                }))
                .result();
        Call<?> commit = commit(transaction);
        flushJournal();
        commit.result();
    }

    // Index builds

    private ManualBuild manualBuild() {
        return new ManualBuild(db.database.pipeline(), BuildFixture.INDEX, ONE_ROW_STEPS, db.scheduler);
    }

    private Call<IndexBuild> register(boolean unique) {
        return db.scheduler
                .actor("CREATE INDEX")
                .call(() -> db.database.builds().start(db.table(), TestDatabase.indexOnB("I", unique)));
    }

    private void finish(Call<IndexBuild> build) {
        for (int i = 0; i < 100 && !(build.isDone() && build.result().isEnded()); i++) {
            if (build.isDone()) {
                db.scheduler.background("tarn-build").release();
            }
            db.scheduler.runUntilIdle();
            flushJournal();
        }
        assertTrue(build.result().isEnded(), () -> build.result().status().toString());
    }

    /** Covers Tarantool issue 10929: a commit that is waiting for its quorum must not abort the build. */
    @Test
    void buildIncludesConfirmedSynchronousCommit() {
        db.load(1, 1);
        Call<?> commit = insert(true, 2, 2);
        flushJournal();
        Call<IndexBuild> build = register(true);
        flushJournal();
        assertTrue(build.isBlocked(), "the registration waits for the earlier commit");
        assertEquals(List.of(WaitReason.QUORUM, WaitReason.EARLIER_COMMIT), waitReasons());
        acknowledge();
        flushJournal();
        commit.result();
        finish(build);
        assertEquals(BuildPhase.DONE, build.result().status().phase());
        assertEquals(Set.of("(1, 1)", "(2, 2)"), db.entries("I"));
    }

    @Test
    void buildExcludesTimedOutSynchronousCommit() {
        db.load(1, 1);
        Call<?> commit = insert(true, 2, 2);
        flushJournal();
        Call<IndexBuild> build = register(true);
        flushJournal();
        timeOut();
        assertRolledBack(commit);
        flushJournal();
        assertNotNull(build.result(), "the registration is retried after the cascading rollback");
        finish(build);
        assertEquals(BuildPhase.DONE, build.result().status().phase());
        assertEquals(Set.of("(1, 1)"), db.entries("I"));
    }

    @Test
    void retriesStepsQueuedBehindTimedOutCommit() {
        db.load(1, 1, 2, 2);
        Call<IndexBuild> build = register(true);
        flushJournal();
        ManualBuild manualBuild = manualBuild();
        assertEquals(ManualBuild.Outcome.PREPARED, manualBuild.step());
        Call<?> commit = insert(true, 3, 3);
        flushJournal();
        assertEquals(ManualBuild.Outcome.PREPARED, manualBuild.step());
        assertEquals(ManualBuild.Outcome.PREPARED, manualBuild.step());
        assertEquals(
                List.of(false, true, true),
                db.database.limbo().stream().map(LimboEntry::step).toList());
        timeOut();
        assertRolledBack(commit);
        finish(build);
        assertEquals(Set.of("(1, 1)", "(2, 2)"), db.entries("I"));
    }

    @Test
    void buildSucceedsWhenDuplicateRepairIsConfirmed() {
        assertEquals(BuildPhase.DONE, buildWithPendingRepair(true));
    }

    @Test
    void buildFailsWhenDuplicateRepairTimesOut() {
        assertEquals(BuildPhase.FAILED, buildWithPendingRepair(false));
    }

    private BuildPhase buildWithPendingRepair(boolean confirmed) {
        db.load(1, 1, 2, 2, 3, 2);
        Call<IndexBuild> build = register(true);
        flushJournal();
        ManualBuild manualBuild = manualBuild();
        assertEquals(ManualBuild.Outcome.PREPARED, manualBuild.step());
        Transaction transaction = begin(true);
        call(() -> assertEquals(1, db.update(transaction, 3, 3L))).result();
        Call<?> commit = commit(transaction);
        flushJournal();
        decide(commit, confirmed);
        finish(build);
        return build.result().status().phase();
    }

    /** Covers Tarantool issue 12284: row (3, 2) is only prepared when the build reaches row (2, 2). */
    @Test
    void buildFailsWhenDuplicateInsertIsConfirmed() {
        assertEquals(BuildPhase.FAILED, buildWithPendingDuplicate(true));
    }

    @Test
    void buildSucceedsWhenDuplicateInsertTimesOut() {
        assertEquals(BuildPhase.DONE, buildWithPendingDuplicate(false));
    }

    private BuildPhase buildWithPendingDuplicate(boolean confirmed) {
        db.load(1, 1, 2, 2);
        Call<IndexBuild> build = register(true);
        flushJournal();
        ManualBuild manualBuild = manualBuild();
        assertEquals(ManualBuild.Outcome.PREPARED, manualBuild.step());
        Call<?> commit = insert(true, 3, 2);
        flushJournal();
        assertTrue(commit.isBlocked());
        ManualBuild.Outcome outcome = manualBuild.step();
        if (outcome == ManualBuild.Outcome.PREPARED) {
            outcome = manualBuild.step();
        }
        assertEquals(ManualBuild.Outcome.WAIT, outcome);
        decide(commit, confirmed);
        finish(build);
        return build.result().status().phase();
    }

    private void decide(Call<?> commit, boolean confirmed) {
        if (confirmed) {
            acknowledge();
            flushJournal();
            commit.result();
        } else {
            timeOut();
            assertRolledBack(commit);
            flushJournal();
        }
        assertFalse(db.database.limbo().stream().anyMatch(LimboEntry::synchronous));
    }
}
