package org.tarndb.txn.view;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;

import org.junit.jupiter.api.Test;
import org.tarndb.storage.store.SortedStore;

class TableWritesTest {
    @Test
    void storeFollowsLaterWritesAndKeepsEarlierStates() {
        byte[] first = {1};
        byte[] second = {2};
        byte[] row = {1, 0, 0, 0};
        TableWrites one = TableWrites.NONE.with(first, null, row, null);
        SortedStore earlier = one.rows();

        SortedStore later = one.with(second, null, row, null)
                .with(first, row, WriteSet.DELETED, null)
                .rows();

        assertEquals(2, later.size());
        assertSame(WriteSet.DELETED, later.get(first));
        assertSame(row, later.get(second));
        assertSame(row, earlier.get(first));
        assertNull(earlier.get(second));
    }
}
