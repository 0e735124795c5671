package org.tarndb.txn.statement;

import java.util.function.LongSupplier;
import org.tarndb.storage.catalog.SequenceDef;

/** The observer of a statement that a stage runs on private tables. */
public interface SandboxListener {
    /** Reports a row that the statement is about to update or delete. */
    void beforeRow(byte[] key);

    /** Reports a row that the statement has written. */
    void afterRow(byte[] key, byte[] row);

    /**
     * Returns the result of {@code nextval}.
     *
     * @param next advances the sequence
     */
    long draw(SequenceDef sequence, LongSupplier next);
}
