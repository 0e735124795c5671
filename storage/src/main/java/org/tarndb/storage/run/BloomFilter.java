package org.tarndb.storage.run;

import org.tarndb.storage.format.Crc32c;

/**
 * A blocked Bloom filter with about 1 % false positives. All probes for a key fall into one cache line (F. Putze, P.
 * Sanders and J. Singler, "Cache-, Hash- and Space-Efficient Bloom Filters", 2007).
 */
public final class BloomFilter extends Page {
    private static final int BITS_PER_KEY = 10;
    private static final int PROBES = 6;
    private static final int LINE_BYTES = 64;
    /** Selects the nine bits that address a bit within a line. */
    private static final int PROBE_SHIFT = Integer.SIZE - 9;

    private static final int GOLDEN_RATIO = 0x9E3779B9;
    private static final long LONG_GOLDEN_RATIO = 0x9E3779B97F4A7C15L;

    private final byte[] bits;
    private final int lines;

    BloomFilter(byte[] bits, int length) {
        this.bits = bits;
        this.lines = length / LINE_BYTES;
    }

    /** Hashes {@code key[start, end)}. The JVM computes CRC-32C in hardware even before it has compiled the caller. */
    public static long hash(byte[] key, int start, int end) {
        long hash = Integer.toUnsignedLong(Crc32c.of(key, start, end - start)) * LONG_GOLDEN_RATIO;
        return hash ^ (hash >>> Integer.SIZE);
    }

    static byte[] encode(long[] hashes, int count) {
        int lines = count * BITS_PER_KEY / (LINE_BYTES * Byte.SIZE) + 1;
        byte[] bits = new byte[lines * LINE_BYTES];
        for (int key = 0; key < count; key++) {
            int line = lineOffset(hashes[key], lines);
            for (int i = 0, probe = (int) hashes[key]; i < PROBES; i++, probe *= GOLDEN_RATIO) {
                int bit = probe >>> PROBE_SHIFT;
                bits[line + bit / Byte.SIZE] |= (byte) (1 << (bit % Byte.SIZE));
            }
        }
        return bits;
    }

    private static int lineOffset(long hash, int lines) {
        return (int) (((hash >>> Integer.SIZE) * lines) >>> Integer.SIZE) * LINE_BYTES;
    }

    boolean mayContain(byte[] key, int start, int end) {
        long hash = hash(key, start, end);
        int line = lineOffset(hash, lines);
        for (int i = 0, probe = (int) hash; i < PROBES; i++, probe *= GOLDEN_RATIO) {
            int bit = probe >>> PROBE_SHIFT;
            if ((bits[line + bit / Byte.SIZE] & (1 << (bit % Byte.SIZE))) == 0) {
                return false;
            }
        }
        return true;
    }

    @Override
    long heapBytes() {
        return (long) OVERHEAD_BYTES + bits.length;
    }
}
