package org.tarndb.planner.optimizer;

/** The cost model. One unit is the cost of reading one row in a sequential scan. */
final class Cost {
    /** The cost of descending a B+tree from the root to a leaf. */
    static final double SEEK = 4;
    /**
     * The cost of fetching the row for an index entry. It is less than a seek because rows are often close together.
     */
    static final double FETCH = 3;
    /** The cost of reopening the inner plan of a correlated join for one outer row. */
    static final double REOPEN = 30;
    /** The cost of evaluating expressions for one row. */
    static final double EVALUATE = 0.2;

    /** The cost of decoding a value and testing it with an operator that an inverted index supports. */
    static final double MATCH = 6;

    static final double HASH_INSERT = 2;
    static final double HASH_PROBE = 1;
    /** The cost of testing one pair of rows in a nested loop join. */
    static final double PAIR = 0.15;
    /** The cost of one comparison in a sort. */
    static final double COMPARE = 0.3;

    private static final double CACHED_ROWS = 16_000;
    private static final double MAX_RANDOM_ACCESS = 5;

    /** The number of rows after which an operator has reached its speed for full batches. */
    static final double WARM_UP_ROWS = 2 * CACHED_ROWS;

    /** The relative cost of each further row in a scan of columnar blocks. */
    private static final double COLUMNAR = 0.25;

    /** The relative cost of each further row that is projected or probes a hash table. */
    private static final double BATCHED = 0.4;

    private Cost() {}

    /** Returns the cost of scanning rows in columnar blocks. */
    static double columnar(double rows) {
        return Math.min(rows, WARM_UP_ROWS + (rows - WARM_UP_ROWS) * COLUMNAR);
    }

    /** Returns the number of rows to charge for in a projection or in the probe of a hash table. */
    static double batched(double rows) {
        return Math.min(rows, WARM_UP_ROWS + (rows - WARM_UP_ROWS) * BATCHED);
    }

    static double sort(double rows) {
        return COMPARE * rows * log2(rows) + rows;
    }

    /** Returns the cost of the best sort for a consumer that reads only some of the rows. */
    static double sort(double rows, double needed) {
        return needed < rows ? topN(rows, needed) : sort(rows);
    }

    /** Returns the factor by which cache misses raise the cost of a seek or a fetch in a large table. */
    static double randomAccess(double tableRows) {
        return tableRows <= 2 * CACHED_ROWS ? 1 : Math.min(MAX_RANDOM_ACCESS, log2(tableRows / CACHED_ROWS));
    }

    /** Returns the cost of a top-N sort, in which most rows need only one comparison with the top of the heap. */
    static double topN(double rows, double limit) {
        return COMPARE * (rows + limit * log2(limit) * log2(Math.max(1, rows / Math.max(1, limit))));
    }

    private static double log2(double rows) {
        return Math.log(Math.max(2, rows)) / Math.log(2);
    }
}
