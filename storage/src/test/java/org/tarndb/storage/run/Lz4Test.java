package org.tarndb.storage.run;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Random;
import net.jpountz.lz4.LZ4Factory;
import org.junit.jupiter.api.Test;

/** Tests the block format against lz4-java. */
class Lz4Test {
    private final Random random = new Random(1);

    @Test
    void exchangesBlocksWithReferenceImplementation() {
        LZ4Factory reference = LZ4Factory.safeInstance();
        Lz4 lz4 = new Lz4();
        long ownBytes = 0;
        long referenceBytes = 0;
        for (int i = 1; i < 1500; i++) {
            byte[] block = randomBlock(i % 100 == 0 ? 200_000 : i < 600 ? i : random.nextInt(1, 6000));
            byte[] own = new byte[Lz4.maxCompressedLength(block.length)];
            int length = lz4.compress(block, block.length, own);
            assertArrayEquals(block, reference.safeDecompressor().decompress(own, 0, length, block.length));
            assertDecompresses(block, own, length);

            byte[] theirs = reference.fastCompressor().compress(block);
            assertDecompresses(block, theirs, theirs.length);
            ownBytes += length;
            referenceBytes += theirs.length;
        }
        assertTrue(ownBytes < 1.1 * referenceBytes, ownBytes + " bytes instead of " + referenceBytes);
    }

    private static void assertDecompresses(byte[] expected, byte[] compressed, int length) {
        byte[] actual = new byte[expected.length];
        assertEquals(expected.length, Lz4.decompress(compressed, 0, length, actual));
        assertArrayEquals(expected, actual);
    }

    /** Mixes random bytes, zeros and repetitions at all distances. */
    private byte[] randomBlock(int length) {
        byte[] block = new byte[length];
        for (int position = 0; position < length; ) {
            int end = Math.min(length, position + random.nextInt(random.nextInt(8) == 0 ? 600 : 24));
            int distance = random.nextBoolean() ? 0 : 1 + random.nextInt(1 << random.nextInt(18));
            for (; position < end; position++) {
                block[position] =
                        distance == 0 ? (byte) random.nextInt() : distance > position ? 0 : block[position - distance];
            }
        }
        return block;
    }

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
