package org.tarndb.storage.error;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class PluralsTest {
    @Test
    void separatesThousands() {
        assertEquals("1 row", Plurals.count(1, "row"));
        assertEquals("1,234,567 entries", Plurals.count(1_234_567, "entry"));
    }
}
