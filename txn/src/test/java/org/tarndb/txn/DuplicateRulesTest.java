package org.tarndb.txn;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tarndb.txn.job.ManualBuild.Outcome.DUPLICATE;
import static org.tarndb.txn.job.ManualBuild.Outcome.PREPARED;
import static org.tarndb.txn.job.ManualBuild.Outcome.WAIT;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.testkit.Call;
import org.tarndb.txn.BuildFixture.Writer;
import org.tarndb.txn.job.JobOptions;

/**
 * Tests duplicate keys between a writer and a unique index build. The labels D1 to D11 refer to the duplicate cases in
 * {@code docs/internals/online-jobs.md}.
 */
@OnBothEngines
class DuplicateRulesTest {
    @Test
    void d1RejectsKeyOfIndexedRow() {
        try (BuildFixture fixture = new BuildFixture(1, 1, 2, 2, 3, 3)) {
            fixture.start(true);
            fixture.runSteps(1);
            Writer writer = fixture.writer();
            writer.assertFails(ErrorCode.UNIQUE_VIOLATION, () -> fixture.db.insert(writer.transaction, 9, 1L));
            writer.assertFails(ErrorCode.UNIQUE_VIOLATION, () -> fixture.db.update(writer.transaction, 3, 1L));
            writer.insert(9, 9L).prepare().confirm();
            fixture.finishSuccessfully();
        }
    }

    @Test
    void d1RejectsWriteFromBeforeRegistrationAtPrepare() {
        try (BuildFixture fixture = new BuildFixture(1, 1, 2, 2)) {
            Writer writer = fixture.writer().insert(9, 1L);
            fixture.start(true);
            fixture.runSteps(1);
            writer.assertPrepareFails(ErrorCode.UNIQUE_VIOLATION);
            fixture.finishSuccessfully();
            fixture.assertRows(1, 1, 2, 2);
        }
    }

