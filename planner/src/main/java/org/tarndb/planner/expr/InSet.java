package org.tarndb.planner.expr;

import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.function.ComparisonType;
import org.tarndb.planner.function.ConstantContext;
import org.tarndb.planner.function.EvaluationContext;
import org.tarndb.planner.function.Intrinsic;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.BooleanVector;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.storage.type.SqlType;

/**
 * {@code operand IN (item, ...)}. The result is TRUE if an item equals the operand. Otherwise it is NULL if the operand
 * or any item is NULL, and FALSE if none is.
 */
public record InSet(Expr operand, List<Expr> items) implements Expr {
    public InSet {
        items = List.copyOf(items);
    }

    @Override
    public SqlType type() {
        return SqlType.BOOLEAN;
    }

    @Override
    public boolean nullable() {
        return operand.nullable() || Lists.anyMatch(items, Expr::nullable);
    }

    @Override
    public String toString() {
        return operand + items.stream().map(Expr::toString).collect(Collectors.joining(", ", " IN (", ")"));
    }

    /** Compiles to a hash lookup if all items are literals or parameters of one comparison type, otherwise to OR. */
    static CompiledExpr compile(InSet in) {
        SqlType type = in.operand().type();
        ComparisonType commonType = ComparisonType.of(type, in.items().get(0).type());
        for (Expr item : in.items()) {
            boolean constant = item instanceof Literal || item instanceof ParameterRef;
            boolean sameType = item.type().equals(SqlType.UNKNOWN)
                    || ComparisonType.of(type, item.type()).target().equals(commonType.target());
            if (!constant || !sameType) {
                return ExprCompiler.compile(toDisjunction(in));
            }
        }
        return new InSetEvaluator(in, commonType);
    }

    public static Expr toDisjunction(InSet in) {
        return Logical.or(Lists.map(in.items(), item -> Call.of(Intrinsic.EQUAL, SqlType.BOOLEAN, in.operand(), item)));
    }

    /** An evaluator that looks up the operand in a hash set of the items. */
    private static final class InSetEvaluator extends CompiledExpr {

        private final ComparisonType commonType;
        private final CompiledExpr operand;
        private final List<Expr> items;
        private final List<CompiledExpr> compiledItems;
        /** The precomputed set, or null if it depends on the execution and is rebuilt for each batch. */
        private final @Nullable Items literals;

        private record Items(Set<Object> values, boolean hasNull) {}

        InSetEvaluator(InSet in, ComparisonType commonType) {
            super(in);
            this.commonType = commonType;
            this.operand = CoercionEvaluator.of(in.operand(), commonType);
            this.items = in.items();
            this.compiledItems = ExprCompiler.compileAll(items);
            boolean allLiterals = Lists.allMatch(items, item -> item instanceof Literal);
            this.literals = allLiterals && !commonType.dependsOnZone() ? collect(ConstantContext.INSTANCE) : null;
        }

        private Items collect(EvaluationContext context) {
            ZoneId zone = commonType.dependsOnZone() ? context.session().zone() : ZoneOffset.UTC;
            Set<Object> values = new HashSet<>();
            boolean hasNull = false;
            for (int i = 0; i < items.size(); i++) {
                Object value = compiledItems.get(i).evaluate(ONE_ROW, context).get(0);
                if (value == null) {
                    hasNull = true;
                } else {
                    values.add(commonType.hashKey(
                            commonType.convert(value, items.get(i).type(), zone)));
                }
            }
            return new Items(values, hasNull);
        }

        @Override
        public @Nullable ValueRange summaryRange(EvaluationContext context) {
            if (!(operand instanceof ColumnRef.ColumnEvaluator) || commonType.dependsOnZone()) {
                return null;
            }
            ValueRange range = ValueRange.EMPTY;
            for (int i = 0; i < items.size(); i++) {
                Object item = compiledItems.get(i).value(context);
                if (item != null) {
                    Object value = commonType.convert(item, items.get(i).type(), ZoneOffset.UTC);
                    ValueRange equal =
                            ValueRange.summariesOf(value, operand.source().type(), commonType.target());
                    if (equal == null) {
                        return null;
                    }
                    range = range.span(equal);
                }
            }
            return range;
        }

        @Override
        public ColumnVector evaluate(Batch input, EvaluationContext context) {
            ColumnVector operands = operand.evaluate(input, context);
            BooleanVector result = new BooleanVector(input.positions());
            if (input.size() == 0) {
                return result;
            }
            Items set = literals != null ? literals : collect(context);
            for (int row = 0; row < input.size(); row++) {
                int i = input.position(row);
                Object value = operands.get(i);
                if (value == null) {
                    result.setNull(i);
                } else if (set.values.contains(commonType.hashKey(value))) {
                    result.values()[i] = true;
                } else if (set.hasNull) {
                    result.setNull(i);
                }
            }
            return result;
        }
    }
}
