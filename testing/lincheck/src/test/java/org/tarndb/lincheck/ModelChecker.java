package org.tarndb.lincheck;

import java.util.concurrent.TimeUnit;
import org.jetbrains.lincheck.datastructures.ModelCheckingOptions;
import org.tarndb.storage.testkit.Sweep;

/** Lincheck's model checker. It generates the same scenarios and schedules in every run. */
public final class ModelChecker {
    private ModelChecker() {}

    /**
     * Checks that the operations of a test class are linearizable.
     *
     * @param model the sequential specification
     * @param scenarios the number of scenarios, which the nightly profile multiplies and other runs halve
     */
    public static void check(Class<?> test, Class<?> model, int threads, int scenarios) {
        new ModelCheckingOptions()
                .threads(threads)
                .actorsPerThread(2)
                .iterations(Sweep.count((scenarios + 1) / 2, scenarios))
                .invocationsPerIteration(200)
                // The default can expire on a busy machine while Lincheck instruments classes.
                .invocationTimeout$lincheck(TimeUnit.MINUTES.toMillis(4))
                .sequentialSpecification(model)
                .check(test);
    }
}
