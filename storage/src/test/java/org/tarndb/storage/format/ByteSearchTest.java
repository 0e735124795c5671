package org.tarndb.storage.format;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Arrays;
import org.junit.jupiter.api.Test;

class ByteSearchTest {
    /** The differences from the other bytes include the largest powers of two, whose product must not overflow to 0. */
    @Test
    void findsByteAtEveryPosition() {
        for (int wanted : new int[] {0, -1, '?'}) {
            for (int difference : new int[] {1, 64, 127, -128}) {
                for (int position = 0; position < 24; position++) {
                    byte[] bytes = new byte[24];
                    Arrays.fill(bytes, (byte) (wanted ^ difference));
                    bytes[position] = (byte) wanted;
                    assertEquals(
                            position < 2 || position > 21 ? 21 : position, ByteSearch.indexOf(bytes, 2, 21, wanted));
                }
            }
        }
    }
}
