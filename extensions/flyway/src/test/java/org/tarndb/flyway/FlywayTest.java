package org.tarndb.flyway;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.SQLIntegrityConstraintViolationException;
import java.sql.Statement;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Phaser;
import java.util.stream.Stream;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.FlywayException;
import org.flywaydb.core.api.callback.BaseCallback;
import org.flywaydb.core.api.callback.Callback;
import org.flywaydb.core.api.callback.Context;
import org.flywaydb.core.api.callback.Event;
import org.flywaydb.core.api.configuration.FluentConfiguration;
import org.flywaydb.core.api.logging.Log;
import org.flywaydb.core.api.logging.LogCreator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests of Flyway on Tarn. */
@Tag("slow")
class FlywayTest {
    private static final String CUSTOMER = "CREATE TABLE customer (id serial PRIMARY KEY, email text, online boolean);";

    private final String url = "jdbc:tarn:mem:" + UUID.randomUUID();

    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void migratesAndCleansEveryKindOfObject(boolean schemaExists) throws Exception {
        if (schemaExists) {
            execute("CREATE SCHEMA \"My_Shop\"");
        }
        Flyway flyway = configure(CUSTOMER, """
                CREATE TYPE mood AS ENUM ('a;b'); CREATE SEQUENCE ticket; /* ; /* ; */ ; */
                CREATE VIEW emails AS SELECT email AS a$b FROM customer;
                CREATE TYPE pair AS (a mood, b int); CREATE DOMAIN amount AS int;
                CREATE FUNCTION "Twice"(int) RETURNS int RETURN 2 * $1;
                CREATE PROCEDURE rest(p pair, OUT n amount) LANGUAGE plpgsql AS $$ BEGIN n := 1; END $$;
                CREATE AGGREGATE total(text) (SFUNC = concat, STYPE = text);
                CREATE INDEX ON customer (id) WHERE online;
                CREATE TABLE event (day date) PARTITION BY RANGE (day); CREATE TABLE rest PARTITION OF event DEFAULT;
                CREATE COLLATION plain FROM "C";
                CREATE TYPE hours AS RANGE (subtype = time);
                CREATE EXTENSION IF NOT EXISTS pg_trgm;
                CREATE FUNCTION sign_of(a int) RETURNS int BEGIN ATOMIC SELECT 1; SELECT CASE WHEN a > 0 THEN 1 END; END;
                INSERT INTO customer (email) SELECT $x$;'$$$x$ || e'\\';';
                """)
                .schemas("My_Shop", "public")
                .cleanDisabled(false)
                .load();
        for (int run = 0; run < 2; run++) {
            assertEquals(2, flyway.migrate().migrationsExecuted);
            assertEquals(0, flyway.migrate().migrationsExecuted);
            assertEquals(";'$$';", execute("TABLE \"My_Shop\".emails"));
            flyway.clean();
            assertNull(execute("SHOW TABLES"));
        }
    }

