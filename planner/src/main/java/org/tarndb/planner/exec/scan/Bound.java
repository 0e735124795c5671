package org.tarndb.planner.exec.scan;

import org.jspecify.annotations.Nullable;

/**
 * One end of an interval of key values.
 *
 * <p>The factory methods convert a value to the type of the key part so that the bound selects the same rows as the SQL
 * comparison. For an INTEGER key, {@code i > 5.5} becomes {@code i >= 6}, {@code i < 3000000000} is unbounded, and
 * {@code i = 5.5} matches nothing.
 *
 * @param value the value in the internal representation of the key part's type; null unless the kind is LIMITED
 */
record Bound(Kind kind, @Nullable Object value, boolean inclusive) {
    static final Bound OPEN = new Bound(Kind.OPEN, null, true);
    static final Bound EMPTY = new Bound(Kind.EMPTY, null, true);

    enum Kind {
        LIMITED,
        /** Every value satisfies the bound. */
        OPEN,
        /** No value satisfies the bound. */
        EMPTY
    }

    static Bound at(Object value, boolean inclusive) {
        return new Bound(Kind.LIMITED, value, inclusive);
    }
}
