package org.tarndb.planner.exec.modify;

import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** A condition that a policy or the check option of a view imposes on the rows of a {@link TableModify}. */
public record ModifyCheck(Point point, RowExpr condition, String message) {
    /** The point at which a row is tested. */
    public enum Point {
        /** An existing row has been found other than by the scan: it is a conflicting row, or a newer version. */
        FOUND,
        /** An existing row has been chosen for an update. */
        TO_UPDATE,
        /** An existing row has been chosen for deletion. */
        TO_DELETE,
        /** A new row is complete, but no constraint has been checked. */
        INSERTING,
        /** An updated row is complete, but no constraint has been checked. */
        UPDATING,
        /** A new or updated row has been written. */
        WRITTEN
    }

    TarnException violation() {
        return new TarnException(
                point == Point.WRITTEN ? ErrorCode.CHECK_OPTION_VIOLATION : ErrorCode.INSUFFICIENT_PRIVILEGE, message);
    }
}
