package org.tarndb.txn.matrix;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.tarndb.storage.testkit.Sweep;
import org.tarndb.txn.job.JobPhase;

/**
 * Runs pairwise combinations of two writers and a build. Each {@link TwoWriterScenario} runs in its specified order
 * and in seeded random orders.
 */
class TwoWritersMatrixTest {
    private static final int PARTS = 8;
    private static final int RANDOM_ORDERS = Sweep.count(0, 2);

    static IntStream parts() {
        return IntStream.range(0, PARTS);
    }

    @ParameterizedTest
    @MethodSource("parts")
    @Tag("both-tiers")
    void pairwiseScenariosMatchModel(int part) {
        List<TwoWriterScenario> scenarios = TwoWriterScenario.allPairs();
        for (int i = part; i < scenarios.size(); i += PARTS) {
            TwoWriterScenario scenario = scenarios.get(i);
            ScheduleRunner runner = new ScheduleRunner("scenario " + i);
            play(runner, scenario, scenario.schedule(), "");
            for (int seed = 0; seed < RANDOM_ORDERS; seed++) {
                List<List<Event>> scripts = List.of(
                        scenario.first().events(),
                        scenario.second().events(),
                        scenario.build().events());
                play(runner, scenario, Interleaver.random(new Random(seed), scripts), " seed " + seed);
            }
        }
    }

    private static void play(ScheduleRunner runner, TwoWriterScenario scenario, List<Event> schedule, String name) {
        runner.run(
                scenario.setup(),
                schedule,
                name,
                simulation -> {
                    scenario.outcome1().begin(simulation, "T1");
                    scenario.outcome2().begin(simulation, "T2");
                },
                simulation -> checkEnd(simulation, scenario));
    }

    /** Checks that the build failed or was canceled only if the scenario allows it. */
    private static void checkEnd(Simulation simulation, TwoWriterScenario scenario) {
        JobPhase end = simulation.finalBuildPhase();
        boolean canFail = scenario.unique();
        boolean canBeCanceled = scenario.variant() != TwoWriterScenario.BuildVariant.FINISH
                && scenario.variant() != TwoWriterScenario.BuildVariant.PAUSED;
        assertTrue(
                end == null
                        || end == JobPhase.DONE
                        || (end == JobPhase.FAILED && canFail)
                        || (end == JobPhase.CANCELED && canBeCanceled),
                () -> "unexpected final phase: " + end);
    }
}
