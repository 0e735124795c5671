package org.tarndb.storage.codec;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.SystemType;

class RowAddressesTest {
    private final RowLayout layout = new RowLayout(List.of(SqlType.TEXT));
    private final byte[] row = layout.encode(new Object[] {"value"});

    @Test
    void recoversKeyFromAddress() {
        Random random = new Random(1);
        for (int i = 0; i < 20_000; i++) {
            byte[] key = new byte[random.nextInt(8)];
            random.nextBytes(key);
            assertArrayEquals(key, RowAddresses.rowKey(RowAddresses.of(layout, key, layout.stamp(row, 1, i, 0))));
        }
    }

    @Test
    void addressOfIntegerKeyFitsBinaryFormat() {
        for (int id : new int[] {Integer.MIN_VALUE, -1, 0, 1, Integer.MAX_VALUE}) {
            String address = RowAddresses.of(layout, IntegerKeys.encode(id), layout.stamp(row, 1, 2, 3));
            assertEquals(address, SystemType.TID.receive(ByteBuffer.wrap(SystemType.TID.send(address))));
        }
    }

    @Test
    void nearbyVersionsHaveDifferentAddresses() {
        Set<String> seen = new HashSet<>();
        for (int transaction = 0; transaction < 1000; transaction++) {
            for (int statement = 0; statement < 20; statement++) {
                byte[] stamped = layout.stamp(row, 1, transaction, statement);
                assertTrue(seen.add(RowAddresses.of(layout, IntegerKeys.encode(1), stamped)));
            }
        }
    }

    @Test
    void fillKeepsAddress() {
        for (byte[] stored : List.of(row, layout.stamp(row, 1, 2, 0), layout.stamp(row, 1, 2, 3))) {
            assertEquals(
                    RowAddresses.of(layout, new byte[9], stored),
                    RowAddresses.of(layout, new byte[9], RowLayout.withFill(stored, 1, row)));
        }
    }
}
