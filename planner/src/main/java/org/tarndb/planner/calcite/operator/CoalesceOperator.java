package org.tarndb.planner.calcite.operator;

import org.apache.calcite.sql.SqlFunction;
import org.apache.calcite.sql.SqlFunctionCategory;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.type.SqlTypeTransforms;

/** A COALESCE operator. Calcite's own is rewritten to a CASE that evaluates each operand twice. */
public final class CoalesceOperator extends SqlFunction {
    public static final CoalesceOperator INSTANCE = new CoalesceOperator();

    private CoalesceOperator() {
        super(
                "COALESCE",
                SqlKind.OTHER_FUNCTION,
                ReturnTypeRules.COMMON_TYPE.andThen(SqlTypeTransforms.LEAST_NULLABLE),
                OperandSignature.firstKnown(),
                OperandSignature.anyTypes(1, OperandSignature.MAX_OPERANDS),
                SqlFunctionCategory.USER_DEFINED_FUNCTION);
    }
}
