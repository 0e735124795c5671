package org.tarndb.txn.matrix;

import org.jspecify.annotations.Nullable;

/**
 * A row of table T, with primary key A, indexed column B, payload C and constant D. Rows are compared by identity:
 * every write creates a new object, as it does in the engine.
 */
final class Row {
    static final long D = 1;

    final long a;
    final @Nullable Long b;
    final long c;
    /** Shared by all versions of a row, but not by a later row that reuses its primary key. */
    private final Object updateChain;

    Row(long a, @Nullable Long b, long c) {
        this(a, b, c, new Object());
    }

    private Row(long a, @Nullable Long b, long c, Object updateChain) {
        this.a = a;
        this.b = b;
        this.c = c;
        this.updateChain = updateChain;
    }

    /** Returns the next version of this row. */
    Row update(long newA, @Nullable Long newB, long newC) {
        return new Row(newA, newB, newC, updateChain);
    }

    boolean isVersionOf(Row other) {
        return updateChain == other.updateChain;
    }

    Object[] values() {
        return new Object[] {a, b, c, D};
    }

    @Override
    public String toString() {
        return "{" + a + ", " + b + (c == 0 ? "" : ", " + c) + "}";
    }
}
