package org.tarndb.planner.function;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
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
        Entry frequent = add(0, text);
        frequent.count(100, 0);
        for (int id = 1; id < 8000; id++) {
            add(id, text).count(1, 1);
            frequent.count(1, 1);
        }
        List<Row> rows = statistics.rows();
        assertTrue(rows.size() <= StatementStatistics.MAX_ENTRIES);
        assertTrue((long) rows.size() * length <= StatementStatistics.MAX_CHARS);
        assertTrue(statistics.evictions() > 0);
        assertFalse(frequent.isRemoved());
    }

    @Test
    void weighsTimes() {
        Entry entry = add(0, "");
        entry.count(4, 0);
        entry.time(1e6, 3);
        entry.time(5e6, 1);
        Row row = statistics.rows().get(0);
        assertEquals(List.of(1.0, 5.0, 2.0), List.of(row.min(), row.max(), row.mean()));
        assertEquals(Math.sqrt(3), row.deviation(), 1e-9);
    }
}
