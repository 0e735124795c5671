package org.tarndb.storage.tree;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Random;

/** Key distributions that cover typical workloads and the edge cases of prefix search. */
enum TestKeys {
    /** Small non-negative integers, like those of an identity column. */
    BIGINT {
        @Override
        byte[] key(Random random, int range) {
            return ByteBuffer.allocate(8).putLong(random.nextInt(range)).array();
        }
    },
    /** Keys spread over the entire 8-byte range, which produce positive and negative prefixes. */
    SPREAD {
        @Override
        byte[] key(Random random, int range) {
            return ByteBuffer.allocate(8)
                    .putLong(random.nextInt(range) * 0x9E3779B97F4A7C15L)
                    .array();
        }
    },
    /** Short keys over a small alphabet, which are often prefixes of each other or differ in trailing zeros. */
    NESTED {
        @Override
        byte[] key(Random random, int range) {
            byte[] bytes = {0, 0, 1, (byte) 0x7F, (byte) 0x80, (byte) 0xFF};
            byte[] key = new byte[random.nextInt(2 + Integer.numberOfTrailingZeros(Integer.highestOneBit(range)))];
            for (int i = 0; i < key.length; i++) {
                key[i] = bytes[random.nextInt(bytes.length)];
            }
            return key;
        }
    },
    /** All-zero keys that differ only in length. */
    ZEROS {
        @Override
        byte[] key(Random random, int range) {
            return new byte[random.nextInt(range)];
        }
    },
    /** Index entries that consist of one of a few long strings followed by a primary key. */
    COMPOSITE {
        @Override
        byte[] key(Random random, int range) {
            String text = "customer#0000000000" + random.nextInt(3);
            byte[] key = Arrays.copyOf(text.getBytes(StandardCharsets.UTF_8), text.length() + 9);
            ByteBuffer.wrap(key).putLong(text.length() + 1, random.nextInt(range));
            return key;
        }
    },
    /** Variable-length keys that are long enough to exceed the size limits of packed leaves. */
    LONG {
        @Override
        byte[] key(Random random, int range) {
            int number = random.nextInt(range);
            return ByteBuffer.allocate(8 + number * 37 % 600).putLong(number).array();
        }
    },
    /** A random mix of the other distributions. */
    MIXED {
        @Override
        byte[] key(Random random, int range) {
            return List.of(BIGINT, SPREAD, NESTED, ZEROS, COMPOSITE, LONG)
                    .get(random.nextInt(6))
                    .key(random, range);
        }
    };

    /** Returns a random key from approximately {@code range} distinct keys. */
    abstract byte[] key(Random random, int range);
}
