package org.tarndb.storage.testkit;

import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/**
 * The size of a test that repeats over many seeds or fault positions. The first tier runs a sample and the second runs
 * more, so a test that takes a sample must be tagged "both-tiers", or "slow" if even its sample is long.
 */
public final class Sweep {
    /** A multiplier for the number of seeds. The nightly profile sets it to 100. */
    public static final int BUDGET = Integer.getInteger("tarn.test.budget", 1);

    private static final boolean FULL = ExternalPrograms.ENABLED || BUDGET > 1;

    private Sweep() {}

    /** Returns the number of seeds or rounds to run. The second tier runs a third of {@code full}. */
    public static int count(int sample, int full) {
        return BUDGET > 1 ? full * BUDGET : FULL ? Math.max(sample, (full + 2) / 3) : sample;
    }

    /** Returns the distance between the cases to run: {@code sample} in the first tier, and otherwise 1. */
    public static int stride(int sample) {
        return FULL ? 1 : sample;
    }

    /** Returns the distance between the cases of a sweep that only the nightly profile runs in full. */
    public static int nightlyStride(int sample) {
        return BUDGET > 1 ? 1 : sample;
    }

    /** Returns the cases at the multiples of {@code stride(sample)}. */
    public static <T> List<T> sample(List<T> cases, int sample) {
        return every(cases, stride(sample));
    }

    /** Returns the cases at the multiples of {@code nightlyStride(sample)}. */
    public static <T> List<T> nightlySample(List<T> cases, int sample) {
        return every(cases, nightlyStride(sample));
    }

    private static <T> List<T> every(List<T> cases, int stride) {
        return IntStream.iterate(0, i -> i < cases.size(), i -> i + stride)
                .mapToObj(cases::get)
                .toList();
    }

    /** Returns {@code -Dtarn.test.seed}. Its default is fixed, unless the budget is raised. */
    public static long seed() {
        return Long.getLong("tarn.test.seed", BUDGET > 1 ? new Random().nextLong() : 1);
    }
}
