package org.tarndb.txn.statement;

import org.tarndb.storage.catalog.RowConversion;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.TarnException;

/** The compiled CHECK constraints of one table. Not thread-safe. */
@FunctionalInterface
public interface RowCheck {
    RowCheck NONE = (key, row) -> {};

    /**
     * Checks an inserted or updated row.
     *
     * @throws TarnException CHECK_VIOLATION or an evaluation error
     */
    void check(byte[] key, byte[] row);

    /** Checks a row that a table already holds, for a new or changed constraint. */
    default void checkStored(TableDef table, byte[] key, byte[] row) {
        try {
            check(key, row);
        } catch (TarnException e) {
            TarnException.Subject subject = e.context() == null ? e.subject() : null;
            if (subject != null && subject.table() != null && subject.column() != null) {
                throw RowConversion.inRow(
                        RowConversion.nullValueError(table, table.ordinalOf(subject.column())), table, key);
            }
            if (subject != null && subject.table() != null && subject.constraint() != null) {
                throw RowConversion.inRow(RowConversion.checkError(table, subject.constraint()), table, key);
            }
            throw e;
        }
    }

    /** Returns whether the check needs the value of a column, which must then be attached to the row if it is large. */
    default boolean reads(int ordinal) {
        return true;
    }
}
