package org.tarndb.snapshots.option;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.URI;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

class OptionValuesTest {
    private static void assertRejected(String option, Executable read) {
        TarnException error = assertThrows(TarnException.class, read);
        String message = String.valueOf(error.getMessage());
        assertEquals(ErrorCode.INVALID_PARAMETER_VALUE, error.code());
        assertTrue(message.contains("option \"" + option + "\""), message);
        assertFalse((message + error.getCause()).contains("hunter2"), message);
    }

    @ParameterizedTest
    @ValueSource(strings = {"http://localhost", "https://127.0.0.1:9000", "HTTP://host:1/path", "https://[::1]:80"})
    void parsesEndpoint(String text) {
        assertEquals(URI.create(text), OptionValues.endpoint("endpoint", text));
    }

    @Test
    void missingEndpointIsNull() {
        assertNull(OptionValues.endpoint("endpoint", null));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "localhost",
                "localhost:9000",
                "//localhost:9000",
                "/path",
                "http:",
                "http:///path",
                "ftp://localhost",
                "httpx://localhost",
                "::",
                "http://user:hunter2@localhost",
                "http://user:hunter2@local host"
            })
    void rejectsInvalidEndpoint(String text) {
        assertRejected("endpoint", () -> OptionValues.endpoint("endpoint", text));
    }

    @Test
    void parsesBoolean() {
        assertTrue(OptionValues.flag("create", "true"));
        assertFalse(OptionValues.flag("create", "false"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "TRUE", "yes", "1"})
    void rejectsInvalidBoolean(String text) {
        assertRejected("create", () -> OptionValues.flag("create", text));
    }
}
