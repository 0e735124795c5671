package org.tarndb.storage.codec;

import java.util.Arrays;
import net.jpountz.lz4.LZ4Compressor;
import net.jpountz.lz4.LZ4Factory;
import org.tarndb.storage.format.Varint;

/** A reusable encoder for {@link PackedStrings}. It refers to its elements until they are written. Not thread-safe. */
public final class PackedStringsWriter {
    /** The number of bytes that reading one row may have to decompress. */
    private static final int ROW_CHUNK_BYTES = 4 << 10;

    /** Smaller chunks hardly compress. */
    private static final int MIN_CHUNK_BYTES = 1 << 10;

    /** Entries that are shorter on average are left uncompressed, because their offsets would dominate anyway. */
    private static final int MIN_COMPRESSED_LENGTH = 10;

    /** The search for a dictionary ends if this many elements at the start have hardly any duplicates. */
    private static final int SAMPLE = 64;

    private static final long GOLDEN_RATIO = 0x9E3779B97F4A7C15L;
    private static final LZ4Compressor COMPRESSOR = LZ4Factory.safeInstance().fastCompressor();

    private final PackedOutput data = new PackedOutput();
    private byte[][] arrays = new byte[16][];
    private int[] starts = new int[16];
    private int[] lengths = new int[16];
    private long[] numbers = new long[17];

    /** For each entry of the dictionary, the first element with that value. */
    private int[] firsts = new int[16];

    /** A hash table of entry numbers plus one. */
    private int[] slots = new int[32];

    private int size;

    /** The number of following lists for which compression is not tried, since it has just failed. */
    private int pause;

    public void add(byte[] array, int start, int end) {
        if (size == arrays.length) {
            grow();
        }
        arrays[size] = array;
        starts[size] = start;
        lengths[size++] = end - start;
    }

    private void grow() {
        arrays = Arrays.copyOf(arrays, 2 * size);
        starts = Arrays.copyOf(starts, 2 * size);
        lengths = Arrays.copyOf(lengths, 2 * size);
        numbers = new long[2 * size + 1];
        firsts = new int[2 * size];
        slots = new int[4 * size];
    }

    /**
     * Writes the elements, of which there must be some, and starts a new list.
     *
     * @param mayRepeat whether to look for duplicates
     * @param blockStringBytes the size of all strings that are read together with these
     */
    public void write(boolean mayRepeat, long blockStringBytes, PackedOutput out) {
        int distinct = mayRepeat ? findDictionary() : 0;
        out.putVarint(distinct);
        if (distinct > 0) {
            PackedInts.write(numbers, size, 0, distinct - 1, out);
            for (int entry = 0; entry < distinct; entry++) {
                arrays[entry] = arrays[firsts[entry]];
                starts[entry] = starts[firsts[entry]];
                lengths[entry] = lengths[firsts[entry]];
            }
        }
        writeEntries(distinct > 0 ? distinct : size, blockStringBytes, out);
        clear();
    }

    private void clear() {
        while (size > 0) { // See ColumnGroupWriter.clear.
            arrays[--size] = null;
        }
    }

    /** Puts the entry of each element in {@link #numbers}. Returns the number of entries, or 0 if they are too many. */
    private int findDictionary() {
        int mask = 4 * Integer.highestOneBit(Math.max(1, size - 1)) - 1;
        Arrays.fill(slots, 0, mask + 1, 0);
        int distinct = 0;
        for (int i = 0; i < size; i++) {
            int slot = hash(i) & mask;
            while (slots[slot] != 0 && !areEqual(firsts[slots[slot] - 1], i)) {
                slot = (slot + 1) & mask;
            }
            if (slots[slot] == 0) {
                firsts[distinct] = i;
                slots[slot] = ++distinct;
            }
            numbers[i] = slots[slot] - 1;
            if (distinct > size - size / 4 || (i == SAMPLE && distinct > SAMPLE - SAMPLE / 16)) {
                return 0;
            }
        }
        return distinct == size ? 0 : distinct;
    }

