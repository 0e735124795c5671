package org.tarndb.planner.calcite.operator;

import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlCallBinding;
import org.apache.calcite.sql.SqlFunction;
import org.apache.calcite.sql.SqlFunctionCategory;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.type.ReturnTypes;
import org.apache.calcite.sql.type.SqlTypeFamily;
import org.apache.calcite.sql.type.SqlTypeUtil;
import org.apache.calcite.sql.validate.SqlValidator;
import org.apache.calcite.sql.validate.SqlValidatorScope;

/**
 * An operator for {@code x IN (a, b, ...)}. Calcite's own is rewritten to an OR that casts each item to the type of
 * {@code x}, which would make 5.5 match an integer.
 */
public final class InListOperator extends SqlFunction {
    public static final InListOperator INSTANCE = new InListOperator();

    private InListOperator() {
        super(
                "IN (LIST)",
                SqlKind.OTHER_FUNCTION,
                ReturnTypes.BOOLEAN_NULLABLE,
                OperandSignature.firstKnown(),
                OperandSignature.anyTypes(2, Integer.MAX_VALUE),
                SqlFunctionCategory.USER_DEFINED_FUNCTION);
    }

    @Override
    public RelDataType deriveType(SqlValidator validator, SqlValidatorScope scope, SqlCall call) {
        call.getOperandList().forEach(operand -> validator.deriveType(scope, operand));
        return validateOperands(validator, scope, call);
    }

    @Override
    public boolean checkOperandTypes(SqlCallBinding binding, boolean throwOnFailure) {
        RelDataType first = binding.getOperandType(0);
        for (int i = 1; i < binding.getOperandCount(); i++) {
            if (!comparable(first, binding.getOperandType(i))) {
                if (throwOnFailure) {
                    throw binding.newValidationSignatureError();
                }
                return false;
            }
        }
        return true;
    }

    /** Returns whether {@code =} accepts two types. A string can be compared with any type. */
    private static boolean comparable(RelDataType a, RelDataType b) {
        if (!OperandSignature.isKnown(a)
                || !OperandSignature.isKnown(b)
                || SqlTypeUtil.inCharFamily(a)
                || SqlTypeUtil.inCharFamily(b)) {
            return true;
        }
        if (SqlTypeUtil.isNumeric(a) || SqlTypeUtil.isNumeric(b)) {
            return SqlTypeUtil.isNumeric(a) && SqlTypeUtil.isNumeric(b);
        }
        if (SqlTypeUtil.isDatetime(a) && SqlTypeUtil.isDatetime(b)) {
            return isTime(a) == isTime(b);
        }
        return a.getFamily().equals(b.getFamily());
    }

    private static boolean isTime(RelDataType type) {
        return type.getFamily() == SqlTypeFamily.TIME;
    }
}