    /** The steps of docs/guide/undo.md. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void undoLeavesHistoryForUserToRepair(boolean replacesFile) throws Exception {
        String create = CUSTOMER + "INSERT INTO customer (email) VALUES ('A'), ('B')";
        Flyway flyway = configure(create, "UPDATE customer SET email = NULL", "CREATE TABLE later (a int)")
                .dataSource(url + ";online_ddl=require", null, null)
                .target("2")
                .load();
        flyway.migrate();
        execute(Objects.requireNonNull(execute("SELECT tarn_undo()")));
        assertEquals(0, flyway.migrate().migrationsExecuted);
        assertEquals("AB", execute("SELECT string_agg(email, '' ORDER BY id) FROM customer"));

        if (replacesFile) {
            execute("DELETE FROM flyway_schema_history WHERE version = '2'");
        }
        flyway = configure(create, replacesFile ? "UPDATE customer SET email = lower(email)" : "")
                .load();
        if (!replacesFile) {
            assertThrows(FlywayException.class, flyway::migrate);
            flyway.repair();
        }
        assertEquals(replacesFile ? 2 : 1, flyway.migrate().migrationsExecuted);
        assertEquals(replacesFile ? "ab" : "AB", execute("SELECT string_agg(email, '' ORDER BY id) FROM customer"));
    }

    @Test
    void requiresBaselineForExistingSchema() throws Exception {
        execute(CUSTOMER);
        FluentConfiguration configuration = configure(CUSTOMER, "ALTER TABLE customer ADD name text");
        assertThrows(FlywayException.class, configuration.load()::migrate);
        assertEquals(
                1,
                configuration
                        .baselineOnMigrate(true)
                        .cleanDisabled(false)
                        .load()
                        .migrate()
                        .migrationsExecuted);
        configuration.load().clean();
        assertEquals(2, configuration.load().migrate().migrationsExecuted);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "BEGIN; CREATE TABLE t (id int); COMMIT;",
                "CREATE ROLE app; GRANT CREATE ON SCHEMA public TO app; SET ROLE app; CREATE TABLE t (id int);"
            })
    void migrationMayControlItsTransactionAndRole(String migration) throws Exception {
        Flyway flyway = configure(migration, "CREATE ROLE other").load();
        assertEquals(2, flyway.migrate().migrationsExecuted);
        assertEquals(0, flyway.migrate().migrationsExecuted);
        assertEquals("0", execute("SELECT count(*) FROM t"));
    }

    @Test
    void keepsRoleOfCallback() throws Exception {
        execute("CREATE ROLE app");
        execute("GRANT CREATE ON SCHEMA public TO app");
        Files.writeString(directory.resolve("afterConnect.sql"), "SET ROLE app");
        configure(CUSTOMER, "CREATE TABLE t (id int)").load().migrate();
        assertEquals("app", execute("SELECT tableowner FROM pg_tables WHERE tablename = 't'"));
    }

    @Test
    void groupStaysOnline() throws Exception {
        configure(CUSTOMER).load().migrate();
        Callback writer = new BaseCallback() {
            @Override
            public boolean supports(Event event, Context context) {
                return event == Event.BEFORE_EACH_MIGRATE;
            }

            @Override
            public void handle(Event event, Context context) {
                assertDoesNotThrow(() -> execute("SET lock_timeout = '1ms'; INSERT INTO customer DEFAULT VALUES"));
            }
        };
        String fill = "ALTER TABLE customer ADD %1$s int; UPDATE customer SET %1$s = id";
        configure(CUSTOMER, fill.formatted("a"), fill.formatted("b"), fill.formatted("c"))
                .initSql("SET online_ddl = require")
                .group(true)
                .callbacks(writer)
                .load()
                .migrate();
        assertEquals("3", execute("SELECT count(*) FROM customer WHERE a = id AND c = id"));
    }

    @Test
    void undoesFailedMigration() throws Exception {
        assertUniqueViolation(
                configure(CUSTOMER + "INSERT INTO customer VALUES (1), (1)").load());
        assertEquals(1, configure(CUSTOMER).load().migrate().migrationsExecuted);
    }

    @Test
    void explainsHowToRunMixedMigration() throws Exception {
        FluentConfiguration configuration = configure(CUSTOMER + "CREATE INDEX ON customer (email) ONLINE");
        String message = assertThrows(FlywayException.class, configuration.load()::migrate)
                .toString();
        assertTrue(message.contains("V1__test.sql.conf with the line executeInTransaction=false"), message);
        Files.writeString(directory.resolve("V1__test.sql.conf"), "executeInTransaction=false");
        assertEquals(1, configuration.load().migrate().migrationsExecuted);
    }

    @Test
    void repairsFailedOnlineBuild() throws Exception {
        Flyway flyway = configure(
                        CUSTOMER + "INSERT INTO customer (email) VALUES ('a'), ('a')",
                        "CREATE UNIQUE INDEX by_email ON customer (email) ONLINE")
                .load();
        assertUniqueViolation(flyway);
        execute("DELETE FROM customer WHERE id = 2");
        flyway.repair();
        assertEquals(1, flyway.migrate().migrationsExecuted);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "-- Comment\nCREATE UNIQUE INDEX IF NOT EXISTS by_email ON customer (email) WHERE email IS NOT NULL online",
                "CREATE UNIQUE INDEX CONCURRENTLY a ON customer (id); DROP INDEX CONCURRENTLY a; CREATE UNIQUE INDEX CONCURRENTLY ON customer (email)",
                "ALTER TABLE customer ADD UNIQUE (email) ONLINE; REINDEX TABLE customer ONLINE"
            })
    void concurrentStartsBuildIndexWhileWriterIsOpen(String migration) throws Exception {
        assertEquals(1, migrateConcurrently(configure(CUSTOMER)));
        try (Connection connection = DriverManager.getConnection(url);
                Statement writer = connection.createStatement()) {
            writer.execute("BEGIN; INSERT INTO customer (email) VALUES ('a')");
            assertEquals(1, migrateConcurrently(configure(CUSTOMER, migration)));
            writer.execute("COMMIT");
        }
        assertThrows(
                SQLIntegrityConstraintViolationException.class,
                () -> execute("INSERT INTO customer (email) VALUES ('a')"));
    }

    /** Spring Boot interrupts a migration when it receives SIGTERM. */
    @Test
    void interruptedOnlineBuildNeedsNoRepair() throws Exception {
        Flyway flyway = configure(
                        CUSTOMER + "INSERT INTO customer (email) SELECT i FROM generate_series(1, 100000) i",
                        "CREATE INDEX IF NOT EXISTS by_email ON customer (email) ONLINE WITH (max_rows_per_second = 1)")
                .load();
        FutureTask<?> migration = new FutureTask<>(flyway::migrate);
        Thread thread = new Thread(migration);
        thread.start();
        while (thread.isAlive() && execute("SELECT 1 FROM information_schema.tarn_jobs") == null) {
            Thread.yield();
        }
        thread.interrupt();
        assertThrows(ExecutionException.class, migration::get);
        assertEquals(1, flyway.info().pending().length);
        execute("SHUTDOWN");
    }

