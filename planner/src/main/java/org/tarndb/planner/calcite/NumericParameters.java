package org.tarndb.planner.calcite;

import java.util.List;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlDynamicParam;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlOrderBy;
import org.apache.calcite.sql.util.SqlBasicVisitor;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.calcite.operator.ReturnTypeRules;
import org.tarndb.storage.type.SqlType;

/**
 * A visitor that assigns numeric types to parameters that Calcite cannot infer: those in LIMIT and OFFSET, and those in
 * arithmetic with no typed operand, such as {@code ? + ?}.
 */
final class NumericParameters extends SqlBasicVisitor<Void> {
    private final ParameterInference parameters;

    NumericParameters(ParameterInference parameters) {
        this.parameters = parameters;
    }

    @Override
    public @Nullable Void visit(SqlDynamicParam parameter) {
        parameters.register(parameter.getIndex());
        return null;
    }

    @Override
    public @Nullable Void visit(SqlCall call) {
        if (call instanceof SqlOrderBy order) {
            assignRowCountType(order.offset);
            assignRowCountType(order.fetch);
        }
        if (isArithmetic(call) && isUntyped(call)) {
            assign(call);
        }
        return super.visit(call);
    }

    private void assignRowCountType(@Nullable SqlNode rows) {
        if (rows instanceof SqlDynamicParam parameter) {
            parameters.declareIfAbsent(parameter.getIndex(), SqlType.BIGINT);
        }
    }

    private static boolean isArithmetic(SqlNode node) {
        return SqlKind.BINARY_ARITHMETIC.contains(node.getKind())
                || node.getKind() == SqlKind.MINUS_PREFIX
                || node.getKind() == SqlKind.PLUS_PREFIX;
    }

    private static boolean isUntyped(SqlNode node) {
        return node instanceof SqlDynamicParam
                || (isArithmetic(node) && operands(node).stream().allMatch(NumericParameters::isUntyped));
    }

    private static List<SqlNode> operands(SqlNode node) {
        return ((SqlCall) node).getOperandList();
    }

    private void assign(SqlNode node) {
        if (node instanceof SqlDynamicParam parameter) {
            parameters.declareIfAbsent(parameter.getIndex(), ReturnTypeRules.ANY_NUMBER);
        } else {
            operands(node).forEach(this::assign);
        }
    }
}
