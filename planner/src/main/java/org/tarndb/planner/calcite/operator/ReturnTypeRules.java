package org.tarndb.planner.calcite.operator;

import java.util.List;
import java.util.stream.IntStream;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rel.type.RelDataTypeFactory;
import org.apache.calcite.sql.SqlOperatorBinding;
import org.apache.calcite.sql.type.SqlReturnTypeInference;
import org.apache.calcite.sql.type.SqlTypeName;
import org.apache.calcite.sql.type.SqlTypeTransforms;
import org.tarndb.planner.calcite.schema.TypeMapping;
import org.tarndb.planner.function.Function;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/** Rules for inferring the return types of functions. */
public final class ReturnTypeRules {
    /** The type of a number of seconds with microsecond precision. */
    static final SqlType SECONDS = SqlType.of(TypeKind.DECIMAL, 20, 6);

    /** The type of a numeric parameter of unknown precision: 40 integer digits and 20 fractional digits. */
    public static final SqlType ANY_NUMBER = SqlType.of(TypeKind.DECIMAL, 60, 20);

    private ReturnTypeRules() {}

    static SqlReturnTypeInference fixed(SqlType type) {
        return binding -> TypeMapping.toCalcite(binding.getTypeFactory(), type, false);
    }

    /** VARBINARY if the first operand is binary, otherwise VARCHAR. */
    static final SqlReturnTypeInference VARYING_STRING = binding -> {
        boolean binary = binding.getOperandType(0).getSqlTypeName() == SqlTypeName.BINARY
                || binding.getOperandType(0).getSqlTypeName() == SqlTypeName.VARBINARY;
        return TypeMapping.toCalcite(binding.getTypeFactory(), binary ? SqlType.BYTEA : SqlType.VARCHAR, false);
    };

    static final SqlReturnTypeInference FIRST_OPERAND = binding -> binding.getOperandType(0);

    /** The rule for CEIL and FLOOR. A DECIMAL result has scale 0 and one extra digit for a carry. */
    static final SqlReturnTypeInference INTEGRAL = binding -> {
        RelDataType type = binding.getOperandType(0);
        if (type.getSqlTypeName() != SqlTypeName.DECIMAL) {
            return type;
        }
        return decimal(binding, Math.max(1, type.getPrecision() - type.getScale()) + 1, 0);
    };

    /** The rule for ROUND and TRUNCATE. A literal digit count limits the scale of the result. */
    static final SqlReturnTypeInference ROUNDED = binding -> {
        RelDataType type = binding.getOperandType(0);
        if (type.getSqlTypeName() != SqlTypeName.DECIMAL) {
            return type;
        }
        int scale = type.getScale();
        if (binding.getOperandCount() == 1) {
            scale = 0;
        } else if (binding.isOperandLiteral(1, false)) {
            Integer digits = binding.getOperandLiteralValue(1, Integer.class);
            scale = digits == null ? scale : Math.max(0, Math.min(scale, digits));
        }
        return decimal(binding, type.getPrecision() - type.getScale() + 1 + scale, scale);
    };

    private static RelDataType decimal(SqlOperatorBinding binding, int precision, int scale) {
        return binding.getTypeFactory()
                .createSqlType(SqlTypeName.DECIMAL, Math.min(precision, SqlType.MAX_DECIMAL_PRECISION), scale);
    }

    /** The common supertype of the operands, ignoring untyped parameters and NULLs. */
    static final SqlReturnTypeInference COMMON_TYPE = binding -> {
        RelDataTypeFactory factory = binding.getTypeFactory();
        List<RelDataType> knownTypes = IntStream.range(0, binding.getOperandCount())
                .mapToObj(binding::getOperandType)
                .filter(OperandSignature::isKnown)
                .toList();
        if (knownTypes.isEmpty()) {
            return TypeMapping.toCalcite(factory, SqlType.VARCHAR, true);
        }
        RelDataType common = factory.leastRestrictive(knownTypes);
        return common == null ? knownTypes.get(0) : common;
    };

    /** Applies a function's null policy to its return type. */
    static SqlReturnTypeInference nullability(SqlReturnTypeInference type, Function.NullPolicy nullPolicy) {
        return switch (nullPolicy) {
            case STRICT -> type.andThen(SqlTypeTransforms.TO_NULLABLE);
            case NEVER_NULL -> type.andThen(SqlTypeTransforms.TO_NOT_NULLABLE);
            case NULLABLE, STRICT_NULLABLE -> type.andThen(SqlTypeTransforms.FORCE_NULLABLE);
        };
    }
}
