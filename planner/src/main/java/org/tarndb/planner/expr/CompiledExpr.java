package org.tarndb.planner.expr;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.function.EvaluationContext;
import org.tarndb.planner.function.FunctionDefinition;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.BooleanVector;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.planner.vector.ObjectVector;
import org.tarndb.storage.catalog.Volatility;
import org.tarndb.storage.type.Casts;
import org.tarndb.storage.type.Json;
import org.tarndb.storage.type.Representation;
import org.tarndb.storage.type.ResultSize;

/** An expression compiled for evaluation over batches. Immutable and thread-safe. */
public abstract class CompiledExpr {
    static final Batch ONE_ROW = Batch.of(new ColumnVector[0], 1);
    private static final Object[] NO_COLUMNS = {};

    private final Expr source;
    // Computed on first use. A race only repeats the computation.
    private @Nullable Boolean largeValues;
    private @Nullable Boolean canFail;
    private @Nullable List<Integer> inputColumns;
    private @Nullable List<ColumnRef> references;
    private @Nullable Sensitivity sensitivity;

    /** When the order in which rows are evaluated can be observed. */
    private enum Sensitivity {
        NEVER,
        IF_SEEDED,
        ALWAYS
    }

    CompiledExpr(Expr source) {
        this.source = source;
        if (source instanceof ColumnRef) { // Avoids three traversals for each column of a wide projection.
            largeValues = Boolean.FALSE;
            sensitivity = Sensitivity.NEVER;
        }
    }

    /** Returns the expression that was compiled. */
    public final Expr source() {
        return source;
    }

    /**
     * Evaluates the expression for the selected rows. Values at unselected positions of the result are undefined.
     *
     * @return a vector that the caller must not modify, because it may belong to the input
     * @throws org.tarndb.storage.error.TarnException if evaluation fails. If several rows fail, any one of the errors
     *     is thrown.
     */
    public abstract ColumnVector evaluate(Batch input, EvaluationContext context);

    /**
     * Finds the rows for which this condition is TRUE.
     *
     * @param selection receives the matching positions; its length must be at least {@code input.positions()}
     * @return the number of matching rows
     */
    public int select(Batch input, EvaluationContext context, int[] selection) {
        // An untyped NULL has another vector.
        return evaluate(input, context) instanceof BooleanVector truth
                ? selectTrue(truth.values(), truth.nulls(), input, selection)
                : 0;
    }

    private static int selectTrue(boolean[] values, boolean @Nullable [] nulls, Batch input, int[] selection) {
        int count = 0;
        for (int row = 0; row < input.size(); row++) {
            int position = input.position(row);
            // Avoids a branch, which would often be mispredicted.
            selection[count] = position;
            count += values[position] ? 1 : 0;
            if (nulls != null && nulls[position] && values[position]) {
                count--;
            }
        }
        return count;
    }

    /** Evaluates an expression that has no column references. */
    public final @Nullable Object value(EvaluationContext context) {
        return mayComputeLargeValues()
                ? context.bounded(inner -> evaluate(ONE_ROW, inner)).get(0)
                : scalar(NO_COLUMNS, context);
    }

    /** Evaluates the expression for one row. The context must account for the memory of computed values. */
    public final @Nullable Object value(@Nullable Object[] row, EvaluationContext context) {
        return scalar(row, context);
    }

    /** Computes the {@link #value}. The most common evaluators override this to avoid vectors. */
    @Nullable
    Object scalar(@Nullable Object[] row, EvaluationContext context) {
        if (row.length == 0) {
            return evaluate(ONE_ROW, context).get(0);
        }
        List<ColumnRef> known = references;
        if (known == null) {
            List<ColumnRef> found = new ArrayList<>();
            Expr unused = Exprs.replaceColumns(source, column -> {
                found.add(column);
                return column;
            });
            known = List.copyOf(found);
            references = known;
        }
        ColumnVector[] vectors = new ColumnVector[row.length];
        for (int i = 0; i < known.size(); i++) {
            ColumnRef column = known.get(i);
            vectors[column.index()] = ColumnVector.constant(column.type().representation(), row[column.index()], 1);
        }
        return evaluate(Batch.of(vectors, 1), context).get(0);
    }

    /** Returns conditions that select the same rows as this one when they are applied in order. */
    public List<CompiledExpr> conjuncts() {
        return List.of(this);
    }

