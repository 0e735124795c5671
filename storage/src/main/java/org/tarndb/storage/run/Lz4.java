package org.tarndb.storage.run;

import java.util.Arrays;

/**
 * The LZ4 block format (Y. Collet, "LZ4 Block Format Description"). The loops use plain array accesses, because the
 * variable handles of lz4-java are slow until the optimizing compiler has run, which can take most of a migration.
 * Not thread-safe.
 */
final class Lz4 {
    private static final int MIN_MATCH = 4;
    private static final int MAX_DISTANCE = 0xFFFF;

    /** The length in a token's half that is continued in further bytes. */
    private static final int LONG_LENGTH = 15;

    // The format's restrictions on the end of a block.
    private static final int LAST_LITERALS = 5;
    private static final int LAST_MATCH_MARGIN = 12;

    /** The search takes longer steps the longer it has found no match. */
    private static final int SKIP_SHIFT = 5;

    private static final int HASH_BITS = 11;
    private static final int GOLDEN_RATIO = 0x9E3779B1;

    /** The last four bytes with each hash, and their position in all input so far. */
    private final long[] table = new long[1 << HASH_BITS];

    /** The position of the current block, which invalidates older entries without clearing the table. */
    private int blockStart;

    static int maxCompressedLength(int length) {
        return length + length / 255 + 16;
    }

    /** Compresses the first {@code length} bytes, and returns the compressed length. */
    int compress(byte[] in, int length, byte[] out) {
        if (blockStart > Integer.MAX_VALUE - length) {
            Arrays.fill(table, 0);
            blockStart = 0;
        }
        int base = blockStart + 1;
        blockStart += length;
        int written = 0;
        int anchor = 0;
        for (int start = 0; start < length - LAST_MATCH_MARGIN; ) {
            int word = in[start] << 24
                    | (in[start + 1] & 0xFF) << 16
                    | (in[start + 2] & 0xFF) << 8
                    | (in[start + 3] & 0xFF);
            int slot = (word * GOLDEN_RATIO) >>> (Integer.SIZE - HASH_BITS);
            long entry = table[slot];
            table[slot] = (long) word << Integer.SIZE | (base + start);
            int distance = base + start - (int) entry;
            if ((int) (entry >> Integer.SIZE) != word || distance > start || distance > MAX_DISTANCE) {
                start += 1 + ((start - anchor) >> SKIP_SHIFT);
                continue;
            }
            int position = start + MIN_MATCH;
            while (position < length - LAST_LITERALS && in[position] == in[position - distance]) {
                position++;
            }
            while (start > anchor && start > distance && in[start - 1] == in[start - 1 - distance]) {
                start--;
            }
            int extra = position - start - MIN_MATCH;
            written = putLiterals(in, anchor, start - anchor, extra, out, written);
            out[written] = (byte) distance;
            out[written + 1] = (byte) (distance >>> 8);
            written = putLength(extra, out, written + 2);
            anchor = position;
            start = position;
        }
        return putLiterals(in, anchor, length - anchor, 0, out, written);
    }

    private static int putLiterals(byte[] in, int start, int count, int matchExtra, byte[] out, int offset) {
        out[offset] = (byte) (Math.min(count, LONG_LENGTH) << 4 | Math.min(matchExtra, LONG_LENGTH));
        int position = putLength(count, out, offset + 1);
        System.arraycopy(in, start, out, position, count);
        return position + count;
    }

    private static int putLength(int length, byte[] out, int offset) {
        int position = offset;
        for (int rest = length - LONG_LENGTH; rest >= 0; rest -= 255) {
            out[position++] = (byte) Math.min(rest, 255);
        }
        return position;
    }

    /** Decompresses {@code in[start, end)}, and returns the result's length. Malformed input may throw. */
    static int decompress(byte[] in, int start, int end, byte[] out) {
        int position = start;
        int written = 0;
        while (true) {
            int token = in[position++];
            int count = (token >> 4) & LONG_LENGTH;
            for (boolean more = count == LONG_LENGTH; more; more = in[position++] == -1) {
                count += in[position] & 0xFF;
            }
            System.arraycopy(in, position, out, written, count);
            position += count;
            written += count;
            if (position >= end) {
                return written;
            }

            int from = written - ((in[position] & 0xFF) | (in[position + 1] & 0xFF) << 8);
            position += 2;
            count = token & LONG_LENGTH;
            for (boolean more = count == LONG_LENGTH; more; more = in[position++] == -1) {
                count += in[position] & 0xFF;
            }
            count += MIN_MATCH;
            // A match that overlaps its output repeats a pattern, which doubles with each copy.
            for (int period = written - from; period < count && period > 0; period *= 2) {
                System.arraycopy(out, from, out, written, period);
                written += period;
                count -= period;
            }
            System.arraycopy(out, from, out, written, count);
            written += count;
        }
    }
}
