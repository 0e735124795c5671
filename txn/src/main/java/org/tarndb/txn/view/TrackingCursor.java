package org.tarndb.txn.view;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.tarndb.txn.isolation.ScanReads;

/** A cursor that records its progress in the read set. */
final class TrackingCursor implements RowCursor {
    private final RowCursor cursor;
    private final Supplier<byte[]> position;
    private final ScanReads reads;

    /** @param position supplies the current key in the scanned tree */
    TrackingCursor(RowCursor cursor, Supplier<byte[]> position, ScanReads reads) {
        this.cursor = cursor;
        this.position = position;
        this.reads = reads;
    }

    @Override
    public boolean next() {
        boolean found = cursor.next();
        recordProgress(found ? 1 : 0, 1);
        return found;
    }

    @Override
    public int read(byte @Nullable [][] keys, byte[][] rows, int max) {
        int count = cursor.read(keys, rows, max);
        recordProgress(count, max);
        return count;
    }

    private void recordProgress(int found, int requested) {
        if (found < requested) {
            reads.markExhausted();
        } else if (found > 0) {
            reads.advanceTo(position.get());
        }
    }

    @Override
    public byte[] key() {
        return cursor.key();
    }

    @Override
    public byte[] row() {
        return cursor.row();
    }
}
