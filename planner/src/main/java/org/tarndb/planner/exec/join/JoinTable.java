package org.tarndb.planner.exec.join;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.exec.BatchBuilder;
import org.tarndb.planner.exec.BatchCursor;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.KeyTable;
import org.tarndb.planner.exec.RuntimeFilter;
import org.tarndb.planner.expr.ColumnRef;
import org.tarndb.planner.expr.CompiledExpr;
import org.tarndb.planner.expr.ExprCompiler;
import org.tarndb.planner.function.ComparisonType;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.planner.vector.LongVector;
import org.tarndb.storage.type.SqlType;
import org.tarndb.txn.memory.Reservation;

/** As many right rows of a join as fit in memory, indexed by key. Without keys, every row is a candidate for every left row. */
final class JoinTable {
    static final int NONE = -1;

    private static final int INITIAL_ROWS = 16;
    private static final int LINK_BYTES = 4 * Integer.BYTES;

    /** The size of a {@link JoinIndex} and a {@link KeyBitmap} for each row. */
    private static final int INDEX_BYTES = 48;

    private final List<CompiledExpr> leftKeys = new ArrayList<>();
    private final List<CompiledExpr> rightKeys = new ArrayList<>();
    private final boolean[] nullsMatch;

    /** Whether the right keys must be converted, which may double the size of the rows. */
    private final boolean convertsKeys;

    /** The right columns of the key if they are compared as longs, and otherwise null. */
    private final int @Nullable [] longColumns;

    private @Nullable JoinIndex index;
    private final ExecutionContext context;
    private final Reservation memory;
    private final BatchBuilder rows;

    /** The keys of a table that {@link #loadBatch} fills. */
    private final KeyTable keys;

    /** The first row for each key number. */
    private int[] heads = new int[INITIAL_ROWS];
    /** For each row, the next row with the same key, or NONE. */
    private int[] links = new int[INITIAL_ROWS];

    /** The last row for each key number. Candidates keep their order, on which some catalog queries of tools rely. */
    private int[] tails = new int[INITIAL_ROWS];

    JoinTable(JoinSpec join, ExecutionContext context) {
        this(join, join.rightTypes(), context);
    }

    /** Creates a table whose stored rows differ from the right rows of the join, which then only hold the keys. */
    JoinTable(JoinSpec join, List<SqlType> rowTypes, ExecutionContext context) {
        this.context = context;
        this.memory = context.memory().newReservation();
        this.rows = new BatchBuilder(rowTypes);
        this.keys = new KeyTable(Lists.map(join.keys(), key -> join.type(key).target()), memory);
        this.nullsMatch = new boolean[join.keys().size()];
        boolean converts = false;
        for (HashJoin.Key key : join.keys()) {
            converts |= !join.type(key).acceptsUnchanged(join.rightTypes().get(key.right()));
            nullsMatch[leftKeys.size()] = key.nullsMatch();
            leftKeys.add(compileKey(key.left(), join.leftTypes(), join.type(key)));
            rightKeys.add(compileKey(key.right(), join.rightTypes(), join.type(key)));
        }
        this.convertsKeys = converts;
        int[] columns = new int[nullsMatch.length];
        Arrays.setAll(columns, i -> join.keys().get(i).right());
        this.longColumns = Lists.allMatch(join.keys(), join::comparesRightLongs) ? columns : null;
    }

    private static CompiledExpr compileKey(int column, List<SqlType> types, ComparisonType type) {
        return ExprCompiler.compileForComparison(new ColumnRef(column, types.get(column), true), type);
    }
    /** Replaces the contents with the next rows of the right input, until it ends or memory is exhausted. */
    void load(BatchCursor right) {
        clear();
        while (!memory.isExhausted() && right.hasRow()) {
            context.cancellation().throwIfCancelled();
            right.copyTo(rows, memory.stepBytes());
            memory.resize(rows.bytes() * (convertsKeys ? 2 : 1)
                    + (long) rows.size() * (rightKeys.isEmpty() ? 1 : INDEX_BYTES));
        }
        if (!rightKeys.isEmpty()) {
            Batch all = rows.view();
            index = new JoinIndex(all.withColumns(rightKeys(all)), nullsMatch, longColumns != null, keys, context);
            links = index.links;
        }
    }

