package org.tarndb.planner.calcite.operator;

import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.sql.type.SqlTypeFamily;
import org.apache.calcite.sql.type.SqlTypeUtil;

final class Comparability {
    private Comparability() {}

    /** Returns whether {@code =} accepts two types. A string can be compared with any type. */
    static boolean comparable(RelDataType a, RelDataType b) {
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
