package org.tarndb.txn.matrix;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.tarndb.txn.indexbuild.BuildPhase;

/**
 * Runs pairwise combinations of two writers and a build. Each {@link TwoWriterScenario} runs in its specified order and in seeded
 * random orders.
 */
class TwoWritersMatrixTest {
    private static final int PARTS = 8;
    private static final int DRAWN = 2 * ScheduleRunner.BUDGET;

    static IntStream parts() {
        return IntStream.range(0, PARTS);
    }

    @ParameterizedTest
    @MethodSource("parts")
    void pairwiseScenariosMatchModel(int part) {
        List<TwoWriterScenario> casts = TwoWriterScenario.allPairs();
        for (int i = part; i < casts.size(); i += PARTS) {
            TwoWriterScenario cast = casts.get(i);
            ScheduleRunner schedules = new ScheduleRunner("scenario " + i);
            play(schedules, cast, cast.schedule(), "");
            for (int seed = 0; seed < DRAWN; seed++) {
                List<List<Event>> scripts = List.of(
                        cast.first().events(),
                        cast.second().events(),
                        cast.build().events());
                play(schedules, cast, Interleaver.random(new Random(seed), scripts), " seed " + seed);
            }
        }
    }

    private static void play(ScheduleRunner schedules, TwoWriterScenario cast, List<Event> schedule, String name) {
        schedules.run(
                cast.setup(),
                schedule,
                name,
                scene -> {
                    cast.outcome1().begin(scene, "T1");
                    cast.outcome2().begin(scene, "T2");
                },
                scene -> checkEnd(scene, cast));
    }

    /** Checks that the build failed or was canceled only if the scenario allows it. */
    private static void checkEnd(Simulation scene, TwoWriterScenario cast) {
        BuildPhase end = scene.finalBuildPhase();
        boolean canFail = cast.unique();
        boolean canBeCanceled = cast.variant() != TwoWriterScenario.BuildVariant.FINISH
                && cast.variant() != TwoWriterScenario.BuildVariant.PAUSED;
        assertTrue(
                end == null
                        || end == BuildPhase.DONE
                        || (end == BuildPhase.FAILED && canFail)
                        || (end == BuildPhase.CANCELED && canBeCanceled),
                () -> "unexpected final phase: " + end);
    }
}
