package org.tarndb.planner.command.plpgsql;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/**
 * A declared variable.
 *
 * @param slot the position of its value in a {@link Frame}
 * @param type its type, or null for a record, which takes the type of each assigned value
 * @param cursor the query of a bound cursor, or null
 */
record Variable(
        String name,
        int slot,
        @Nullable Converter type,
        boolean constant,
        @Nullable BoundCursor cursor) {
    /** The declaration of a cursor. */
    record BoundCursor(List<Variable> parameters, Fragment query, boolean noScroll) {}

    /** Returns whether the variable has fields. */
    boolean isRow() {
        return type == null || type.type().kind() == TypeKind.ROW;
    }

    /** Converts and stores a value. */
    void assign(Frame frame, @Nullable Object value, SqlType from, SqlType.@Nullable Domain domain) {
        if (type == null) {
            if (value != null && from.kind() != TypeKind.ROW) {
                throw new TarnException(
                        ErrorCode.DATATYPE_MISMATCH, "cannot assign non-composite value to a record variable");
            }
            frame.set(slot, value, from.kind() == TypeKind.ROW ? from : SqlType.UNKNOWN);
            return;
        }
        Converter version = type.forSource(from, frame);
        Object converted = version.convertDirectly(value, from, domain, frame);
        if (converted == null && !type.declaration().nullable()) {
            throw new TarnException(
                    ErrorCode.NULL_VALUE_NOT_ALLOWED,
                    "null value cannot be assigned to variable \"" + name + "\" declared NOT NULL");
        }
        frame.set(slot, converted, version.type());
    }
}
