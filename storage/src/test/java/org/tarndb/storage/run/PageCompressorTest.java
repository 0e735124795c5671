package org.tarndb.storage.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Random;
import org.junit.jupiter.api.Test;

class PageCompressorTest {
    private final Random random = new Random(1);

    @Test
    void samplesPagesAfterManyIncompressibleOnes() {
        PageCompressor compressor = new PageCompressor();
        byte[] noise = new byte[4096];
        random.nextBytes(noise);
        for (int i = 0; i < 100; i++) {
            assertEquals(0, compressor.compress(noise, noise.length));
        }
        int skipped = 0;
        for (int i = 0; i < 100; i++) {
            skipped += compressor.compress(new byte[4096], 4096) == 0 ? 1 : 0;
        }
        assertTrue(skipped > 0 && skipped < 16, skipped + " pages skipped");
    }
}
