package org.tarndb.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tarndb.storage.env.Env;
import org.tarndb.txn.backup.Salvage;
import org.tarndb.txn.check.DirectoryCheck;

/** Tests BACKUP TO through JDBC on the real file system. */
class BackupTest {
    private static final int ACCOUNTS = 50;
    private static final long TOTAL = ACCOUNTS * 100L;

    @TempDir
    Path temporary;

    private Connection connect(String name) throws SQLException {
        return DriverManager.getConnection("jdbc:tarn:" + temporary.resolve(name) + ";allowed_locations=" + temporary);
    }

    private void restore(Connection connection, String location, String target, String options) throws SQLException {
        Sql.column(
                connection,
                "RESTORE FROM '" + temporary.resolve(location) + "' TO '" + temporary.resolve(target) + "'" + options);
    }

    @Test
    void restoresDomainFromBackupAndArchive() throws SQLException {
        try (Connection connection = connect("db")) {
            Sql.run(connection, "SET DATABASE archive '" + temporary.resolve("backups") + "'");
            Sql.run(connection, "CREATE DOMAIN d AS int CHECK (VALUE > 0); CREATE TABLE t (v d)");
            Sql.column(connection, "BACKUP TO '" + temporary.resolve("backups") + "'");
            Sql.run(connection, "ALTER DOMAIN d SET NOT NULL");
        }
        try (Connection connection = connect("other")) {
            restore(connection, "backups", "copy", "");
        }
        try (Connection copy = connect("copy")) {
            Sql.assertState("23514", () -> Sql.run(copy, "INSERT INTO t VALUES (0)"));
            Sql.assertState("23502", () -> Sql.run(copy, "INSERT INTO t VALUES (NULL)"));
        }
    }

    @Test
    void restoresPartitionsAndPoliciesFromBackupAndArchive() throws SQLException {
        try (Connection connection = connect("db")) {
            Sql.run(connection, "SET DATABASE archive '" + temporary.resolve("backups") + "'");
            Sql.run(connection, """
          CREATE TABLE t (id int PRIMARY KEY) PARTITION BY LIST (id); CREATE TABLE a PARTITION OF t FOR VALUES IN (1, 2);
          CREATE TABLE b PARTITION OF t FOR VALUES IN (3); INSERT INTO t VALUES (1), (2), (3);
          ALTER TABLE t ENABLE ROW LEVEL SECURITY; CREATE POLICY p ON t USING (id > 1)""");
            Sql.column(connection, "BACKUP TO '" + temporary.resolve("backups") + "'");
            Sql.run(
                    connection,
                    "DROP TABLE b; CREATE TABLE c PARTITION OF t DEFAULT; UPDATE t SET id = 4 WHERE id = 2");
            Sql.run(connection, "ALTER TABLE t ADD v text DEFAULT gen_random_uuid() ONLINE");
        }
        try (Connection connection = connect("other")) {
            restore(connection, "backups", "copy", "");
        }
        try (Connection copy = connect("copy")) {
            Sql.run(copy, "INSERT INTO t VALUES (2), (3); SET ROLE pg_read_all_data");
            assertEquals(
                    List.of("a2", "c3", "c4"),
                    Sql.column(copy, "SELECT tableoid::regclass::text || id FROM t WHERE v > '' ORDER BY 1"));
        }
    }

