package org.tarndb.snapshots.dynamodb;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.snapshots.manifeststore.ManifestStores;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** Tests the parsing of {@code dynamodb:} addresses. */
class DynamoDbOptionsTest {
    static void assertRejected(String address, String part) {
        TarnException error =
                assertThrows(TarnException.class, () -> ManifestStores.open("dynamodb:" + address, Env.system()));
        String message = String.valueOf(error.getMessage());
        assertEquals(ErrorCode.INVALID_PARAMETER_VALUE, error.code());
        assertTrue(message.toLowerCase(Locale.ROOT).contains(part), message);
        assertFalse(message.contains("hunter2"), message);
    }

    @Test
    void parsesAllOptions() {
        DynamoDbOptions options =
                DynamoDbOptions.of("my.Table_1-x?region=eu-west-1&create=true&endpoint=http%3A%2F%2Flocalhost%3A8000");
        assertEquals("my.Table_1-x", options.table());
        assertEquals("eu-west-1", options.region());
        assertEquals("http://localhost:8000", String.valueOf(options.endpoint()));
        assertTrue(options.create());
        assertFalse(DynamoDbOptions.of("table").create());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "ab", "a table", "t\u00e4ble", "arn:aws:dynamodb:x", "user:hunter2@table"})
    void rejectsInvalidTableName(String address) {
        assertRejected(address, "3 to 255");
    }

    @ParameterizedTest
    @CsvSource({
        "endpoint=localhost, endpoint",
        "endpoint=http://user:hunter2@localhost, endpoint",
        "endpoint=::, endpoint",
        "create=yes, create",
        "create=true&create=true, more than once",
        "region=%zz, region",
        "region, name=value",
        "secret_key=hunter2, secret_key",
        "region=no%20region, region"
    })
    void rejectsInvalidOption(String option, String part) {
        assertRejected("table?" + option, part);
    }
}
