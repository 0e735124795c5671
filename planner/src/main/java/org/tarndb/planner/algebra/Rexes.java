package org.tarndb.planner.algebra;

import com.google.common.collect.ImmutableList;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntUnaryOperator;
import java.util.function.Supplier;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.plan.Strong;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlOperator;
import org.apache.calcite.sql.SqlSpecialOperator;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.expr.Call;
import org.tarndb.planner.expr.CastExpr;
import org.tarndb.planner.expr.ColumnRef;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.expr.Literal;
import org.tarndb.planner.expr.Logical;
import org.tarndb.planner.function.Intrinsic;
import org.tarndb.storage.type.SqlType;

/**
 * Lossless conversion between Tarn's expressions and Calcite's. Logical operators and comparisons have the
 * kinds that Calcite understands. Every other node becomes a call of an opaque operator.
 */
public final class Rexes {
    /** The empty conjunction. */
    public static final RexNode TRUE = toRex(Literal.TRUE);

    private static final Map<Object, SqlOperator> STANDARD = new HashMap<>();
    private static final Map<SqlKind, Object> MEANINGS = new HashMap<>();

    static {
        define(Logical.Kind.AND, SqlKind.AND);
        define(Logical.Kind.OR, SqlKind.OR);
        define(Intrinsic.EQUAL, SqlKind.EQUALS);
        define(Intrinsic.NOT_EQUAL, SqlKind.NOT_EQUALS);
        define(Intrinsic.LESS, SqlKind.LESS_THAN);
        define(Intrinsic.LESS_OR_EQUAL, SqlKind.LESS_THAN_OR_EQUAL);
        define(Intrinsic.GREATER, SqlKind.GREATER_THAN);
        define(Intrinsic.GREATER_OR_EQUAL, SqlKind.GREATER_THAN_OR_EQUAL);
        define(Intrinsic.IS_DISTINCT_FROM, SqlKind.IS_DISTINCT_FROM);
        define(Intrinsic.IS_NOT_DISTINCT_FROM, SqlKind.IS_NOT_DISTINCT_FROM);
        define(Intrinsic.NOT, SqlKind.NOT);
        define(Intrinsic.IS_NULL, SqlKind.IS_NULL);
        define(Intrinsic.IS_NOT_NULL, SqlKind.IS_NOT_NULL);
        define(Intrinsic.IS_NOT_FALSE, SqlKind.IS_NOT_FALSE);
    }

    private Rexes() {}

    private static void define(Object meaning, SqlKind kind) {
        MEANINGS.put(kind, meaning);
        STANDARD.put(meaning, new SqlSpecialOperator(kind.sql, kind) {
            @Override
            public @Nullable SqlOperator reverse() {
                return STANDARD.get(MEANINGS.get(kind.reverse()));
            }
        });
    }

    public static List<RexNode> toRex(List<Expr> exprs) {
        List<RexNode> nodes = new ArrayList<>(exprs.size());
        for (int i = 0; i < exprs.size(); i++) {
            nodes.add(toRex(exprs.get(i)));
        }
        return nodes;
    }

    public static RexNode toRex(Expr expr) {
        RelDataType type = TypeMapping.toCalcite(expr.type());
        return expr instanceof ColumnRef column ? reference(column.index(), type) : toCall(expr, type);
    }

    private static RexNode toCall(Expr expr, RelDataType type) {
        List<Expr> children = Exprs.children(expr);
        if (children.isEmpty()) {
            return new ExprCall(type, new OpaqueOperator(expr), ImmutableList.of(), expr);
        }
        RexNode[] operands = new RexNode[children.size()];
        boolean lossless = true; // Calcite's columns are always nullable.
        for (int i = 0; i < operands.length; i++) {
            operands[i] = toRex(children.get(i));
            lossless &= operands[i] instanceof ExprCall call
                    ? call.expr != null
                    : children.get(i).nullable();
        }
        return new ExprCall(type, operator(expr), ImmutableList.copyOf(operands), lossless ? expr : null);
    }

    public static RexNode reference(int field, RelDataType type) {
        return TypeMapping.position(field, type).reference();
    }

    private static SqlOperator operator(Expr expr) {
        SqlOperator standard = expr instanceof Call call
                ? STANDARD.get(call.function())
                : expr instanceof Logical logical ? STANDARD.get(logical.kind()) : null;
        return standard != null
                ? standard
                : new OpaqueOperator(Exprs.mapChildren(expr, child -> new ColumnRef(0, child.type(), true)));
    }

    public static List<Expr> toExpr(List<RexNode> nodes) {
        List<Expr> exprs = new ArrayList<>(nodes.size());
        for (int i = 0; i < nodes.size(); i++) {
            exprs.add(toExpr(nodes.get(i)));
        }
        return exprs;
    }

    /** Converts expressions, mapping each Calcite field index to a column of the input plan. */
    public static List<Expr> toExpr(List<RexNode> nodes, IntUnaryOperator columns) {
        List<Expr> exprs = new ArrayList<>(nodes.size());
        for (int i = 0; i < nodes.size(); i++) {
            exprs.add(Exprs.remapColumns(toExpr(nodes.get(i)), columns));
        }
        return exprs;
    }

    public static Expr toExpr(RexNode node) {
        if (node instanceof RexInputRef input) {
            return TypeMapping.position(input.getIndex(), node.getType()).column();
        }
        if (node instanceof RexLiteral literal) {
            return literal.isNull()
                    ? Literal.ofNull(TypeMapping.fromCalcite(literal.getType()))
                    : new Literal(SqlType.BOOLEAN, literal.getValueAs(Boolean.class));
        }
        return node instanceof ExprCall call ? call.expr() : convert((RexCall) node);
    }