    /** The query causes the cut-over, so that the shadow table exists while the migration is idle. */
    @ParameterizedTest
    @Tag("slow")
    @CsvSource({"lsm, 0, id > 0", "lsm, 100, id < 90", "memory, 100, id > 0"})
    void copiesDatabaseWithShadowTable(String engine, int otherTables, String changed) throws SQLException {
        String url = "jdbc:tarn:" + temporary.resolve("db") + ";allowed_locations=" + temporary
                + ";memtable_size=4KB;sync=interval;default_engine=" + engine;
        String backup = "BACKUP TO '" + temporary.resolve("backups") + "'";
        String query = "SELECT md5(string_agg(concat(id, n, body), '' ORDER BY n, id)) FROM t";
        List<?> before;
        List<?> after;
        Object csn;
        try (Connection admin = DriverManager.getConnection(url);
                Connection migrator = DriverManager.getConnection(url)) {
            Sql.run(admin, "SET DATABASE archive '" + temporary.resolve("backups") + "'");
            Sql.run(admin, """
                    SET DATABASE RETENTION INTERVAL '1' HOUR;
                    CREATE TABLE t (id int PRIMARY KEY, n int UNIQUE, body text);
                    INSERT INTO t SELECT i, i, repeat(i::text, CASE i % 40 WHEN 0 THEN 9000 ELSE 1 END)
                        FROM generate_series(1, 300) i""");
            Sql.run(
                    admin,
                    "DO $$BEGIN FOR i IN 1.." + otherTables
                            + " LOOP EXECUTE format('CREATE TABLE idle%s AS SELECT 1', i); END LOOP; END$$");
            Sql.run(admin, "CHECKPOINT");
            Sql.run(migrator, "SET online_ddl = prefer; BEGIN; ALTER TABLE t ADD x int");
            Sql.run(migrator, "UPDATE t SET n = -n, body = body || 'm' WHERE " + changed);
            Sql.run(admin, "UPDATE t SET body = body || 'w' WHERE id % 20 = 0; CHECKPOINT");
            before = Sql.column(admin, query);
            after = Sql.column(migrator, query);
            Sql.column(admin, backup);
            csn = Sql.column(admin, "SELECT confirmed_csn FROM information_schema.tarn_database")
                    .get(0);
            Sql.run(migrator, "COMMIT");
            assertEquals(before, Sql.column(admin, query + " AS OF CSN " + csn));
            Sql.run(admin, "CHECKPOINT; CHECKPOINT");
            assertEquals(after, Sql.column(admin, query));
        }
        try (Connection connection = connect("other")) {
            restore(connection, "backups", "before", " WITH (csn = " + csn + ")");
            restore(connection, "backups", "after", "");
        }
        Salvage.run(Env.system(), temporary.resolve("before"), temporary.resolve("salvaged"));
        for (String name : List.of("db", "after", "before", "salvaged")) {
            assertTrue(DirectoryCheck.run(Env.system(), temporary.resolve(name)).isSound(), name);
            try (Connection copy = connect(name)) {
                assertEquals(name.matches("db|after") ? after : before, Sql.column(copy, query), name);
            }
        }
    }

    private static void load(Connection connection) throws SQLException {
        Sql.run(connection, "CREATE TABLE account (id INT PRIMARY KEY, amount INT NOT NULL, transfers INT NOT NULL)");
        Sql.run(connection, "CREATE INDEX by_amount ON account (amount)");
        for (int i = 0; i < ACCOUNTS; i++) {
            Sql.run(connection, "INSERT INTO account VALUES (" + i + ", 100, 0)");
        }
    }

    /** A background writer. Each commit preserves the total amount and adds 2 to the total transfer count. */
    private final class Transfers implements Runnable {
        final AtomicBoolean stopped = new AtomicBoolean();
        final CountDownLatch warmedUp = new CountDownLatch(20);
        final AtomicReference<@Nullable Exception> failure = new AtomicReference<>();

        @Override
        public void run() {
            try (Connection connection = connect("db");
                    PreparedStatement update = connection.prepareStatement(
                            "UPDATE account SET amount = amount + ?, transfers = transfers + 1 WHERE id = ?")) {
                connection.setAutoCommit(false);
                for (int i = 0; !stopped.get(); i++) {
                    add(update, -1, i % ACCOUNTS);
                    add(
                            update,
                            1,
                            (i * 7 + 1) % ACCOUNTS == i % ACCOUNTS ? (i + 1) % ACCOUNTS : (i * 7 + 1) % ACCOUNTS);
                    connection.commit();
                    warmedUp.countDown();
                }
            } catch (SQLException e) {
                failure.set(e);
                while (warmedUp.getCount() > 0) {
                    warmedUp.countDown();
                }
            }
        }

        private void add(PreparedStatement update, int amount, int id) throws SQLException {
            update.setInt(1, amount);
            update.setInt(2, id);
            update.executeUpdate();
        }
    }

