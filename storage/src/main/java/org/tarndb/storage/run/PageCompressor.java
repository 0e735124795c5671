package org.tarndb.storage.run;

import net.jpountz.lz4.LZ4Compressor;
import net.jpountz.lz4.LZ4Factory;

/**
 * LZ4 compression of pages, using neither native code nor {@code Unsafe}. A stored page ends with its uncompressed
 * length, or with 0 if it is not compressed. Not thread-safe.
 */
final class PageCompressor {
    static final int SUFFIX_BYTES = Integer.BYTES;

    /** Larger pages are not compressed, to avoid another copy on the heap. */
    private static final int MAX_COMPRESSED_BYTES = 4 << 20;

    /** After this many incompressible pages in a row, as in most indexes, only one in this many is tried. */
    private static final int MAX_FAILURES = 16;

    private static final LZ4Compressor COMPRESSOR = LZ4Factory.safeInstance().fastCompressor();

    private byte[] buffer = new byte[0];
    private int failures;

    /** Returns the output of the latest call to {@link #compress}, which has room for the suffix. */
    byte[] buffer() {
        return buffer;
    }

    /** Compresses the first bytes of an array. Returns the length, or 0 if compression is unlikely to save an eighth. */
    int compress(byte[] page, int length) {
        if (length > MAX_COMPRESSED_BYTES) {
            return 0;
        }
        if (++failures > MAX_FAILURES && failures % MAX_FAILURES != 0 && length < 2 * RunFileWriter.BLOCK_BYTES) {
            return 0;
        }
        buffer = BlockBuilder.reserve(buffer, COMPRESSOR.maxCompressedLength(length) + SUFFIX_BYTES);
        int compressed = COMPRESSOR.compress(page, 0, length, buffer, 0);
        if (compressed > length - length / 8) {
            return 0;
        }
        failures = 0;
        return compressed;
    }
}
