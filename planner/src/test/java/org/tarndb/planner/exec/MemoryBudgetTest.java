package org.tarndb.planner.exec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.tarndb.planner.exec.aggregate.AggregateCall;
import org.tarndb.planner.exec.sort.Sort;
import org.tarndb.planner.exec.sort.SortKey;
import org.tarndb.planner.exec.sort.TopN;
import org.tarndb.planner.exec.window.Window;
import org.tarndb.planner.exec.window.WindowCall;
import org.tarndb.planner.exec.window.WindowFrame;
import org.tarndb.planner.expr.Literal;
import org.tarndb.planner.function.AggregateFunction;
import org.tarndb.planner.function.WindowFunction;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;

/** Tests that operators charge their memory to the query's budget. */
class MemoryBudgetTest {
    private static final long KIB = 1 << 10;
    private static final List<SortKey> BY_FIRST = List.of(new SortKey(0, false, true));

    private static TestRows numbers(int count) {
        List<@Nullable Object[]> rows = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            rows.add(new @Nullable Object[] {(long) (i * 7919 % count)});
        }
        return TestRows.of(List.of(SqlType.BIGINT), rows);
    }

    /** Returns rows with descending keys and 1000-character strings. */
    private static TestRows texts(int count, String filler) {
        List<@Nullable Object[]> rows = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            rows.add(new @Nullable Object[] {(long) -i, filler.repeat(1000)});
        }
        return TestRows.of(List.of(SqlType.BIGINT, SqlType.VARCHAR), rows);
    }

    private static List<List<@Nullable Object>> run(Plan plan, long memoryBytes) {
        ExecutionContext context = PlanRunner.context(memoryBytes);
        return PlanRunner.run(plan, context);
    }

    private static void assertFails(Plan plan, long memoryBytes) {
        ExecutionContext context = PlanRunner.context(memoryBytes);
        TarnException e = assertThrows(TarnException.class, () -> PlanRunner.run(plan, context));
        assertEquals(0, context.memory().usedBytes());
        assertEquals(ErrorCode.OUT_OF_MEMORY, e.code());
        assertFalse(String.valueOf(e.getMessage()).contains("limit of the query"), e.getMessage());
    }

    /** Each row needs 8 bytes for its value and 16 bytes of working memory. */
    @Test
    void sortChargesWorkingMemory() {
        TestRows rows = numbers(100 << 10);
        Plan sort = new Sort(rows, BY_FIRST);
        assertFails(sort, 23 * 100 * KIB);
        assertEquals(100 << 10, run(sort, 25 * 100 * KIB).size());
    }

    @Test
    void nonLatin1TextCostsTwoBytesPerCharacter() {
        Plan latin = new Sort(texts(1000, "\u00e4"), BY_FIRST);
        Plan cyrillic = new Sort(texts(1000, "\u0416"), BY_FIRST);
        assertEquals(1000, run(latin, 1500 * KIB).size());
        assertFails(cyrillic, 1500 * KIB);
        assertEquals(1000, run(cyrillic, 2500 * KIB).size());
    }

    /** The input is in reverse order, so every row enters the heap. */
    @Test
    void topNChargesOnlyRetainedRows() {
        Plan smallLimit = topN(texts(5000, "x"), 100);
        Plan largeLimit = topN(texts(5000, "x"), 4000);
        assertEquals(100, run(smallLimit, 300 * KIB).size());
        assertFails(largeLimit, 300 * KIB);
        assertFails(largeLimit, 3900 * KIB);
        assertEquals(4000, run(largeLimit, 5000 * KIB).size());
        assertFails(topN(texts(1, "x"), 100_000), 300 * KIB);
    }

    /** The inner node reserves its heap when it opens, and releases it only if it is closed. */
    @Test
    void topNClosesInputIfItCannotOpen() {
        assertFails(topN(topN(numbers(10), 5), 100_000), 300 * KIB);
    }

    @Test
    void windowReleasesOnlyWhatItReserved() {
        WindowCall rank =
                new WindowCall(WindowFunction.RANK, List.of(), null, WindowFrame.DEFAULT, false, SqlType.BIGINT);
        assertFails(new Window(numbers(1024), List.of(), BY_FIRST, List.of(rank)), 10 * KIB);
    }

    @Test
    void windowChargesRunningArrays() {
        AggregateCall collect = AggregateCall.of(AggregateFunction.ARRAY_AGG, SqlType.array(SqlType.BIGINT), 0);
        WindowCall call = new WindowCall(
                WindowFunction.AGGREGATE, List.of(0), collect, WindowFrame.DEFAULT, false, collect.type());
        assertFails(new Window(numbers(1024), List.of(), BY_FIRST, List.of(call)), 300 * KIB);
        assertEquals(
                1024,
                run(new Window(numbers(1024), List.of(), List.of(), List.of(call)), 300 * KIB)
                        .size());
    }

    private static Plan topN(Plan input, long rows) {
        return TopN.of(input, BY_FIRST, null, new Literal(SqlType.BIGINT, rows), false, rows);
    }

    @Test
    void decimalSizeGrowsWithPrecision() {
        BigDecimal wide = new BigDecimal(BigInteger.TEN.pow(999));
        assertTrue(SqlType.NUMERIC.heapBytes(wide) >= 999 * Math.log(10) / Math.log(2) / 8);
        assertTrue(SqlType.NUMERIC.heapBytes(wide) > SqlType.NUMERIC.heapBytes(BigDecimal.ONE));
    }
}