    @Test
    void backupIsConsistentUnderConcurrentWrites() throws Exception {
        try (Connection connection = connect("db")) {
            load(connection);
            Sql.run(connection, "SET DATABASE archive '" + temporary.resolve("backups") + "'");
            Sql.run(connection, "SET DATABASE archive_interval INTERVAL '0.1' SECOND");
            Transfers transfers = new Transfers();
            Thread thread = new Thread(transfers, "transfers");
            thread.start();
            transfers.warmedUp.await();
            long lastTransfers = -1;
            for (int i = 0; i < 3; i++) {
                String target = temporary.resolve("backup" + i).toString();
                long csn;
                try (Statement statement = connection.createStatement();
                        ResultSet rows = statement.executeQuery("BACKUP TO '" + temporary.resolve("backups") + "'")) {
                    assertTrue(rows.next());
                    assertEquals(i + 1, rows.getLong("backup"));
                    csn = rows.getLong("CSN");
                }
                restore(connection, "backups", "backup" + i, " WITH (csn = " + csn + ")");
                assertTrue(DirectoryCheck.run(Env.system(), Path.of(target)).isSound());
                try (Connection backup = connect("backup" + i)) {
                    assertEquals(
                            TOTAL,
                            Sql.column(backup, "SELECT sum(amount) FROM account")
                                    .get(0));
                    assertEquals(
                            csn,
                            Sql.column(backup, "SELECT confirmed_csn FROM information_schema.tarn_database")
                                    .get(0));
                    long transferCount = (Long) Sql.column(backup, "SELECT sum(transfers) FROM account")
                            .get(0);
                    assertEquals(0, transferCount % 2, "backup contains a partial transaction");
                    assertTrue(transferCount > lastTransfers, "backup is stale");
                    lastTransfers = transferCount;
                    Sql.await(() -> (Long) Sql.column(connection, "SELECT sum(transfers) FROM account")
                                    .get(0)
                            > transferCount);
                    Sql.run(backup, "UPDATE account SET amount = 0"); // Must not affect the source database.
                }
            }
            transfers.stopped.set(true);
            thread.join();
            assertNull(transfers.failure.get());
            assertEquals(
                    TOTAL,
                    Sql.column(connection, "SELECT sum(amount) FROM account").get(0));
            Sql.await(() -> Sql.column(
                            connection, "SELECT archived_csn = confirmed_csn FROM information_schema.tarn_database")
                    .equals(List.of(true)));
            restore(connection, "backups", "latest", " WITH (backup = 1)");
            try (Connection latest = connect("latest")) {
                String rows = "SELECT amount || ' ' || transfers FROM account ORDER BY id";
                assertEquals(Sql.column(connection, rows), Sql.column(latest, rows));
            }
        }
    }

    @Test
    void backsUpInMemoryDatabase() throws SQLException {
        try (Connection memory = DriverManager.getConnection("jdbc:tarn:mem:;allowed_locations=" + temporary)) {
            load(memory);
            Sql.run(memory, "DELETE FROM account WHERE id >= 10");
            String location = "'" + temporary.resolve("backups") + "'";
            Sql.assertState("42704", () -> restore(memory, "backups", "kept", ""));
            Sql.column(memory, "BACKUP TO " + location);
            try (PreparedStatement backup = memory.prepareStatement("BACKUP TO " + location + " RETAIN ? VERSIONS")) {
                backup.setInt(1, 1);
                backup.execute();
            }
            assertEquals(List.of(2L), Sql.column(memory, "SHOW BACKUPS FROM " + location));
            assertEquals(List.of("OK"), Sql.column(memory, "CHECK BACKUPS FROM " + location));
            Sql.assertState("42704", () -> restore(memory, "backups", "kept", " WITH (backup = 1)"));
            Sql.assertState("22023", () -> restore(memory, "backups", "kept", " WITH (point = 1)"));
            Sql.assertState("55000", () -> Sql.run(memory, "SET DATABASE archive " + location));
            restore(memory, "backups", "kept", "");
            Sql.assertState("42710", () -> restore(memory, "backups", "kept", ""));
        }
        try (Connection backup = connect("kept")) {
            assertEquals(10L, Sql.column(backup, "SELECT count(*) FROM account").get(0));
        }
    }

