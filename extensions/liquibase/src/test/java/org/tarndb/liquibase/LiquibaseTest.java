package org.tarndb.liquibase;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLIntegrityConstraintViolationException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.logging.Level;
import java.util.logging.Logger;
import liquibase.Liquibase;
import liquibase.Scope;
import liquibase.command.CommandScope;
import liquibase.database.Database;
import liquibase.database.DatabaseFactory;
import liquibase.database.core.PostgresDatabase;
import liquibase.database.jvm.JdbcConnection;
import liquibase.exception.DatabaseException;
import liquibase.exception.LiquibaseException;
import liquibase.lockservice.LockService;
import liquibase.lockservice.LockServiceFactory;
import liquibase.resource.ClassLoaderResourceAccessor;
import liquibase.resource.DirectoryResourceAccessor;
import org.apache.commons.lang3.exception.ExceptionUtils;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests of Liquibase on Tarn. */
@Tag("slow")
class LiquibaseTest {
    private static final String TABLES =
            "SELECT table_name FROM information_schema.tables WHERE table_schema = 'public' ORDER BY 1";

    /** The strong reference keeps the log level in effect. */
    private static final Logger LOGGER = Logger.getLogger("liquibase");

    private final String url = "jdbc:tarn:mem:" + UUID.randomUUID();

    @BeforeAll
    static void disableAnalyticsAndLogging() {
        LOGGER.setLevel(Level.OFF);
        System.setProperty("liquibase.analytics.enabled", "false");
    }

    @Test
    void appliesChangeTypesAndDropsAll() throws Exception {
        update("changes.yaml");
        assertEquals(List.of("10Ada", "11O'Neil", "100Eve"), query("SELECT id || name FROM person ORDER BY id"));
        assertEquals(List.of("id"), query("SELECT left(encode(photo, 'escape'), 2) FROM person WHERE id = 100"));
        try (Connection connection = DriverManager.getConnection(url)) {
            connection.createStatement().execute("CREATE VIEW a AS TABLE roster; CREATE VIEW z AS TABLE a");
        }
        command("dropAll").execute();
        assertEquals(List.of(), query(TABLES));
    }

