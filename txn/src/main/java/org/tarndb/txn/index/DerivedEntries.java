package org.tarndb.txn.index;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.IndexEntries;
import org.tarndb.storage.catalog.KeyLengths;
import org.tarndb.storage.codec.KeyWriter;
import org.tarndb.storage.codec.RowReassembler;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.run.BlockCursor;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.store.StoreSpace;
import org.tarndb.storage.tree.Cursor;

/**
 * A queue of the index entries for the next rows of a cursor. Any thread can fill it, and another can then read it.
 *
 * <p>Each row is a sequence of items: its key, and then for each index its entries and an end mark. An inverted index
 * has keys instead, if its entries end with the row key. An error takes the place of its row, so a reader meets the same
 * error first however far ahead the queue has been filled. Not thread-safe.
 */
final class DerivedEntries {
    /** The {@link #weight} at which the queue is full. */
    static final int MAX_WEIGHT = 512 << 10;

    private static final int BATCH_ROWS = 256;

    /** Rows count for this fraction of their size, which bounds the time of a fill that derives little. */
    private static final int ROW_WEIGHT_DIVISOR = 16;

    private static final int VALUE_OVERHEAD_BYTES = 24;

    /** A longer row may repeat the keys of an inverted index so often that they should be merged at once. */
    private static final int MAX_UNMERGED_ROW_BYTES = 4 << 10;

    /**
     * The indexes of a scan.
     *
     * @param changed the rows that are replaced before the indexes become visible, and whose errors are ignored
     * @param limitsKeys whether to reject overlong entries
     */
    record Rules(List<IndexEntries> indexes, SortedStore changed, boolean limitsKeys) {
        /** Without any index, the queue holds each row as a value. */
        static final Rules ROWS = new Rules(List.of(), SortedStore.empty(), false);
    }

    private final Rules rules;
    private final IndexEntries[] indexes;
    private final Cursor<byte[]> cursor;
    private final KeyWriter writer = new KeyWriter();
    private final Consumer<KeyWriter> addKey = key -> add(key.buffer(), key.length());
    private final byte[][] rowKeys = new byte[BATCH_ROWS][];
    private final Object[] rows = new Object[BATCH_ROWS];
    private int batchSize;
    private int nextInBatch;

    private byte[] bytes = new byte[256];

    /** The length of each item, or -1 for an end mark. */
    private int[] lengths = new int[64];

    private final List<byte[]> values = new ArrayList<>();
    private int byteCount;
    private int itemCount;
    private int rowCount;
    private long otherWeight;
    private boolean isExhausted;
    private boolean hasLargeRow;
    private @Nullable RuntimeException failure;

    // The reader's position.
    private int rowsTaken;
    private int item;
    private int valuesTaken;
    private int start;
    private int end;

    DerivedEntries(Rules rules, Cursor<byte[]> cursor) {
        this.rules = rules;
        this.indexes = rules.indexes.toArray(new IndexEntries[0]);
        this.cursor = cursor;
        boolean readsOnlyColumns = indexes.length > 0;
        boolean readsWholeRows = indexes.length == 0;
        for (IndexEntries index : indexes) {
            readsOnlyColumns &= index.readsOnlyColumns();
            readsWholeRows |= index.isTask() || index.usesFills();
        }
        if (!readsWholeRows && cursor instanceof BlockCursor blocks) {
            blocks.project(new RowReassembler.Projection(indexes[0].layout(), this::isRead));
        }
        if (readsOnlyColumns) {
            cursor.reuseArrays();
        }
    }

    private boolean isRead(int ordinal) {
        for (IndexEntries index : indexes) {
            if (index.reads(ordinal)) {
                return true;
            }
        }
        return false;
    }

    /**
     * Replaces the contents with further rows, of which it reads at most {@code maxRows} from the cursor.
     *
     * @param isAbandoned ends the work early once nobody will read the result
     */
    void fill(long maxRows, BooleanSupplier isAbandoned) {
        byteCount = itemCount = rowCount = rowsTaken = item = valuesTaken = start = end = 0;
        otherWeight = 0;
        values.clear();
        try {
            while (rowCount < maxRows && !isExhausted && weight() < MAX_WEIGHT && !isAbandoned.getAsBoolean()) {
                if (nextInBatch == batchSize) {
                    batchSize = cursor.readSome(rowKeys, rows, 0, (int) Math.min(BATCH_ROWS, maxRows - rowCount));
                    nextInBatch = 0;
                    isExhausted = batchSize == 0;
                }
                deriveBatch();
            }
        } catch (RuntimeException e) {
            failure = e;
        }
    }

