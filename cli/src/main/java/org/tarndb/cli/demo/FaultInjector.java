package org.tarndb.cli.demo;

import java.util.SplittableRandom;
import org.tarndb.cli.workload.Faults;
import org.tarndb.cli.workload.WorkloadOptions;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/**
 * The policy that selects the journal syncs to fail: either a fixed count or a random fraction. Half of a fixed count,
 * rounded up, is reserved for syncs that include an index build step; the rest fail every third sync. Thread-safe.
 */
final class FaultInjector implements Faults {
    private final int count;
    private final double fraction;
    private final SplittableRandom random = new SplittableRandom(1);
    private boolean enabled;
    private int syncs;
    private int stepFailuresLeft;
    private int otherFailuresLeft;
    private Counts counts = Counts.NONE;

    FaultInjector(int count, double fraction) {
        this.count = count;
        this.fraction = fraction;
    }

    @Override
    public synchronized void enable() {
        enabled = true;
        syncs = 0;
        otherFailuresLeft = count / 2;
        stepFailuresLeft = count - otherFailuresLeft;
        counts = Counts.NONE;
    }

    @Override
    public synchronized Counts disable() {
        enabled = false;
        return counts;
    }

    synchronized Counts counts() {
        return counts;
    }

    /** Decides whether the current sync fails, and counts the failure if so. */
    synchronized boolean shouldFail(boolean includesBuildStep) {
        if (!enabled) {
            return false;
        }
        syncs++;
        if (includesBuildStep && stepFailuresLeft > 0) {
            stepFailuresLeft--;
        } else if (syncs % 3 == 1 && otherFailuresLeft > 0) {
            otherFailuresLeft--;
        } else if (random.nextDouble() >= fraction) {
            return false;
        }
        counts = new Counts(counts.total() + 1, counts.onBuildSteps() + (includesBuildStep ? 1 : 0));
        return true;
    }

    /** A converter that accepts a count such as {@code 5} or a fraction such as {@code 5%}. */
    static final class Converter implements ITypeConverter<FaultInjector> {
        @Override
        public FaultInjector convert(String text) {
            if (text.matches("\\d{1,9}")) {
                return new FaultInjector(Integer.parseInt(text), 0);
            }
            double fraction = new WorkloadOptions.FractionConverter().convert(text);
            if (fraction > 0.5) {
                throw new TypeConversionException("the fraction must not exceed 50%");
            }
            return new FaultInjector(0, fraction);
        }
    }
}
