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

    Row(long a, @Nullable Long b, long c) {
        this.a = a;
        this.b = b;
        this.c = c;
    }

    Object[] values() {
        return new Object[] {a, b, c, D};
    }

    @Override
    public String toString() {
        return "{" + a + ", " + b + (c == 0 ? "" : ", " + c) + "}";
    }
}
