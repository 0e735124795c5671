package org.tarndb.storage.run;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * LZ4 compression of pages, using neither native code nor {@code Unsafe}. A stored page ends with its uncompressed
 * length, or with 0 if it is not compressed. Not thread-safe.
 */
final class PageCompressor {
    /** Larger pages are not compressed, to avoid another copy on the heap. */
    private static final int MAX_COMPRESSED_BYTES = 4 << 20;

    /** After this many incompressible pages in a row, as in most indexes, only one in this many is tried. */
    private static final int MAX_FAILURES = 16;

    private final Lz4 lz4 = new Lz4();
    private byte[] buffer = new byte[0];
    private int failures;

    /** Returns the compressed page, which is valid until the next call, or null if it is unlikely to save an eighth. */
    @Nullable
    ByteBuffer compress(ByteBuffer page) {
        int length = page.limit();
        if (length > MAX_COMPRESSED_BYTES) {
            return null;
        }
        if (++failures > MAX_FAILURES && failures % MAX_FAILURES != 0 && length < 2 * RunFileWriter.BLOCK_BYTES) {
            return null;
        }
        buffer = BlockBuilder.reserve(buffer, Lz4.maxCompressedLength(length));
        int compressed = lz4.compress(page.array(), length, buffer);
        if (compressed > length - length / 8) {
            return null;
        }
        failures = 0;
        return ByteBuffer.wrap(buffer, 0, compressed);
    }

    /** Returns the contents of a stored page whose checksum has been verified. */
    static ByteBuffer decompress(byte[] stored) {
        int length = stored.length - Integer.BYTES;
        int uncompressed = ByteBuffer.wrap(stored).getInt(length);
        if (uncompressed == 0) {
            return ByteBuffer.wrap(stored, 0, length);
        }
        byte[] page = new byte[uncompressed];
        return ByteBuffer.wrap(page, 0, Lz4.decompress(stored, length, page));
    }
}
