package org.tarndb.planner.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.tarndb.planner.api.ConnectionSettings;
import org.tarndb.planner.api.Parameters;
import org.tarndb.planner.api.Session;
import org.tarndb.planner.api.SessionFactory;
import org.tarndb.planner.registry.DatabaseRegistry;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.txn.Database;
import org.tarndb.txn.DatabaseOptions;

class DatabaseRegistryTest {

    private final List<Database> opened = new ArrayList<>();
    private final List<DatabaseOptions> requestedOptions = new ArrayList<>();

    private Database openAndRecord(String address, DatabaseOptions options) {
        Database database = Database.openInMemory(address, Env.system(), options);
        opened.add(database);
        requestedOptions.add(options);
        return database;
    }

    private static void run(String address, String... statements) {
        run(ConnectionSettings.of(address), statements);
    }

    private static void run(ConnectionSettings settings, String... statements) {
        try (Session session = SessionFactory.load().open(settings)) {
            for (String sql : statements) {
                session.execute(session.prepare(sql), new Parameters(0), 0);
            }
        }
    }

    private int tables() {
        return opened.get(0).confirmedVersion().catalog().tables().size();
    }

    @Test
    void firstConnectionCallsRegisteredOpener() {
        DatabaseRegistry.registerInMemory("registered", this::openAndRecord);
        run("mem:registered-not", "CREATE TABLE t (a INT)", "SHUTDOWN");
        assertEquals(0, opened.size());
        run(ConnectionSettings.of("mem:registered").with("lock_timeout", "7s"), "CREATE TABLE t (a INT)");
        run("mem:registered", "CREATE TABLE u (a INT)");
        assertEquals(1, opened.size());
        assertEquals(2, tables());
        assertEquals(Duration.ofSeconds(7), requestedOptions.get(0).lockTimeout());
    }

    @Test
    void registrationEndsAtShutdown() {
        DatabaseRegistry.registerInMemory("registered-once", this::openAndRecord);
        run("mem:registered-once", "CREATE TABLE t (a INT)", "SHUTDOWN");
        run("mem:registered-once", "CREATE TABLE t (a INT)", "SHUTDOWN");
        assertEquals(1, opened.size());
        DatabaseRegistry.registerInMemory("registered-once", this::openAndRecord);
        run("mem:registered-once", "CREATE TABLE t (a INT)", "SHUTDOWN");
        assertEquals(2, opened.size());
    }

    @Test
    void rejectsNameThatIsRegisteredOrOpen() {
        DatabaseRegistry.registerInMemory("registered-twice", this::openAndRecord);
        assertRejected("registered-twice");
        run("mem:registered-late", "CREATE TABLE t (a INT)");
        assertRejected("registered-late");
        run("mem:registered-late", "SHUTDOWN");
        DatabaseRegistry.registerInMemory("registered-late", this::openAndRecord);
    }

    @Test
    void failedConnectLeavesNoSession() {
        ConnectionSettings settings = ConnectionSettings.of("mem:failed-connect");
        try (DefaultSession other = (DefaultSession) SessionFactory.load().open(settings)) {
            assertEquals(1, other.engine().sessionCount());
            assertThrows(TarnException.class, () -> run(settings.with("schema", "nowhere")));
            assertEquals(1, other.engine().sessionCount());
            run(settings, "SHUTDOWN");
        }
    }

    private void assertRejected(String name) {
        TarnException e =
                assertThrows(TarnException.class, () -> DatabaseRegistry.registerInMemory(name, this::openAndRecord));
        assertEquals(ErrorCode.DATABASE_IN_USE, e.code());
    }
}