    @Test
    void d2ConfirmedDuplicateFailsBuild() {
        try (BuildFixture fixture = new BuildFixture(1, 1, 2, 2)) {
            fixture.start(true);
            fixture.writer().insert(9, 2L).prepare().confirm();
            fixture.finishWithDuplicate(2);
            fixture.assertRows(1, 1, 2, 2, 9, 2);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void d8RejectsKeyWrittenDuringBuildUnlessRolledBack(boolean confirmed) {
        try (BuildFixture fixture = new BuildFixture(1, 1, 2, 2)) {
            Writer early = fixture.writer().insert(7, 8L);
            fixture.start(true);
            Writer holder = fixture.writer().insert(8, 8L).prepare();
            if (confirmed) {
                holder.confirm();
                fixture.runSteps(1);
                Writer writer = fixture.writer();
                writer.assertFails(ErrorCode.UNIQUE_VIOLATION, () -> fixture.db.insert(writer.transaction, 9, 8L));
                writer.rollback();
                early.assertPrepareFails(ErrorCode.UNIQUE_VIOLATION);
            } else {
                holder.failJournalWrite();
                early.prepare().confirm();
            }
            fixture.finishSuccessfully();
        }
    }

    /** A row that is updated during each step would otherwise restart the build forever. */
    @Test
    void d2UpdateThatKeepsKeyIsNoRepair() {
        try (BuildFixture fixture = new BuildFixture(1, 1, 2, 1)) {
            fixture.start(true);
            fixture.runSteps(1);
            Writer writer = fixture.writer().update(1, 1L).prepare();
            fixture.step(DUPLICATE);
            writer.confirm();
            fixture.finishWithDuplicate(1);
        }
    }

    @Test
    void d2DuplicateDeletedInTimeIsIgnored() {
        try (BuildFixture fixture = new BuildFixture(1, 1, 2, 2)) {
            fixture.start(true);
            fixture.writer().insert(9, 2L).prepare().confirm();
            fixture.runSteps(2);
            fixture.writer().delete(9).prepare().confirm();
            fixture.finishSuccessfully();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void d2BuildWaitsForPreparedDuplicate(boolean confirmed) {
        try (BuildFixture fixture = new BuildFixture(1, 1, 2, 2)) {
            fixture.start(true);
            Writer writer = fixture.writer().insert(0, 2L).prepare();
            fixture.runSteps(2);
            fixture.step(WAIT);
            if (confirmed) {
                writer.confirm();
                fixture.step(DUPLICATE);
                fixture.finishWithDuplicate(2);
            } else {
                writer.failJournalWrite();
                fixture.finishSuccessfully();
            }
        }
    }

    @Test
    void d2RejectsInProgressDuplicateAtPrepare() {
        try (BuildFixture fixture = new BuildFixture(1, 1, 2, 2)) {
            fixture.start(true);
            Writer writer = fixture.writer().insert(9, 2L);
            fixture.runSteps(2);
            writer.assertPrepareFails(ErrorCode.UNIQUE_VIOLATION);
            fixture.finishSuccessfully();
        }
    }

    /** An in-progress transaction blocks neither the steps nor the activation. */
    @Test
    void d2RejectsInProgressDuplicateAfterActivation() {
        try (BuildFixture fixture = new BuildFixture(1, 1, 2, 2)) {
            fixture.start(true);
            Writer writer = fixture.writer().insert(9, 2L);
            fixture.finishSuccessfully();
            writer.assertPrepareFails(ErrorCode.UNIQUE_VIOLATION);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void d3WaitsForTransactionInsertingKey(boolean committed) {
        for (int steps = 0; steps <= 2; steps++) {
            try (BuildFixture fixture = new BuildFixture(1, 1, 2, 2)) {
                fixture.start(true);
                fixture.runSteps(steps);
                Writer holder = fixture.writer().insert(8, 8L);
                Writer writer = fixture.writer();
                Call<?> call = writer.submit(() -> fixture.db.insert(writer.transaction, 9, 8L));
                assertTrue(call.isBlocked());
                if (committed) {
                    holder.prepare();
                    fixture.db.scheduler.runUntilIdle();
                    assertTrue(call.isBlocked(), "must wait while the holder is prepared");
                    holder.confirm();
                    assertEquals(
                            ErrorCode.UNIQUE_VIOLATION,
                            call.failure(TarnException.class).code());
                    writer.rollback();
                } else {
                    holder.rollback();
                    fixture.db.scheduler.runUntilIdle();
                    call.result();
                    writer.prepare().confirm();
                }
                fixture.finishSuccessfully();
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void d3WaitsForTransactionFreeingKey(boolean committed) {
        for (int steps = 1; steps <= 3; steps++) {
            try (BuildFixture fixture = new BuildFixture(1, 1, 2, 2)) {
                fixture.start(true);
                if (steps <= 2) {
                    fixture.runSteps(steps);
                } else {
                    fixture.finishSuccessfully();
                }
                Writer owner = fixture.writer().update(1, 10L);
                Writer writer = fixture.writer();
                Call<?> call = writer.submit(() -> fixture.db.insert(writer.transaction, 9, 1L));
                assertTrue(call.isBlocked());
                if (committed) {
                    owner.prepare();
                    fixture.db.scheduler.runUntilIdle();
                    call.result();
                    writer.prepare();
                    fixture.confirmAll();
                } else {
                    owner.rollback();
                    fixture.db.scheduler.runUntilIdle();
                    assertEquals(
                            ErrorCode.UNIQUE_VIOLATION,
                            call.failure(TarnException.class).code());
                    writer.rollback();
                }
                fixture.finishSuccessfully();
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void d4WaitsForPreparedRowWithKey(boolean confirmed) {
        for (int steps = 0; steps <= 3; steps++) {
            try (BuildFixture fixture = new BuildFixture(1, 1, 3, 3)) {
                fixture.start(true);
                Writer holder = fixture.writer().update(3, 8L).prepare();
                for (int i = 0; i < steps && i < 2; i++) {
                    fixture.step(PREPARED);
                }
                Writer writer = fixture.writer();
                Call<?> call = writer.submit(() -> fixture.db.insert(writer.transaction, 2, 8L));
                assertTrue(call.isBlocked());
                if (confirmed) {
                    holder.confirm();
                    assertEquals(
                            ErrorCode.UNIQUE_VIOLATION,
                            call.failure(TarnException.class).code());
                    writer.rollback();
                    fixture.finishSuccessfully();
                } else {
                    holder.failJournalWrite();
                    call.result();
                    // The writer has read the row that was rolled back.
                    writer.assertPrepareFails(ErrorCode.DEPENDENCY_ROLLED_BACK);
                    fixture.finishSuccessfully();
                }
            }
        }
    }

    @Test
    void d4AcceptsKeyFreedByLaterPreparedUpdate() {
        try (BuildFixture fixture = new BuildFixture(1, 1, 3, 3)) {
            fixture.start(true);
            fixture.writer().update(3, 8L).prepare();
            fixture.writer().update(3, 9L).prepare();
            fixture.writer().insert(2, 8L).prepare().confirm();
            fixture.finishSuccessfully();
            fixture.assertRows(1, 1, 2, 8, 3, 9);
        }
    }

    @Test
    void d4AcceptsKeyFreedByOwnUpdateOfPreparedRow() {
        try (BuildFixture fixture = new BuildFixture(1, 1, 3, 3)) {
            fixture.start(true);
            fixture.writer().update(3, 8L).prepare();
            fixture.writer().update(3, 9L).insert(2, 8L).prepare().confirm();
            fixture.finishSuccessfully();
            fixture.assertRows(1, 1, 2, 8, 3, 9);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void d5WriterSharesOutcomeOfTransactionThatFreedKey(boolean confirmed) {
        for (int steps = 0; steps <= 2; steps++) {
            try (BuildFixture fixture = new BuildFixture(1, 1, 2, 2)) {
                fixture.start(true);
                fixture.runSteps(steps);
                Writer earlier = fixture.writer().update(2, 20L).prepare();
                Writer writer = fixture.writer().insert(0, 2L).prepare();
                if (confirmed) {
                    earlier.confirm();
                    writer.confirm();
                    fixture.finishSuccessfully();
                    fixture.assertRows(0, 2, 1, 1, 2, 20);
                } else {
                    earlier.failJournalWrite();
                    writer.assertRolledBack();
                    fixture.finishSuccessfully();
                    fixture.assertRows(1, 1, 2, 2);
                }
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void d6BuildDependsOnPreparedRepair(boolean confirmed) {
        try (BuildFixture fixture = new BuildFixture(1, 7, 2, 7, 3, 3)) {
            fixture.start(true);
            Writer writer = fixture.writer().update(1, 1L).prepare();
            fixture.runSteps(3);
            if (confirmed) {
                writer.confirm();
                fixture.finishSuccessfully();
            } else {
                writer.failJournalWrite();
                fixture.finishWithDuplicate(7);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void d7ExistingDuplicateFailsBuildUnlessRepaired(boolean changedInTime) {
        try (BuildFixture fixture = new BuildFixture(1, 7, 2, 2, 3, 7)) {
            fixture.start(true);
            fixture.runSteps(2);
            if (changedInTime) {
                fixture.writer().update(3, 8L).prepare().confirm();
                fixture.finishSuccessfully();
            } else {
                fixture.step(DUPLICATE);
                fixture.finishWithDuplicate(7);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3})
    void d9AllowsMovingKeyBetweenRows(int steps) {
        for (boolean confirmed : new boolean[] {true, false}) {
            try (BuildFixture fixture = new BuildFixture(1, 1, 2, 2, 3, 3)) {
                fixture.start(true);
                fixture.runSteps(steps);
                Writer writer = fixture.writer()
                        .update(2, 20L)
                        .update(1, 2L)
                        .update(3, 1L)
                        .prepare();
                if (confirmed) {
                    writer.confirm();
                    fixture.finishSuccessfully();
                    fixture.assertRows(1, 2, 2, 20, 3, 1);
                } else {
                    writer.failJournalWrite();
                    fixture.finishSuccessfully();
                    fixture.assertRows(1, 1, 2, 2, 3, 3);
                }
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void d10AllowsRewritingRowWithSameKey(int steps) {
        try (BuildFixture fixture = new BuildFixture(1, 1, 2, 2)) {
            fixture.start(true);
            fixture.runSteps(steps);
            fixture.writer().update(1, 1L).prepare();
            fixture.writer().delete(2).insert(2, 2L).prepare();
            fixture.writer().update(2, 2L).prepare();
            fixture.finishSuccessfully();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3})
    void d11NullIsNeverADuplicate(int steps) {
        try (BuildFixture fixture = new BuildFixture()) {
            Writer load = fixture.writer();
            load.insert(1, null).insert(2, 2L).insert(3, null).prepare().confirm();
            fixture.start(true);
            fixture.runSteps(steps);
            fixture.writer().insert(0, null).update(2, null).prepare();
            Writer writer = fixture.writer().insert(9, null).prepare();
            writer.confirm();
            fixture.finishSuccessfully();
        }
    }

    @Test
    void d11AllowsSeveralNullsInOneStep() {
        try (BuildFixture fixture = new BuildFixture(JobOptions.DEFAULT)) {
            fixture.writer()
                    .insert(1, null)
                    .insert(2, 2L)
                    .insert(3, null)
                    .prepare()
                    .confirm();
            fixture.start(true);
            fixture.step(PREPARED);
            fixture.finishSuccessfully();
        }
    }
}
