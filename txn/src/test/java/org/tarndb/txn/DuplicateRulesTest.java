package org.tarndb.txn;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tarndb.txn.indexbuild.ManualBuild.Outcome.DUPLICATE;
import static org.tarndb.txn.indexbuild.ManualBuild.Outcome.PREPARED;
import static org.tarndb.txn.indexbuild.ManualBuild.Outcome.WAIT;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.testkit.Call;
import org.tarndb.txn.BuildFixture.Writer;
import org.tarndb.txn.indexbuild.BuildOptions;

/**
 * Tests duplicate keys between a writer and a unique index build. The labels D1 to D11 refer to the duplicate cases in
 * {@code docs/internals/online-index-build.md}.
 */
class DuplicateRulesTest {
    @Test
    void d1RejectsKeyOfIndexedRow() {
        try (BuildFixture s = new BuildFixture(1, 1, 2, 2, 3, 3)) {
            s.start(true);
            s.runSteps(1);
            Writer w = s.writer();
            w.assertFails(ErrorCode.UNIQUE_VIOLATION, () -> s.db.insert(w.transaction, 9, 1L));
            w.assertFails(ErrorCode.UNIQUE_VIOLATION, () -> s.db.update(w.transaction, 3, 1L));
            w.insert(9, 9L).prepare().confirm();
            s.finishSuccessfully();
        }
    }

    @Test
    void d1RejectsWriteFromBeforeRegistrationAtPrepare() {
        try (BuildFixture s = new BuildFixture(1, 1, 2, 2)) {
            Writer w = s.writer().insert(9, 1L);
            s.start(true);
            s.runSteps(1);
            w.assertPrepareFails(ErrorCode.UNIQUE_VIOLATION);
            s.finishSuccessfully();
            s.assertRows(1, 1, 2, 2);
        }
    }

    @Test
    void d2ConfirmedDuplicateFailsBuild() {
        try (BuildFixture s = new BuildFixture(1, 1, 2, 2)) {
            s.start(true);
            s.writer().insert(9, 2L).prepare().confirm();
            s.finishWithDuplicate(2);
            s.assertRows(1, 1, 2, 2, 9, 2);
        }
    }

