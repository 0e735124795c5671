package org.tarndb.storage.codec;

import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;

/**
 * The type and sort order of one key column.
 *
 * @param nullable whether the encoding starts with a NULL marker byte
 */
public record KeyPart(SqlType type, boolean nullable, boolean descending, boolean nullsFirst) {
    public KeyPart {
        requireIndexable(type);
    }

    /** Returns whether values have the encoding of {@link IntegerKeys}. */
    boolean isInteger() {
        return type.kind().isInteger();
    }

    /** Throws UNDEFINED_OBJECT, as PostgreSQL does, if a key cannot contain the type. */
    public static void requireIndexable(SqlType type) {
        if (!type.isComparable() || type.isPseudoType()) {
            throw new TarnException(
                            ErrorCode.UNDEFINED_OBJECT, "data type " + type + " cannot be used in a key or index")
                    .withHint(type.isComparable() ? null : "Use type jsonb.");
        }
    }
}
