package org.tarndb.planner.calcite.operator;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rel.type.RelDataTypeFactory;
import org.apache.calcite.sql.SqlCallBinding;
import org.apache.calcite.sql.type.OperandTypes;
import org.apache.calcite.sql.type.SqlOperandCountRanges;
import org.apache.calcite.sql.type.SqlOperandTypeChecker;
import org.apache.calcite.sql.type.SqlOperandTypeInference;
import org.apache.calcite.sql.type.SqlTypeFamily;
import org.apache.calcite.sql.type.SqlTypeName;
import org.tarndb.planner.calcite.schema.TypeMapping;
import org.tarndb.storage.type.SqlType;

/**
 * The operand signature of a function, used to check arguments and to infer parameter types.
 *
 * @param families the type family of each operand
 * @param required the number of leading operands that are mandatory
 */
record OperandSignature(List<SqlTypeFamily> families, int required) {
    static OperandSignature of(SqlTypeFamily... families) {
        return new OperandSignature(List.of(families), families.length);
    }

    /** Returns a copy in which the last {@code count} operands are optional. */
    OperandSignature optional(int count) {
        return new OperandSignature(families, families.size() - count);
    }

    /** Returns a variadic signature whose operands all belong to one family. */
    static OperandSignature variadic(SqlTypeFamily family, int required) {
        return new OperandSignature(Collections.nCopies(100, family), required);
    }

    /** The maximum number of operands of a variadic function. */
    static final int MAX_OPERANDS = 10_000;

    SqlOperandTypeChecker checker() {
        return families.isEmpty() ? OperandTypes.NILADIC : OperandTypes.family(families, i -> i >= required);
    }

    SqlOperandTypeInference parameterTypes() {
        return (SqlCallBinding binding, RelDataType returnType, RelDataType[] operandTypes) ->
                Arrays.setAll(operandTypes, i -> parameterType(binding.getTypeFactory(), i));
    }

    private RelDataType parameterType(RelDataTypeFactory factory, int operand) {
        SqlType type = switch (families.get(Math.min(operand, families.size() - 1))) {
            case NUMERIC, APPROXIMATE_NUMERIC -> SqlType.DOUBLE;
            case EXACT_NUMERIC, DECIMAL -> ReturnTypeRules.ANY_NUMBER;
            case INTEGER -> SqlType.BIGINT;
            case BOOLEAN -> SqlType.BOOLEAN;
            case DATE -> SqlType.DATE;
            case TIME -> SqlType.TIME;
            case TIMESTAMP, DATETIME -> SqlType.TIMESTAMP;
            case BINARY -> SqlType.BYTEA;
            default -> SqlType.VARCHAR;
        };
        return TypeMapping.toCalcite(factory, type, true);
    }

    /** Returns a rule that gives parameters the type of the first typed operand, or VARCHAR if there is none. */
    static SqlOperandTypeInference firstKnown() {
        return (binding, returnType, operandTypes) -> {
            RelDataTypeFactory factory = binding.getTypeFactory();
            RelDataType type = TypeMapping.toCalcite(factory, SqlType.VARCHAR, true);
            for (int i = 0; i < binding.getOperandCount(); i++) {
                RelDataType operand = binding.getOperandType(i);
                if (isKnown(operand)) {
                    type = factory.createTypeWithNullability(operand, true);
                    break;
                }
            }
            Arrays.fill(operandTypes, type);
        };
    }

    /** Returns a checker that restricts only the number of operands. */
    static SqlOperandTypeChecker anyTypes(int minCount, int maxCount) {
        return OperandTypes.variadic(SqlOperandCountRanges.between(minCount, maxCount));
    }

    static boolean isKnown(RelDataType type) {
        return type.getSqlTypeName() != SqlTypeName.UNKNOWN && type.getSqlTypeName() != SqlTypeName.NULL;
    }
}