    @Test
    void d2DuplicateDeletedInTimeIsIgnored() {
        try (BuildFixture s = new BuildFixture(1, 1, 2, 2)) {
            s.start(true);
            s.writer().insert(9, 2L).prepare().confirm();
            s.runSteps(2);
            s.writer().delete(9).prepare().confirm();
            s.finishSuccessfully();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void d2BuildWaitsForPreparedDuplicate(boolean confirmed) {
        try (BuildFixture s = new BuildFixture(1, 1, 2, 2)) {
            s.start(true);
            Writer w = s.writer().insert(0, 2L).prepare();
            s.runSteps(2);
            s.step(WAIT);
            if (confirmed) {
                w.confirm();
                s.step(DUPLICATE);
                s.finishWithDuplicate(2);
            } else {
                w.failJournalWrite();
                s.finishSuccessfully();
            }
        }
    }

    @Test
    void d2RejectsInProgressDuplicateAtPrepare() {
        try (BuildFixture s = new BuildFixture(1, 1, 2, 2)) {
            s.start(true);
            Writer w = s.writer().insert(9, 2L);
            s.runSteps(2);
            w.assertPrepareFails(ErrorCode.UNIQUE_VIOLATION);
            s.finishSuccessfully();
        }
    }

    /** An in-progress transaction blocks neither the steps nor the activation. */
    @Test
    void d2RejectsInProgressDuplicateAfterActivation() {
        try (BuildFixture s = new BuildFixture(1, 1, 2, 2)) {
            s.start(true);
            Writer w = s.writer().insert(9, 2L);
            s.finishSuccessfully();
            w.assertPrepareFails(ErrorCode.UNIQUE_VIOLATION);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void d3WaitsForTransactionInsertingKey(boolean committed) {
        for (int steps = 0; steps <= 2; steps++) {
            try (BuildFixture s = new BuildFixture(1, 1, 2, 2)) {
                s.start(true);
                s.runSteps(steps);
                Writer holder = s.writer().insert(8, 8L);
                Writer w = s.writer();
                Call<?> call = w.submit(() -> s.db.insert(w.transaction, 9, 8L));
                assertTrue(call.isBlocked());
                if (committed) {
                    holder.prepare();
                    s.db.scheduler.runUntilIdle();
                    assertTrue(call.isBlocked(), "must wait while the holder is prepared");
                    holder.confirm();
                    assertEquals(
                            ErrorCode.UNIQUE_VIOLATION,
                            call.failure(TarnException.class).code());
                    w.rollback();
                } else {
                    holder.rollback();
                    s.db.scheduler.runUntilIdle();
                    call.result();
                    w.prepare().confirm();
                }
                s.finishSuccessfully();
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void d3WaitsForTransactionFreeingKey(boolean committed) {
        for (int steps = 1; steps <= 3; steps++) {
            try (BuildFixture s = new BuildFixture(1, 1, 2, 2)) {
                s.start(true);
                if (steps <= 2) {
                    s.runSteps(steps);
                } else {
                    s.finishSuccessfully();
                }
                Writer owner = s.writer().update(1, 10L);
                Writer w = s.writer();
                Call<?> call = w.submit(() -> s.db.insert(w.transaction, 9, 1L));
                assertTrue(call.isBlocked());
                if (committed) {
                    owner.prepare();
                    s.db.scheduler.runUntilIdle();
                    call.result();
                    w.prepare();
                    s.confirmAll();
                } else {
                    owner.rollback();
                    s.db.scheduler.runUntilIdle();
                    assertEquals(
                            ErrorCode.UNIQUE_VIOLATION,
                            call.failure(TarnException.class).code());
                    w.rollback();
                }
                s.finishSuccessfully();
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void d4WaitsForPreparedRowWithKey(boolean confirmed) {
        for (int steps = 0; steps <= 3; steps++) {
            try (BuildFixture s = new BuildFixture(1, 1, 3, 3)) {
                s.start(true);
                Writer holder = s.writer().update(3, 8L).prepare();
                for (int i = 0; i < steps && i < 2; i++) {
                    s.step(PREPARED);
                }
                Writer w = s.writer();
                Call<?> call = w.submit(() -> s.db.insert(w.transaction, 2, 8L));
                assertTrue(call.isBlocked());
                if (confirmed) {
                    holder.confirm();
                    assertEquals(
                            ErrorCode.UNIQUE_VIOLATION,
                            call.failure(TarnException.class).code());
                    w.rollback();
                    s.finishSuccessfully();
                } else {
                    holder.failJournalWrite();
                    call.result();
                    // The writer has read the row that was rolled back.
                    w.assertPrepareFails(ErrorCode.DEPENDENCY_ROLLED_BACK);
                    s.finishSuccessfully();
                }
            }
        }
    }

    @Test
    void d4AcceptsKeyFreedByLaterPreparedUpdate() {
        try (BuildFixture s = new BuildFixture(1, 1, 3, 3)) {
            s.start(true);
            s.writer().update(3, 8L).prepare();
            s.writer().update(3, 9L).prepare();
            s.writer().insert(2, 8L).prepare().confirm();
            s.finishSuccessfully();
            s.assertRows(1, 1, 2, 8, 3, 9);
        }
    }

    @Test
    void d4AcceptsKeyFreedByOwnUpdateOfPreparedRow() {
        try (BuildFixture s = new BuildFixture(1, 1, 3, 3)) {
            s.start(true);
            s.writer().update(3, 8L).prepare();
            s.writer().update(3, 9L).insert(2, 8L).prepare().confirm();
            s.finishSuccessfully();
            s.assertRows(1, 1, 2, 8, 3, 9);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void d5WriterSharesOutcomeOfTransactionThatFreedKey(boolean confirmed) {
        for (int steps = 0; steps <= 2; steps++) {
            try (BuildFixture s = new BuildFixture(1, 1, 2, 2)) {
                s.start(true);
                s.runSteps(steps);
                Writer t = s.writer().update(2, 20L).prepare();
                Writer w = s.writer().insert(0, 2L).prepare();
                if (confirmed) {
                    t.confirm();
                    w.confirm();
                    s.finishSuccessfully();
                    s.assertRows(0, 2, 1, 1, 2, 20);
                } else {
                    t.failJournalWrite();
                    w.assertRolledBack();
                    s.finishSuccessfully();
                    s.assertRows(1, 1, 2, 2);
                }
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void d6BuildDependsOnPreparedRepair(boolean confirmed) {
        try (BuildFixture s = new BuildFixture(1, 7, 2, 7, 3, 3)) {
            s.start(true);
            Writer t = s.writer().update(1, 1L).prepare();
            s.runSteps(3);
            if (confirmed) {
                t.confirm();
                s.finishSuccessfully();
            } else {
                t.failJournalWrite();
                s.finishWithDuplicate(7);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void d7ExistingDuplicateFailsBuildUnlessRepaired(boolean changedInTime) {
        try (BuildFixture s = new BuildFixture(1, 7, 2, 2, 3, 7)) {
            s.start(true);
            s.runSteps(2);
            if (changedInTime) {
                s.writer().update(3, 8L).prepare().confirm();
                s.finishSuccessfully();
            } else {
                s.step(DUPLICATE);
                s.finishWithDuplicate(7);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3})
    void d9AllowsMovingKeyBetweenRows(int steps) {
        for (boolean confirmed : new boolean[] {true, false}) {
            try (BuildFixture s = new BuildFixture(1, 1, 2, 2, 3, 3)) {
                s.start(true);
                s.runSteps(steps);
                Writer t = s.writer().update(2, 20L).update(1, 2L).update(3, 1L).prepare();
                if (confirmed) {
                    t.confirm();
                    s.finishSuccessfully();
                    s.assertRows(1, 2, 2, 20, 3, 1);
                } else {
                    t.failJournalWrite();
                    s.finishSuccessfully();
                    s.assertRows(1, 1, 2, 2, 3, 3);
                }
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void d10AllowsRewritingRowWithSameKey(int steps) {
        try (BuildFixture s = new BuildFixture(1, 1, 2, 2)) {
            s.start(true);
            s.runSteps(steps);
            s.writer().update(1, 1L).prepare();
            s.writer().delete(2).insert(2, 2L).prepare();
            s.writer().update(2, 2L).prepare();
            s.finishSuccessfully();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3})
    void d11NullIsNeverADuplicate(int steps) {
        try (BuildFixture s = new BuildFixture()) {
            Writer load = s.writer();
            load.insert(1, null).insert(2, 2L).insert(3, null).prepare().confirm();
            s.start(true);
            s.runSteps(steps);
            s.writer().insert(0, null).update(2, null).prepare();
            Writer t = s.writer().insert(9, null).prepare();
            t.confirm();
            s.finishSuccessfully();
        }
    }

    @Test
    void d11AllowsSeveralNullsInOneStep() {
        try (BuildFixture s = new BuildFixture(BuildOptions.DEFAULT)) {
            s.writer().insert(1, null).insert(2, 2L).insert(3, null).prepare().confirm();
            s.start(true);
            s.step(PREPARED);
            s.finishSuccessfully();
        }
    }
}
