package org.tarndb.storage.codec;

import java.util.Arrays;
import net.jpountz.lz4.LZ4Factory;
import net.jpountz.lz4.LZ4SafeDecompressor;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.tree.Keys;
import org.tarndb.storage.type.SqlType;

/**
 * A list of byte strings in a columnar block. Each element is one of the list's <em>entries</em>, which form a
 * dictionary if elements repeat. The entries are stored without their common prefix, and long ones are compressed in
 * chunks, which are decompressed on first use. Thread-safe.
 */
public final class PackedStrings {
    private static final LZ4SafeDecompressor DECOMPRESSOR =
            LZ4Factory.safeInstance().safeDecompressor();

    private static final int MAX_LINEAR_STEPS = 24;
    private static final int HEAP_BYTES = 80;
    private static final int CHUNK_HEAP_BYTES = 64;

    /** Entries in an array, at their offsets plus a shift. The final fields make it safe to share without a lock. */
    @SuppressWarnings("ArrayRecordComponent") // equals() is not used.
    private record Chunk(byte[] bytes, int shift) {}

    private static final Chunk[] NO_CHUNKS = {};

    private final byte[] bytes;
    private final int entries;
    final @Nullable PackedInts codes;
    private final int prefixStart;
    final int prefixLength;
    final PackedInts offsets;
    private final int dataStart;

    /** The length of every entry without the prefix, as is usual for keys, or -1 if the lengths may differ. */
    private final int suffixLength;

    /** Zero if the entries are not compressed. */
    private final int entriesPerChunk;

    private final @Nullable Chunk[] chunks;

    public PackedStrings(PackedInput in, int count) {
        int distinct = in.getInt();
        bytes = in.bytes;
        codes = distinct == 0 ? null : new PackedInts(in, count);
        entries = distinct == 0 ? count : distinct;
        prefixLength = in.getInt();
        prefixStart = in.skip(prefixLength);
        offsets = new PackedInts(in, entries + 1);
        suffixLength = (int) offsets.uniformStep();
        entriesPerChunk = in.getInt();
        dataStart = in.position;
        in.heapBytes += HEAP_BYTES;
        if (entriesPerChunk == 0) {
            chunks = NO_CHUNKS;
            in.skip(offset(entries));
        } else {
            chunks = new Chunk[(entries + entriesPerChunk - 1) / entriesPerChunk];
            skipChunks(in, chunks.length);
            in.heapBytes += offset(entries) + (long) chunks.length * CHUNK_HEAP_BYTES;
        }
    }

    private static void skipChunks(PackedInput in, int count) {
        for (int i = 0; i < count; i++) {
            in.skip(in.getInt());
        }
    }

    /** Returns the number of entries if elements share them, and otherwise 0. */
    public int dictionarySize() {
        return codes == null ? 0 : entries;
    }

    /** Returns the entry of an element. */
    public int entry(int index) {
        return codes == null ? index : (int) codes.get(index);
    }

    private int offset(int entry) {
        return suffixLength >= 0 ? entry * suffixLength : (int) offsets.get(entry);
    }

    int length(int entry) {
        return prefixLength + offset(entry + 1) - offset(entry);
    }

    private Chunk chunkOf(int entry) {
        int number = entry / entriesPerChunk;
        Chunk chunk = chunks[number];
        return chunk != null ? chunk : decompress(number);
    }

    private Chunk decompress(int number) {
        int start = offset(number * entriesPerChunk);
        int end = offset(Math.min(entries, (number + 1) * entriesPerChunk));
        PackedInput in = new PackedInput(bytes, dataStart);
        skipChunks(in, number);
        int length = in.getInt();
        byte[] contents = new byte[end - start + Long.BYTES];
        DECOMPRESSOR.decompress(bytes, in.position, length, contents, 0);
        Chunk chunk = new Chunk(contents, -start);
        chunks[number] = chunk;
        return chunk;
    }

    /** Returns the array that holds an entry without its prefix. A word can be loaded at any offset in the entry. */
    private byte[] arrayOf(int entry) {
        return entriesPerChunk == 0 ? bytes : chunkOf(entry).bytes;
    }

    /** Returns the difference between the positions in {@link #arrayOf} and the offsets. */
    private int shiftOf(int entry) {
        return entriesPerChunk == 0 ? dataStart : chunkOf(entry).shift;
    }

    /** Copies an entry of known length to a position in an array. */
    void copy(int entry, int length, byte[] target, int position) {
        if (prefixLength > 0) {
            System.arraycopy(bytes, prefixStart, target, position, prefixLength);
        }
        if (length > prefixLength) {
            int start = shiftOf(entry) + offset(entry);
            System.arraycopy(arrayOf(entry), start, target, position + prefixLength, length - prefixLength);
        }
    }

