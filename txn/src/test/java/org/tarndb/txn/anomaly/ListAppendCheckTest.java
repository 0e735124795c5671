package org.tarndb.txn.anomaly;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.txn.isolation.IsolationLevel;

/** Tests the anomaly checker with a minimal history for each anomaly. */
class ListAppendCheckTest {
    private static final int X = 1;
    private static final int Y = 2;

    private final List<HistoryTransaction> history = new ArrayList<>();

    private static Step append(int key, int value) {
        return new Step.Append(key, value);
    }

    private static Step read(int key, Integer... values) {
        return new Step.Read(key, Arrays.asList(values));
    }

    /** Adds a committed transaction that is concurrent with all others. */
    private void committed(Step... steps) {
        add(Outcome.COMMITTED, 0, 100, steps);
    }

    private void add(Outcome outcome, long began, long ended, Step... steps) {
        history.add(new HistoryTransaction(history.size() + 1, Arrays.asList(steps), outcome, began, ended));
    }

    private void assertFinds(Map<Integer, List<Integer>> lists, Anomaly... anomalies) {
        Findings findings = ListAppendCheck.check(history, lists);
        assertEquals(Set.of(anomalies), findings.anomalies(), findings::toString);
    }

    @Test
    void acceptsSerialHistory() {
        committed(read(X), append(X, 1), read(X, 1), append(Y, 2));
        committed(read(X, 1), append(X, 3), append(X, 4), read(X, 1, 3, 4));
        committed(read(Y, 2), read(X, 1, 3, 4), read(X, 1, 3, 4));
        assertFinds(Map.of(X, List.of(1, 3, 4), Y, List.of(2)));
    }

    @Test
    void detectsDirtyWrite() {
        committed(append(X, 1), append(Y, 2));
        committed(append(X, 3), append(Y, 4));
        assertFinds(Map.of(X, List.of(1, 3), Y, List.of(4, 2)), Anomaly.G0);
    }

    @Test
    void detectsInterleavedAppends() {
        committed(append(X, 1), append(X, 2));
        committed(append(X, 3));
        assertFinds(Map.of(X, List.of(1, 3, 2)), Anomaly.G0);
    }

    @Test
    void detectsAbortedRead() {
        add(Outcome.ROLLED_BACK, 0, 100, append(X, 1));
        committed(read(X, 1));
        assertFinds(Map.of(X, List.of()), Anomaly.G1A);
    }

    @Test
    void detectsAbortedReadByRolledBackReader() {
        add(Outcome.ROLLED_BACK, 0, 100, append(X, 1));
        add(Outcome.ROLLED_BACK, 0, 100, read(X, 1), append(X, 2));
        assertFinds(Map.of(X, List.of()), Anomaly.G1A);
    }

    @Test
    void detectsSurvivingRolledBackAppend() {
        add(Outcome.ROLLED_BACK, 0, 100, append(X, 1));
        assertFinds(Map.of(X, List.of(1)), Anomaly.G1A);
    }

    @Test
    void detectsIntermediateRead() {
        committed(append(X, 1), append(X, 2));
        committed(read(X, 1));
        assertTrue(ListAppendCheck.check(history, Map.of(X, List.of(1, 2)))
                .anomalies()
                .contains(Anomaly.G1B));
    }

    @Test
    void detectsCircularInformationFlow() {
        committed(append(X, 1), read(Y, 2));
        committed(append(Y, 2), read(X, 1));
        assertFinds(Map.of(X, List.of(1), Y, List.of(2)), Anomaly.G1C);
    }

    @Test
    void detectsCircularFlowThroughWriteDependency() {
        committed(append(X, 1), append(Y, 2));
        committed(append(X, 3), read(Y));
        committed(read(X, 1, 3), append(Y, 4));
        assertFinds(Map.of(X, List.of(1, 3), Y, List.of(4, 2)), Anomaly.G1C, Anomaly.G_SINGLE);
    }

    @Test
    void detectsReadSkew() {
        committed(append(X, 1), append(Y, 2));
        committed(read(X), read(Y, 2));
        assertFinds(Map.of(X, List.of(1), Y, List.of(2)), Anomaly.G_SINGLE);
    }

    @Test
    void detectsLostUpdate() {
        committed(read(X), append(X, 1));
        committed(read(X), append(X, 2));
        assertFinds(Map.of(X, List.of(1, 2)), Anomaly.G_SINGLE);
    }

    @Test
    void detectsNonRepeatableRead() {
        committed(append(X, 1));
        committed(read(X), read(X, 1));
        assertFinds(Map.of(X, List.of(1)), Anomaly.G_SINGLE);
    }

