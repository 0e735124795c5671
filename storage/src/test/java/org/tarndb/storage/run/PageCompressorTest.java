package org.tarndb.storage.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.util.Random;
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
    void decodesOutputOfLibrary() {
        int decoded = 0;
        for (int i = 0; i < 2_000; i++) {
            byte[] page = page(1 + random.nextInt(i % 100 == 0 ? 200_000 : 5_000), 8 << i % 9);
            ByteBuffer compressed = new PageCompressor().compress(ByteBuffer.wrap(page));
            if (compressed != null) {
                ByteBuffer stored = ByteBuffer.allocate(compressed.limit() + Integer.BYTES);
                assertEquals(
                        ByteBuffer.wrap(page),
                        PageCompressor.decompress(
                                stored.put(compressed).putInt(page.length).array()));
                decoded++;
            }
        }
        assertTrue(decoded > 1_000);
    }
}
