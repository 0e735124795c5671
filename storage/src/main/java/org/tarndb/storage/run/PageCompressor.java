package org.tarndb.storage.run;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Compression of pages in the LZ4 block format. A stored page ends with its uncompressed length, or with 0 if it is not
 * compressed. Not thread-safe.
 *
 * <p>Without native code or {@code Unsafe}, lz4-java accesses single bytes, which dominated scans and compactions.
 */
final class PageCompressor {
    /** Larger pages are not compressed, to avoid another copy on the heap. */
    private static final int MAX_COMPRESSED_BYTES = 4 << 20;

    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final int SHORT_COPY_BYTES = 2 * Long.BYTES;
    private static final int MIN_MATCH_BYTES = 4;
    private static final int EXTENDED_LENGTH = 15;

    private static final int MAX_DISTANCE = 0xFFFF;
    private static final int HASH_BITS = 12;
    private static final int GOLDEN_RATIO = 0x9E3779B1;

    /** The format ends with five literals, and the search reads eight bytes at a time. */
    private static final int END_MARGIN_BYTES = 5 + Long.BYTES;

    /** After this many positions without a match, the search starts to skip bytes. */
    private static final int MISSES_PER_SKIP = 64;

    /** The last position of each hash of four bytes. */
    private final int[] positions = new int[1 << HASH_BITS];

    private byte[] buffer = new byte[0];

    /** Returns the compressed page, which is valid until the next call, or null if it saves less than an eighth. */
    @Nullable
    ByteBuffer compress(ByteBuffer page) {
        int length = page.limit();
        if (length > MAX_COMPRESSED_BYTES) {
            return null;
        }
        buffer = BlockBuilder.reserve(buffer, length + length / 0xFF + SHORT_COPY_BYTES);
        int compressed = encode(page.array(), length);
        return compressed > length - length / 8 ? null : ByteBuffer.wrap(buffer, 0, compressed);
    }

    private int encode(byte[] in, int length) {
        Arrays.fill(positions, 0);
        int written = 0;
        int encodedTo = 0;
        int limit = length - END_MARGIN_BYTES;
        for (int at = 1, misses = 0; at <= limit; ) {
            int word = (int) longAt(in, at);
            int slot = (word * GOLDEN_RATIO) >>> (Integer.SIZE - HASH_BITS);
            int distance = at - positions[slot];
            positions[slot] = at;
            if (distance > MAX_DISTANCE || (int) longAt(in, at - distance) != word) {
                at += 1 + misses++ / MISSES_PER_SKIP;
                continue;
            }

            int end = at + MIN_MATCH_BYTES;
            for (int equal = Long.BYTES; equal == Long.BYTES && end <= limit; end += equal) {
                equal = Long.numberOfTrailingZeros(longAt(in, end) ^ longAt(in, end - distance)) / Byte.SIZE;
            }
            while (at > encodedTo && at > distance && in[at - 1] == in[at - 1 - distance]) {
                at--;
            }
            written = putLiterals(in, encodedTo, at, end - at - MIN_MATCH_BYTES, written);
            buffer[written++] = (byte) distance;
            buffer[written++] = (byte) (distance >> Byte.SIZE);
            written = putExtendedLength(end - at - MIN_MATCH_BYTES, written);
            encodedTo = end;
            at = end;
            misses = 0;
        }
        return putLiterals(in, encodedTo, length, 0, written);
    }

    private int putLiterals(byte[] in, int start, int end, int match, int position) {
        buffer[position] = (byte) (Math.min(end - start, EXTENDED_LENGTH) << 4 | Math.min(match, EXTENDED_LENGTH));
        int target = putExtendedLength(end - start, position + 1);
        copy(in, start, buffer, target, end - start);
        return target + end - start;
    }

    private int putExtendedLength(int length, int position) {
        int end = position;
        for (int rest = length - EXTENDED_LENGTH; rest >= 0; rest -= 0xFF) {
            buffer[end++] = (byte) Math.min(rest, 0xFF);
        }
        return end;
    }

    private static long longAt(byte[] bytes, int position) {
        return (long) LONGS.get(bytes, position);
    }

    /** Returns the contents of a stored page whose checksum has been verified. */
    static ByteBuffer decompress(byte[] stored) {
        int length = stored.length - Integer.BYTES;
        int uncompressed = ByteBuffer.wrap(stored).getInt(length);
        if (uncompressed == 0) {
            return ByteBuffer.wrap(stored, 0, length);
        }
        byte[] page = new byte[uncompressed];
        decode(stored, length, page);
        return ByteBuffer.wrap(page);
    }

    private static void decode(byte[] in, int length, byte[] out) {
        int read = 0;
        int written = 0;
        while (true) {
            int token = in[read++] & 0xFF;
            int literals = token >>> 4;
            for (int more = literals == EXTENDED_LENGTH ? 0xFF : 0; more == 0xFF; literals += more) {
                more = in[read++] & 0xFF;
            }
            copy(in, read, out, written, literals);
            read += literals;
            written += literals;
            if (read == length) {
                return;
            }

            int distance = (in[read++] & 0xFF) | (in[read++] & 0xFF) << Byte.SIZE;
            int match = token & EXTENDED_LENGTH;
            for (int more = match == EXTENDED_LENGTH ? 0xFF : 0; more == 0xFF; match += more) {
                more = in[read++] & 0xFF;
            }
            int end = written + match + MIN_MATCH_BYTES;
            if (distance >= end - written) {
                copy(out, written - distance, out, written, end - written);
            } else {
                for (int i = written; i < end; i++) {
                    out[i] = out[i - distance]; // The match repeats its own output.
                }
            }
            written = end;
        }
    }

    /** Copies bytes, and may overwrite a few more after them. */
    private static void copy(byte[] from, int start, byte[] to, int target, int count) {
        if (count <= SHORT_COPY_BYTES
                && start + SHORT_COPY_BYTES <= from.length
                && target + SHORT_COPY_BYTES <= to.length) {
            long low = longAt(from, start);
            long high = longAt(from, start + Long.BYTES);
            LONGS.set(to, target, low);
            LONGS.set(to, target + Long.BYTES, high);
        } else {
            System.arraycopy(from, start, to, target, count);
        }
    }
}
