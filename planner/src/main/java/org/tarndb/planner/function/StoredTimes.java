package org.tarndb.planner.function;

import java.util.function.IntPredicate;
import org.tarndb.storage.catalog.TableDef;

/**
 * The events through which a migration follows the values of {@code now()} into columns and out of them, where a
 * statement's plan does not show that. Columns are given by their ordinals. The defaults serve other transactions.
 */
public interface StoredTimes {
    StoredTimes NONE = new StoredTimes() {};

    /** Returns a number that grows with each read of the time. */
    default long reads() {
        return 0;
    }

    /** Reports that a trigger has assigned a value to a column after reading the time. */
    default void onStored(TableDef table, int ordinal) {}

    /** Reports that DDL has filled a column, which is the only use of the reads after the given number of them. */
    default void onFilled(TableDef table, int ordinal, long earlierReads) {}

    /** Reports that DDL computes a column by testing the time that it has just read, or combining it with rows. */
    default void onConverted(TableDef table) {}

    /** A data statement. */
    interface Write {
        /** Returns whether a column's value may derive from the clock, given whether parameters or source rows may. */
        boolean mayStoreTime(int ordinal, boolean inputsMayHoldTime);
    }

    /** Reports that a statement writes to a table. */
    default void onWrite(TableDef table, Write write) {}

    /** Reports that a value or a row's existence depends on a column in another way than by copying it. */
    default void onCompared(TableDef table, int ordinal) {}

    /** Reports that a check constraint has used a column together with the latest time. */
    default void onChecked(TableDef table, int ordinal) {}

    /** Reports that the BEFORE triggers of a row are about to fire, and the columns that the statement changes. */
    default void beforeTriggers(IntPredicate isChanged) {}

    default void afterTriggers() {}

    /**
     * Reports that a trigger is about to evaluate a condition that may compare its row with the time.
     *
     * @param readsTime whether the condition may read the time itself, and not only through a variable
     */
    default void onTriggerDecision(TableDef table, boolean readsTime) {}

    /** Reports that the latest read was in a function that is declared IMMUTABLE, where no analysis expects one. */
    default void onHiddenRead() {}

    /**
     * Reports that one expression or statement of a trigger uses columns of its rows.
     *
     * @param isTest whether it is a condition that only asks which values are equal or null
     */
    default void onTriggerRead(TableDef table, IntPredicate columns, boolean isTest) {}
}
