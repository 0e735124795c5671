package org.tarndb.planner.expr;

import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

final class CastCompiler {
    private CastCompiler() {}

    static CompiledExpr compile(CastExpr cast) {
        SqlType from = cast.operand().type();
        CompiledExpr operand = ExprCompiler.compile(cast.operand());
        return isIdentity(from, cast.type())
                ? new IdentityCastEvaluator(cast, operand)
                : new CastEvaluator(cast, operand);
    }

    /** Returns whether a cast leaves the internal representation of every value unchanged. */
    private static boolean isIdentity(SqlType from, SqlType to) {
        if (from.kind() == TypeKind.CHAR || from.kind() == TypeKind.BINARY) {
            return from.equals(to) || (from.kind() == TypeKind.CHAR && to.equals(SqlType.VARCHAR));
        }
        if (from.kind().isInteger() && to.kind().isInteger()) {
            return from.kind().compareTo(to.kind()) <= 0;
        }
        if (from.kind() == TypeKind.REAL && to.kind() == TypeKind.DOUBLE_PRECISION) {
            return true;
        }
        if (from.kind() != to.kind()) {
            return false;
        }
        return switch (to.kind()) {
            case DECIMAL -> from.scale() == to.scale() && from.precision() <= to.precision();
            case VARCHAR, VARBINARY, TIME, TIMESTAMP, TIMESTAMP_WITH_TIME_ZONE ->
                to.precision() == SqlType.UNSPECIFIED
                        || (from.precision() != SqlType.UNSPECIFIED && from.precision() <= to.precision());
            default -> true;
        };
    }
}
