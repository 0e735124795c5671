package org.tarndb.planner.calcite;

import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rel.type.RelDataTypeFactory;
import org.apache.calcite.sql.SqlCallBinding;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.type.SqlTypeUtil;
import org.apache.calcite.sql.validate.SqlValidator;
import org.apache.calcite.sql.validate.implicit.TypeCoercionImpl;

/**
 * Implicit cast rules that leave comparisons within one type family unchanged. The executor compares such values
 * directly, and a cast around a column would prevent the use of an index.
 */
final class TarnTypeCoercion extends TypeCoercionImpl {
    TarnTypeCoercion(RelDataTypeFactory factory, SqlValidator validator) {
        super(factory, validator);
    }

    @Override
    public boolean binaryComparisonCoercion(SqlCallBinding binding) {
        boolean compares = binding.getOperator().getKind() == SqlKind.BETWEEN
                || SqlKind.BINARY_COMPARISON.contains(binding.getOperator().getKind());
        return !(compares && (sameFamily(binding) || comparesRows(binding))) && super.binaryComparisonCoercion(binding);
    }

    /** Returns whether both operands are rows. Row comparisons are later expanded field by field. */
    private static boolean comparesRows(SqlCallBinding binding) {
        return binding.getOperandType(0).isStruct() && binding.getOperandType(1).isStruct();
    }

    private static boolean sameFamily(SqlCallBinding binding) {
        RelDataType first = binding.getOperandType(0);
        for (int i = 1; i < binding.getOperandCount(); i++) {
            RelDataType other = binding.getOperandType(i);
            boolean same = (SqlTypeUtil.isNumeric(first) && SqlTypeUtil.isNumeric(other))
                    || (SqlTypeUtil.inCharFamily(first) && SqlTypeUtil.inCharFamily(other))
                    || (SqlTypeUtil.isDatetime(first) && SqlTypeUtil.isDatetime(other));
            if (!same) {
                return false;
            }
        }
        return true;
    }
}
