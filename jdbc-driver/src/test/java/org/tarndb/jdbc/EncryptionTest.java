package org.tarndb.jdbc;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.DriverPropertyInfo;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.tarndb.storage.env.Encryption;
import org.tarndb.storage.env.FileSystem;

/** Tests encrypted databases through JDBC on the real file system. */
class EncryptionTest {
    private static final String MARKER = "top_secret";
    private static final String KEY = ";encryption_key=" + "a1".repeat(32);
    private static final String OTHER_KEY = ";encryption_key=" + "b2".repeat(32);
    private static final String CHANGE = OTHER_KEY + KEY.replace(";", ";previous_");
    private static final String CREATE = "CREATE TABLE t AS SELECT '" + MARKER + "'::text AS v";

    @TempDir
    Path temporary;

    private String url(String name, String properties) {
        return "jdbc:tarn:" + (name.startsWith("mem:") ? name : temporary.resolve(name)) + ";allowed_locations="
                + temporary + properties;
    }

    private Connection connect(String name, String properties) throws SQLException {
        return DriverManager.getConnection(url(name, properties));
    }

    /** Commits statements one by one, in which {@code @} stands for the temporary directory. */
    private void run(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            for (String part : sql.split(";", -1)) {
                statement.execute(part.replace("@", temporary + "/"));
            }
        }
    }

    private void run(String name, String properties, String sql) throws SQLException {
        try (Connection connection = connect(name, properties)) {
            run(connection, sql);
        }
    }

    private void assertOpens(String name, String properties) throws SQLException {
        try (Connection connection = connect(name, properties)) {
            assertEquals(List.of(MARKER), Sql.column(connection, "SELECT DISTINCT v FROM t"));
        }
    }

    private static void assertRejected(String state, String message, Executable action) {
        StringWriter trace = new StringWriter();
        Sql.assertState(state, action).printStackTrace(new PrintWriter(trace));
        assertTrue(trace.toString().contains(message), trace::toString);
        assertFalse(trace.toString().matches("(?s).*(a1a1a1|b2b2b2).*"), trace::toString);
    }

    /** Returns the files under a path. Omits lock files, because closing one would release its lock. */
    private static Map<Path, String> contents(Path path) throws IOException {
        Map<Path, String> contents = new TreeMap<>();
        for (Path entry : FileSystem.local().list(path)) {
            if (Files.isDirectory(entry)) {
                contents.putAll(contents(entry));
            } else if (!entry.toString().endsWith(".lock")) {
                try {
                    contents.put(entry, Files.readString(entry, ISO_8859_1));
                } catch (NoSuchFileException e) {
                    continue; // A background thread has deleted it.
                }
            }
        }
        return contents;
    }

    /** Returns the extensions of the files that contain the marker or the key. */
    private Set<String> leaks(String name) throws IOException {
        Set<String> kinds = new TreeSet<>();
        contents(temporary.resolve(name)).forEach((path, content) -> {
            if (content.contains(MARKER) || content.contains("a1a1a1a1")) {
                kinds.add(path.toString().replaceAll(".*[./\\\\]", ""));
            }
        });
        return kinds;
    }

    /** Writes the marker to every kind of file, and returns the kinds in which it can be found. */
    private Set<String> exercise(String root, String key) throws SQLException, IOException {
        Set<String> found = new TreeSet<>();
        try (Connection connection = connect(root + "/db", key + ";memory_limit=2MB;default_engine=lsm");
                Statement cursor = connection.createStatement()) {
            run(connection, "SET DATABASE archive '@" + root + "/backups'; " + CREATE);
            found.addAll(leaks(root));
            run(connection, """
                    CREATE TABLE top_secret (id int PRIMARY KEY, v text UNIQUE);
                    INSERT INTO top_secret SELECT i, repeat('top_secret' || i, CASE i WHEN 1 THEN 200 ELSE 1 END)
                    FROM generate_series(1, 1000) i;
                    CREATE TABLE large AS SELECT repeat('top_secret', 9000) AS v""");
            run(connection, "CHECKPOINT");
            run(connection, "BACKUP TO '@" + root + "/backups'");
            run(connection, "CREATE DATABASE copy TEMPLATE tarn");
            run(connection, "INSERT INTO t TABLE t");
            connection.setAutoCommit(false);
            cursor.setFetchSize(1);
            try (ResultSet rows = cursor.executeQuery(
                    "SELECT repeat('top_secret', 100) || i FROM generate_series(1, 4000) i ORDER BY 1")) {
                assertTrue(rows.next());
                assertTrue(contents(temporary.resolve(root)).keySet().toString().contains(".sort"));
                found.addAll(leaks(root));
            }
        }
        run("mem:", key, "RESTORE FROM '@" + root + "/backups' TO '@" + root + "/restored'");
        assertOpens(root + "/restored", key);
        assertOpens(root + "/db", key);
        found.addAll(leaks(root));
        return found;
    }

    @Test
    void noFileContainsPlaintext() throws SQLException, IOException {
        assertEquals(Set.of(), exercise("encrypted", KEY));
    }

    @Test
    @Tag("slow")
    void searchFindsPlaintextWithoutKey() throws SQLException, IOException {
        Set<String> found = exercise("plain", "");
        assertTrue(
                found.containsAll(Set.of("backup", "journal", "manifest", "records", "run", "sort")), found::toString);
    }

    @Test
    void largeObjectsStaySecretInBackupAndArchive() throws SQLException, IOException {
        run("lo/db", KEY, """
                SET DATABASE archive '@lo/backups';
                SELECT lo_from_bytea(7, repeat('top_secret', 900)::bytea), lo_from_bytea(0, 'removed');
                CHECKPOINT;
                BACKUP TO '@lo/backups';
                SELECT lo_put(7, 9000, 'top_secret!'), lo_unlink(16384)""");
        run("mem:", KEY, "RESTORE FROM '@lo/backups' TO '@lo/restored'");
        assertEquals(Set.of(), leaks("lo"));
        try (Connection restored = connect("lo/restored", KEY)) {
            assertEquals(
                    List.of(MARKER.repeat(901) + "!"),
                    Sql.column(restored, "SELECT encode(lo_get(oid), 'escape') FROM pg_largeobject_metadata"));
            assertEquals(
                    List.of("new"),
                    Sql.column(
                            restored,
                            "SELECT encode(lo_get(lo_from_bytea(0, 'new')), 'escape') WHERE lo_creat(-1) > 16384"));
        }
    }

    @Test
    void wrongOrMissingKeyChangesNothing() throws SQLException, IOException {
        run("db", KEY, CREATE);
        run("plain", "", CREATE);
        Map<Path, String> before = contents(temporary);
        assertRejectsOtherKeys("db", "plain");
        assertRejected("28000", "missing encryption key", () -> connect("db", ";create=false"));
        assertRejected("08001", "encryption_key", () -> connect("db", ";encryption_key="));
        assertRejected("08001", "conflicting values", () -> connect("db", KEY + OTHER_KEY));
        assertRejected("08001", "read-only", () -> connect("db", CHANGE + ";read_only=true"));
        assertEquals(before, contents(temporary));
        assertOpens("db", KEY + ";create=false");
    }

    private void assertRejectsOtherKeys(String encrypted, String plain) {
        assertRejected("28000", "wrong encryption key", () -> connect(encrypted, OTHER_KEY));
        assertRejected("28000", "missing encryption key", () -> connect(encrypted, ""));
        assertRejected("28000", "is not encrypted", () -> connect(plain, KEY));
    }

    @Test
    void everyConnectionNeedsKeyAndNoneShowsIt() throws SQLException {
        for (String prefix : List.of("", "mem:encryption-")) {
            try (Connection first = connect(prefix + "db", KEY + ";keep_open=false");
                    Connection plain = connect(prefix + "plain", ";keep_open=false")) {
                run(first, CREATE);
                assertRejectsOtherKeys(prefix + "db", prefix + "plain");
                assertOpens(prefix + "db", KEY);
                if (!prefix.isEmpty()) {
                    assertRejected("28000", "missing", () -> connect("mem:", ";template=encryption-db"));
                    assertOpens("mem:", KEY + ";template=encryption-db");
                }
                StringBuilder shown =
                        new StringBuilder(first + first.getMetaData().getURL() + first.getClientInfo());
                for (DriverPropertyInfo property : new TarnDriver().getPropertyInfo(url("db", CHANGE), null)) {
                    shown.append(property.value);
                }
                for (String view : List.of("pg_settings", "pg_stat_activity", "information_schema.tarn_database")) {
                    shown.append(Sql.column(first, "SELECT v::text FROM " + view + " v"));
                }
                assertFalse(shown.toString().matches("(?s).*(a1a1a1|b2b2b2).*"));
            }
        }
    }

    @Test
    @Tag("slow")
    void keyChangeRewritesNoData() throws SQLException, IOException {
        run("db", KEY, CREATE + ", generate_series(1, 2000); CHECKPOINT; BACKUP TO '@backups'");
        Map<Path, String> runs = contents(temporary.resolve("db"));
        runs.keySet().removeIf(path -> !path.toString().endsWith(".run"));
        assertFalse(runs.isEmpty());
        try (Connection open = connect("db", KEY)) {
            assertOpens("db", CHANGE);
            assertRejected("28000", "wrong", () -> connect("db", KEY));
            assertTrue(Sql.column(open, "CHECK BACKUPS FROM '" + temporary.resolve("backups") + "'")
                    .toString()
                    .contains("key change"));
        }
        assertRejected("28000", "wrong", () -> connect("db", KEY));
        assertOpens("db", CHANGE);

        assertTrue(contents(temporary).entrySet().containsAll(runs.entrySet()));

        // The repository learns of the change with the next backup, which also covers the earlier ones.
        assertRejected("28000", "wrong", () -> run("mem:", OTHER_KEY, "SHOW BACKUPS FROM '@backups'"));
        run("mem:", CHANGE, "RESTORE FROM '@backups' TO '@early'");
        assertOpens("early", OTHER_KEY);
        run("db", OTHER_KEY, "BACKUP TO '@backups'");
        assertRejected("28000", "wrong", () -> run("mem:", KEY, "SHOW BACKUPS FROM '@backups'"));
        run("mem:", OTHER_KEY, "RESTORE FROM '@backups' TO '@late' WITH (backup = 1)");
        assertOpens("late", OTHER_KEY);
    }

    @Test
    @Tag("slow")
    void restoreAddsAndRemovesEncryptionOnlyOnRequest() throws SQLException, IOException {
        run("plain", "", CREATE + ", generate_series(1, 2000); BACKUP TO '@first'");
        String restore = "RESTORE FROM '@first' TO '@encrypted'";
        assertRejected("28000", "is not encrypted", () -> run("mem:", KEY, restore));
        assertRejected("28000", "missing", () -> run("mem:", "", restore + " WITH (encryption = 'add')"));
        assertRejected("22023", "keep, add", () -> run("mem:", KEY, restore + " WITH (encryption = 'a1a1a1')"));
        run("mem:", KEY, restore + " WITH (encryption = 'add')");
        run("encrypted", KEY, "BACKUP TO '@second'; COPY t TO '@t.csv'");
        assertEquals(Set.of(), leaks("encrypted"));
        assertEquals(Set.of(), leaks("second"));
        assertTrue(Files.readString(temporary.resolve("t.csv")).startsWith(MARKER));

        assertRejected("28000", "missing", () -> run("mem:", "", "RESTORE FROM '@second' TO '@decrypted'"));
        run("mem:", KEY, "RESTORE FROM '@second' TO '@decrypted' WITH (encryption = 'remove')");
        assertOpens("decrypted", "");
    }

    @Test
    @Tag("slow")
    void restoredDatabaseOfServerSharesItsKey() throws SQLException {
        run("db", KEY, "CREATE DATABASE second; BACKUP TO '@main'");
        String name = "/databases/"
                + FileSystem.local()
                        .list(temporary.resolve("db/databases"))
                        .get(0)
                        .getFileName();
        run("mem:", KEY, "RESTORE FROM '@main' TO '@copy'");
        assertFalse(Files.exists(temporary.resolve("copy" + name + "/tarn.key")));
        run("db", CHANGE, "DROP DATABASE second; BACKUP TO '@main'");
        assertRejected("28000", "wrong", () -> run("mem:", KEY, "SHOW BACKUPS FROM '@main" + name + "'"));
        run("copy", CHANGE, "SELECT 1");
        try (Connection connection = connect("copy", OTHER_KEY)) {
            assertNull(connection.getWarnings());
        }
    }

    @Test
    @Tag("slow")
    void forksThatWriteSameDataRepeatNoNonce() throws SQLException, IOException {
        try (Connection template = connect("mem:nonces", KEY + ";keep_open=false")) {
            run(template, CREATE + ", generate_series(1, 20000); BACKUP TO '@template'");
            run("mem:", KEY + ";template=nonces", "BACKUP TO '@first'");
            run("mem:", KEY + ";template=nonces", "BACKUP TO '@second'");
        }
        List<String> nonces = new ArrayList<>();
        for (String name : List.of("template", "first", "second")) {
            Map<Path, String> runs = contents(temporary.resolve(name).resolve("runs"));
            assertFalse(runs.isEmpty());
            for (String run : runs.values()) {
                // A page starts with the file's ID of 16 bytes and a nonce of 12.
                for (int page = 0; page < run.length(); page += Encryption.PAGE_BYTES + Encryption.OVERHEAD_BYTES) {
                    nonces.add(run.substring(page + 16, page + 28));
                }
            }
        }
        assertEquals(nonces.size(), Set.copyOf(nonces).size());
    }

    @Test
    void keyAfterWrongSeparatorIsRejected() {
        for (String prefix : List.of(";schema=public&", ";sync=off,")) {
            assertRejected("08001", "missing", () -> connect("db", prefix + KEY.substring(1)));
        }
        assertRejected("08001", "missing", () -> connect("db," + KEY.substring(1), ""));
        assertEquals(List.of(), FileSystem.local().list(temporary));
    }

    @Test
    void keyThatIsNotStringIsRejected() {
        Properties properties = new Properties();
        properties.put("encryption_key", "a1a1a1".toCharArray());
        assertRejected("08001", "must be a string", () -> DriverManager.getConnection(url("db", ""), properties));
    }

    @Test
    @Tag("slow")
    void otherDatabaseOpensWithKeyOfServer() throws SQLException {
        run("db", KEY, CREATE + "; CREATE DATABASE second TEMPLATE tarn");
        String second = FileSystem.local()
                .list(temporary.resolve("db/databases"))
                .get(0)
                .toString();
        assertRejected("28000", "missing", () -> connect(second, ""));
        assertOpens(second, KEY);
    }

    @Test
    @Tag("slow")
    void checkReportsMissingOrForeignKeyFile() throws SQLException, IOException {
        try (Connection connection = connect("db", KEY)) {
            run(connection, "BACKUP TO '@backups'");
            String check = "CHECK BACKUPS FROM '" + temporary.resolve("backups") + "'";
            assertEquals(List.of("OK"), Sql.column(connection, check));
            Files.delete(temporary.resolve("backups/encryption/tarn.key"));
            assertTrue(Sql.column(connection, check).toString().contains("tarn.key"));
            run(connection, "BACKUP TO '@backups'");
            assertEquals(List.of("OK", "OK"), Sql.column(connection, check));

            run("other", KEY, "BACKUP TO '@foreign'");
            Files.write(
                    temporary.resolve("backups/encryption/tarn.key"),
                    Files.readAllBytes(temporary.resolve("foreign/encryption/tarn.key")));
            assertTrue(Sql.column(connection, check).toString().contains("another database"));
        }
    }

    @Test
    @Tag("slow")
    void renamedArchiveFileIsDetected() throws SQLException, IOException {
        run("db", KEY, "SET DATABASE archive '@backups'; " + CREATE + "; BACKUP TO '@backups'");
        run("db", KEY, "DELETE FROM t");
        run("db", KEY, "INSERT INTO t VALUES ('later')");
        List<Path> archive = FileSystem.local().list(temporary.resolve("backups/archive"));
        Files.write(archive.get(archive.size() - 2), Files.readAllBytes(archive.get(archive.size() - 1)));
        assertRejected("55000", "another name", () -> run("mem:", KEY, "RESTORE FROM '@backups' TO '@copy'"));
    }

    @Test
    @Tag("slow")
    void archiveOfRestoredDatabaseIsRejected() throws SQLException, IOException {
        run("db", "", "SET DATABASE archive '@backups'; " + CREATE + "; BACKUP TO '@backups'");
        run("mem:", "", "RESTORE FROM '@backups' TO '@copy'");
        run("copy", "", "SET DATABASE archive '@other'; DELETE FROM t");
        for (Path file : FileSystem.local().list(temporary.resolve("other/archive"))) {
            Files.copy(file, temporary.resolve("backups/archive").resolve(file.getFileName()));
        }
        assertRejected("55000", "another database", () -> run("mem:", "", "RESTORE FROM '@backups' TO '@mixed'"));
    }

    @Test
    void passphraseThatLostCharactersIsRejected() {
        assertRejected("08001", "could not be decoded", () -> connect("db", ";encryption_key=caf\uFFFD\uFFFD"));
        assertFalse(Files.exists(temporary.resolve("db")));
    }

    @Test
    @Tag("slow")
    void passphraseIsCaseSensitiveAndNormalized() throws SQLException {
        run("db", ";encryption_key=caf\u00e9 au lait", CREATE);
        assertRejected("28000", "wrong", () -> connect("db", ";encryption_key=Caf\u00e9 au lait"));
        assertOpens("db", ";encryption_key=cafe\u0301 au lait");
    }
}