    @Test
    void matchesFiltersForPostgresql(@TempDir Path directory) throws Exception {
        updateWith(directory, """
                - property: {name: table, value: by_property, dbms: postgresql}
                - changeSet: {id: 1, author: a, dbms: postgresql, changes: [sql: {sql: 'CREATE TABLE ${table} ()'}]}
                - changeSet: {id: 2, author: a, dbms: '!postgresql', changes: [sql: {sql: CREATE TABLE wrong ()}]}
                - changeSet: {id: 3, author: a, dbms: 'postgresql,tarn', changes: [sql: {sql: CREATE TABLE shared ()}]}
                - changeSet:
                    id: 4
                    author: a
                    preConditions: [onFail: MARK_RAN, dbms: {type: postgresql}]
                    changes: [sql: {dbms: postgresql, sql: CREATE TABLE by_change ()}]
                """);
        assertEquals(List.of("by_change", "by_property", "databasechangelog", "shared"), query(TABLES));
        assertEquals(
                PostgresDatabase.class,
                DatabaseFactory.getInstance().getDatabase("postgresql").getClass());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "dbms: tarn, changes: [sql: {sql: SELECT 1}]",
                "dbms: '!tarn', changes: [sql: {sql: SELECT 1}]",
                "changes: [sql: {dbms: tarn, sql: SELECT 1}]"
            })
    void rejectsFilterThatReliesOnOwnName(String changeSet, @TempDir Path directory) {
        String message = assertThrows(
                        LiquibaseException.class,
                        () -> updateWith(directory, "- changeSet: {id: 1, author: a, " + changeSet + "}"))
                .toString();
        assertTrue(message.contains("whose name in filters is postgresql"), message);
    }

    private void updateWith(Path directory, String entries) throws Exception {
        Files.writeString(directory.resolve("log.yaml"), "databaseChangeLog:\n" + entries);
        Scope.child(Scope.Attr.resourceAccessor, new DirectoryResourceAccessor(directory), () -> update("log.yaml"));
    }

    /** The steps of docs/guide/undo.md. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void undoLeavesHistoryForUserToRepair(boolean replacesChangeSet, @TempDir Path directory) throws Exception {
        String first = "- changeSet: {id: 1, author: a, changes: [sql: {sql: CREATE TABLE t AS SELECT 1 AS n}]}\n";
        String second = "- changeSet: {id: 2, author: a, changes: [sql: {sql: UPDATE t SET n = %s}]}\n";
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            statement.execute("ALTER DATABASE tarn SET online_ddl = require");
            updateWith(directory, first + second.formatted("0"));
            assertEquals(List.of("0"), query("TABLE t"));
            statement.execute(query("SELECT tarn_undo()").get(0));
            updateWith(directory, first + second.formatted("0"));
            assertEquals(List.of("1"), query("TABLE t"));

            statement.execute("DELETE FROM databasechangelog WHERE id = '2' AND author = 'a'");
            updateWith(directory, replacesChangeSet ? first + second.formatted("n + 1") : first);
            assertEquals(List.of(replacesChangeSet ? "2" : "1"), query("TABLE t"));
        }
    }

    @Test
    void rollsBackChanges() throws Exception {
        update("reversible.yaml");
        command("rollbackCount")
                .addArgumentValue("changelogFile", "reversible.yaml")
                .addArgumentValue("count", 1)
                .execute();
        assertEquals(List.of("databasechangelog"), query(TABLES));
    }

    @Test
    void generatesChangeLogThatRecreatesSchema(@TempDir Path directory) throws Exception {
        update("reversible.yaml");
        List<String> columns = query("DESCRIBE person");
        command("generateChangelog")
                .addArgumentValue(
                        "changelogFile", directory.resolve("generated.xml").toString())
                .execute();
        command("dropAll").execute();
        Scope.child(
                Scope.Attr.resourceAccessor, new DirectoryResourceAccessor(directory), () -> update("generated.xml"));
        assertEquals(columns, query("DESCRIBE person"));
        assertEquals(List.of("databasechangelog", "kind", "person", "pet", "roster"), query(TABLES));
    }

    @Test
    void undoesFailedChangeSet() throws Exception {
        Throwable error = assertThrows(LiquibaseException.class, () -> update("failing.sql"));
        assertEquals(
                "23505",
                ExceptionUtils.throwableOfType(error, SQLException.class).getSQLState());
        assertEquals(List.of("databasechangelog", "kept"), query(TABLES));
        assertEquals(List.of("1"), query("SELECT id FROM databasechangelog"));
    }

    @Test
    void undoesMixedChangeSetAndExplainsHowToRunIt() throws Exception {
        String message = assertThrows(LiquibaseException.class, () -> update("mixed.sql"))
                .toString();
        assertTrue(message.contains("set runInTransaction:false"), message);
        assertEquals(List.of("databasechangelog", "kept"), query(TABLES));
        assertEquals(List.of("1", "2"), query("SELECT id FROM databasechangelog ORDER BY id"));
    }

    @Test
    void concurrentStartsApplyChangesOnce() throws Exception {
        CyclicBarrier start = new CyclicBarrier(4);
        ExecutorService threads = Executors.newCachedThreadPool();
        Callable<Boolean> instance = () -> {
            try (Liquibase liquibase = new Liquibase("reversible.yaml", new ClassLoaderResourceAccessor(), connect())) {
                start.await();
                liquibase.update();
                return true;
            }
        };
        List<Future<Boolean>> results = threads.invokeAll(Collections.nCopies(start.getParties(), instance));
        threads.shutdown();
        for (Future<Boolean> result : results) {
            result.get();
        }
        assertEquals(List.of("create"), query("SELECT id FROM databasechangelog"));
    }

    @Test
    void lockEndsWithItsConnection() throws Exception {
        try (Database second = connect()) {
            LockService lock = LockServiceFactory.getInstance().getLockService(second);
            try (Database first = connect()) {
                assertTrue(
                        LockServiceFactory.getInstance().getLockService(first).acquireLock());
                assertFalse(lock.acquireLock());
            }
            assertTrue(lock.acquireLock());
        }
    }

    @Test
    void buildsIndexWhileWriterIsOpen() throws Exception {
        try (Connection connection = DriverManager.getConnection(url);
                Statement writer = connection.createStatement()) {
            writer.execute("CREATE TABLE customer (email text)");
            writer.execute("BEGIN; INSERT INTO customer VALUES ('a')");
            update("online.sql");
            writer.execute("COMMIT");
            assertThrows(
                    SQLIntegrityConstraintViolationException.class,
                    () -> writer.execute("INSERT INTO customer VALUES ('A')"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"prefer", "require"})
    void runsUnchangedChangeSetWhileWriterIsOpen(String policy) throws Exception {
        Callable<Object> update = () -> command("update")
                .addArgumentValue("url", url + ";online_ddl=" + policy)
                .addArgumentValue("changelogFile", "migration.yaml")
                .execute();
        try (Connection connection = DriverManager.getConnection(url);
                Statement writer = connection.createStatement()) {
            writer.execute("CREATE TABLE orders (id int PRIMARY KEY, total text)");
            writer.execute("INSERT INTO orders SELECT i, least(i, 999) FROM generate_series(1, 1000) i");
            List<String> columns = query("DESCRIBE orders");
            writer.execute("BEGIN; INSERT INTO orders VALUES (1001, '1001')");

            Throwable error = assertThrows(LiquibaseException.class, update::call);
            assertEquals(
                    "23505",
                    ExceptionUtils.throwableOfType(error, SQLException.class).getSQLState());
            assertEquals(List.of("databasechangelog", "orders"), query(TABLES));
            assertEquals(columns, query("DESCRIBE orders"));

            query("UPDATE orders SET total = '1000' WHERE id = 1000 RETURNING id");
            FutureTask<Object> migration = new FutureTask<>(update);
            new Thread(migration).start();
            // The change set reads the whole table, and only its commit waits for the open writer.
            while (!migration.isDone()
                    && query("SELECT 1 FROM information_schema.tarn_locks WHERE is_granted = 'NO'")
                            .isEmpty()) {
                query("UPDATE orders SET total = (total::int - 1)::text WHERE id = 1 RETURNING id");
            }
            assertEquals(columns, query("DESCRIBE orders"));
            writer.execute("INSERT INTO orders VALUES (1002, '1002'); COMMIT");
            migration.get();
        }
        assertEquals(
                List.of("1001.00", "1002.00"),
                query("SELECT total FROM orders WHERE region = 'eu' AND total > 1000 ORDER BY 1"));
        assertEquals(List.of("migration"), query("SELECT id FROM databasechangelog"));
    }

    /** The open writer would make any lock before the commit wait, and its rows must be backfilled too. */
    @Test
    void backfillsWhileWriterIsOpen() throws Exception {
        try (Connection connection = DriverManager.getConnection(url);
                Statement writer = connection.createStatement()) {
            writer.execute("CREATE TABLE orders (id int PRIMARY KEY, total int)");
            writer.execute("INSERT INTO orders SELECT i, 1 FROM generate_series(1, 3000) i");
            writer.execute("BEGIN; INSERT INTO orders VALUES (0, 2)");
            FutureTask<Object> migration = new FutureTask<>(() -> command("update")
                    .addArgumentValue("url", url + ";online_ddl=require")
                    .addArgumentValue("changelogFile", "backfill.yaml")
                    .execute());
            new Thread(migration).start();
            while (!migration.isDone()
                    && query("SELECT 1 FROM information_schema.tarn_locks WHERE is_granted = 'NO'")
                            .isEmpty()) {
                Thread.yield();
            }
            writer.execute("UPDATE orders SET total = 3 WHERE id = 1; COMMIT");
            migration.get();
        }
        assertEquals(List.of("300400"), query("SELECT sum(cents) FROM orders"));
        assertEquals(List.of("backfill"), query("SELECT id FROM databasechangelog"));
    }

    private Database connect() throws SQLException, DatabaseException {
        return DatabaseFactory.getInstance()
                .findCorrectDatabaseImplementation(new JdbcConnection(DriverManager.getConnection(url)));
    }

    private CommandScope command(String name) throws LiquibaseException {
        return new CommandScope(name).addArgumentValue("url", url).setOutput(OutputStream.nullOutputStream());
    }

    private void update(String changeLog) throws LiquibaseException {
        command("update").addArgumentValue("changelogFile", changeLog).execute();
    }

    private List<String> query(String sql) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url);
                ResultSet rows = connection.createStatement().executeQuery(sql)) {
            List<String> values = new ArrayList<>();
            while (rows.next()) {
                values.add(rows.getString(1));
            }
            return values;
        }
    }
}
