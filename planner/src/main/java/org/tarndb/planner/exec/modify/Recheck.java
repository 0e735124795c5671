package org.tarndb.planner.exec.modify;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BinaryOperator;
import java.util.function.IntPredicate;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.expr.ColumnRef;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.expr.Literal;
import org.tarndb.planner.expr.Subquery;
import org.tarndb.planner.function.EvaluationContext;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.txn.RowWriter;

/**
 * The evaluation of a plan's output row for newer versions of its locked table rows, at READ COMMITTED. As in
 * PostgreSQL's EvalPlanQual, the other joined rows stay the same, including those that EXISTS or IN matched, and
 * subqueries keep their read snapshot. Expressions refer to the row of the FROM clause. Thread-safe.
 */
public final class Recheck {
    /** The part of MERGE that a condition belongs to. All conditions of other statements count as JOIN. */
    public enum Part {
        SOURCE,
        /** The views through which the target is modified. */
        TARGET,
        JOIN
    }

    /**
     * A table whose rows are locked.
     *
     * @param firstColumn the index of its first column in the FROM row
     * @param keyOutput the output with the encoded key, which is NULL if an outer join found no row
     * @param rowOutput the output with the encoded row
     */
    public record LockedTable(TableDef table, int firstColumn, int keyOutput, int rowOutput) {
        /** Returns the exclusive end of the table's FROM columns, which include its encoded key and row. */
        public int endColumn() {
            return firstColumn + table.columns().size() + 2;
        }
    }

    /**
     * A condition of WHERE or a join. If it fails, an outer join sets the FROM columns in a range to NULL.
     *
     * @param nullEnd the exclusive end of that range, or 0 if the row is rejected instead
     * @param passed whether the original row has passed the test, unless all columns in that range are NULL
     */
    public record Condition(Expr test, Part part, int nullStart, int nullEnd, boolean passed) {
        private Condition withTest(Expr other) {
            return new Condition(other, part, nullStart, nullEnd, passed);
        }

        /** Returns whether the test must run again. A volatile function may query the changed row. */
        private boolean mayChange(IntPredicate isChanged) {
            return reads(test, isChanged) || (passed && Subquery.isVolatileInRecheck(test));
        }
    }

    private final int width;
    private final boolean needsRestart;
    private final List<LockedTable> tables;
    private final List<Condition> conditions = new ArrayList<>();
    /** The expressions to evaluate again, by output index. */
    private final Map<Integer, Expr> outputs = new LinkedHashMap<>();
    /** The output index of each needed FROM column that belongs to no locked table. */
    private final Map<Integer, Integer> carried = new LinkedHashMap<>();
    /** The FROM columns that the expressions read. */
    private final BitSet used = new BitSet();

    /** Filled on demand, because most plans never meet a changed row. */
    private final Map<Expr, RowExpr> compiled = new ConcurrentHashMap<>(0);

    /**
     * Keeps the conditions and outputs that a newer row can affect.
     *
     * @param width the number of columns in the FROM row
     * @param allConditions the conditions, with those of a join before those of an enclosing one
     * @param needsRestart whether the row has passed a volatile condition that cannot be tested for one row
     * @param addOutput adds a FROM column to the plan's outputs and returns its index there
     */
    public Recheck(
            int width,
            List<LockedTable> tables,
            List<Condition> allConditions,
            List<Expr> allOutputs,
            boolean needsRestart,
            ToIntFunction<Expr> addOutput) {
        this.width = width;
        this.needsRestart = needsRestart;
        this.tables = List.copyOf(tables);
        BitSet locked = new BitSet();
        for (var table : tables) {
            locked.set(table.firstColumn, table.endColumn());
        }
        BitSet changeable = (BitSet) locked.clone();
        for (Condition condition : allConditions) {
            for (Expr conjunct : Exprs.conjuncts(condition.test)) {
                Condition single = condition.withTest(conjunct);
                if (single.mayChange(changeable::get)) {
                    conditions.add(single);
                    changeable.set(condition.nullStart, condition.nullEnd);
                }
            }
        }
        for (int i = 0; i < allOutputs.size(); i++) {
            Expr output = allOutputs.get(i);
            if (reads(output, changeable::get) || Subquery.isVolatileInRecheck(output)) {
                outputs.put(i, output);
            }
        }
        for (Expr expr : expressions()) {
            Exprs.collectColumns(expr, used);
            Exprs.forEach(expr, part -> {
                if (part instanceof ColumnRef column && !locked.get(column.index())) {
                    carried.put(column.index(), addOutput.applyAsInt(column));
                }
            });
        }
    }

