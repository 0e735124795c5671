package org.tarndb.storage.sort;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.format.BigEndian;
import org.tarndb.storage.format.Varint;

/**
 * An in-memory buffer that packs sort entries into large byte arrays (slabs), with no object per entry. Not
 * thread-safe.
 *
 * <p>An entry's address combines its slab number and offset. An entry is stored as a varint length and its bytes. If
 * the sort has values, the value length plus one (0 for no value) and the value follow.
 *
 * <p>With 1 MiB regions, which G1 uses for small heaps, a slab fills one humongous region and is never copied. With
 * larger regions it is still cheap to copy, because it contains no references.
 */
final class SortBuffer {
    /** Exactly 1 MiB including the array header. */
    static final int SLAB_BYTES = (1 << 20) - 16;

    /** The overhead of an entry: its address and its sort prefix. */
    static final int BYTES_PER_ENTRY = Integer.BYTES + Long.BYTES;

    private static final int OFFSET_BITS = 20;
    private static final int OFFSET_MASK = (1 << OFFSET_BITS) - 1;
    private static final int MAX_SLABS = 1 << (Integer.SIZE - 1 - OFFSET_BITS);
    private static final int INITIAL_CAPACITY = 256;
    private static final int MIN_SLAB_BYTES = 1 << 10;
    private static final int SLABS_PER_BUDGET = 8;

    private final long budgetBytes;
    private final int slabSize;
    private final long expectedEntries;
    private final boolean withValues;
    private final List<byte[]> slabs = new ArrayList<>();
    /** A copy of the list, which is faster to read. */
    private byte[][] slabArray = {};

    private int slab = -1;
    private byte[] current = {};
    private int used;
    private long slabBytes;

    private int[] addresses = new int[INITIAL_CAPACITY];
    private int count;
    /** The length of the prefix that all entries share. */
    private int commonLength;

    /** Keeps the compiler from removing loads whose only purpose is to fill the cache. */
    @SuppressWarnings("UnusedVariable")
    private int loaded;

    /** Creates a buffer. {@code expectedEntries} is an estimated upper bound that limits allocations. */
    SortBuffer(long budgetBytes, long expectedEntries, boolean withValues) {
        this.budgetBytes = budgetBytes;
        this.slabSize = (int) Math.max(MIN_SLAB_BYTES, Math.min(SLAB_BYTES, budgetBytes / SLABS_PER_BUDGET));
        this.expectedEntries = expectedEntries;
        this.withValues = withValues;
    }

    int count() {
        return count;
    }

    int commonLength() {
        return commonLength;
    }

    int[] addresses() {
        return addresses;
    }

    /** Adds an entry, or returns false if the buffer is full. An empty buffer accepts an entry of any size. */
    boolean add(byte[] bytes, int start, int end, byte @Nullable [] value) {
        int length = end - start;
        long needed = (long) length + Varint.MAX_INT_BYTES + Long.BYTES; // A prefix is read beyond the end.
        if (withValues) {
            needed += Varint.MAX_INT_BYTES + (value == null ? 0 : value.length);
        }
        if (((current.length - used - needed) | (addresses.length - count - 1)) < 0 && !reserve(needed)) {
            return false;
        }
        byte[] target = current;
        addresses[count] = slab << OFFSET_BITS | used;
        used = Varint.put(target, used, length);
        System.arraycopy(bytes, start, target, used, length);
        if (count == 0) {
            commonLength = length;
        } else if (commonLength > 0) {
            commonLength = commonLengthWithFirst(target, used, length);
        }
        used += length;
        if (withValues) {
            putValue(target, value);
        }
        count++;
        return true;
    }

    private void putValue(byte[] target, byte @Nullable [] value) {
        if (value == null) {
            target[used++] = 0;
        } else {
            used = Varint.put(target, used, value.length + 1);
            System.arraycopy(value, 0, target, used, value.length);
            used += value.length;
        }
    }

    private int commonLengthWithFirst(byte[] bytes, int start, int length) {
        byte[] first = slabArray[0];
        int firstStart = Varint.end(first, 0);
        int limit = Math.min(commonLength, length);
        int common = 0;
        while (common < limit && first[firstStart + common] == bytes[start + common]) {
            common++;
        }
        return common;
    }

    private boolean reserve(long needed) {
        boolean fits = used + needed <= current.length;
        long extraBytes = fits || (slab + 1 < slabs.size() && needed <= slabSize) ? 0 : Math.max(slabSize, needed);
        if (count > 0 && !fits && (slab + 1 >= MAX_SLABS || heapBytes() + extraBytes > budgetBytes)) {
            return false;
        }
        if (count == addresses.length && !growAddresses(extraBytes)) {
            return false;
        }
        if (!fits) {
            nextSlab(needed);
        }
        return true;
    }

