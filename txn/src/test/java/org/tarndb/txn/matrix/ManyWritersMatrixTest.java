package org.tarndb.txn.matrix;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.storage.testkit.Sweep;

/** Runs three writers and a build with seeded random rows, changes, outcomes and interleavings. */
class ManyWritersMatrixTest {
    private static final int PARTS = 8;
    private static final int SEEDS = 20 * Sweep.BUDGET;
    private static final List<@Nullable Long> KEYS = Arrays.asList(20L, 40L, 60L, 80L, 100L, 200L, null);

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 5, 6, 7})
    void randomSchedulesMatchModel(int part) {
        for (int i = 0; i < SEEDS; i++) {
            play(part + (long) PARTS * i);
        }
    }

    /** Covers rule S6: a writer waits behind another one for a row that is deleted. */
    @ParameterizedTest
    @ValueSource(longs = {176, 182, 332, 347, 405})
    void deletedRowDoesNotStayLocked(long seed) {
        play(seed);
    }

    /** T2 follows the row to key 5, so T3 can reuse key 2 but must wait for the row. */
    @Test
    void movedRowIsLockedOnlyUnderNewKey() {
        List<Event> schedule = Stream.of(
                        Script.builder("T1").statement(new Op.Move(2, 5)),
                        Script.builder("T2").statement(new Op.Touch(2)),
                        Script.builder("T1").prepare(),
                        Script.builder("T3").statement(new Op.Insert(2, 100L)).statement(new Op.Touch(5)))
                .flatMap(script -> script.build().events().stream())
                .toList();
        new ScheduleRunner("moved row")
                .run(
                        new TableSetup(Change.ROWS, KeyKind.PLAIN, false, 1),
                        schedule,
                        "",
                        simulation -> List.of("T1", "T2", "T3").forEach(name -> simulation.begin(name, false)),
                        simulation -> {});
    }

    @Test
    void buildWaitsOnlyForCommitOfDuplicate() {
        play(231);
    }

    /** Covers a key to which cases D4 and D8 both apply. */
    @Test
    void writerSearchesWrittenKeysBeforeHints() {
        play(3079);
    }

    private static void play(long seed) {
        Random random = new Random(seed);
        List<WriterOutcome> outcomes = new ArrayList<>();
        List<List<Event>> scripts = new ArrayList<>();
        for (int i = 1; i <= 3; i++) {
            WriterOutcome outcome = pick(random, WriterOutcome.values());
            outcomes.add(outcome);
            scripts.add(writer(random, "T" + i, outcome).events());
        }
        scripts.add(build(random).events());
        TableSetup setup = new TableSetup(
                rows(random), pick(random, KeyKind.values()), random.nextInt(4) > 0, 1 + random.nextInt(3));
        new ScheduleRunner("seed " + seed)
                .run(
                        setup,
                        Interleaver.random(random, scripts),
                        "",
                        simulation -> {
                            for (int i = 0; i < outcomes.size(); i++) {
                                outcomes.get(i).begin(simulation, "T" + (i + 1));
                            }
                        },
                        simulation -> {});
    }

    /** Returns a script with one or two random changes and the given outcome. */
    private static Script writer(Random random, String name, WriterOutcome outcome) {
        Script.Builder builder = Script.builder(name);
        if (outcome == WriterOutcome.CONFLICT) {
            builder.snapshot();
        }
        change(random, builder);
        if (outcome == WriterOutcome.SAVEPOINT_ROLLBACK) {
            builder.savepoint();
            change(random, builder);
        } else if (random.nextInt(3) == 0) {
            change(random, builder);
        }
        return outcome.complete(builder);
    }

    private static void change(Random random, Script.Builder builder) {
        pick(random, Change.values())
                .appendTo(builder, 2 + 2 * random.nextInt(4), KEYS.get(random.nextInt(KEYS.size())));
    }

    private static Script build(Random random) {
        Script script = random.nextInt(3) == 0
                ? BuildScripts.finishWithHints()
                : BuildScripts.interrupted(
                        2 + random.nextInt(6), pick(random, new Event[] {Event.CANCEL, Event.RUN, Event.RUN}));
        return script.then(new Script("B", List.of(Event.BUILD_LOGGED, Event.DROP_INDEX, Event.DROP_LOGGED)));
    }

    /** Returns four to eight rows, occasionally with a duplicate or null key. */
    private static List<Long> rows(Random random) {
        List<Long> rows = new ArrayList<>();
        int count = 4 + random.nextInt(5);
        for (long a = 1; a <= count; a++) {
            rows.add(a);
            rows.add(random.nextInt(12) == 0 ? -1L : random.nextInt(14) == 0 ? 60L : 10 * a);
        }
        return rows;
    }

    private static <T> T pick(Random random, T[] values) {
        return values[random.nextInt(values.length)];
    }
}
