package org.tarndb.storage.run;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.util.Random;
import net.jpountz.lz4.LZ4Factory;
import org.junit.jupiter.api.Test;

class PageCompressorTest {
    private final Random random = new Random(1);

    /** Returns a mix of literals and of matches that may overlap, with lengths on both sides of each encoding limit. */
    private byte[] page(int length, int maxPiece) {
        byte[] page = new byte[length];
        for (int i = 0; i < length; ) {
            int distance = i == 0 || random.nextInt(3) == 0 ? 0 : 1 + random.nextInt(Math.min(i, 2 * maxPiece));
            for (int end = Math.min(length, i + 1 + random.nextInt(maxPiece)); i < end; i++) {
                page[i] = distance == 0 ? (byte) random.nextInt() : page[i - distance];
            }
        }
        return page;
    }

    @Test
    void interoperatesWithLz4Java() {
        LZ4Factory library = LZ4Factory.safeInstance();
        PageCompressor compressor = new PageCompressor();
        long ownBytes = 0;
        long libraryBytes = 0;
        for (int i = 0; i < 5_000; i++) {
            int maxLength = i % 100 == 0 ? 200_000 : i % 2 == 0 ? 5_000 : 80;
            byte[] page = i % 17 == 0 ? new byte[i + 1] : page(1 + random.nextInt(maxLength), 8 << i % 9);
            byte[] theirs = library.fastCompressor().compress(page);
            ByteBuffer stored = ByteBuffer.allocate(theirs.length + Integer.BYTES)
                    .put(theirs)
                    .putInt(page.length);
            assertEquals(ByteBuffer.wrap(page), PageCompressor.decompress(stored.array()));

            ByteBuffer own = compressor.compress(ByteBuffer.wrap(page));
            if (own != null) {
                assertArrayEquals(
                        page, library.safeDecompressor().decompress(own.array(), 0, own.limit(), page.length));
            }
            ownBytes += own == null ? page.length : own.limit();
            libraryBytes += Math.min(page.length, theirs.length);
        }
        assertTrue(ownBytes < 1.1 * libraryBytes, ownBytes + " bytes instead of " + libraryBytes);
    }

    @Test
    void leavesRandomBytesUncompressed() {
        byte[] page = new byte[100_000];
        random.nextBytes(page);
        assertNull(new PageCompressor().compress(ByteBuffer.wrap(page)));
    }
}
