package org.tarndb.jdbc.embed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.txn.Database;
import org.tarndb.txn.DatabaseOptions;

class DatabaseRegistryTest {
    private final DatabaseRegistry databases = DatabaseRegistry.ofThisJvm();
    private final List<Database> opened = new ArrayList<>();
    private final List<DatabaseOptions> requestedOptions = new ArrayList<>();

    private Database openAndRecord(String url, DatabaseOptions options) {
        Database database = Database.openInMemory(url, Env.system(), options);
        opened.add(database);
        requestedOptions.add(options);
        return database;
    }

    private static void run(String url, String... statements) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            for (String sql : statements) {
                statement.execute(sql);
            }
        }
    }

    private int tables() {
        return opened.get(0).confirmedVersion().catalog().tables().size();
    }

    @Test
    void firstConnectionCallsRegisteredOpener() throws SQLException {
        databases.registerInMemory("expected", this::openAndRecord);
        run("jdbc:tarn:mem:expected-not", "CREATE TABLE t (a INT)", "SHUTDOWN");
        assertEquals(0, opened.size());
        run("jdbc:tarn:mem:expected;lock_timeout=7s", "CREATE TABLE t (a INT)");
        run("jdbc:tarn:mem:expected", "CREATE TABLE u (a INT)");
        assertEquals(1, opened.size());
        assertEquals(2, tables());
        assertEquals(Duration.ofSeconds(7), requestedOptions.get(0).lockTimeout());
    }

    @Test
    void registrationEndsAtShutdown() throws SQLException {
        databases.registerInMemory("expected-once", this::openAndRecord);
        run("jdbc:tarn:mem:expected-once", "CREATE TABLE t (a INT)", "SHUTDOWN");
        run("jdbc:tarn:mem:expected-once", "CREATE TABLE t (a INT)", "SHUTDOWN");
        assertEquals(1, opened.size());
        databases.registerInMemory("expected-once", this::openAndRecord);
        run("jdbc:tarn:mem:expected-once", "CREATE TABLE t (a INT)", "SHUTDOWN");
        assertEquals(2, opened.size());
    }

    @Test
    void rejectsNameThatIsRegisteredOrOpen() throws SQLException {
        databases.registerInMemory("expected-twice", this::openAndRecord);
        assertRejected("expected-twice");
        run("jdbc:tarn:mem:expected-late", "CREATE TABLE t (a INT)");
        assertRejected("expected-late");
        run("jdbc:tarn:mem:expected-late", "SHUTDOWN");
        databases.registerInMemory("expected-late", this::openAndRecord);
    }

    private void assertRejected(String name) {
        TarnException e =
                assertThrows(TarnException.class, () -> databases.registerInMemory(name, this::openAndRecord));
        assertEquals(ErrorCode.DATABASE_IN_USE, e.code());
    }
}
