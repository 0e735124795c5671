package org.tarndb.txn.capture;

import java.util.List;
import org.tarndb.storage.format.Stored;

/**
 * A change to a table that no operations describe. A reader finds its rows by comparing the retained versions.
 *
 * @param effects the publications that the change concerns
 * @param beforeId the retained table with the old rows, or 0 if no reader needs any
 * @param afterId the retained table with the new rows, or 0
 * @param rewritten whether the rows have been converted, so that equal keys need not denote the same row
 * @param staged whether data statements have changed rows without recording operations
 * @param earlier the hashes of the definitions that the commit has ended, which can read the rows of older operations
 * @param moved whether the table may have had, for a part of the transaction, keys that belong to another partition
 */
public record BulkChange(
        @Stored(1) List<Effect> effects,
        @Stored(2) long beforeId,
        @Stored(3) long afterId,
        @Stored(4) boolean rewritten,
        @Stored(5) boolean staged,
        @Stored(6) List<Long> earlier,
        @Stored(7) List<UniqueKey> uniqueKeys,
        @Stored(8) boolean moved) {
    /**
     * The meaning of the change for the readers of one publication, for whom it replaces the table's operations.
     *
     * @param hasOld whether the consumer has the old rows and must see them change or disappear
     * @param hasNew whether the consumer must end up with the new rows
     * @param empties whether the table has lost the name under which a Java subscription knows it
     * @param fails whether the name now denotes a relation that cannot be streamed
     * @param clearsName whether the consumer must first discard the rows that it has under the table's new name
     */
    public record Effect(
            @Stored(1) String publication,
            @Stored(2) boolean hasOld,
            @Stored(3) boolean hasNew,
            @Stored(4) boolean empties,
            @Stored(5) boolean fails,
            @Stored(6) boolean clearsName) {}

    /**
     * A unique key or exclusion constraint that a consumer may have too.
     *
     * @param isPlain whether two rows conflict only if these columns have the same text in both
     */
    public record UniqueKey(
            @Stored(1) List<Integer> columnNumbers,
            @Stored(2) boolean isPlain) {}
}
