package org.tarndb.txn.matrix;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.tarndb.txn.indexbuild.BuildPhase;

/**
 * Runs pairwise combinations of two writers and a build. Each {@link Cast} runs in its specified order and in seeded
 * random orders.
 */
class TwoWritersMatrixTest {
    private static final int PARTS = 8;
    private static final int DRAWN = 2 * Schedules.BUDGET;

    static IntStream parts() {
        return IntStream.range(0, PARTS);
    }

    @ParameterizedTest
    @MethodSource("parts")
    void pairwiseScenariosMatchModel(int part) {
        List<Cast> casts = Cast.allPairs();
        for (int i = part; i < casts.size(); i += PARTS) {
            Cast cast = casts.get(i);
            Schedules schedules = new Schedules("scenario " + i);
            play(schedules, cast, cast.schedule(), "");
            for (int seed = 0; seed < DRAWN; seed++) {
                List<List<Event>> scripts = List.of(
                        cast.first().events(),
                        cast.second().events(),
                        cast.build().events());
                play(schedules, cast, Orders.draw(new Random(seed), scripts), " seed " + seed);
            }
        }
    }

    private static void play(Schedules schedules, Cast cast, List<Event> schedule, String name) {
        schedules.play(
                cast.setting(),
                schedule,
                name,
                scene -> {
                    cast.fate1().begin(scene, "T1");
                    cast.fate2().begin(scene, "T2");
                },
                scene -> checkEnd(scene, cast));
    }

    /** Checks that the build failed or was canceled only if the scenario allows it. */
    private static void checkEnd(Scene scene, Cast cast) {
        BuildPhase end = scene.buildEnded();
        boolean canFail = cast.unique();
        boolean canBeCanceled = cast.buildFate() != Cast.BuildFate.FINISH && cast.buildFate() != Cast.BuildFate.PAUSED;
        assertTrue(
                end == null
                        || end == BuildPhase.DONE
                        || (end == BuildPhase.FAILED && canFail)
                        || (end == BuildPhase.CANCELED && canBeCanceled),
                () -> "unexpected final phase: " + end);
    }
}
