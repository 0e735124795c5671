package org.tarndb.storage.sort;

import java.util.Arrays;
import java.util.Objects;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.format.Varint;
import org.tarndb.storage.index.KeyDictionary;

/**
 * A sort for the entries of an inverted index, whose rows arrive in key order. It groups the row keys by index key in a
 * hash table, so that an {@link EntrySorter} has to sort only one record for each group. That record is the group's
 * first entry, and its value lists the other row keys. Not thread-safe.
 */
public final class PostingSorter {
    /** The size at which a group continues in another record. */
    private static final int MAX_RECORD_BYTES = 2 << 10;

    /** More memory would add more cache misses than it saves records. */
    private static final long MAX_MEMORY_BYTES = 32 << 20;

    private static final int INITIAL_CAPACITY = 64;

    private final EntrySorter records;
    private final long memoryBytes;
    private final Runnable cancellationCheck;
    private Buffer buffer = new Buffer();
    private long size;

    /** @param records an empty sorter with values, which the caller must close */
    public PostingSorter(EntrySorter records, long memoryBytes, Runnable cancellationCheck) {
        this.records = records;
        this.memoryBytes = Math.min(memoryBytes, MAX_MEMORY_BYTES);
        this.cancellationCheck = cancellationCheck;
    }

    /** Adds the key {@code key[start, end)} to the current row, unless the row has it already. */
    public void addKey(byte[] key, int start, int end) {
        buffer.addKey(key, start, end);
    }

    /** Ends the current row. Its key must follow those of the earlier rows. */
    public void endRow(byte[] rowKey) {
        buffer.endRow(rowKey);
        if (buffer.heapBytes() > memoryBytes) {
            flush();
        }
    }

    private void flush() {
        cancellationCheck.run();
        size += buffer.entries;
        buffer.writeTo(records);
        buffer = new Buffer();
    }

    /** Returns the number of entries. */
    public long size() {
        return size + buffer.entries;
    }

    /**
     * Returns the entries in order. They have no values.
     *
     * @param keyLength returns the length of the index key at the start of an array
     */
    public SortedEntries sort(ToIntFunction<byte[]> keyLength) {
        flush();
        return new Expansion(records.sort(), keyLength);
    }

    private static int[] reserve(int[] array, int index) {
        return index < array.length ? array : Arrays.copyOf(array, index + index / 4 + INITIAL_CAPACITY);
    }

    private static byte[] reserve(byte[] array, int length) {
        return length <= array.length ? array : Arrays.copyOf(array, length + length / 4);
    }

    /** The entries of consecutive rows. */
    private static final class Buffer {
        private final KeyDictionary keys = new KeyDictionary();

        /** By key number: the last row that has the key, plus one. */
        private int[] lastRows = {};

        /** The key number of each entry. */
        private int[] entryKeys = {};

        private int entries;

        /** By row: the first entry of the next row. */
        private int[] rowEnds = {};

        /** The row keys, each after its length. */
        private byte[] rowKeys = {};

        private int[] rowKeyOffsets = new int[INITIAL_CAPACITY];
        private int rows;

        void addKey(byte[] key, int start, int end) {
            int number = keys.add(key, start, end);
            if (number == lastRows.length) {
                lastRows = reserve(lastRows, number);
            }
            if (lastRows[number] != rows + 1) {
                lastRows[number] = rows + 1;
                if (entries == entryKeys.length) {
                    entryKeys = reserve(entryKeys, entries);
                }
                entryKeys[entries++] = number;
            }
        }

        void endRow(byte[] rowKey) {
            rowEnds = reserve(rowEnds, rows);
            rowEnds[rows] = entries;
            rowKeys = reserve(rowKeys, rowKeyOffsets[rows] + Varint.MAX_INT_BYTES + rowKey.length);
            int start = Varint.put(rowKeys, rowKeyOffsets[rows], rowKey.length);
            System.arraycopy(rowKey, 0, rowKeys, start, rowKey.length);
            rowKeyOffsets = reserve(rowKeyOffsets, ++rows);
            rowKeyOffsets[rows] = start + rowKey.length;
        }

        /** Includes the array that {@link #writeTo} allocates. */
        long heapBytes() {
            long integers = (long) lastRows.length + entryKeys.length + entries + 2L * rowEnds.length;
            return keys.heapBytes() + rowKeys.length + integers * Integer.BYTES;
        }

        /** Groups the rows by key with a counting sort. */
        void writeTo(EntrySorter records) {
            int[] positions = lastRows;
            Arrays.fill(positions, 0);
            for (int i = 0; i < entries; i++) {
                positions[entryKeys[i]]++;
            }
            for (int key = 0, start = 0; key < keys.size(); key++) {
                int count = positions[key];
                positions[key] = start;
                start += count;
            }
            int[] grouped = new int[entries];
            for (int row = 0, i = 0; row < rows; row++) {
                for (; i < rowEnds[row]; i++) {
                    grouped[positions[entryKeys[i]]++] = row;
                }
            }
            byte[] others = new byte[MAX_RECORD_BYTES];
            for (int key = 0, i = 0; key < keys.size(); key++) {
                while (i < positions[key]) {
                    byte[] first = entry(keys.get(key), grouped[i++]);
                    int length = 0;
                    for (; i < positions[key]; i++) {
                        int start = rowKeyOffsets[grouped[i]];
                        int count = rowKeyOffsets[grouped[i] + 1] - start;
                        if (length + count > others.length) {
                            break;
                        }
                        System.arraycopy(rowKeys, start, others, length, count);
                        length += count;
                    }
                    records.add(first, 0, first.length, Arrays.copyOf(others, length));
                }
            }
        }

        private byte[] entry(byte[] key, int row) {
            int start = Varint.end(rowKeys, rowKeyOffsets[row]);
            byte[] entry = Arrays.copyOf(key, key.length + rowKeyOffsets[row + 1] - start);
            System.arraycopy(rowKeys, start, entry, key.length, entry.length - key.length);
            return entry;
        }
    }

    /** The entries of sorted records. */
    private static final class Expansion implements SortedEntries {
        private final SortedEntries records;
        private final ToIntFunction<byte[]> keyLengths;
        private byte[] entry = {};
        private int keyLength;
        private int end;
        private byte[] others = {};
        private int position;

        Expansion(SortedEntries records, ToIntFunction<byte[]> keyLengths) {
            this.records = records;
            this.keyLengths = keyLengths;
        }

        @Override
        public boolean next() {
            if (position < others.length) {
                int length = Varint.getInt(others, position);
                position = Varint.end(others, position);
                setEnd(keyLength, others, position, length);
                position += length;
                return true;
            }
            if (!records.next()) {
                return false;
            }
            setEnd(0, records.bytes(), records.start(), records.end() - records.start());
            keyLength = keyLengths.applyAsInt(entry);
            others = Objects.requireNonNull(records.value());
            position = 0;
            return true;
        }

        private void setEnd(int offset, byte[] source, int start, int length) {
            end = offset + length;
            if (end > entry.length) {
                entry = reserve(entry, end);
            }
            System.arraycopy(source, start, entry, offset, length);
        }

        @Override
        public byte[] bytes() {
            return entry;
        }

        @Override
        public int start() {
            return 0;
        }

        @Override
        public int end() {
            return end;
        }

        @Override
        public byte @Nullable [] value() {
            return null;
        }
    }
}
