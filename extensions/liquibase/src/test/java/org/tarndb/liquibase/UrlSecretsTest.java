package org.tarndb.liquibase;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import liquibase.database.DatabaseFactory;
import liquibase.exception.DatabaseException;
import liquibase.resource.ClassLoaderResourceAccessor;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class UrlSecretsTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                ";create=false;encryption_key=SECRET",
                ";create=false;user=a;password=b;encryption_key=c;previous_encryption_key=SECRET",
                ";encription_key=SECRET",
                "?encryption_key=SECRET"
            })
    void failedConnectionShowsNoSecret(String properties) {
        DatabaseException error = assertThrows(
                DatabaseException.class,
                () -> DatabaseFactory.getInstance()
                        .openConnection(
                                "jdbc:tarn:mem:missing" + properties,
                                null,
                                null,
                                null,
                                new ClassLoaderResourceAccessor()));
        assertTrue(error.getMessage().contains("mem:missing"), error::toString);
        for (Throwable cause = error; cause != null; cause = cause.getCause()) {
            assertFalse(cause.toString().contains("SECRET"), cause::toString);
        }
    }
}