    @Test
    void onlineBuildLogsNoWarnings() throws Exception {
        RecordingLog.WARNINGS.clear();
        configure(
                        CUSTOMER + "INSERT INTO customer (email) SELECT i FROM generate_series(1, 1000) i",
                        "CREATE UNIQUE INDEX ON customer (email) ONLINE")
                .loggers(RecordingLog.class.getName())
                .load()
                .migrate();
        assertEquals(List.of(), RecordingLog.WARNINGS);
    }

    @ParameterizedTest
    @ValueSource(strings = {"prefer", "require"})
    void runsUnchangedMigrationWhileWriterIsOpen(String policy) throws Exception {
        String orders = """
                CREATE TABLE orders (id int PRIMARY KEY, customer_id int, total text);
                INSERT INTO customer (email) VALUES ('a'), ('a');
                INSERT INTO orders SELECT i, 1, i FROM generate_series(1, 1000) i;""";
        configure(CUSTOMER + orders).load().migrate();
        Flyway flyway = configure(CUSTOMER + orders, """
                ALTER TABLE orders ADD region text NOT NULL DEFAULT 'eu';
                ALTER TABLE orders ALTER total TYPE numeric(12, 2) USING total::numeric;
                CREATE TABLE audit (note text);
                INSERT INTO audit VALUES ('migrated');
                CREATE INDEX ON orders (region, total);
                ALTER TABLE orders ALTER total SET NOT NULL, ADD FOREIGN KEY (customer_id) REFERENCES customer;
                ALTER TABLE customer ADD UNIQUE (email);""")
                .dataSource(url + ";online_ddl=" + policy, null, null)
                .load();
        String catalog = "SELECT (SELECT count(*) FROM pg_class) || ' ' || (SELECT count(*) FROM pg_attribute)";
        String before = execute(catalog);
        try (Connection connection = DriverManager.getConnection(url);
                Statement writer = connection.createStatement()) {
            writer.execute("BEGIN; INSERT INTO orders VALUES (1001, 1, '1001')");

            assertUniqueViolation(flyway);
            assertEquals(before, execute(catalog));
            execute("INSERT INTO orders VALUES (0, 99, 'not a number'); DELETE FROM orders WHERE id = 0");

            execute("DELETE FROM customer WHERE id = 2");
            FutureTask<Integer> migration = new FutureTask<>(() -> flyway.migrate().migrationsExecuted);
            new Thread(migration).start();
            // The migration reads both tables, and only its commit waits for the open writer.
            int writes = 0;
            while (!migration.isDone()
                    && execute("SELECT 1 FROM information_schema.tarn_locks WHERE is_granted = 'NO'") == null) {
                execute("UPDATE orders SET total = '" + (++writes + 1) + "' WHERE id = 1");
            }
            assertEquals(before, execute(catalog));
            writer.execute("INSERT INTO orders VALUES (1002, 1, '1002'); COMMIT");
            assertEquals(1, migration.get());
            assertEquals(
                    (1002 * 1003 / 2 + writes) + ".00", execute("SELECT sum(total) FROM orders WHERE region = 'eu'"));
        }
    }