    /**
     * Copies one entry to each of some arrays, and advances the positions in these.
     *
     * @param starts the offset of each entry
     * @param ends the offset of the entry that follows each
     */
    void copyAll(int[] selected, long[] starts, long[] ends, byte[][] targets, int[] positions) {
        for (int i = 0; prefixLength > 0 && i < targets.length; i++) {
            System.arraycopy(bytes, prefixStart, targets[i], positions[i], prefixLength);
            positions[i] += prefixLength;
        }
        for (int i = 0, end; suffixLength != 0 && i < targets.length; i = end) {
            end = entriesPerChunk == 0 ? targets.length : endOfChunk(selected, i, targets.length);
            copySuffixes(arrayOf(selected[i]), shiftOf(selected[i]), starts, ends, targets, positions, i, end);
        }
    }

    /** Returns the end of the consecutive selected entries that lie in the chunk of the first. */
    private int endOfChunk(int[] selected, int first, int limit) {
        int low = selected[first] - selected[first] % entriesPerChunk;
        int end = first + 1;
        while (end < limit && selected[end] >= low && selected[end] < low + entriesPerChunk) {
            end++;
        }
        return end;
    }

    private static void copySuffixes(
            byte[] source, int shift, long[] starts, long[] ends, byte[][] targets, int[] positions, int from, int to) {
        for (int i = from; i < to; i++) {
            int length = (int) (ends[i] - starts[i]);
            System.arraycopy(source, shift + (int) starts[i], targets[i], positions[i], length);
            positions[i] += length;
        }
    }

    /** Returns a copy of an entry. */
    public byte[] get(int entry) {
        byte[] copy = new byte[length(entry)];
        copy(entry, copy.length, copy, 0);
        return copy;
    }

    /** Decodes an entry as a value of a type. */
    public Object decode(int entry, SqlType type) {
        if (prefixLength > 0) {
            byte[] whole = get(entry);
            return type.decode(whole, 0, whole.length);
        }
        int shift = shiftOf(entry);
        return type.decode(arrayOf(entry), shift + offset(entry), shift + offset(entry + 1));
    }

    /** Compares an entry with a key, as unsigned bytes. */
    public int compare(int entry, byte[] key) {
        int order = comparePrefix(key);
        return order != 0 ? order : compareSuffix(entry, key, suffixWord(key));
    }

    /**
     * Returns the number of entries less than a key, or less than or equal, limited to {@code [min, max]}. The entries
     * must ascend.
     *
     * @param isNear whether the result is likely to be close to {@code min}
     */
    public int countBelow(byte[] key, boolean orEqual, int min, int max, boolean isNear) {
        int order = comparePrefix(key);
        if (order != 0) {
            return order > 0 ? min : max;
        }
        long word = suffixWord(key);
        int threshold = orEqual ? 1 : 0;
        int low = min;
        int high = max;
        if (isNear && entriesPerChunk == 0 && suffixLength >= 0 && suffixLength <= Long.BYTES) {
            // The branch of a short linear search is mispredicted only once.
            for (int end = Math.min(max, min + MAX_LINEAR_STEPS); low < end; low++) {
                if (Long.compareUnsigned(leadingWord(bytes, dataStart + low * suffixLength, suffixLength), word) >= 0) {
                    return compareSuffix(low, key, word) >= threshold ? low : countBelow(key, orEqual, low, max, false);
                }
            }
        }
        for (int distance = MAX_LINEAR_STEPS; isNear && low + distance < high; distance *= 2) {
            if (compareSuffix(low + distance - 1, key, word) < threshold) {
                low += distance;
            } else {
                high = low + distance - 1;
            }
        }
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (compareSuffix(middle, key, word) < threshold) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    private int comparePrefix(byte[] key) {
        return Keys.compare(bytes, prefixStart, prefixStart + prefixLength, key, 0, Math.min(key.length, prefixLength));
    }

    private long suffixWord(byte[] key) {
        return leadingWord(key, prefixLength, key.length - prefixLength);
    }

    private int compareSuffix(int entry, byte[] key, long keyWord) {
        byte[] array = arrayOf(entry);
        int offset = offset(entry);
        int start = shiftOf(entry) + offset;
        int length = offset(entry + 1) - offset;
        long word = leadingWord(array, start, length);
        if (word != keyWord) {
            return Long.compareUnsigned(word, keyWord);
        }
        return length <= Long.BYTES
                ? length - (key.length - prefixLength)
                : Arrays.compareUnsigned(array, start, start + length, key, prefixLength, key.length);
    }

    /** Returns the first eight bytes of a string, padded with zeros, as a big-endian number. */
    static long leadingWord(byte[] array, int start, int length) {
        if (start + Long.BYTES <= array.length) {
            long word = (long) RowFormat.LONG.get(array, start);
            return length >= Long.BYTES ? word : word & ~(-1L >>> (length * Byte.SIZE));
        }
        long word = 0;
        for (int i = 0; i < length; i++) {
            word |= (array[start + i] & 0xFFL) << (Long.SIZE - Byte.SIZE * (i + 1));
        }
        return word;
    }
}
