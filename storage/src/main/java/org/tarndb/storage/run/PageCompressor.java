package org.tarndb.storage.run;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import net.jpountz.lz4.LZ4Factory;
import org.jspecify.annotations.Nullable;

/**
 * LZ4 compression of pages, using neither native code nor {@code Unsafe}. A stored page ends with its uncompressed
 * length, or with 0 if it is not compressed. Not thread-safe.
 */
final class PageCompressor {
    /** Larger pages are not compressed, to avoid another copy on the heap. */
    private static final int MAX_COMPRESSED_BYTES = 4 << 20;

    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.nativeOrder());
    private static final int SHORT_COPY_BYTES = 2 * Long.BYTES;
    private static final int MIN_MATCH_BYTES = 4;
    private static final int EXTENDED_LENGTH = 15;

    private byte[] buffer = new byte[0];

    /** Returns the compressed page, which is valid until the next call, or null if it saves less than an eighth. */
    @Nullable
    ByteBuffer compress(ByteBuffer page) {
        int length = page.limit();
        if (length > MAX_COMPRESSED_BYTES) {
            return null;
        }
        buffer = BlockBuilder.reserve(buffer, Lz4.FACTORY.fastCompressor().maxCompressedLength(length));
        int compressed = Lz4.FACTORY.fastCompressor().compress(page.array(), 0, length, buffer, 0);
        return compressed > length - length / 8 ? null : ByteBuffer.wrap(buffer, 0, compressed);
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

    /** Decodes the LZ4 block format. The library's safe decoder copies single bytes and dominates uncached scans. */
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
            long low = (long) LONGS.get(from, start);
            long high = (long) LONGS.get(from, start + Long.BYTES);
            LONGS.set(to, target, low);
            LONGS.set(to, target + Long.BYTES, high);
        } else {
            System.arraycopy(from, start, to, target, count);
        }
    }

    /** A holder that defers loading the library. */
    private static final class Lz4 {
        static final LZ4Factory FACTORY = LZ4Factory.safeInstance();
    }
}
