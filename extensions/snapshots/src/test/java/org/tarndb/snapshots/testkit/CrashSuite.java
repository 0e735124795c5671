package org.tarndb.snapshots.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.tarndb.snapshots.manifest.ManifestNaming;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/**
 * Injects a crash, failure or lost response at each store call of a writer, then runs other readers and writers. Each
 * commit must appear completely and at most once.
 */
public abstract class CrashSuite extends ProtocolSuite {
    private enum Fault {
        CRASH_BEFORE,
        CRASH_AFTER,
        FAILURE,
        LOST_RESPONSE
    }

    private enum FollowUp {
        READER,
        WRITER,
        BOTH,
        CRASHING_READER
    }

    @ParameterizedTest
    @MethodSource("configurations")
    void tableStaysConsistentAfterFaultAtAnyCall(StorePair stores, ManifestNaming naming) throws Exception {
        withFixture(stores, naming, fixture -> {
            List<String> history = new ArrayList<>();
            fixture.process("creator").append("first");
            history.add("first");
            for (Fault fault : Fault.values()) {
                int call = 0;
                while (runOnce(fixture, history, fault, call, FollowUp.values()[call % 4])) {
                    call++;
                }
                assertTrue(call > 12, fault + ": " + call + " calls");
            }
        });
    }

    /** Runs one scenario and returns whether the writer reached the faulty call. */
    private static boolean runOnce(
            ProtocolFixture fixture, List<String> history, Fault fault, int call, FollowUp followUp) throws Exception {
        String id = fault + "-" + call;
        TestProcess victim = fixture.process("victim");
        plan(victim.faults(), fault, call);
        Boolean published = publish(victim, id);
        boolean faultReached = victim.faults().calls().size() > call;
        if (followUp == FollowUp.CRASHING_READER) {
            crashReaders(fixture);
        }
        if (followUp == FollowUp.READER || followUp == FollowUp.BOTH) {
            fixture.process("reader").ids();
        }
        List<String> expected = expected(fixture, history, id, published);
        if (followUp != FollowUp.READER) {
            fixture.process("writer").append("after " + id);
            expected.add("after " + id);
        }
        TestProcess reader = fixture.process("last reader");
        assertEquals(expected, reader.ids(), id);
        assertEquals(expected.size(), reader.latest(), "no gaps");
        for (int version = history.size(); version <= expected.size(); version++) {
            assertEquals(expected.subList(0, version), fixture.finalIds(version), id);
            assertEquals(
                    fixture.naming().finalPath(version),
                    fixture.row(version).orElseThrow().path(),
                    id);
        }
        history.clear();
        history.addAll(expected);
        return faultReached;
    }

    /** Returns the expected history. If the outcome is unknown, a fresh reader determines it. */
    private static List<String> expected(
            ProtocolFixture fixture, List<String> history, String id, @Nullable Boolean published) {
        List<String> extended = new ArrayList<>(history);
        extended.add(id);
        boolean committed = published != null
                ? published
                : fixture.process("observer").ids().equals(extended);
        return committed ? extended : new ArrayList<>(history);
    }

    /** Returns whether the commit succeeded, or null if the outcome is unknown. */
    private static @Nullable Boolean publish(TestProcess victim, String id) {
        try {
            victim.append(id);
            return true;
        } catch (SimulatedCrash e) {
            return null;
        } catch (TarnException e) {
            return e.code() == ErrorCode.PUBLICATION_OUTCOME_UNKNOWN ? null : Boolean.FALSE;
        }
    }

    private static void crashReaders(ProtocolFixture fixture) {
        for (int call = 0; ; call++) {
            TestProcess reader = fixture.process("crashing reader");
            reader.faults().crashAt(call, call % 2 == 0);
            try {
                reader.latest();
                return;
            } catch (SimulatedCrash e) {
                // Expected. The next reader crashes one call later.
            }
        }
    }

    private static void plan(ScriptedFaults faults, Fault fault, int call) {
        switch (fault) {
            case CRASH_BEFORE -> faults.crashAt(call, false);
            case CRASH_AFTER -> faults.crashAt(call, true);
            case FAILURE -> faults.failAt(call);
            case LOST_RESPONSE -> faults.loseResponseAt(call);
        }
    }
}
