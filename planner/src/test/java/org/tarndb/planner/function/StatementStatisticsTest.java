package org.tarndb.planner.function;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.planner.function.StatementStatistics.Counters;
import org.tarndb.planner.function.StatementStatistics.Entry;
import org.tarndb.planner.function.StatementStatistics.Key;
import org.tarndb.planner.function.StatementStatistics.Row;

class StatementStatisticsTest {
    private final StatementStatistics statistics = new StatementStatistics(Instant.EPOCH);

    private Entry add(long id, String text) {
        return statistics.add(new Key(1, 1, id), text, Instant.EPOCH);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 8000})
    void evictsRareStatementsToStayWithinLimits(int length) {
        String text = "x".repeat(length);
        Counters frequent = add(0, text).countersOf(1);
        frequent.add(100, 0, 0);
        for (int id = 1; id < 8000; id++) {
            add(id, text).countersOf(id).add(1, 1, 0);
            frequent.add(1, 1, 0);
        }
        List<Row> rows = statistics.rows();
        assertTrue(rows.size() <= StatementStatistics.MAX_ENTRIES);
        assertTrue((long) rows.size() * length <= StatementStatistics.MAX_CHARS);
        assertTrue(statistics.evictions() > 0);
        assertTrue(frequent.isCurrent(1));
    }

    @Test
    void combinesSessionsAndBatches() {
        Entry entry = add(0, "");
        entry.countersOf(1).add(3, 2, 3_000_000);
        entry.countersOf(2).add(1, 7, 5_000_000);
        Row row = statistics.rows().get(0);
        assertEquals(List.of(4L, 9L), List.of(row.calls(), row.rows()));
        assertEquals(List.of(1.0, 5.0, 8.0), List.of(row.min(), row.max(), row.total()));
        assertEquals(Math.sqrt(3), row.deviation(), 1e-9);
    }
}