    /**
     * Returns a range that contains the {@linkplain ValueRange summary} of this condition's only input column wherever
     * it is TRUE, or null if none is known. If there is a range, the condition has no effect and, given the
     * value of its row-independent parts, cannot fail. This method evaluates those parts.
     */
    public @Nullable ValueRange summaryRange(EvaluationContext context) {
        return null;
    }

    /** Returns the indexes of the columns that the expression reads. */
    public final List<Integer> inputColumns() {
        List<Integer> known = inputColumns;
        if (known == null) {
            BitSet columns = new BitSet();
            Exprs.collectColumns(source, columns);
            known = Lists.of(columns);
            inputColumns = known;
        }
        return known;
    }

    /** Evaluates several expressions for the selected rows. */
    public static ColumnVector[] evaluateAll(List<CompiledExpr> expressions, Batch input, EvaluationContext context) {
        ColumnVector[] vectors = new ColumnVector[expressions.size()];
        for (int i = 0; i < vectors.length; i++) {
            vectors[i] = expressions.get(i).evaluate(input, context);
        }
        return vectors;
    }
    /** Returns whether evaluation may allocate strings, arrays or other values of unbounded size. */
    public final boolean mayComputeLargeValues() {
        Boolean known = largeValues;
        if (known == null) {
            known = Exprs.contains(source, CompiledExpr::allocatesLargeValue);
            largeValues = known;
        }
        return known;
    }

    /** See {@link Exprs#canFail}. */
    public final boolean canFail() {
        Boolean known = canFail;
        if (known == null) {
            known = Exprs.canFail(source);
            canFail = known;
        }
        return known;
    }

    /** Returns whether a client could observe that rows are evaluated ahead of need, or one column at a time. */
    public final boolean isOrderSensitive(EvaluationContext context) {
        Sensitivity known = sensitivity();
        return known == Sensitivity.ALWAYS
                || (known == Sensitivity.IF_SEEDED
                        && context.session().services().isSeeded());
    }

    /** See {@link Exprs#isVolatile}. */
    public final boolean isVolatile() {
        return sensitivity() != Sensitivity.NEVER;
    }

    private Sensitivity sensitivity() {
        Sensitivity known = sensitivity;
        if (known == null) {
            known = Exprs.contains(source, CompiledExpr::observesOrder)
                    ? Sensitivity.ALWAYS
                    : Exprs.isVolatile(source) ? Sensitivity.IF_SEEDED : Sensitivity.NEVER;
            sensitivity = known;
        }
        return known;
    }

    private static boolean observesOrder(Expr node) {
        return Exprs.volatility(node) == Volatility.VOLATILE
                && !(node instanceof Let.Variable
                        || (node instanceof Call call && call.function().isRandom()));
    }

    private static boolean allocatesLargeValue(Expr node) {
        boolean computed = node instanceof CastExpr cast
                ? !Casts.isIdentity(cast.operand().type(), cast.type())
                : node instanceof CompositeExpr
                        || (node instanceof Call call && call.function() instanceof FunctionDefinition);
        return computed && node.type().width() == 0;
    }
    /** Stores a computed value and accounts for its memory. */
    final void store(ColumnVector result, int position, @Nullable Object value, EvaluationContext context) {
        if (value instanceof List || value instanceof Json) {
            // The elements may be shared, but formatting or encoding the value copies each of them.
            ResultSize.checkHeapBytes(source.type().heapBytes(value));
        }
        result.set(position, value);
        if (value != null && result instanceof ObjectVector) {
            context.onComputed(source.type(), value);
        }
    }

    /** Returns the representation of the vectors returned by {@link #evaluate}. */
    public Representation representation() {
        return source.type().representation();
    }

    /** Returns whether the value is the same for all rows and is available without computation. */
    boolean isConstant() {
        return false;
    }

    /** Returns whether the value is the same for all rows. */
    boolean isRowIndependent() {
        return isConstant();
    }

    @Override
    public final String toString() {
        return source.toString();
    }

    /** Sets each selected row of {@code to} to NULL if it is NULL in {@code from}. */
    static void copyNulls(Batch input, ColumnVector from, ColumnVector to) {
        if (!from.mayHaveNulls()) {
            return;
        }
        for (int row = 0; row < input.size(); row++) {
            int position = input.position(row);
            if (from.isNull(position)) {
                to.setNull(position);
            }
        }
    }

    /** Sets each selected row of {@code to} to NULL if either operand is NULL. */
    static void unionNulls(Batch input, ColumnVector a, ColumnVector b, ColumnVector to) {
        copyNulls(input, a, to);
        copyNulls(input, b, to);
    }
}