    private static Expr convert(RexCall call) {
        List<Expr> operands = toExpr(call.getOperands());
        if (call.getOperator() instanceof OpaqueOperator opaque) {
            Iterator<Expr> remaining = operands.iterator();
            return Exprs.mapChildren(opaque.template, placeholder -> remaining.next());
        }
        return switch (call.getKind()) {
            case AND -> Logical.and(operands);
            case OR -> Logical.or(operands);
            default ->
                Call.of((Intrinsic) Objects.requireNonNull(MEANINGS.get(call.getKind())), SqlType.BOOLEAN, operands);
        };
    }

    public static ImmutableBitSet inputFields(List<RexNode> nodes) {
        return ImmutableBitSet.valueOf(fieldsOf(nodes).toLongArray());
    }

    /** Returns a new set of the fields that some expressions read. */
    public static BitSet fieldsOf(List<RexNode> nodes) {
        BitSet fields = new BitSet();
        addFields(nodes, fields);
        return fields;
    }

    /** Adds the fields that some expressions read to a set. */
    public static void addFields(List<RexNode> nodes, BitSet fields) {
        for (int i = 0, size = nodes.size(); i < size; i++) {
            RexNode node = nodes.get(i);
            if (node instanceof RexInputRef input) {
                fields.set(input.getIndex());
            } else if (node instanceof RexCall call) {
                addFields(call.operands, fields);
            }
        }
    }

    /** Returns whether an expression reads a field in a range, whose end is exclusive. */
    public static boolean usesFields(RexNode node, int from, int to) {
        if (node instanceof RexCall call) {
            for (int i = 0; i < call.operands.size(); i++) {
                if (usesFields(call.operands.get(i), from, to)) {
                    return true;
                }
            }
        }
        return node instanceof RexInputRef input && input.getIndex() >= from && input.getIndex() < to;
    }

    public static boolean isVolatile(RexNode node) {
        return node instanceof ExprCall own ? own.isVolatile : node instanceof RexCall call && findVolatile(call);
    }

    private static boolean findVolatile(RexCall call) {
        for (int i = 0; i < call.operands.size(); i++) {
            if (isVolatile(call.operands.get(i))) {
                return true;
            }
        }
        return !call.op.isDeterministic();
    }

    /** Splits a condition at its ANDs. The caller must not modify the result. */
    public static List<RexNode> conjuncts(RexNode condition) {
        return condition instanceof ExprCall call ? call.conjuncts() : RelOptUtil.conjunctions(condition);
    }

    /** Returns the conjunction of some conditions, without duplicates. */
    public static RexNode and(List<RexNode> conjuncts) {
        if (conjuncts.size() == 1 && conjuncts.get(0).getKind() != SqlKind.AND) {
            return conjuncts.get(0);
        }
        Set<RexNode> distinct = new LinkedHashSet<>();
        for (RexNode conjunct : conjuncts) {
            distinct.addAll(conjuncts(conjunct));
        }
        List<RexNode> flat = new ArrayList<>(distinct);
        return flat.size() > 1
                ? new ExprCall(TRUE.getType(), Objects.requireNonNull(STANDARD.get(Logical.Kind.AND)), flat, null)
                : flat.isEmpty() ? TRUE : flat.get(0);
    }

    /** A call that derives each fact only once, however many passes examine it. */
    private static final class ExprCall extends RexCall {
        private final boolean isVolatile;
        private @Nullable Expr expr;
        private @Nullable List<RexNode> conjuncts;

        ExprCall(RelDataType type, SqlOperator operator, List<RexNode> operands, @Nullable Expr expr) {
            super(type, operator, operands);
            this.isVolatile = findVolatile(this);
            this.expr = expr;
        }

        @Override
        public boolean isAlwaysTrue() {
            return this == TRUE;
        }

        List<RexNode> conjuncts() {
            if (conjuncts == null) {
                conjuncts = getKind() == SqlKind.AND || isAlwaysTrue()
                        ? List.copyOf(RelOptUtil.conjunctions(this))
                        : List.of(this);
            }
            return conjuncts;
        }

        Expr expr() {
            if (expr == null) {
                expr = convert(this);
            }
            return expr;
        }

        /** Ignores the order of the operands, because {@code a < b} equals {@code b > a}. Calcite would normalize it. */
        @Override
        public int hashCode() {
            if (hash == 0) {
                int sum = op instanceof OpaqueOperator ? op.hashCode() : 1;
                for (int i = 0; i < operands.size(); i++) {
                    sum += operands.get(i).hashCode();
                }
                hash = 31 * sum;
            }
            return hash;
        }

        @Override
        public RexCall clone(RelDataType newType, List<RexNode> newOperands) {
            return new ExprCall(newType, op, newOperands, null);
        }
    }

    /** An operator that holds an expression node whose children are placeholders for the operands. */
    private static final class OpaqueOperator extends SqlSpecialOperator {
        private final Expr template;
        private final boolean deterministic;

        OpaqueOperator(Expr template) {
            super("opaque", SqlKind.OTHER_FUNCTION);
            this.template = template;
            this.deterministic = !Exprs.isVolatile(template);
        }

        @Override
        public boolean isDeterministic() {
            return deterministic;
        }

        /** Tells Calcite which conditions reject NULLs, so that it can turn outer joins into inner joins. */
        @Override
        public Supplier<Strong.Policy> getStrongPolicyInference() {
            boolean strict = template instanceof Call call
                    ? call.function().nullPolicy().isStrict()
                    : template instanceof CastExpr;
            return () -> strict ? Strong.Policy.ANY : Strong.Policy.AS_IS;
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof OpaqueOperator that && template.equals(that.template);
        }

        @Override
        public int hashCode() {
            return template instanceof Call call ? call.function().hashCode() : template.hashCode();
        }
    }
}
