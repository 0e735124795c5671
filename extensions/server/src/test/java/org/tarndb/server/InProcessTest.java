package org.tarndb.server;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tarndb.server.TestServer.assertState;
import static org.tarndb.server.TestServer.run;

import java.io.StringReader;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.util.Properties;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.postgresql.PGConnection;
import org.postgresql.util.PGobject;

/** Tests pgjdbc on an embedded database. */
class InProcessTest {
    private static final String ENDLESS = "DO 'BEGIN LOOP END LOOP; END'";

    private static Connection connect(String database) throws SQLException {
        return new InProcessDataSource(database).getConnection();
    }

    @Test
    void sharesDatabaseWithEmbeddedDriver() throws Exception {
        try (Connection embedded = DriverManager.getConnection("jdbc:tarn:mem:shared;keep_open=false");
                Connection client = connect("mem:shared")) {
            assertEquals("PostgreSQL", client.getMetaData().getDatabaseProductName());
            PGConnection api = client.unwrap(PGConnection.class);
            run(client, "CREATE TABLE t (a int); LISTEN changes");
            api.getCopyAPI().copyIn("COPY t FROM STDIN", new StringReader("1\n2\n"));
            assertEquals("3", run(embedded, "SELECT sum(a) FROM t"));
            assertEquals(0, api.getNotifications(1).length);
            run(embedded, "NOTIFY changes, 'done'");
            assertEquals("done", api.getNotifications(0)[0].getParameter());
        }
    }

    @Test
    void passesEncryptionKeyToDatabase(@TempDir Path directory) throws Exception {
        String url = InProcessSocketFactory.url(directory.toString());
        Properties properties = new Properties();
        properties.setProperty("encryptionKey", "a1".repeat(32));
        assertState("08001", () -> DriverManager.getConnection(url, properties).close());
        properties.clear();
        properties.setProperty("ENCRYPTION_KEY", "a1".repeat(32));
        try (Connection client = DriverManager.getConnection(url, properties)) {
            assertFalse(client.getMetaData().getURL().contains("a1a1a1a1"));
            assertState("28000", () -> DriverManager.getConnection(url).close());
        }
    }

    @Test
    void keepsSecretsOutOfUrl(@TempDir Path directory) throws Exception {
        String database = directory + ";encryption_key=" + "a1".repeat(32);
        try (Connection client = connect(database)) {
            assertFalse(client.getMetaData().getURL().contains("a1a1a1a1"));
            assertState("28000", () -> connect(directory.toString()));
            DriverManager.getConnection("jdbc:tarn:" + database).close();
        }
    }

    @Test
    void propertiesOverrideStoredDefaults() throws Exception {
        String show = "SELECT current_setting('transaction_isolation'), current_setting('online_ddl'), current_schema";
        String explicit = "mem:defaults;isolation=serializable;online_ddl=require;schema=public";
        try (Connection owner = connect("mem:defaults;keep_open=false")) {
            run(
                    owner,
                    "ALTER DATABASE tarn SET default_transaction_isolation = 'repeatable read';"
                            + " ALTER ROLE tarn SET online_ddl = prefer; CREATE SCHEMA s; ALTER ROLE tarn SET search_path = s");
            try (Connection plain = connect("mem:defaults");
                    Connection client = connect(explicit);
                    Connection embedded = DriverManager.getConnection("jdbc:tarn:" + explicit)) {
                assertEquals("repeatable read,prefer,s", run(plain, show));
                assertEquals("serializable,require,public", run(client, show));
                assertEquals("serializable,require,public", run(embedded, show));
            }
        }
    }

    @Test
    void reachesDeepRecursionWhateverTheStackOfTheClient() throws Exception {
        try (Connection client = connect("mem:deep;keep_open=false")) {
            run(
                    client,
                    "CREATE FUNCTION depth(n int) RETURNS int LANGUAGE plpgsql AS 'BEGIN RETURN (SELECT CASE WHEN n = 0 THEN 0 ELSE 1 + depth(n - 1) END); END'");
            assertEquals("900", run(client, "SELECT depth(900)"));
            assertState("54001", () -> run(client, "SELECT depth(-1)"));
        }
    }