    /** Hashes the first, middle and last words. The size of a block bounds the cost of collisions. */
    private int hash(int element) {
        byte[] array = arrays[element];
        int start = starts[element];
        int length = lengths[element];
        long hash = PackedStrings.leadingWord(array, start, length) + length;
        if (length > Long.BYTES) {
            hash = mix(hash) + (long) RowFormat.LONG.get(array, start + (length - Long.BYTES) / 2);
            hash = mix(hash) + (long) RowFormat.LONG.get(array, start + length - Long.BYTES);
        }
        return (int) (mix(hash) >>> Integer.SIZE);
    }

    private static long mix(long hash) {
        return (hash ^ hash >>> Integer.SIZE) * GOLDEN_RATIO;
    }

    private boolean areEqual(int a, int b) {
        int length = lengths[a];
        if (length != lengths[b]) {
            return false;
        }
        return length <= Long.BYTES
                ? PackedStrings.leadingWord(arrays[a], starts[a], length)
                        == PackedStrings.leadingWord(arrays[b], starts[b], length)
                : Arrays.equals(arrays[a], starts[a], starts[a] + length, arrays[b], starts[b], starts[b] + length);
    }

    private void writeEntries(int entries, long blockStringBytes, PackedOutput out) {
        int prefix = commonPrefix(entries);
        out.putVarint(prefix);
        out.putRaw(arrays[0], starts[0], prefix);
        concatenate(entries, prefix);
        PackedInts.write(numbers, entries + 1, 0, data.length, out);
        if (data.length < entries * MIN_COMPRESSED_LENGTH || !compress(entries, blockStringBytes, out)) {
            out.putVarint(0);
            out.putRaw(data.bytes, 0, data.length);
        }
    }

    /** Copies the entries without their prefix to {@link #data}, and puts their offsets in {@link #numbers}. */
    private void concatenate(int entries, int prefix) {
        data.clear();
        for (int entry = 0; entry < entries; entry++) {
            numbers[entry] = data.length;
            data.putRaw(arrays[entry], starts[entry] + prefix, lengths[entry] - prefix);
            lengths[entry] -= prefix;
        }
        numbers[entries] = data.length;
    }

    private int commonPrefix(int entries) {
        int prefix = lengths[0];
        for (int entry = entries - 1; entry > 0 && prefix > 0; entry--) {
            int limit = Math.min(prefix, lengths[entry]);
            int start = starts[entry];
            int mismatch =
                    Arrays.mismatch(arrays[0], starts[0], starts[0] + limit, arrays[entry], start, start + limit);
            prefix = mismatch < 0 ? limit : mismatch;
        }
        return prefix;
    }

    /** Writes the entries in compressed chunks, unless that saves less than a quarter, which PostgreSQL also requires. */
    private boolean compress(int entries, long blockStringBytes, PackedOutput out) {
        if (data.length < MIN_CHUNK_BYTES / 4 || pause-- > 0) {
            return false;
        }
        long share = (long) ROW_CHUNK_BYTES * data.length / Math.max(data.length, blockStringBytes);
        int chunks = Math.max(1, Math.round((float) data.length / Math.max(MIN_CHUNK_BYTES, share)));
        int entriesPerChunk = (entries + chunks - 1) / chunks;
        int mark = out.length;
        out.putVarint(entriesPerChunk);
        for (int entry = 0, start = 0; entry < entries; ) {
            int length = 0;
            for (int end = Math.min(entries, entry + entriesPerChunk); entry < end; entry++) {
                length += lengths[entry];
            }
            out.reserve(Varint.MAX_LONG_BYTES + COMPRESSOR.maxCompressedLength(length));
            int scratch = out.length + Varint.MAX_INT_BYTES;
            int compressed = COMPRESSOR.compress(data.bytes, start, length, out.bytes, scratch);
            out.putVarint(compressed);
            out.putRaw(out.bytes, scratch, compressed);
            start += length;
        }
        boolean isSmaller = out.length - mark <= data.length - data.length / 4;
        out.length = isSmaller ? out.length : mark;
        pause = isSmaller ? 0 : 7;
        return isSmaller;
    }
}
