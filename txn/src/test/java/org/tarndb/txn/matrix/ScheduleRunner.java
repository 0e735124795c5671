package org.tarndb.txn.matrix;

import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.tarndb.storage.testkit.Sweep;
import org.tarndb.txn.TestStorage;

/**
 * A runner for a group of named schedules. Use {@code -Dtarn.test.schedule=REGEX} to select schedules by name, and
 * {@code -Dtarn.test.budget=2} or higher to run all interleavings on every engine instead of a sample.
 */
final class ScheduleRunner {
    private static final Pattern NAME_FILTER = Pattern.compile(System.getProperty("tarn.test.schedule", ""));

    private static final List<Event> MAINTENANCE =
            List.of(Event.DUMP, Event.DUMP, Event.COMPACT, Event.DUMP, Event.COMPACT);

    private final String group;
    private int sampleOffset;

    ScheduleRunner(String group) {
        this.group = group;
    }

    /** Runs the interleavings of a writer and a build, or every {@code stride}-th one with the default budget. */
    void runInterleavings(
            TableSetup setup,
            Script writer,
            Script build,
            int stride,
            Consumer<Simulation> beginWriters,
            Consumer<Simulation> finalCheck) {
        int[] index = {0};
        Interleaver.forEach(writer.events(), build.events(), schedule -> {
            if (Sweep.BUDGET > 1 || (index[0] + sampleOffset) % stride == 0) {
                run(setup, schedule, " #" + index[0], beginWriters, finalCheck);
            }
            index[0]++;
        });
        sampleOffset++;
    }

    /** Runs one schedule unless the name filter excludes it. */
    void run(
            TableSetup setup,
            List<Event> schedule,
            String name,
            Consumer<Simulation> beginWriters,
            Consumer<Simulation> finalCheck) {
        String fullName = group + name;
        if (!NAME_FILTER.matcher(fullName).find()) {
            return;
        }

        int seed = fullName.hashCode();
        for (TestStorage storage :
                Sweep.BUDGET > 1 ? List.of(TestStorage.values()) : List.of(TestStorage.forSeed(seed))) {
            List<Event> events = storage == TestStorage.MEMORY
                    ? schedule
                    : Interleaver.random(new Random(seed), List.of(schedule, MAINTENANCE));
            run(setup, storage, events, fullName, beginWriters, finalCheck);
        }
    }

    private static void run(
            TableSetup setup,
            TestStorage storage,
            List<Event> schedule,
            String fullName,
            Consumer<Simulation> beginWriters,
            Consumer<Simulation> finalCheck) {
        try (Simulation simulation = new Simulation(setup, storage)) {
            beginWriters.accept(simulation);
            simulation.play(schedule);
            simulation.finish();
            finalCheck.accept(simulation);
        } catch (AssertionError | RuntimeException e) {
            throw new AssertionError(
                    storage + ", replay with -Dtarn.test.schedule='" + Pattern.quote(fullName) + "$': "
                            + e.getMessage(),
                    e);
        }
    }
}
