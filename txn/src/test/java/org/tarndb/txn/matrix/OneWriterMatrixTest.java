package org.tarndb.txn.matrix;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.tarndb.storage.testkit.Sweep;
import org.tarndb.txn.job.JobPhase;

/**
 * Interleaves a build with one writer that creates no duplicates, for every kind of change and outcome. The
 * interleavings put the changed row before, inside and after the current step, and end the writer at every stage of the
 * build.
 */
class OneWriterMatrixTest {
    static Stream<Arguments> outcomes() {
        return Stream.of(WriterOutcome.values())
                .flatMap(outcome -> Stream.of(Arguments.of(outcome, true), Arguments.of(outcome, false)));
    }

    /** Returns the sampling interval for the default test budget. Longer scripts have more interleavings. */
    private static int stride(WriterOutcome outcome, boolean unique) {
        int stride = switch (outcome) {
            case SAVEPOINT_ROLLBACK, CONFLICT, STATEMENT_CANCELED -> 113;

            default -> 19;
        };
        return unique ? stride : 3 * stride;
    }

    @ParameterizedTest
    @MethodSource("outcomes")
    @Tag("both-tiers")
    void buildSucceedsInEveryInterleaving(WriterOutcome outcome, boolean unique) {
        for (Change change : Sweep.sample(List.of(Change.values()), 3)) {
            TableSetup setup = new TableSetup(Change.ROWS, KeyKind.PLAIN, unique, 2);
            Script writer = outcome.script("T", change, 4, 100L);
            Map<Long, Long> before = Change.expectedRows(Change.ROWS, List.of());
            Map<Long, Long> after = Change.expectedRows(Change.ROWS, change.ops(4, 100L));
            new ScheduleRunner(change + ", " + outcome + (unique ? ", unique" : ""))
                    .runInterleavings(
                            setup,
                            writer,
                            BuildScripts.FINISH,
                            stride(outcome, unique),
                            simulation -> outcome.begin(simulation, "T"),
                            simulation -> {
                                assertEquals(JobPhase.DONE, simulation.finalBuildPhase());
                                assertEquals(
                                        simulation.isConfirmed("T") ? after : before,
                                        simulation.rows(),
                                        "rows must match the writer's outcome");
                            });
        }
    }
}