    /**
     * Adds the rest of the current batch, or as much as fits, to a table that is not filled by {@link #load}.
     *
     * @param key the keys of the batch
     * @return whether there is memory for more
     */
    boolean loadBatch(BatchCursor right, ColumnVector[] key) {
        context.cancellation().throwIfCancelled();
        Batch batch = right.batch();
        int last = batch.position(batch.size() - 1);
        int position;
        do {
            position = right.position();
            add(batch, key, position);
            right.advance();
        } while (position < last && !memory.isExhausted());
        return !memory.isExhausted();
    }

    private void add(Batch batch, ColumnVector[] key, int position) {
        int row = rows.size();
        long before = rows.bytes();
        rows.add(batch.columns(), position);
        memory.add(rows.bytes() - before + LINK_BYTES);
        if (key.length == 0 || isUnmatchable(key, position)) {
            return;
        }
        if (row >= links.length) {
            links = Arrays.copyOf(links, 2 * row);
            heads = Arrays.copyOf(heads, 2 * row);
            tails = Arrays.copyOf(tails, 2 * row);
        }
        int known = keys.size();
        int number = keys.add(key, position);
        if (number == known) {
            heads[number] = row;
        } else {
            links[tails[number]] = row;
        }
        links[row] = NONE;
        tails[number] = row;
    }

    Batch rows() {
        return rows.view();
    }

    int size() {
        return rows.size();
    }

    ColumnVector[] leftKeys(Batch left, ExecutionContext reader) {
        return CompiledExpr.evaluateAll(leftKeys, left, reader);
    }

    ColumnVector[] rightKeys(Batch right) {
        return CompiledExpr.evaluateAll(rightKeys, right, context);
    }
    /** Returns whether a key has a NULL that equals nothing. */
    boolean isUnmatchable(ColumnVector[] key, int position) {
        return isUnmatchable(key, position, nullsMatch);
    }

    static boolean isUnmatchable(ColumnVector[] key, int position, boolean[] nullsMatch) {
        for (int i = 0; i < key.length; i++) {
            if (key[i].isNull(position) && !nullsMatch[i]) {
                return true;
            }
        }
        return false;
    }

    int hash(ColumnVector[] key, int position) {
        return keys.hash(key, position);
    }

    /** Returns a filter for the left values of a key part that may be in the loaded table, or null. Thread-safe. */
    @Nullable
    RuntimeFilter keyFilter(int part) {
        if (longColumns != null) {
            return new KeyBitmap((LongVector) rows.columns()[longColumns[part]], rows.size());
        }
        JoinIndex loaded = index;
        return loaded == null || nullsMatch.length > 1
                ? null
                : (left, column) -> {
                    ColumnVector[] key = {column};
                    return left.filter(position -> loaded.find(key, position) != NONE);
                };
    }

    /** Returns whether it is known that no two rows have the same key. */
    boolean isUnique() {
        return index != null && index.isUnique();
    }

    /** Returns the first candidate of the loaded table for each selected position of a left batch. Thread-safe. */
    int[] firstRows(Batch left, ExecutionContext reader) {
        ColumnVector[] key = leftKeys(left, reader);
        int[] firstRows = new int[left.positions()];
        if (index != null) {
            index.find(key, left, firstRows);
        } else {
            Arrays.fill(firstRows, next(NONE));
        }
        return firstRows;
    }

    /** Returns the first candidate for a left key in a table that {@link #loadBatch} fills, or {@link #NONE}. */
    int first(ColumnVector[] key, int position) {
        if (key.length == 0) {
            return next(NONE);
        }
        int number = keys.find(key, position);
        return number == KeyTable.ABSENT ? NONE : heads[number];
    }
    /** Returns the candidate that follows a row, or {@link #NONE}. */
    int next(int row) {
        if (nullsMatch.length == 0) {
            return row + 1 < rows.size() ? row + 1 : NONE;
        }
        return links[row];
    }

    void clear() {
        rows.clear();
        keys.clear();
        index = null;
        heads = new int[INITIAL_ROWS];
        links = new int[INITIAL_ROWS];
        tails = new int[INITIAL_ROWS];
        memory.release();
    }
}
