package org.tarndb.txn.anomaly;

import java.util.List;

/** An operation on one list. */
public sealed interface Step {
    int key();

    /** An append of a globally unique value. */
    record Append(int key, int value) implements Step {
        @Override
        public String toString() {
            return "append(" + key + ", " + value + ")";
        }
    }

    /** A read of the whole list. */
    record Read(int key, List<Integer> values) implements Step {
        public Read {
            values = List.copyOf(values);
        }

        @Override
        public String toString() {
            return "read(" + key + ") = " + values;
        }
    }
}
