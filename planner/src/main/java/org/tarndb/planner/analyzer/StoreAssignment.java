package org.tarndb.planner.analyzer;

import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.ParameterRef;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/** The type rules for assigning a value to a column (ISO/IEC 9075-2, subclause 9.2). */
public final class StoreAssignment {
    private StoreAssignment() {}

    /**
     * Returns whether an expression is assignable to a type. Parameters always are, because they are converted at
     * execution.
     */
    public static boolean isAllowed(Expr value, SqlType to) {
        return value instanceof ParameterRef || isAllowed(value.type(), to);
    }

    /** Returns whether one type is assignable to another. An individual value may still be out of range. */
    public static boolean isAllowed(SqlType from, SqlType to) {
        TypeKind a = from.kind();
        TypeKind b = to.kind();
        return a == TypeKind.UNKNOWN
                || a == b
                || (a.isNumeric() && b.isNumeric())
                || (a.isCharacter() && b.isCharacter())
                || (a == TypeKind.BYTEA && b == TypeKind.BYTEA)
                || (isTimestamp(a) && isTimestamp(b))
                || (a == TypeKind.DATE && isTimestamp(b));
    }

    private static boolean isTimestamp(TypeKind kind) {
        return kind == TypeKind.TIMESTAMP || kind == TypeKind.TIMESTAMP_WITH_TIME_ZONE;
    }
}
