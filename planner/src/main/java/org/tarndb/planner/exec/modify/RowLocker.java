package org.tarndb.planner.exec.modify;

/** A callback that acquires row locks. */
@FunctionalInterface
public interface RowLocker {
    /**
     * Locks a row that the query has read.
     *
     * @param table an index into the list of locked tables
     * @return false if the row must be skipped
     */
    boolean lock(int table, byte[] key, byte[] row);
}
