package org.tarndb.txn.matrix;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.tarndb.storage.testkit.Sweep;
import org.tarndb.txn.job.JobPhase;

/**
 * Interleaves a unique index build with one writer that creates or removes a duplicate key. The prefixes D1 to D11
 * refer to the duplicate cases in {@code docs/internals/online-jobs.md}. {@link TwoWritersMatrixTest} covers the
 * cases that need two writers.
 */
class DuplicateMatrixTest {
    private static final List<Long> WITH_DUPLICATE = List.of(2L, 20L, 4L, 70L, 6L, 60L, 8L, 70L);
    private static final List<Long> WITH_NULLS = List.of(2L, -1L, 4L, 40L, 6L, -1L, 8L, 80L);

    private enum DuplicateCase {
        D1_D2_DUPLICATES_EARLIER_ROW(Change.ROWS, new Op.Insert(5, 20L)),
        D1_D2_DUPLICATES_LATER_ROW(Change.ROWS, new Op.Insert(3, 80L)),
        D1_D2_UPDATE_TO_THE_KEY_OF_ANOTHER_ROW(Change.ROWS, new Op.Update(4, 60L)),
        D7_ONE_OF_TWO_ROWS_IS_CHANGED(WITH_DUPLICATE, new Op.Update(8, 80L)),
        D7_ONE_OF_TWO_ROWS_IS_DELETED(WITH_DUPLICATE, new Op.Delete(4)),
        D7_ONE_OF_TWO_ROWS_KEEPS_ITS_KEY(WITH_DUPLICATE, new Op.Touch(4)),
        D7_ANOTHER_ROW_IS_CHANGED(WITH_DUPLICATE, new Op.Update(6, 61L)),
        D9_SWAP_KEYS(Change.ROWS, new Op.Update(4, 80L), new Op.Update(8, 40L)),
        D9_KEY_FREED_AND_TAKEN(Change.ROWS, new Op.Delete(8), new Op.Update(2, 80L)),
        D10_SAME_KEY_AGAIN(Change.ROWS, new Op.Update(4, 40L)),
        D10_PRIMARY_KEY_CHANGED(Change.ROWS, new Op.Move(4, 5)),
        D11_MULTIPLE_NULLS(WITH_NULLS, new Op.Update(4, null), new Op.Insert(7, null)),
        D11_NULL_BECOMES_A_KEY(WITH_NULLS, new Op.Update(6, 100L), new Op.Update(2, 90L)),
        TWO_NEW_ROWS_WITH_ONE_KEY(Change.ROWS, new Op.Insert(3, 100L), new Op.Insert(7, 100L));

        final List<Long> rows;
        final List<Op> ops;

        DuplicateCase(List<Long> rows, Op... ops) {
            this.rows = rows;
            this.ops = List.of(ops);
        }
    }

    private static final List<WriterOutcome> OUTCOMES =
            List.of(WriterOutcome.CONFIRMED, WriterOutcome.JOURNAL_ERROR, WriterOutcome.ROLLBACK);

    static List<Arguments> cases() {
        List<Arguments> cases = Stream.of(DuplicateCase.values())
                .flatMap(testCase -> OUTCOMES.stream().map(outcome -> Arguments.of(testCase, outcome)))
                .toList();
        return Sweep.sample(cases, 4);
    }

    private static int stride(WriterOutcome outcome) {
        return outcome == WriterOutcome.ROLLBACK ? 58 : 26;
    }

    @ParameterizedTest
    @MethodSource("cases")
    @Tag("both-tiers")
    void failsBuildOnlyOnConfirmedDuplicate(DuplicateCase testCase, WriterOutcome outcome) {
        Script writer = outcome.complete(Script.builder("T").statement(testCase.ops.toArray(new Op[0])));
        for (long stepRows : new long[] {1, 2}) {
            new ScheduleRunner(testCase + ", " + outcome + ", steps of " + stepRows)
                    .runInterleavings(
                            new TableSetup(testCase.rows, KeyKind.PLAIN, true, stepRows),
                            writer,
                            stepRows == 1 ? BuildScripts.FINISH : BuildScripts.finishWithHints(),
                            stride(outcome),
                            simulation -> outcome.begin(simulation, "T"),
                            simulation -> checkEnd(simulation, testCase));
        }
    }

    /** Checks that the writer was atomic and that the build's outcome matches the presence of duplicates. */
    private static void checkEnd(Simulation simulation, DuplicateCase testCase) {
        Map<Long, @Nullable Long> rows = simulation.rows();
        assertEquals(Change.expectedRows(testCase.rows, simulation.isConfirmed("T") ? testCase.ops : List.of()), rows);
        List<Long> keys = new ArrayList<>(new TreeMap<>(rows).values());
        keys.removeIf(key -> key == null);
        boolean duplicate = keys.stream().distinct().count() < keys.size();
        JobPhase end = simulation.finalBuildPhase();
        assertTrue(end == JobPhase.DONE || end == JobPhase.FAILED, () -> "unexpected final phase: " + end);
        if (testCase.name().startsWith("D7")) {
            assertTrue(
                    end == JobPhase.FAILED || !duplicate, "the build may succeed only if the duplicate was repaired");
        } else {
            assertEquals(
                    duplicate,
                    end == JobPhase.FAILED,
                    () -> "the build must fail exactly when there is a duplicate: " + rows);
        }
    }
}