    private void nextSlab(long needed) {
        slab++;
        used = 0;
        if (slab < slabs.size() && needed > slabs.get(slab).length) {
            removeSlab(slab);
        }
        if (slab == slabs.size() || needed > slabSize) {
            slabs.add(slab, new byte[Math.toIntExact(Math.max(nextSlabBytes(), needed))]);
            slabBytes += slabs.get(slab).length;
        }
        current = slabs.get(slab);
        slabArray = slabs.toArray(new byte[0][]);
    }

    private void removeSlab(int index) {
        slabBytes -= slabs.get(index).length;
        slabs.remove(index);
    }

    /** Returns the size of the next slab. The first slab is smaller if few entries are expected. */
    private long nextSlabBytes() {
        return slab > 0 ? slabSize : Math.min(slabSize, Math.min(expectedEntries, 1 << 16) * 64);
    }

    /**
     * Grows the address array within the budget. The array doubles while the first slab fills. After that, the average
     * entry size is known and the array grows to its final size in one step.
     */
    private boolean growAddresses(long extraSlabBytes) {
        long capacity = 2L * addresses.length;
        if (slab > 0) {
            long entryBytes = Math.max(1, slabBytes / count) + BYTES_PER_ENTRY;
            capacity = Math.max(capacity, budgetBytes / entryBytes + budgetBytes / entryBytes / 16);
        }
        capacity = Math.min(capacity, count < expectedEntries ? expectedEntries : 2L * count + 1);
        capacity = Math.min(capacity, Integer.MAX_VALUE - 16);
        long maxCapacity = (budgetBytes - slabBytes - extraSlabBytes) / BYTES_PER_ENTRY;
        capacity = Math.min(capacity, maxCapacity);
        if (capacity <= count) {
            return false;
        }
        addresses = Arrays.copyOf(addresses, (int) capacity);
        return true;
    }

    /** Returns the size of the slabs, the addresses and the prefix array that sorting will allocate. */
    long heapBytes() {
        return slabBytes + (long) addresses.length * BYTES_PER_ENTRY;
    }

    /** Removes all entries. Keeps the slabs for reuse, except oversized ones. */
    void clear() {
        count = 0;
        slab = -1;
        current = new byte[0];
        slabArray = new byte[0][];
        used = 0;
        for (int i = slabs.size() - 1; i >= 0; i--) {
            if (slabs.get(i).length > slabSize) {
                removeSlab(i);
            }
        }
    }

    /** Returns the slab that contains the entry. */
    byte[] bytes(int address) {
        return slabArray[address >>> OFFSET_BITS];
    }

    int start(int address) {
        return Varint.end(bytes(address), address & OFFSET_MASK);
    }

    int length(int address) {
        return Varint.getInt(bytes(address), address & OFFSET_MASK);
    }

    /** Finds the bounds of consecutive entries, and loads both ends of each into the processor's cache. */
    void locate(int first, int size, int[] starts, int[] ends) {
        // The shorter the loops, the more of their cache misses overlap.
        for (int i = 0; i < size; i++) {
            int address = addresses[first + i];
            ends[i] = slabArray[address >>> OFFSET_BITS][address & OFFSET_MASK];
        }
        for (int i = 0; i < size; i++) {
            int address = addresses[first + i];
            starts[i] = ends[i] >= 0 ? (address & OFFSET_MASK) + 1 : start(address);
            ends[i] = starts[i] + (ends[i] >= 0 ? ends[i] : length(address));
            loaded += slabArray[address >>> OFFSET_BITS][ends[i]];
        }
    }

    /** Returns eight bytes of an entry as an unsigned big-endian number, padded with zeros. */
    long prefix(int address, int offset) {
        byte[] bytes = bytes(address);
        int at = Varint.end(bytes, address & OFFSET_MASK) + offset;
        int missing = Long.BYTES + offset - Varint.getInt(bytes, address & OFFSET_MASK);
        int halfShift = Byte.SIZE / 2 * (missing & ~(missing >> 31)); // One shift could not clear all 64 bits.
        long word = (long) BigEndian.getInt(bytes, at) << Integer.SIZE
                | (BigEndian.getInt(bytes, at + Integer.BYTES) & 0xFFFFFFFFL);
        return word & (-1L << halfShift << halfShift);
    }

    /** Returns a copy of the entry's value, or null if it has none. */
    byte @Nullable [] value(int address) {
        if (!withValues) {
            return null;
        }
        byte[] bytes = bytes(address);
        int offset = start(address) + length(address);
        int length = Varint.getInt(bytes, offset) - 1;
        if (length < 0) {
            return null;
        }
        int start = Varint.end(bytes, offset);
        return Arrays.copyOfRange(bytes, start, start + length);
    }

    int compare(int address, int other) {
        int start = start(address);
        int otherStart = start(other);
        return Arrays.compareUnsigned(
                bytes(address), start, start + length(address), bytes(other), otherStart, otherStart + length(other));
    }
}
