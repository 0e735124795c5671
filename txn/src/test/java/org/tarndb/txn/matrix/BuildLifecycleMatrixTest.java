package org.tarndb.txn.matrix;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.tarndb.txn.indexbuild.BuildPhase;

/**
 * Cancels or pauses a build, or drops its table or index, after each build event and interleaved with one writer. The
 * writer must not be affected.
 */
class BuildLifecycleMatrixTest {
    private static final List<WriterOutcome> FATES =
            List.of(WriterOutcome.CONFIRMED, WriterOutcome.LOG_ERROR, WriterOutcome.LIMBO_TIMEOUT);
    private static final List<Change> CHANGES = List.of(Change.INSERT, Change.UPDATE_OF_KEY, Change.MANY_ROWS);

    static Stream<Arguments> moments() {
        return FATES.stream().flatMap(fate -> Stream.of(2, 3, 4, 5, 6, 7).map(moment -> Arguments.of(fate, moment)));
    }

    @ParameterizedTest
    @MethodSource("moments")
    void cancellationDoesNotAffectWriter(WriterOutcome fate, int moment) {
        for (Change change : CHANGES) {
            new ScheduleRunner("canceled after " + moment + ", " + change + ", " + fate)
                    .runInterleavings(
                            new TableSetup(Change.ROWS, KeyKind.PLAIN, true, 2),
                            fate.script("T", change, 4, 100L),
                            BuildScripts.interrupted(moment, Event.CANCEL),
                            fate == WriterOutcome.LIMBO_TIMEOUT ? 174 : 42,
                            scene -> fate.begin(scene, "T"),
                            scene -> checkWriter(scene, fate, change));
        }
    }

    @ParameterizedTest
    @MethodSource("moments")
    void pausedIndexIsMaintained(WriterOutcome fate, int moment) {
        for (Change change : CHANGES) {
            new ScheduleRunner("paused after " + moment + ", " + change + ", " + fate)
                    .runInterleavings(
                            new TableSetup(Change.ROWS, KeyKind.PLAIN, moment % 2 == 0, 2),
                            fate.script("T", change, 4, 100L),
                            BuildScripts.interrupted(moment, Event.PAUSE, Event.RUN, Event.RESUME),
                            fate == WriterOutcome.LIMBO_TIMEOUT ? 484 : 222,
                            scene -> fate.begin(scene, "T"),
                            scene -> {
                                checkWriter(scene, fate, change);
                                assertEquals(BuildPhase.DONE, scene.finalBuildPhase());
                            });
        }
    }

    /** The drop is prepared only after the in-progress writer has prepared or rolled back. */
    @ParameterizedTest
    @MethodSource("moments")
    void droppingTableNeverFailsBuild(WriterOutcome fate, int moment) {
        for (Change change : CHANGES) {
            for (Event dropOutcome : new Event[] {Event.DROP_LOGGED, Event.DROP_REJECTED}) {
                new ScheduleRunner("table dropped after " + moment + ", " + dropOutcome + ", " + change + ", " + fate)
                        .runInterleavings(
                                new TableSetup(Change.ROWS, KeyKind.PLAIN, true, 2),
                                fate.script("T", change, 4, 100L),
                                BuildScripts.interrupted(moment, Event.DROP_TABLE, dropOutcome),
                                fate == WriterOutcome.LIMBO_TIMEOUT ? 318 : 78,
                                scene -> fate.begin(scene, "T"),
                                scene -> {
                                    BuildPhase end = scene.finalBuildPhase();
                                    assertTrue(end == null || end == BuildPhase.DONE || end == BuildPhase.CANCELED);
                                });
            }
        }
    }

    @ParameterizedTest
    @MethodSource("moments")
    void droppingPublicIndexDoesNotAffectWriter(WriterOutcome fate, int moment) {
        for (Change change : CHANGES) {
            Script build = BuildScripts.FINISH.then(
                    new Script("B", List.of(Event.ALL_LOGGED, Event.DROP_INDEX, Event.DROP_LOGGED)));
            new ScheduleRunner("index dropped, " + change + ", " + fate + ", part " + moment)
                    .runInterleavings(
                            new TableSetup(Change.ROWS, KeyKind.PLAIN, moment % 2 == 0, 2),
                            fate.script("T", change, 4, 100L),
                            build,
                            fate == WriterOutcome.LIMBO_TIMEOUT ? 4 * (241 + moment) : 6 * (53 + moment),
                            scene -> fate.begin(scene, "T"),
                            scene -> {
                                checkWriter(scene, fate, change);
                                assertEquals(BuildPhase.DONE, scene.finalBuildPhase());
                            });
        }
    }

    private static void checkWriter(Simulation scene, WriterOutcome fate, Change change) {
        assertEquals(
                Change.expectedRows(Change.ROWS, scene.isConfirmed("T") ? change.ops(4, 100L) : List.of()),
                scene.rows(),
                "the writer is unaffected");
    }
}
