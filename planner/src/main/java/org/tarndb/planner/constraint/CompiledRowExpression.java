package org.tarndb.planner.constraint;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.analyzer.Projection;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.expr.Call;
import org.tarndb.planner.expr.ColumnRef;
import org.tarndb.planner.expr.CompiledExpr;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.ExprCompiler;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.expr.Literal;
import org.tarndb.planner.expr.NormalForm;
import org.tarndb.planner.function.BoundedContext;
import org.tarndb.planner.function.EvaluationContext;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.BooleanVector;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.planner.vector.DoubleVector;
import org.tarndb.planner.vector.LongVector;
import org.tarndb.planner.vector.ObjectVector;
import org.tarndb.storage.catalog.RowExpression;
import org.tarndb.storage.codec.RowLayout;
import org.tarndb.storage.codec.RowReader;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TimeZones;

/** A compiled expression over one table row, evaluated as a batch of size one. Immutable and thread-safe. */
public final class CompiledRowExpression implements RowExpression {

    private final CompiledExpr compiled;
    private final List<Integer> ordinals;
    private final int[] columns;
    /** The table ordinal of an expression that is only a column, or -1. */
    private final int plainColumn;

    /** @param ordinals the table ordinal of each input of the compiled expression */
    private CompiledRowExpression(CompiledExpr compiled, List<Integer> ordinals) {
        this.compiled = compiled;
        this.ordinals = ordinals;
        this.columns = new int[ordinals.size()];
        Arrays.setAll(columns, ordinals::get);
        this.plainColumn = compiled.source() instanceof ColumnRef column ? columns[column.index()] : -1;
    }

    /** Compiles an expression whose column references are the ordinals of a table. */
    public static CompiledRowExpression of(Expr expr) {
        Projection used = new Projection();
        CompiledExpr compiled = ExprCompiler.compile(used.defer(expr));
        return new CompiledRowExpression(
                compiled, Lists.map(used.expressions(), column -> ((ColumnRef) column).index()));
    }

    /** Returns a copy that reads its input columns from other ordinals and shares the compiled code. */
    CompiledRowExpression withColumns(List<Integer> others) {
        return new CompiledRowExpression(compiled, others);
    }

    boolean mayReadTime() {
        return Exprs.mayReadTime(compiled.source());
    }

    boolean namesZone() {
        return Exprs.contains(compiled.source(), part -> part instanceof Call call && call.zoneArgument() != null);
    }

    @Override
    public boolean dependsOnZoneRules() {
        return Exprs.contains(compiled.source(), part -> part instanceof Call call && mayBeRegion(call.zoneArgument()));
    }

    private static boolean mayBeRegion(@Nullable Expr zone) {
        return zone != null
                && zone.type().kind().isCharacter()
                && !(NormalForm.of(zone) instanceof Literal name && !TimeZones.isRegion(String.valueOf(name.value())));
    }

    @Override
    public SqlType type() {
        return compiled.source().type();
    }

    @Override
    public List<Integer> columns() {
        return ordinals;
    }

    @Override
    public @Nullable Object evaluate(RowLayout layout, byte[] row) {
        return evaluate(layout, row, RowEvaluationContext.INSTANCE);
    }

    /** Evaluates an expression that may depend on the session or the statement. */
    public @Nullable Object evaluate(RowLayout layout, byte[] row, EvaluationContext context) {
        RowReader reader = layout.reader(row);
        if (plainColumn >= 0) {
            return reader.get(row, plainColumn);
        }
        ColumnVector[] vectors = new ColumnVector[columns.length];
        for (int i = 0; i < vectors.length; i++) {
            ColumnVector vector = ColumnVector.of(layout.type(columns[i]).representation(), 1);
            fill(vector, reader, row, columns[i]);
            vectors[i] = vector;
        }
        return compiled.evaluate(Batch.of(vectors, 1), new BoundedContext(context))
                .get(0);
    }

    /** Returns whether a condition is true or unknown for a row, as a check constraint requires. */
    public boolean isSatisfiedBy(RowLayout layout, byte[] row, EvaluationContext context) {
        return !Boolean.FALSE.equals(evaluate(layout, row, context));
    }

    private static void fill(ColumnVector vector, RowReader reader, byte[] row, int column) {
        if (reader.isNull(row, column)) {
            vector.setNull(0);
        } else if (vector instanceof LongVector longs) {
            longs.values()[0] = reader.getLong(row, column);
        } else if (vector instanceof DoubleVector doubles) {
            doubles.values()[0] = reader.getDouble(row, column);
        } else if (vector instanceof BooleanVector booleans) {
            booleans.values()[0] = reader.getBoolean(row, column);
        } else if (vector instanceof ObjectVector objects) {
            objects.values()[0] = reader.getObject(row, column);
        }
    }
}