    @Test
    void locationRejectsOtherDatabasesAndCopies() throws Exception {
        String archive = "SET DATABASE archive '" + temporary.resolve("backups") + "'";
        String backup = "BACKUP TO '" + temporary.resolve("backups") + "'";
        try (Connection connection = connect("db");
                Connection other = connect("other")) {
            Sql.run(connection, archive);
            Sql.column(connection, backup);
            Sql.assertState("42710", () -> Sql.run(other, archive));
        }
        try (Stream<Path> files = Files.walk(temporary.resolve("db"))) {
            for (Path file : files.toList()) {
                Files.copy(
                        file,
                        temporary
                                .resolve("copy")
                                .resolve(temporary.resolve("db").relativize(file)));
            }
        }
        try (Connection copy = connect("copy")) {
            Sql.assertState("42710", () -> Sql.run(copy, archive));
            Sql.assertState("42710", () -> Sql.column(copy, backup));
            Sql.run(copy, "CREATE TABLE t (v int)");
            Sql.run(copy, "CHECKPOINT");
            Sql.await(() -> Sql.column(copy, "SELECT archive_error FROM information_schema.tarn_database")
                    .toString()
                    .contains("belongs to the database in"));
            try (Stream<Path> nodes = Files.list(temporary.resolve("backups/nodes"))) {
                Files.delete(nodes.findAny().orElseThrow());
            }
            assertEquals(List.of(2L), Sql.column(copy, backup));
        }
        try (Connection original = connect("db")) {
            Sql.assertState("42710", () -> Sql.column(original, backup));
        }
    }

    @Test
    void resolvesRelativeAndHomePaths() throws SQLException {
        Path workingDirectory = Path.of("").toAbsolutePath();
        String home = System.getProperty("user.home");
        System.setProperty("user.home", temporary.toString());
        try (Connection memory = DriverManager.getConnection("jdbc:tarn:mem:;allowed_locations=" + temporary)) {
            Sql.run(memory, "CREATE TABLE t (id INT PRIMARY KEY)");
            Sql.column(memory, "BACKUP TO '~/backups'");
            Path relative = workingDirectory.relativize(temporary.resolve("backups"));
            Sql.column(memory, "RESTORE FROM '" + relative + "' TO '~/in/home'");
            for (String invalid : new String[] {"", " ", "s3://key:secret@bucket/a", "file:a"}) {
                Sql.assertState("22023", () -> Sql.column(memory, "BACKUP TO '" + invalid + "'"));
            }
            try (Connection backup = DriverManager.getConnection("jdbc:tarn:~/in/home")) {
                assertEquals(List.of(), Sql.column(backup, "SELECT id FROM t"));
            }
        } finally {
            System.setProperty("user.home", home);
        }
    }

    @Test
    void respectsAllowedLocations() throws SQLException {
        try (Connection connection = connect("db")) {
            Sql.column(connection, "BACKUP TO '" + temporary.resolve("backups") + "'");
            String outside = "'" + temporary.resolveSibling("outside") + "'";
            for (String sql : List.of(
                    "BACKUP TO 's3://bucket/a'",
                    "SHOW BACKUPS FROM " + outside,
                    "CHECK BACKUPS FROM " + outside,
                    "SET DATABASE archive " + outside,
                    "SET DATABASE archive '" + temporary.resolve("db/inside") + "'",
                    "SET DATABASE archive_object_store 'undefined'",
                    "RESTORE FROM " + outside + " TO '" + temporary.resolve("copy") + "'",
                    "RESTORE FROM '" + temporary.resolve("backups") + "' TO " + outside)) {
                Sql.assertState("42501", () -> connection.createStatement().execute(sql));
            }
            Sql.run(connection, "SET DATABASE archive '" + temporary.resolve("backups") + "'");
        }
        // A connection that may not write the archive keeps the records for one that may.
        try (Connection restricted = DriverManager.getConnection("jdbc:tarn:" + temporary.resolve("db"))) {
            Sql.run(restricted, "CREATE TABLE t AS SELECT n, md5(n::text) FROM generate_series(1, 20000) n");
            Sql.await(() -> Sql.column(restricted, "SELECT archive_error FROM information_schema.tarn_database")
                    .toString()
                    .contains("permission denied"));
        }
        connect("db").close();
        try (Connection connection = connect("other")) {
            restore(connection, "backups", "copy", "");
        }
        try (Connection copy = connect("copy")) {
            assertEquals(List.of(20000L), Sql.column(copy, "SELECT count(*) FROM t"));
        }
    }
}
