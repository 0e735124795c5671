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

    private static final int HEAP_BYTES = 80;
    private static final int CHUNK_HEAP_BYTES = 64;

    /** Entries in an array, at their offsets plus a shift. The final fields make it safe to share without a lock. */
    @SuppressWarnings("ArrayRecordComponent") // equals() is not used.
    private record Chunk(byte[] bytes, int shift) {}

    private static final Chunk[] NO_CHUNKS = {};

    private final byte[] bytes;
    private final int entries;
    private final @Nullable PackedInts codes;
    private final int prefixStart;
    private final int prefixLength;
    private final PackedInts offsets;
    private final int dataStart;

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
        return (int) offsets.get(entry);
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
        for (int distance = 8; isNear && low + distance < high; distance *= 2) {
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
