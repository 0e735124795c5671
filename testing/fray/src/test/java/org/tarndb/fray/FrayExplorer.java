package org.tarndb.fray;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Random;
import kotlin.Unit;
import org.pastalab.fray.core.TestRunner;
import org.pastalab.fray.core.command.Configuration;
import org.pastalab.fray.core.command.ExecutionInfo;
import org.pastalab.fray.core.command.LambdaExecutor;
import org.pastalab.fray.core.command.NetworkDelegateType;
import org.pastalab.fray.core.command.SystemTimeDelegateType;
import org.pastalab.fray.core.observers.TimelineCoverageType;
import org.pastalab.fray.core.randomness.ControlledRandom;
import org.pastalab.fray.core.randomness.RandomnessProvider;
import org.pastalab.fray.core.scheduler.POSScheduler;
import org.tarndb.storage.testkit.Interleavings;
import org.tarndb.storage.testkit.Sweep;

/**
 * Runs a scenario under Fray with partial order sampling (Yuan, Yang and Gu, "Partial Order Aware Concurrency
 * Sampling", CAV 2018). On a deadlock or exception, Fray saves the schedule in {@code fray.workDir}.
 */
public final class FrayExplorer implements Interleavings.Explorer {
    private static final int SCHEDULES = Sweep.count(100, 200);
    /** No limit, so that the same schedules run on every machine. */
    private static final int MAX_SECONDS = Integer.MAX_VALUE;
    /** The amount by which each read advances the simulated clock. A timed park may return at any time. */
    private static final long CLOCK_TICK_NANOS = 100_000;

    @Override
    public void explore(Runnable scenario) {
        long seed = Sweep.seed();
        Throwable failure = new TestRunner(configuration(scenario, new Random(seed))).run();
        if (failure != null) {
            throw new AssertionError("seed " + seed + ": " + failure, failure);
        }
    }

    private static Configuration configuration(Runnable scenario, Random seeds) {
        RandomnessProvider randomness =
                () -> new ControlledRandom(new ArrayList<>(), new ArrayList<>(), new Random(seeds.nextLong()));
        LambdaExecutor executor = new LambdaExecutor(() -> {
            scenario.run();
            return Unit.INSTANCE;
        });
        boolean ignoreUnhandledExceptions = false;
        boolean interleaveMemoryOps = true;
        boolean fullSchedule = false;
        boolean exploreMode = false;
        boolean noExitWhenBugFound = true;
        boolean isReplay = false;
        boolean noFray = false;
        boolean dummyRun = false;
        boolean ignoreTimedBlock = false;
        boolean sleepAsYield = true;
        boolean resetClassLoader = false;
        boolean redirectStdout = false;
        boolean abortThreadsAfterMainExit = false;
        boolean resolveRacingOperations = false;
        return new Configuration(
                new ExecutionInfo(executor, ignoreUnhandledExceptions, interleaveMemoryOps, -1),
                Path.of(System.getProperty("fray.workDir", "target/fray/report")),
                SCHEDULES,
                MAX_SECONDS,
                new POSScheduler(randomness.getRandomness()),
                randomness,
                fullSchedule,
                exploreMode,
                noExitWhenBugFound,
                isReplay,
                noFray,
                dummyRun,
                NetworkDelegateType.NONE,
                SystemTimeDelegateType.MOCK,
                CLOCK_TICK_NANOS,
                ignoreTimedBlock,
                sleepAsYield,
                resetClassLoader,
                redirectStdout,
                abortThreadsAfterMainExit,
                resolveRacingOperations,
                TimelineCoverageType.NONE);
    }
}
