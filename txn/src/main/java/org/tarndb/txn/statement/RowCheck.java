package org.tarndb.txn.statement;

/** The compiled CHECK constraints of one table. Not thread-safe. */
@FunctionalInterface
public interface RowCheck {
    RowCheck NONE = (key, row) -> {};

    /**
     * Checks an inserted or updated row.
     *
     * @throws org.tarndb.storage.error.TarnException CHECK_VIOLATION or an evaluation error
     */
    void check(byte[] key, byte[] row);

    /** Returns whether the check needs the value of a column, which must then be attached to the row if it is large. */
    default boolean reads(int ordinal) {
        return true;
    }
}
