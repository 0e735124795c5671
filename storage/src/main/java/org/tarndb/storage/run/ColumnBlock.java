package org.tarndb.storage.run;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.codec.ColumnGroup;
import org.tarndb.storage.codec.PackedInput;
import org.tarndb.storage.codec.PackedInts;
import org.tarndb.storage.codec.PackedStrings;
import org.tarndb.storage.codec.RowReassembler;

/**
 * A data block whose values are rows, in one {@link ColumnGroup} for each schema. It stays encoded on the heap, and
 * returns exactly the keys and values that its {@link ColumnBlockBuilder} was given.
 */
final class ColumnBlock extends DataBlock {
    /** The group number of a tombstone. The groups follow. */
    static final int DELETED = 0;

    /** Reassembling this many rows in sequence takes about as long as reassembling one at random. */
    private static final int ROWS_PER_LOOKUP = 8;

    private static final int MIN_LOOKUPS = 4;

    /** A short scan gains less from whole rows than a lookup does, because it decodes only some columns. */
    private static final int SCANS_PER_LOOKUP = 8;

    /** The total length of the keys and values. */
    final int contentBytes;

    final ColumnGroup[] groups;
    private final PackedStrings keys;
    private final PackedInts groupNumbers;

    /** The position of each entry in its group, or null if all entries have the same group number. */
    private final char @Nullable [] positions;

    private final boolean hasTombstones;
    private final long heapBytes;

    /** Updated without synchronization, because it is only a hint. */
    private int visits;

    /** Decodes the start of an array, which the block keeps. The checksum must have been verified. */
    static ColumnBlock read(byte[] bytes) {
        PackedInput in = new PackedInput(bytes, 0);
        return new ColumnBlock(in.getInt(), in, bytes.length);
    }

    private ColumnBlock(int size, PackedInput in, int length) {
        super(size);
        contentBytes = in.getInt();
        keys = new PackedStrings(in, size);
        groupNumbers = new PackedInts(in, size);
        groups = new ColumnGroup[in.getInt()];
        for (int i = 0; i < groups.length; i++) {
            groups[i] = new ColumnGroup(in);
        }
        if (groupNumbers.isConstant()) {
            positions = null;
            hasTombstones = groups.length == 0;
        } else {
            positions = new char[size];
            char[] counts = new char[groups.length + 1];
            for (int i = 0; i < size; i++) {
                positions[i] = counts[(int) groupNumbers.get(i)]++;
            }
            hasTombstones = counts[DELETED] > 0;
        }
        heapBytes = OVERHEAD_BYTES + length + in.heapBytes() + (positions == null ? 0 : 2L * size);
    }

    /** Counts a search for a key. Returns true each time that the searches have cost about as much as {@link #toRows} does. */
    boolean onSearch(boolean readsRow) {
        visits += readsRow ? SCANS_PER_LOOKUP : 1;
        boolean isDue = visits >= SCANS_PER_LOOKUP * (MIN_LOOKUPS + size / ROWS_PER_LOOKUP);
        if (isDue) {
            visits = 0;
        }
        return isDue;
    }

    /** Returns the same entries in a block that stores them whole. */
    Block toRows() {
        BlockBuilder rows = new BlockBuilder();
        ValueWindow values = new ValueWindow(null);
        for (int i = 0; i < size; i++) {
            byte[] key = key(i);
            rows.add(key, 0, key.length, values.value(this, i, size));
        }
        int length = rows.finish();
        return new Block(Arrays.copyOf(rows.buffer(), length), length, 0, true);
    }

    /** Returns the group of an entry that is not a tombstone. */
    ColumnGroup group(int index) {
        return groups[positions == null ? 0 : (int) groupNumbers.get(index) - 1];
    }

    /** Returns the position of an entry in its group. */
    int position(int index) {
        return positions == null ? index : positions[index];
    }

    /** Returns the end of the consecutive entries that have the group of the first, or a limit if that comes earlier. */
    int endOfGroup(int first, int limit) {
        if (positions == null) {
            return limit;
        }
        long number = groupNumbers.get(first);
        int end = first + 1;
        while (end < limit && groupNumbers.get(end) == number) {
            end++;
        }
        return end;
    }

    @Override
    byte[] key(int index) {
        return keys.get(index);
    }

    @Override
    byte[] value(int index) {
        if (isTombstone(index)) {
            return Run.TOMBSTONE;
        }
        byte[] value = group(index).row(position(index));
        return value.length == 0 ? Run.NO_VALUE : value;
    }

    /** Returns the {@linkplain #value values} of the entries in {@code [from, to)}, which must fit in the assembler. */
    byte[][] values(int from, int to, RowReassembler assembler) {
        if (positions == null && !hasTombstones && groups[0].hasSchema()) {
            for (int i = from; i < to; i++) {
                assembler.add(i);
            }
            return assembler.assemble(groups[0]);
        }
        byte[][] values = new byte[to - from][];
        int[] members = new int[to - from];
        for (int first = from; first < to; first++) {
            if (isTombstone(first) || !group(first).hasSchema()) {
                values[first - from] = value(first);
            } else if (values[first - from] == null) {
                long number = groupNumbers.get(first);
                for (int i = first, count = 0; i < to; i++) {
                    if (groupNumbers.get(i) == number) {
                        assembler.add(position(i));
                        members[count++] = i - from;
                    }
                }
                assembler.assembleInto(group(first), members, values);
            }
        }
        return values;
    }

    @Override
    boolean isTombstone(int index) {
        return hasTombstones && groupNumbers.get(index) == DELETED;
    }

    @Override
    boolean hasTombstones() {
        return hasTombstones;
    }

    @Override
    int compare(int index, byte[] key) {
        return keys.compare(index, key);
    }

    @Override
    int countBelow(byte[] key, boolean orEqual, int min, int max) {
        return keys.countBelow(key, orEqual, min, max, false);
    }

    /** Returns the first entry in {@code [min, max)} that is not less than a key, which is probably near, or else max. */
    int searchForward(byte[] key, int min, int max) {
        return keys.countBelow(key, false, min, max, true);
    }

    @Override
    long heapBytes() {
        return heapBytes;
    }
}
