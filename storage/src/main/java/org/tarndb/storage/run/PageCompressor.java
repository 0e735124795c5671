package org.tarndb.storage.run;

import java.nio.ByteBuffer;
import net.jpountz.lz4.LZ4Factory;
import org.jspecify.annotations.Nullable;

/**
 * LZ4 compression of pages, using neither native code nor {@code Unsafe}. A stored page ends with its uncompressed
 * length, or with 0 if it is not compressed. Not thread-safe.
 */
final class PageCompressor {
    /** Larger pages are not compressed, to avoid another copy on the heap. */
    private static final int MAX_COMPRESSED_BYTES = 4 << 20;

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
        return ByteBuffer.wrap(page, 0, Lz4.FACTORY.safeDecompressor().decompress(stored, 0, length, page, 0));
    }

    /** A holder that defers loading the library. */
    private static final class Lz4 {
        static final LZ4Factory FACTORY = LZ4Factory.safeInstance();
    }
}
