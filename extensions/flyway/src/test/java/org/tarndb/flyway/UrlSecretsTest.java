package org.tarndb.flyway;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.FlywayException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class UrlSecretsTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                ";create=false;encryption_key=SECRET",
                ";create=false;encryption_key=a;PREVIOUS_ENCRYPTION_KEY=SECRET",
                ";create=false;object_store.eu.secret_access_key=SECRET",
                ";encription_key=SECRET",
                ";encryption_key=a;SECRET=b",
                ";encryption_key:SECRET=",
                "?encryption_key=SECRET",
                ",encryption-key = SECRET"
            })
    void failedConnectionShowsNoSecret(String properties) {
        Flyway flyway = Flyway.configure()
                .dataSource("jdbc:tarn:mem:missing" + properties, null, null)
                .load();
        FlywayException error = assertThrows(FlywayException.class, flyway::migrate);
        assertTrue(error.getMessage().contains("mem:missing"), error::toString);
        for (Throwable cause = error; cause != null; cause = cause.getCause()) {
            assertFalse(cause.toString().contains("SECRET"), cause::toString);
        }
    }
}
