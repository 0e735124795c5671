package org.tarndb.storage.checkpoint;

/**
 * The identifier of a tree in a checkpoint.
 *
 * @param indexId an index ID, or {@link #ROWS} for the table's row tree
 */
public record TreeRef(long tableId, long indexId) {
    public static final long ROWS = 0;

    public static TreeRef rows(long tableId) {
        return new TreeRef(tableId, ROWS);
    }

    public static TreeRef index(long tableId, long indexId) {
        return new TreeRef(tableId, indexId);
    }
}
