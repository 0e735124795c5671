package org.tarndb.jdbc.convert;

import java.sql.SQLException;
import org.tarndb.jdbc.error.SqlErrors;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.type.SqlType;

/** Bounds checks for Blob and Clob ranges, whose positions start at 1. */
final class LobRange {
    private LobRange() {}

    /** Checks a range that may start just past the end of the content and may extend beyond it. */
    static void check(long position, long length, int size) throws SQLException {
        if (position < 1 || position - 1 > size || length < 0 || position - 1 + length > SqlType.MAX_LENGTH) {
            throw outOfRange(position, length, size);
        }
    }

    /** Checks a range that must lie entirely within the content. */
    static void checkWithin(long position, long length, int size) throws SQLException {
        if (position < 1 || length < 0 || position - 1 + length > size) {
            throw outOfRange(position, length, size);
        }
    }

    private static SQLException outOfRange(long position, long length, int size) {
        return SqlErrors.of(
                ErrorCode.INVALID_PARAMETER_VALUE,
                "position " + position + " with length " + length + " is out of range for a LOB of length " + size);
    }
}
