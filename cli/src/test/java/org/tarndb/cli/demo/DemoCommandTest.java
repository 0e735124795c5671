package org.tarndb.cli.demo;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DemoCommandTest {
    @ParameterizedTest
    @CsvSource({"mem:, mem:demo", "mem:;sync=off, mem:demo;sync=off", "mem:shop, mem:shop", "/tmp/x, /tmp/x"})
    void namesOnlyPrivateInMemoryDatabases(String location, String expected) {
        assertEquals("jdbc:tarn:" + expected, DemoCommand.sharedUrl("jdbc:tarn:" + location));
    }
}
