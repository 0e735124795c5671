package org.tarndb.txn.matrix;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.tarndb.txn.job.JobPhase;

/**
 * Cancels or pauses a build, or drops its table or index, after each build event and interleaved with one writer. The
 * writer must not be affected.
 */
class BuildLifecycleMatrixTest {
    private static final List<WriterOutcome> OUTCOMES = List.of(WriterOutcome.CONFIRMED, WriterOutcome.JOURNAL_ERROR);
    private static final List<Change> CHANGES = List.of(Change.INSERT, Change.UPDATE_OF_KEY, Change.MANY_ROWS);

    static Stream<Arguments> stages() {
        return OUTCOMES.stream()
                .flatMap(outcome -> Stream.of(2, 3, 4, 5, 6, 7).map(stage -> Arguments.of(outcome, stage)));
    }

    @ParameterizedTest
    @MethodSource("stages")
    void cancellationDoesNotAffectWriter(WriterOutcome outcome, int stage) {
        for (Change change : CHANGES) {
            new ScheduleRunner("canceled after " + stage + ", " + change + ", " + outcome)
                    .runInterleavings(
                            new TableSetup(Change.ROWS, KeyKind.PLAIN, true, 2),
                            outcome.script("T", change, 4, 100L),
                            BuildScripts.interrupted(stage, Event.CANCEL),
                            42,
                            simulation -> outcome.begin(simulation, "T"),
                            simulation -> checkWriter(simulation, outcome, change));
        }
    }

    @ParameterizedTest
    @MethodSource("stages")
    void pausedIndexIsMaintained(WriterOutcome outcome, int stage) {
        for (Change change : CHANGES) {
            new ScheduleRunner("paused after " + stage + ", " + change + ", " + outcome)
                    .runInterleavings(
                            new TableSetup(Change.ROWS, KeyKind.PLAIN, stage % 2 == 0, 2),
                            outcome.script("T", change, 4, 100L),
                            BuildScripts.interrupted(stage, Event.PAUSE, Event.RUN, Event.RESUME),
                            222,
                            simulation -> outcome.begin(simulation, "T"),
                            simulation -> {
                                checkWriter(simulation, outcome, change);
                                assertEquals(JobPhase.DONE, simulation.finalBuildPhase());
                            });
        }
    }

    /** The drop is prepared only after the in-progress writer has prepared or rolled back. */
    @ParameterizedTest
    @MethodSource("stages")
    void droppingTableNeverFailsBuild(WriterOutcome outcome, int stage) {
        for (Change change : CHANGES) {
            for (Event dropOutcome : new Event[] {Event.DROP_LOGGED, Event.DROP_REJECTED}) {
                new ScheduleRunner("table dropped after " + stage + ", " + dropOutcome + ", " + change + ", " + outcome)
                        .runInterleavings(
                                new TableSetup(Change.ROWS, KeyKind.PLAIN, true, 2),
                                outcome.script("T", change, 4, 100L),
                                BuildScripts.interrupted(stage, Event.DROP_TABLE, dropOutcome),
                                78,
                                simulation -> outcome.begin(simulation, "T"),
                                simulation -> {
                                    JobPhase end = simulation.finalBuildPhase();
                                    assertTrue(end == null || end == JobPhase.DONE || end == JobPhase.CANCELED);
                                });
            }
        }
    }

    @ParameterizedTest
    @MethodSource("stages")
    void droppingActiveIndexDoesNotAffectWriter(WriterOutcome outcome, int stage) {
        for (Change change : CHANGES) {
            Script build = BuildScripts.FINISH.then(
                    new Script("B", List.of(Event.ALL_LOGGED, Event.DROP_INDEX, Event.DROP_LOGGED)));
            new ScheduleRunner("index dropped, " + change + ", " + outcome + ", part " + stage)
                    .runInterleavings(
                            new TableSetup(Change.ROWS, KeyKind.PLAIN, stage % 2 == 0, 2),
                            outcome.script("T", change, 4, 100L),
                            build,
                            6 * (53 + stage),
                            simulation -> outcome.begin(simulation, "T"),
                            simulation -> {
                                checkWriter(simulation, outcome, change);
                                assertEquals(JobPhase.DONE, simulation.finalBuildPhase());
                            });
        }
    }

    private static void checkWriter(Simulation simulation, WriterOutcome outcome, Change change) {
        assertEquals(
                Change.expectedRows(Change.ROWS, simulation.isConfirmed("T") ? change.ops(4, 100L) : List.of()),
                simulation.rows(),
                "the writer is unaffected");
    }
}