    /** Returns a measure of the heap size of the contents and of the work to derive them. */
    private long weight() {
        return byteCount + (long) Integer.BYTES * itemCount + otherWeight;
    }

    /** Goes row by row, because the tasks of a job convert the same array only once. */
    private void deriveBatch() {
        while (nextInBatch < batchSize && weight() < MAX_WEIGHT) {
            int i = nextInBatch++;
            byte[] row = (byte[]) rows[i];
            hasLargeRow |= row.length > MAX_WEIGHT;
            add(rowKeys[i], rowKeys[i].length);
            for (IndexEntries index : indexes) {
                derive(index, rowKeys[i], row);
                addLength(-1);
            }
            if (indexes.length == 0) {
                addValue(row);
            }
            otherWeight += row.length / ROW_WEIGHT_DIVISOR;
            rowCount++;
        }
        rows[0] = IndexEntries.NO_VALUE; // Only the first row can be large.
    }

    private void derive(IndexEntries index, byte[] rowKey, byte[] row) {
        if (!write(index, rowKey, row)) {
            return;
        }
        if (writer.length() > StoreSpace.MAX_KEY_BYTES && rules.limitsKeys && rules.changed.get(rowKey) == null) {
            KeyLengths.check(index.table(), writer.length());
        }
        add(writer.buffer(), writer.length());
        if (index.hasValues()) {
            addValue(index.value(row, rowKey));
        }
    }

    private void addValue(byte[] value) {
        values.add(value);
        otherWeight += VALUE_OVERHEAD_BYTES + value.length;
    }

    /** Returns whether the writer holds an entry that remains to be added. */
    private boolean write(IndexEntries index, byte[] rowKey, byte[] row) {
        try {
            if (!index.isInverted()) {
                return index.write(writer, row, rowKey);
            }
            if (index.endsWithRowKey() && row.length <= MAX_UNMERGED_ROW_BYTES) {
                index.forEachKey(row, addKey);
            } else {
                index.keys(row).forEach(key -> add(key, key.length));
            }
            return false;
        } catch (TarnException e) {
            if (!index.isEvaluationError(e)) {
                throw e;
            }
            if (rules.changed.get(rowKey) != null) {
                return false;
            }
            throw new UncomputableKeyException(index.index(), rowKey, e);
        }
    }

    private void add(byte[] source, int length) {
        if (length > bytes.length - byteCount) {
            bytes = Arrays.copyOf(bytes, Math.max(2 * bytes.length, Math.addExact(byteCount, length)));
        }
        System.arraycopy(source, 0, bytes, byteCount, length);
        byteCount += length;
        addLength(length);
    }

    private void addLength(int length) {
        if (itemCount == lengths.length) {
            lengths = Arrays.copyOf(lengths, 2 * itemCount);
        }
        lengths[itemCount++] = length;
    }

    /** Returns whether a single row has needed much more heap than the queue allows for. */
    boolean isOversized() {
        return hasLargeRow || weight() > 2 * MAX_WEIGHT;
    }

    /** Returns the number of rows that the reader has not taken. */
    int available() {
        return rowCount - rowsTaken;
    }

    /** Returns whether {@link #fill} may find more rows. Throws the error of the next row, if it has one. */
    boolean mayHaveMore() {
        if (failure != null) {
            throw failure;
        }
        return !isExhausted;
    }

    /** Moves to the key of the next row. */
    void nextRow() {
        rowsTaken++;
        start = end;
        end += lengths[item++];
    }

    /** Moves to the next item of the current index, or returns false and moves on to the next index. */
    boolean nextItem() {
        int length = lengths[item++];
        start = end;
        end += Math.max(0, length);
        return length >= 0;
    }

    /** Returns the value of the current entry of an ordered index that has values, or the row if there is no index. */
    byte[] takeValue() {
        return values.get(valuesTaken++);
    }

    /** Returns the array that contains the current item between {@link #start} and {@link #end}. */
    byte[] bytes() {
        return bytes;
    }

    int start() {
        return start;
    }

    int end() {
        return end;
    }
}
