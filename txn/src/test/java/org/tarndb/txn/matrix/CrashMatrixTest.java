package org.tarndb.txn.matrix;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.tarndb.storage.testkit.Sweep;
import org.tarndb.txn.job.JobPhase;
import org.tarndb.txn.matrix.CrashSimulation.BuildStage;
import org.tarndb.txn.matrix.CrashSimulation.WriterStage;

/**
 * Simulates a power failure at every combination of build stage and writer stage. After recovery, confirmed changes
 * must be present, changes that were only prepared must be absent, and the build must resume and finish.
 */
class CrashMatrixTest {
    static Stream<Arguments> stages() {
        return Stream.of(WriterStage.values())
                .flatMap(writer -> Stream.of(BuildStage.values()).map(build -> Arguments.of(writer, build)));
    }

    @ParameterizedTest
    @MethodSource("stages")
    void recoversAndResumesBuild(WriterStage writer, BuildStage build) {
        int number = writer.ordinal() + build.ordinal();
        for (Change change : Change.values()) {
            for (boolean writerFirst : new boolean[] {true, false}) {
                for (boolean duplicate : new boolean[] {true, false}) {
                    if (isSampled(number++) && writer.isReachable(writerFirst, build)) {
                        run(writer, build, change, writerFirst, duplicate ? 60L : 100L);
                    }
                }
            }
        }
    }

    /** Selects every ninth case unless {@code tarn.test.budget} is raised. */
    private static boolean isSampled(int number) {
        return Sweep.BUDGET > 1 || number % 9 == 0;
    }

    private static void run(WriterStage writer, BuildStage build, Change change, boolean writerFirst, long key) {
        String name = change + " " + writer + (writerFirst ? " before " : " after ") + build + ", key " + key;
        Map<Long, @Nullable Long> before = Change.expectedRows(Change.ROWS, List.of());
        Map<Long, @Nullable Long> after = Change.expectedRows(Change.ROWS, change.ops(4, key));
        try (CrashSimulation simulation = new CrashSimulation(name.hashCode())) {
            if (writerFirst) {
                simulation.build(BuildStage.REGISTERED.compareTo(build) < 0 ? BuildStage.REGISTERED : build);
                simulation.write(writer, change.ops(4, key));
                simulation.build(build);
            } else {
                simulation.build(build);
                simulation.write(writer, change.ops(4, key));
            }
            boolean rejected = simulation.isRejected();
            simulation.crashAndOpen(writerFirst);
            Map<Long, @Nullable Long> found = simulation.rows();
            switch (rejected ? WriterStage.IN_PROGRESS : writer) {
                case CONFIRMED -> assertEquals(after, found);
                case RECORD_BEING_WRITTEN -> assertTrue(found.equals(before) || found.equals(after), found::toString);
                default -> assertEquals(before, found);
            }
            JobPhase end = simulation.finish();
            if (build != BuildStage.NOT_STARTED) {
                boolean isDuplicate = found.values().stream().distinct().count() < found.size();
                assertEquals(isDuplicate ? JobPhase.FAILED : JobPhase.DONE, end);
            }
        } catch (AssertionError | RuntimeException e) {
            throw new AssertionError(name + ": " + e.getMessage(), e);
        }
    }
}