    /** Long fork: two observers see two writes in different orders. */
    @Test
    void detectsLongFork() {
        committed(append(X, 1));
        committed(append(Y, 2));
        committed(read(X, 1), read(Y));
        committed(read(X), read(Y, 2));
        assertFinds(Map.of(X, List.of(1), Y, List.of(2)), Anomaly.G_NONADJACENT);
    }

    @Test
    void detectsWriteSkew() {
        committed(read(X), append(Y, 1));
        committed(read(Y), append(X, 2));
        assertFinds(Map.of(X, List.of(2), Y, List.of(1)), Anomaly.G2_ITEM);
    }

    /** From Fekete, O'Neil and O'Neil, "A Read-Only Transaction Anomaly Under Snapshot Isolation" (2004). */
    @Test
    void detectsReadOnlyAnomaly() {
        committed(read(X), read(Y), append(X, 1));
        committed(read(Y), append(Y, 2));
        committed(read(X), read(Y, 2));
        assertFinds(Map.of(X, List.of(1), Y, List.of(2)), Anomaly.G2_ITEM);
    }

    @Test
    void detectsStaleRead() {
        add(Outcome.COMMITTED, 1, 2, append(X, 1));
        add(Outcome.COMMITTED, 3, 4, read(X));
        assertFinds(Map.of(X, List.of(1)), Anomaly.G_SINGLE);
    }

    @Test
    void detectsReadOfFutureWrite() {
        add(Outcome.COMMITTED, 1, 2, read(X, 1));
        add(Outcome.COMMITTED, 3, 4, append(X, 1));
        assertFinds(Map.of(X, List.of(1)), Anomaly.G1C);
    }

    @Test
    void detectsWritesOutOfRealTimeOrder() {
        add(Outcome.COMMITTED, 1, 2, append(X, 1));
        add(Outcome.COMMITTED, 3, 4, append(X, 2));
        assertFinds(Map.of(X, List.of(2, 1)), Anomaly.G0);
    }

    @Test
    void detectsMalformedLists() {
        committed(append(X, 1));
        assertFinds(Map.of(X, List.of()), Anomaly.LOST_APPEND);
        assertFinds(Map.of(X, List.of(1, 1)), Anomaly.DUPLICATE);
        assertFinds(Map.of(X, List.of(1, 9)), Anomaly.GARBAGE_READ);
        committed(append(X, 2));
        committed(read(X, 2, 1));
        assertFinds(Map.of(X, List.of(1, 2)), Anomaly.INCOMPATIBLE_ORDER);
    }

    @Test
    void detectsMissingOwnAppend() {
        committed(append(X, 1), read(X));
        assertFinds(Map.of(X, List.of(1)), Anomaly.INTERNAL);
    }

    @Test
    void infersUnknownOutcomeFromFinalLists() {
        add(Outcome.UNKNOWN, 0, 100, append(X, 1));
        add(Outcome.UNKNOWN, 0, 100, append(X, 2));
        committed(read(X, 2));
        assertFinds(Map.of(X, List.of(2)));
        assertFinds(Map.of(X, List.of(1)), Anomaly.G1A);
    }

    @Test
    void repeatableReadPermitsWriteSkew() {
        committed(read(X), append(Y, 1));
        committed(read(Y), append(X, 2));
        Findings writeSkew = ListAppendCheck.check(history, Map.of(X, List.of(2), Y, List.of(1)));
        writeSkew.assertOnly(Anomaly.permittedAt(IsolationLevel.REPEATABLE_READ), "");
        assertThrows(AssertionError.class, () -> writeSkew.assertOnly(Set.of(), ""));
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void acceptsRandomSerialHistories(long seed) {
        Random random = new Random(seed);
        Map<Integer, List<Integer>> lists = new TreeMap<>();
        int values = 0;
        for (int i = 0; i < 200; i++) {
            Map<Integer, List<Integer>> own = new TreeMap<>();
            List<Step> steps = new ArrayList<>();
            for (int j = random.nextInt(5); j >= 0; j--) {
                int key = random.nextInt(5);
                List<Integer> list = own.computeIfAbsent(key, k -> new ArrayList<>(lists.getOrDefault(k, List.of())));
                if (random.nextBoolean()) {
                    list.add(++values);
                    steps.add(append(key, values));
                }
                steps.add(new Step.Read(key, list));
            }
            boolean commits = random.nextInt(5) > 0;
            if (commits) {
                lists.putAll(own);
            }
            add(commits ? Outcome.COMMITTED : Outcome.ROLLED_BACK, 2L * i, 2L * i + 1, steps.toArray(new Step[0]));
        }
        assertFinds(lists);
    }
}