    private static boolean reads(Expr expr, IntPredicate columns) {
        return Exprs.contains(expr, part -> part instanceof ColumnRef column && columns.test(column.index()));
    }

    public List<LockedTable> tables() {
        return tables;
    }

    /**
     * Replaces each condition with a function of its forms for the original row and for the newer row. The planner calls
     * this method once, before the plan is shared.
     */
    public void rewriteConditions(BinaryOperator<Expr> rewrite) {
        conditions.replaceAll(condition -> condition.withTest(
                rewrite.apply(Exprs.remapColumns(condition.test, column -> width + column), condition.test)));
    }

    /** Returns the expressions, whose subqueries need subplans even if the main plan has turned them into joins. */
    public List<Expr> expressions() {
        return Lists.concat(Lists.map(conditions, Condition::test), List.copyOf(outputs.values()));
    }

    /** The evaluation for one output row. Not thread-safe. */
    final class Evaluation {
        private final @Nullable Object[] newer;
        private final @Nullable Object[] before;
        private final @Nullable Object[] after;
        private final EvaluationContext context;

        /**
         * Reads the table rows.
         *
         * @param original the row that the plan produced
         * @param newer a copy of that row with the newer encoded keys and rows
         */
        Evaluation(@Nullable Object[] original, @Nullable Object[] newer, RowWriter rows, EvaluationContext context) {
            if (needsRestart) {
                throw rows.restartForChangedRow();
            }
            this.newer = newer;
            this.before = fromRow(original, rows);
            this.after = fromRow(newer, rows);
            this.context = context;
        }

        /** Returns whether the newer table rows satisfy the conditions of a part. */
        boolean passes(Part part) {
            for (Condition condition : conditions) {
                // Skipping unchanged conditions keeps a subquery from running, and locking rows, a second time.
                if (condition.part == part
                        && !isNullExtended(condition)
                        && condition.mayChange(i -> i < width && !Literal.isSameValue(before[i], after[i]))
                        && !Boolean.TRUE.equals(
                                evaluate(condition.test, i -> i < width ? after[i] : before[i - width]))) {
                    if (condition.nullEnd == 0) {
                        return false;
                    }
                    Arrays.fill(after, condition.nullStart, condition.nullEnd, null);
                }
            }
            return true;
        }

        /** Returns whether the failure of an outer join's condition would change nothing. */
        private boolean isNullExtended(Condition condition) {
            return condition.nullEnd > 0
                    && Arrays.stream(after, condition.nullStart, condition.nullEnd)
                            .allMatch(Objects::isNull);
        }

        /** Returns the output row for the newer table rows, which must have passed all conditions. */
        @Nullable
        Object[] output() {
            @Nullable Object[] result = newer.clone();
            outputs.forEach((index, expr) -> result[index] = evaluate(expr, i -> after[i]));
            return result;
        }

        private @Nullable Object evaluate(Expr expr, RowExpr.Input input) {
            return context instanceof ExecutionContext execution // Only that context runs subqueries.
                    ? execution.inRecheck(() -> compile(expr).evaluate(input, context))
                    : compile(expr).evaluate(input, context);
        }
    }

    private RowExpr compile(Expr expr) {
        RowExpr found = compiled.get(expr);
        if (found == null) {
            found = new RowExpr(expr);
            compiled.put(expr, found);
        }
        return found;
    }

    private @Nullable Object[] fromRow(@Nullable Object[] values, RowWriter rows) {
        @Nullable Object[] from = new @Nullable Object[width];
        carried.forEach((column, output) -> from[column] = values[output]);
        for (LockedTable table : tables) {
            if (values[table.rowOutput] instanceof byte[] row) {
                for (int i = 0; i < table.table.columns().size(); i++) {
                    from[table.firstColumn + i] = used.get(table.firstColumn + i)
                            ? rows.read(table.table, (byte[]) Objects.requireNonNull(values[table.keyOutput]), row, i)
                            : null;
                }
                from[table.endColumn() - 2] = values[table.keyOutput];
                from[table.endColumn() - 1] = row;
            }
        }
        return from;
    }
}
