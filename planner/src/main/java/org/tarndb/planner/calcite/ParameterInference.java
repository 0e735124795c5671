package org.tarndb.planner.calcite;

import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlDynamicParam;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlOrderBy;
import org.apache.calcite.sql.util.SqlBasicVisitor;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.analyzer.ParameterTypes;
import org.tarndb.planner.calcite.operator.ReturnTypeRules;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/** The parameter types of one statement. A declared type overrides an inferred one, and the default is VARCHAR. */
final class ParameterInference {
    private final List<@Nullable SqlType> declared = new ArrayList<>();
    private final List<@Nullable SqlType> inferred = new ArrayList<>();

    /** Starts from the declared types by parameter index. Null or missing entries are inferred. */
    ParameterInference(List<? extends @Nullable SqlType> declaredTypes) {
        declared.addAll(declaredTypes);
    }

    @Nullable
    SqlType declaredType(int index) {
        return index < declared.size() ? declared.get(index) : null;
    }

    /** Declares the type of a parameter unless it already has a declared type. */
    void declareIfAbsent(int index, SqlType type) {
        pad(declared, index);
        if (declared.get(index) == null) {
            declared.set(index, type);
        }
    }

    /** Records an inferred type. The first inference other than VARCHAR wins. */
    void recordInferred(int index, SqlType type) {
        pad(inferred, index);
        if (inferred.get(index) == null || inferred.get(index) == SqlType.VARCHAR) {
            inferred.set(index, type);
        }
    }

    /** Records that the statement has a parameter with this index. */
    void register(int index) {
        pad(inferred, index);
    }

    private static void pad(List<@Nullable SqlType> types, int index) {
        while (types.size() <= index) {
            types.add(null);
        }
    }

    List<SqlType> resolveAll() {
        List<SqlType> types = new ArrayList<>();
        for (int i = 0; i < inferred.size(); i++) {
            SqlType type = declaredType(i) != null ? declaredType(i) : inferred.get(i);
            types.add(type == null ? SqlType.VARCHAR : type);
        }
        return types;
    }

    /**
     * Removes the length and precision limits of a type. This makes {@code v = ?} FALSE, rather than an error, for a
     * string that is too long for column {@code v}.
     */
    static SqlType widen(SqlType type) {
        return type.kind() == TypeKind.DECIMAL ? ReturnTypeRules.ANY_NUMBER : ParameterTypes.widen(type);
    }

    /**
     * A visitor that assigns numeric types to parameters that Calcite cannot infer: those in LIMIT and OFFSET, and those in
     * arithmetic with no typed operand, such as {@code ? + ?}.
     */
    static final class NumericParameters extends SqlBasicVisitor<Void> {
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
}
