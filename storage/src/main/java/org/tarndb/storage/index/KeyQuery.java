package org.tarndb.storage.index;

import java.util.ArrayList;
import java.util.List;
import org.tarndb.storage.tree.KeyRange;

/**
 * A condition on the keys that an {@link OperatorClass} derives from a value. Create queries with the static methods,
 * which simplify them. There is no negation: use {@link #ALL} instead. Immutable.
 */
public sealed interface KeyQuery {

    /** Matches every value, even one without keys. A scan for it reads the whole table. */
    KeyQuery ALL = new AtLeast(0, List.of());

    /** Matches no value. */
    KeyQuery NONE = new AtLeast(1, List.of());

    /** Matches the values that have a key. */
    @SuppressWarnings("ArrayRecordComponent")
    record Key(byte[] bytes) implements KeyQuery {}

    /** Matches the values that have a key in a range. */
    record Range(KeyRange range) implements KeyQuery {}

    /** Matches the values that match {@code count} or more of the operands. */
    record AtLeast(int count, List<KeyQuery> operands) implements KeyQuery {}

    /** Matches the same values as {@code query}. See {@link #exact}. */
    record Exact(KeyQuery query) implements KeyQuery {}

    static KeyQuery key(byte[] bytes) {
        return new Key(bytes);
    }

    static KeyQuery prefix(byte[] prefix) {
        return new Range(KeyRange.prefix(prefix));
    }

    static KeyQuery range(KeyRange range) {
        return new Range(range);
    }

    static KeyQuery and(List<KeyQuery> operands) {
        return atLeast(operands.size(), operands);
    }

    static KeyQuery or(List<KeyQuery> operands) {
        return atLeast(1, operands);
    }

    /** Returns a query for the values that match {@code count} or more operands. A repeated operand counts again. */
    static KeyQuery atLeast(int count, List<KeyQuery> operands) {
        int required = count;
        List<KeyQuery> open = new ArrayList<>();
        for (KeyQuery operand : operands) {
            KeyQuery plain = operand instanceof Exact exact ? exact.query() : operand;
            if (plain.equals(ALL)) {
                required--;
            } else if (!plain.equals(NONE)) {
                open.add(plain);
            }
        }
        if (required <= 0 || required > open.size()) {
            return required <= 0 ? ALL : NONE;
        }
        return open.size() == 1 ? open.get(0) : new AtLeast(required, List.copyOf(open));
    }

    /**
     * Declares that the operator is true for every value that this query matches, so that a scan need not evaluate it.
     * Only the outermost query of a result can be exact.
     */
    default KeyQuery exact() {
        return this instanceof Exact ? this : new Exact(this);
    }
}
