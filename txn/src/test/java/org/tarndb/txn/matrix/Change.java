package org.tarndb.txn.matrix;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The kinds of change that a writer can make. */
enum Change {
    INSERT {
        @Override
        List<Op> ops(long row, @Nullable Long key) {
            return List.of(new Op.Insert(row + 1, key));
        }
    },
    UPDATE_OF_KEY {
        @Override
        List<Op> ops(long row, @Nullable Long key) {
            return List.of(new Op.Update(row, key));
        }
    },
    UPDATE_OF_OTHER_COLUMN {
        @Override
        List<Op> ops(long row, @Nullable Long key) {
            return List.of(new Op.Touch(row));
        }
    },
    DELETE {
        @Override
        List<Op> ops(long row, @Nullable Long key) {
            return List.of(new Op.Delete(row));
        }
    },
    DELETE_AND_INSERT {
        @Override
        List<Op> ops(long row, @Nullable Long key) {
            return List.of(new Op.Delete(row), new Op.Insert(row, key));
        }
    },
    INCREASE_PRIMARY_KEY {
        @Override
        List<Op> ops(long row, @Nullable Long key) {
            return List.of(new Op.Move(row, row + 3));
        }
    },
    DECREASE_PRIMARY_KEY {
        @Override
        List<Op> ops(long row, @Nullable Long key) {
            return List.of(new Op.Move(row, row - 1));
        }
    },
    /** Gives the row a new index key and then assigns its old key to another row. */
    TRANSFER_KEY {
        @Override
        List<Op> ops(long row, @Nullable Long key) {
            return List.of(new Op.Update(row, key), new Op.Update(row == 8 ? 2 : row + 2, 10 * row));
        }
    },
    /** Changes every row, so that both sides of the build cursor are affected. */
    MANY_ROWS {
        @Override
        List<Op> ops(long row, @Nullable Long key) {
            List<Op> ops = new ArrayList<>();
            for (long a = 2; a <= 8; a += 2) {
                ops.add(a == row ? new Op.Update(a, key) : a == 6 ? new Op.Delete(a) : new Op.Touch(a));
            }
            ops.add(new Op.Insert(row + 1, 7L));
            return ops;
        }
    };

    /** The initial rows as alternating values of columns A and B. */
    static final List<Long> ROWS = List.of(2L, 20L, 4L, 40L, 6L, 60L, 8L, 80L);

    /**
     * Returns the row operations of this change.
     *
     * @param row a primary key from {@link #ROWS}
     * @param key the new value of the indexed column B, if the change sets one
     */
    abstract List<Op> ops(long row, @Nullable Long key);

    /** Appends this change to a script. Reinserting a deleted row takes a separate statement. */
    Script.Builder appendTo(Script.Builder writer, long row, @Nullable Long key) {
        List<Op> ops = ops(row, key);
        if (this == DELETE_AND_INSERT) {
            return writer.statements(ops);
        }
        return writer.statement(ops.toArray(new Op[0]));
    }

    /**
     * Applies {@code ops} and returns the expected map from column A to column B.
     *
     * @param pairs the initial rows as alternating values of A and B; a negative B stands for NULL
     */
    static Map<Long, @Nullable Long> expectedRows(List<Long> pairs, List<Op> ops) {
        Map<Long, @Nullable Long> rows = new TreeMap<>();
        for (int i = 0; i < pairs.size(); i += 2) {
            rows.put(pairs.get(i), pairs.get(i + 1) < 0 ? null : pairs.get(i + 1));
        }
        for (Op op : ops) {
            if (op instanceof Op.Insert insert) {
                rows.put(insert.a(), insert.b());
            } else if (op instanceof Op.Update update) {
                rows.put(update.a(), update.b());
            } else if (op instanceof Op.Delete delete) {
                rows.remove(delete.a());
            } else if (op instanceof Op.Move move) {
                rows.put(move.to(), rows.remove(move.a()));
            }
        }
        return rows;
    }
}
