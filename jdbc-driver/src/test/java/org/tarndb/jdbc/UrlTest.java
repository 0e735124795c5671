package org.tarndb.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.planner.api.ConnectionProperty;
import org.tarndb.planner.api.ConnectionSettings;
import org.tarndb.planner.api.SessionFactory;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** Tests the parsing and validation of JDBC URLs and connection properties. */
class UrlTest {
    @Test
    void ignoresSpacesAndCaseInPropertyNames() {
        ConnectionSettings settings = parse("jdbc:tarn:/d; Sync = Interval ;sync_interval=250ms;");
        assertEquals("Interval", settings.value(ConnectionProperty.SYNC));
        assertEquals("250ms", settings.value(ConnectionProperty.SYNC_INTERVAL));
    }

    private static ConnectionSettings parse(String url) {
        return TarnDriver.parseUrl(url, new Properties());
    }

    private static TarnException assertRejected(String url, ErrorCode code) {
        TarnException e =
                assertThrows(TarnException.class, () -> SessionFactory.load().open(parse(url)));
        assertEquals(code, e.code());
        return e;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "jdbc:tarn:",
                "jdbc:tarn: ",
                "jdbc:tarn:;sync=off",
                "jdbc:tarn:tcp://host/db",
                "jdbc:tarn:mem",
                "jdbc:tarn:mem:?foo=1",
                "jdbc:tarn:/d?sync=off",
                "jdbc:h2:mem:x"
            })
    void rejectsInvalidAddress(String url) {
        assertTrue(String.valueOf(assertRejected(url, ErrorCode.INVALID_URL).getMessage())
                .contains("mem:name"));
    }

    @Test
    void acceptsOnlyTarnUrls() {
        assertTrue(new TarnDriver().acceptsURL("jdbc:tarn:x"));
        assertFalse(new TarnDriver().acceptsURL("jdbc:h2:x"));
        assertFalse(new TarnDriver().acceptsURL(null));
    }

    @Test
    void addressOmitsProperties() {
        assertEquals("/d", parse("jdbc:tarn:/d;user=me;password=secret").address());
    }

    @Test
    void mergesUrlAndProperties() {
        Properties properties = new Properties();
        properties.setProperty("user", "me");
        properties.setProperty("sync", "off");
        ConnectionSettings settings = TarnDriver.parseUrl("jdbc:tarn:mem:;sync=off", properties);
        assertEquals("off", settings.value(ConnectionProperty.SYNC));
        assertEquals("me", settings.value(ConnectionProperty.USER));
    }

    @Test
    void rejectsConflictingValuesWithoutRevealingPassword() {
        Properties properties = new Properties();
        properties.setProperty("sync", "sync");
        TarnException e =
                assertThrows(TarnException.class, () -> TarnDriver.parseUrl("jdbc:tarn:mem:;sync=off", properties));
        assertEquals(ErrorCode.INVALID_PROPERTY, e.code());
        TarnException secret =
                assertRejected("jdbc:tarn:mem:;password=hunter2;password=swordfish", ErrorCode.INVALID_PROPERTY);
        assertFalse(String.valueOf(secret.getMessage()).contains("hunter2"));
    }

    @Test
    void appliesOptionsAsSessionDefaults() throws SQLException {
        Properties properties = new Properties();
        properties.setProperty("options", "-c search_path=app,\\ public --statement-timeout=5s -c app.tenant=Ab");
        try (Connection connection = DriverManager.getConnection("jdbc:tarn:mem:", properties)) {
            Sql.run(connection, "RESET ALL");
            assertEquals(List.of("app, public"), Sql.column(connection, "SHOW search_path"));
            assertEquals(List.of("5s"), Sql.column(connection, "SHOW statement_timeout"));
            assertEquals(List.of("Ab"), Sql.column(connection, "SHOW app.tenant"));
        }
        assertRejected("jdbc:tarn:mem:;options=search_path=app", ErrorCode.SYNTAX_ERROR);
        Sql.assertState(
                "25006",
                () -> DriverManager.getConnection(
                        "jdbc:tarn:mem:;read_only=true;options=-c default_transaction_read_only=off"));
    }

    @Test
    void suggestsSimilarProperty() {
        String message = String.valueOf(assertRejected("jdbc:tarn:mem:;lock_timout=5s", ErrorCode.INVALID_PROPERTY)
                .getMessage());
        assertTrue(message.contains("Did you mean \"lock_timeout\"?"), message);
        for (ConnectionProperty property : ConnectionProperty.values()) {
            assertTrue(message.contains(property.key()), message);
        }
        String withoutHint = String.valueOf(assertRejected("jdbc:tarn:mem:;compression=5", ErrorCode.INVALID_PROPERTY)
                .getMessage());
        assertFalse(withoutHint.contains("Did you mean"), withoutHint);
        assertTrue(withoutHint.contains("\"compression\"\n  Detail: Available properties"), withoutHint);
    }

    @ParameterizedTest
    @CsvSource({
        "sync,always,'sync, interval, off'",
        "sync_interval,5,as in 500ms or 10s",
        "sync_interval,0s,as in 500ms or 10s",
        "lock_timeout,-1s,as in 500ms or 10s",
        "lock_timeout,soon,as in 500ms or 10s",
        "checkpoint_size,64,as in 64MB",
        "checkpoint_size,0MB,as in 64MB",
        "memory_limit,64,as in 64MB",
        "memory_limit,101%,1% to 100%",
        "isolation,chaos,'read_committed, repeatable_read, serializable'",
        "read_only,yes,'true, false'",
        "keep_open,1,'true, false'",
    })
    void invalidValueErrorListsValidValues(String property, String value, String accepted) {
        String message =
                String.valueOf(assertRejected("jdbc:tarn:mem:;" + property + "=" + value, ErrorCode.INVALID_PROPERTY)
                        .getMessage());
        assertTrue(message.contains(property) && message.contains("\"" + value + "\""), message);
        assertTrue(message.contains(accepted), message);
    }

    @Test
    void rejectsPropertyWithoutValue() {
        assertTrue(String.valueOf(assertRejected("jdbc:tarn:mem:;sync", ErrorCode.INVALID_URL)
                        .getMessage())
                .contains("missing \"=\" in property 1"));
    }
}