    /** The open writer would make any lock before the commit wait, and its rows must be backfilled too. */
    @Test
    void backfillsWhileWriterIsOpen() throws Exception {
        String orders = """
                CREATE TABLE orders (id int PRIMARY KEY, total int);
                INSERT INTO orders SELECT i, 1 FROM generate_series(1, 3000) i;""";
        configure(orders).load().migrate();
        Flyway flyway = configure(orders, """
                ALTER TABLE orders ADD cents int;
                UPDATE orders SET cents = total * 100;
                ALTER TABLE orders ALTER cents SET NOT NULL;
                CREATE TABLE totals AS SELECT id, total FROM orders;
                ALTER TABLE orders DROP total;""")
                .dataSource(url + ";online_ddl=require", null, null)
                .load();
        try (Connection connection = DriverManager.getConnection(url);
                Statement writer = connection.createStatement()) {
            writer.execute("BEGIN; INSERT INTO orders VALUES (0, 2)");
            FutureTask<Integer> migration = new FutureTask<>(() -> flyway.migrate().migrationsExecuted);
            new Thread(migration).start();
            while (!migration.isDone()
                    && execute("SELECT 1 FROM information_schema.tarn_locks WHERE is_granted = 'NO'") == null) {
                Thread.yield();
            }
            // The history row has been written, so only the commit remains.
            assertEquals(
                    "1",
                    execute("SELECT 1 FROM information_schema.tarn_locks WHERE object LIKE '%flyway_schema_history%'"
                            + " AND mode = 'ROW EXCLUSIVE'"));
            writer.execute("UPDATE orders SET total = 3 WHERE id = 1; COMMIT");
            assertEquals(1, migration.get());
        }
        assertEquals(
                "300400 3004", execute("SELECT sum(cents) || ' ' || sum(total) FROM orders JOIN totals USING (id)"));
    }

    /** A logger that collects Flyway's warnings. */
    public static final class RecordingLog implements LogCreator {
        static final List<Object> WARNINGS = new CopyOnWriteArrayList<>();

        @Override
        public Log createLogger(Class<?> source) {
            return (Log) Proxy.newProxyInstance(
                    getClass().getClassLoader(), new Class<?>[] {Log.class}, (log, method, arguments) -> {
                        if (method.getName().equals("warn")) {
                            WARNINGS.add(arguments[0]);
                        }
                        return false;
                    });
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "REINDEX SCHEMA public",
                "REINDEX DATABASE tarn",
                "ALTER TABLE event DETACH PARTITION early CONCURRENTLY",
                "REFRESH MATERIALIZED VIEW one ONLINE"
            })
    void runsStatementThatExcludesTransaction(String sql) throws Exception {
        Flyway flyway = configure("""
                CREATE TABLE event (n int) PARTITION BY LIST (n); CREATE TABLE early PARTITION OF event FOR VALUES IN (1);
                CREATE MATERIALIZED VIEW one AS SELECT 1 AS n; CREATE UNIQUE INDEX ON one (n);
                """, sql).load();
        assertEquals(2, flyway.migrate().migrationsExecuted);
    }

    private static int migrateConcurrently(FluentConfiguration configuration) {
        Phaser start = new Phaser(4);
        List<CompletableFuture<Integer>> instances = Stream.generate(configuration::load)
                .limit(4)
                .map(flyway -> CompletableFuture.supplyAsync(
                        () -> {
                            start.arriveAndAwaitAdvance();
                            return flyway.migrate().migrationsExecuted;
                        },
                        task -> new Thread(task).start()))
                .toList();
        return instances.stream().mapToInt(CompletableFuture::join).sum();
    }

    private static void assertUniqueViolation(Flyway flyway) {
        String message = assertThrows(FlywayException.class, flyway::migrate).toString();
        assertTrue(message.contains("23505"), message);
    }

    private FluentConfiguration configure(String... migrations) throws IOException {
        for (int i = 0; i < migrations.length; i++) {
            Files.writeString(directory.resolve("V" + (i + 1) + "__test.sql"), migrations[i]);
        }
        return Flyway.configure().dataSource(url, null, null).locations("filesystem:" + directory);
    }

    /** Executes a statement and returns its first value, if any. */
    private @Nullable String execute(String sql) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            return statement.execute(sql) && statement.getResultSet().next()
                    ? statement.getResultSet().getString(1)
                    : null;
        }
    }
}