    @Test
    void closesDatabaseWithLastConnection(@TempDir Path parent) throws Exception {
        String directory = parent.resolve("a b+c&d").toString();
        // A different sync mode would be rejected while the database is open.
        for (String sync : new String[] {"off", "sync", "off"}) {
            try (Connection client = connect(directory + ";sync=" + sync)) {
                run(client, "CREATE TABLE IF NOT EXISTS t (a int); INSERT INTO t VALUES (1)");
                run(client, "BEGIN; INSERT INTO t VALUES (100)");
            }
        }
        try (Connection embedded = DriverManager.getConnection("jdbc:tarn:" + directory + ";sync=interval")) {
            assertEquals("3", run(embedded, "SELECT sum(a) FROM t"));
        }
    }

    @Test
    void logsInAsExistingRoleOrAdministrator() throws Exception {
        InProcessDataSource source = new InProcessDataSource("mem:roles;keep_open=false");
        try (Connection administrator = source.getConnection("unknown", "ignored")) {
            assertEquals("tarn", run(administrator, "SELECT current_user"));
            run(administrator, "CREATE TABLE t (a int); CREATE USER reader; CREATE ROLE locked NOLOGIN");
            try (Connection reader = source.getConnection("reader", null)) {
                assertState("42501", () -> run(reader, "TABLE t"));
            }
            assertState("28000", () -> source.getConnection("locked", null));
        }
    }

    @Test
    void cancelsAndTerminatesStatements() throws Exception {
        try (Connection client = connect("mem:cancel;keep_open=false");
                Connection other = connect("mem:cancel");
                Statement statement = client.createStatement()) {
            statement.setQueryTimeout(1);
            assertState("57014", () -> statement.execute(ENDLESS));
            run(client, "SELECT pg_advisory_lock(1)");
            client.setNetworkTimeout(Runnable::run, 50);
            assertState("08006", () -> run(client, ENDLESS));
            assertEquals("t", run(other, "SELECT pg_try_advisory_lock(1)"));
        }
    }

    @Test
    void endsConnectionsAtShutdown() throws Exception {
        try (Connection first = connect("mem:shutdown");
                Connection second = connect("mem:shutdown")) {
            try {
                run(first, "SHUTDOWN");
            } catch (SQLException e) {
                assertTrue(e.getSQLState().matches("08...|57..."), e.getSQLState());
            }
            assertFalse(second.isValid(60));
        }
    }

    @Test
    void transfersValuesLargerThanItsBuffer() throws Exception {
        byte[] value = new byte[9 << 20];
        new Random(1).nextBytes(value);
        try (Connection client = connect("mem:");
                PreparedStatement echo = client.prepareStatement("SELECT ?")) {
            echo.setBytes(1, value);
            ResultSet rows = echo.executeQuery();
            rows.next();
            assertArrayEquals(value, rows.getBytes(1));
        }
    }

    @Test
    void reportsInvalidSettings() {
        assertState("08001", () -> connect("mem:absent;create=false"));
        assertState(
                "08001",
                () -> DriverManager.getConnection(
                        "jdbc:postgresql:tarn?socketFactory=" + InProcessSocketFactory.class.getName()));
    }

    @Test
    void embeddedDriverAcceptsObjectsAndPropertiesOfPgjdbc() throws Exception {
        Properties properties = new Properties();
        properties.setProperty("ApplicationName", "test");
        properties.setProperty("remarksReporting", "true");
        PGobject json = new PGobject() {};
        json.setType("jsonb");
        json.setValue("{\"a\":1}");
        try (Connection embedded = DriverManager.getConnection("jdbc:tarn:mem:", properties)) {
            run(embedded, "CREATE TABLE t (j jsonb)");
            try (PreparedStatement insert = embedded.prepareStatement("INSERT INTO t VALUES (?), (?)")) {
                insert.setObject(1, json);
                insert.setObject(2, new PGobject(), Types.OTHER);
                insert.execute();
            }
            assertEquals("{\"a\": 1},null", run(embedded, "TABLE t"));
            try (PreparedStatement update = embedded.prepareStatement("UPDATE t SET j = jsonb_build_array(?)")) {
                update.setObject(1, json);
                update.execute();
            }
            assertEquals("[{\"a\": 1}]", run(embedded, "SELECT DISTINCT j FROM t"));
        }
        properties.setProperty("lock_timout", "1s");
        assertState("08001", () -> DriverManager.getConnection("jdbc:tarn:mem:", properties));
    }
}
