package org.tarndb.conformance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.module.ModuleDescriptor;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.stream.Stream;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;
import org.tarndb.server.InProcessDataSource;
import org.tarndb.storage.format.ByteReader;
import org.tarndb.storage.format.ByteWriter;
import org.tarndb.storage.format.FileSection;
import org.tarndb.storage.format.SectionType;
import org.tarndb.storage.testkit.ExternalPrograms;
import org.tarndb.storage.testkit.PostgresServer;
import org.tarndb.storage.testkit.Sweep;

/**
 * Opens the databases that releases have written. Each directory in {@code src/test/formats} belongs to one release,
 * and never changes after it.
 *
 * <p>The release ran {@code checkpointed.sql} and {@code journaled.sql}, and {@code databases.zip} holds the resulting
 * files. {@code checks.sql} must return the same results on them as on a new database. A statement ends with a
 * semicolon at the end of a line. Only one database runs the text of a comment that starts with {@code tarn} or
 * {@code postgresql}. If the scripts create a slot, {@code messages.txt} has the messages that the release read from it.
 */
class FormatCompatibilityTest {
    private static final Path RELEASES = Path.of("src/test/formats");
    static final String PASSPHRASE = ";encryption_key=a passphrase";
    static final String RAW_KEY = ";encryption_key=" + "0123456789abcdef".repeat(4);

    /** The position, the size, the digest and the start of each message of the slot. */
    private static final String MESSAGES = "SELECT lsn, length(data), md5(data),"
            + " regexp_replace(encode(substr(data, 1, 60), 'escape'), '[^!-~]|[\\\\][0-7]{3}', '', 'g')"
            + " FROM pg_logical_slot_peek_binary_changes('fixture', NULL, NULL, 'proto_version', '1',"
            + " 'messages', 'on', 'publication_names', 'streamed')";

    static List<Path> releases() throws IOException {
        try (Stream<Path> directories = Files.list(RELEASES)) {
            return directories
                    .filter(path -> !path.getFileName().toString().startsWith("catalog-"))
                    .sorted(Comparator.comparing(path -> ModuleDescriptor.Version.parse(
                            path.getFileName().toString().replace('-', '.'))))
                    .toList();
        }
    }

    /** The first tier opens every release. The slower tests use every third one, unless the budget is raised. */
    static List<Path> sampledReleases() throws IOException {
        List<Path> newestFirst = new ArrayList<>(releases());
        Collections.reverse(newestFirst);
        return Sweep.nightlySample(newestFirst, ExternalPrograms.ENABLED ? 3 : 1);
    }

    @Nested
    @ParameterizedClass
    @MethodSource("org.tarndb.conformance.FormatCompatibilityTest#sampledReleases")
    class Release {
        private static List<String> expected = List.of();

        private final Path release;
        private final Path files;

        Release(Path release, @TempDir Path temporary) throws IOException {
            this.release = release;
            files = temporary.resolve("files");
            try (FileSystem zip = FileSystems.newFileSystem(release.resolve("databases.zip"))) {
                copy(zip.getPath("/"), files);
            }
        }

        @BeforeParameterizedClassInvocation
        static void runScriptsOnNewDatabase(Path release) throws Exception {
            try (Connection connection = DriverManager.getConnection("jdbc:tarn:mem:")) {
                expected = loadAndCheck(connection, release, "tarn");
            }
        }

        @Test
        @Tag("interop")
        void expectsResultsOfPostgresql() throws Exception {
            try (Connection server = DriverManager.getConnection(PostgresServer.url())) {
                query(server, "CREATE DATABASE formats");
                String url = PostgresServer.url().replaceFirst("(:\\d+/)\\w+", "$1formats");
                try (Connection connection = DriverManager.getConnection(url)) {
                    assertSameResults(loadAndCheck(connection, release, "postgresql"), expected);
                } finally {
                    query(server, "DROP DATABASE formats; DROP ROLE IF EXISTS format_user, format_readers");
                }
            }
        }

        @Test
        void opensClosedDatabase() throws Exception {
            checkServer("closed");
        }

        @Test
        void recoversJournal() throws Exception {
            checkServer("crashed");
        }

        @Test
        void streamsSameMessagesAtSamePositions() throws Exception {
            Path messages = release.resolve("messages.txt");
            assumeTrue(Files.exists(messages), "the release has no slots");
            for (String name : List.of("closed", "crashed")) {
                forgetFingerprints(files.resolve(name).resolve("tarn.lineage"));
                try (Connection connection = DriverManager.getConnection("jdbc:tarn:" + files.resolve(name))) {
                    assertEquals(Files.readAllLines(messages), query(connection, MESSAGES), name);
                }
            }
        }

        /** Makes the extracted files count as the original directory, because a copy loses its slots. */
        private static void forgetFingerprints(Path lineage) throws IOException {
            SectionType type = new SectionType("TARN-LIN", 1, "lineage");
            ByteReader in = new ByteReader(FileSection.decode(type, lineage, Files.readAllBytes(lineage)), "lineage");
            for (int i = in.getCount(); i > 0; i--) {
                in.getString();
            }
            int opens = in.getCount();
            ByteWriter out = new ByteWriter().putVarint(0).putVarint(opens);
            for (int i = 0; i < opens; i++) {
                out.putVarint(in.getVarint()).putLong(in.getLong());
            }
            Files.write(lineage, FileSection.encode(type, out.toBytes()));
        }

        @Test
        @Tag("slow")
        void restoresBackupAndArchive() throws Exception {
            try (Connection connection = DriverManager.getConnection("jdbc:tarn:mem:;allowed_locations=*")) {
                assertAllOk(query(connection, "CHECK BACKUPS FROM '" + files.resolve("backups") + "'"));
                query(connection, "RESTORE FROM '" + files.resolve("backups") + "' TO '" + files.resolve("new") + "'");
            }
            try (Connection connection = DriverManager.getConnection("jdbc:tarn:" + files.resolve("new"))) {
                // A restore pauses the jobs that change rows.
                for (String job :
                        query(connection, "SELECT name FROM information_schema.tarn_jobs WHERE phase = 'PAUSED'")) {
                    query(connection, "ALTER JOB " + job + " RESUME");
                }
                check(connection);
            }
        }

        @Test
        @Tag("slow")
        void replaysClusterLog() throws Exception {
            String jobs = "SELECT name, kind, phase = 'PAUSED' FROM information_schema.tarn_jobs WHERE ended IS NULL";
            List<String> unfinished;
            try (Connection connection = DriverManager.getConnection("jdbc:tarn:" + files.resolve("closed"))) {
                unfinished = query(connection, jobs);
            }
            try (Connection connection = openNode(files.resolve("node").toString())) {
                // A node starts the jobs of the log in the background, and has others that complete its indexes.
                while (!query(connection, jobs).equals(unfinished)) {
                    Thread.sleep(10);
                }
                check(connection);
            }
        }

        @Test
        @Tag("slow")
        void opensEncryptedFiles() throws Exception {
            try (Connection connection = DriverManager.getConnection(
                    "jdbc:tarn:" + files.resolve("encrypted") + ";create=false;allowed_locations=*" + PASSPHRASE)) {
                checkSecrets(connection);
                query(
                        connection,
                        "RESTORE FROM '" + files.resolve("encrypted-backups") + "' TO '" + files.resolve("new") + "'");
            }
            try (Connection restored = DriverManager.getConnection("jdbc:tarn:" + files.resolve("new") + PASSPHRASE);
                    Connection node = openNode(files.resolve("encrypted-node") + RAW_KEY)) {
                checkSecrets(restored);
                checkSecrets(node);
            }
        }

        private static void checkSecrets(Connection connection) throws SQLException {
            assertEquals(
                    List.of("1000|500500|9000"),
                    query(connection, "SELECT count(*), sum(id), max(length(body)) FROM secret"));
            assertAllOk(query(connection, "CHECK TABLE secret"));
        }

        private void checkServer(String name) throws Exception {
            String database = files.resolve(name).toString();
            try (Connection connection = DriverManager.getConnection("jdbc:tarn:" + database + ";create=false")) {
                check(connection);
                assertEquals(
                        List.of("feed"),
                        query(connection, "SELECT publication_name FROM information_schema.tarn_publications"));
                try (Connection other = connectToOther(database)) {
                    assertEquals(List.of("other|5s"), query(other, "SELECT *, current_setting('lock_timeout') FROM t"));
                }
            }
        }

        private void check(Connection connection) throws Exception {
            assertSameResults(expected, run(connection, release.resolve("checks.sql"), "tarn"));
            // This compares the stored index keys with those that this version computes from the rows.
            for (String table : query(
                    connection,
                    "SELECT schemaname || '.' || tablename FROM pg_tables WHERE schemaname IN ('public', 'sales')")) {
                assertAllOk(query(connection, "CHECK TABLE " + table));
            }
        }
    }

    /**
     * Writes {@code databases.zip} for the scripts of a new release, which {@code -Drelease} names. Without that
     * property, it records an existing release and discards the result.
     */
    @Test
    @Tag("slow")
    void recordsDatabases(@TempDir Path files) throws Exception {
        String version = System.getProperty("release");
        Path release = version == null ? releases().get(releases().size() - 1) : RELEASES.resolve(version);
        Path closed = files.resolve("closed");
        List<String> messages;
        try (Connection connection = DriverManager.getConnection("jdbc:tarn:" + closed + ";allowed_locations=*")) {
            query(connection, "SET DATABASE archive '" + files.resolve("backups") + "'");
            run(connection, release.resolve("checkpointed.sql"), "tarn");
            await(connection, "SELECT min(rows_done) > 0 FROM information_schema.tarn_jobs WHERE phase <> 'done'");
            try (Connection migration = DriverManager.getConnection("jdbc:tarn:" + closed)) {
                // The backup contains the shadow table of a migration that never commits.
                migration.setAutoCommit(false);
                query(migration, "SET online_dml = on; SET online_ddl = prefer; UPDATE adopted SET n = -1");
                query(migration, "SELECT max(n) FROM adopted");
                query(connection, "CHECKPOINT");
                query(connection, "BACKUP TO '" + files.resolve("backups") + "'");
            }
            run(connection, release.resolve("journaled.sql"), "tarn");
            addServerObjects(connection, closed, files.resolve("lake"));
            await(connection, "SELECT archived_csn = confirmed_csn FROM information_schema.tarn_database");
            copyWhileOpen(closed, files.resolve("crashed"));
            messages = query(connection, MESSAGES);
            query(connection, "CHECKPOINT");
        }
        try (Connection connection = openNode(files.resolve("running").toString())) {
            run(connection, release.resolve("checkpointed.sql"), "tarn");
            run(connection, release.resolve("journaled.sql"), "tarn");
            copyWhileOpen(files.resolve("running"), files.resolve("node"));
        }
        try (Connection connection = DriverManager.getConnection(
                "jdbc:tarn:" + files.resolve("open") + ";allowed_locations=*" + PASSPHRASE)) {
            query(connection, "SET DATABASE archive '" + files.resolve("encrypted-backups") + "'");
            writeSecrets(connection, "BACKUP TO '" + files.resolve("encrypted-backups") + "'");
            await(connection, "SELECT archived_csn = confirmed_csn FROM information_schema.tarn_database");
            query(connection, "SET DATABASE archive DEFAULT");
            copyWhileOpen(files.resolve("open"), files.resolve("encrypted"));
        }
        try (Connection connection = openNode(files.resolve("open-node") + RAW_KEY)) {
            writeSecrets(connection, "SELECT 1");
            copyWhileOpen(files.resolve("open-node"), files.resolve("encrypted-node"));
        }
        Path target = (version == null ? files : release).resolve("databases.zip");
        assertFalse(Files.exists(target), "the files of a release must not change");
        Files.write(target.resolveSibling("messages.txt"), messages);
        try (FileSystem zip = FileSystems.newFileSystem(target, Map.of("create", true))) {
            for (String name : List.of(
                    "closed", "crashed", "backups", "node", "encrypted", "encrypted-backups", "encrypted-node")) {
                copy(files.resolve(name), zip.getPath(name));
            }
        }
    }

    /** Writes rows before and after a checkpoint and another statement. */
    private static void writeSecrets(Connection connection, String statement) throws SQLException {
        query(connection, "CREATE TABLE secret (id int PRIMARY KEY, body text)");
        query(connection, "INSERT INTO secret SELECT i, repeat('large', 1800 / i) FROM generate_series(1, 999) i");
        query(connection, "CHECKPOINT");
        query(connection, statement);
        query(connection, "INSERT INTO secret VALUES (1000, 'journaled')");
    }

    private static void addServerObjects(Connection connection, Path database, Path lake) throws Exception {
        for (String name : List.of("dropped", "feed")) {
            query(
                    connection,
                    "CREATE PUBLICATION " + name + " FOR TABLE referencing, indexed TO '" + lake.resolve(name)
                            + "' EVERY INTERVAL '1' DAY RETAIN 3 VERSIONS AND INTERVAL '2' DAY WITH (sort_by = 'id')");
        }
        await(connection, "SELECT count(*) >= 2 FROM information_schema.tarn_publication_runs");
        query(connection, "DROP PUBLICATION dropped; ALTER PUBLICATION feed PAUSE");
        query(connection, "CREATE DATABASE other IS_TEMPLATE true CONNECTION LIMIT 5 LC_CTYPE 'C.UTF-8'");
        query(connection, "ALTER DATABASE other SET lock_timeout = '5s'; COMMENT ON DATABASE other IS 'a database'");
        query(connection, "ALTER USER format_user IN DATABASE other SET lock_timeout = '6s'");
        try (Connection other = connectToOther(database.toString())) {
            // With this many tables, the first checkpoint writes a base, in which the second overrides one table.
            for (int i = 0; i < 100; i++) {
                query(other, "CREATE TABLE idle" + i + " (id int)");
            }
            for (String sql : List.of(
                    "CREATE TABLE t AS SELECT 'base' AS name",
                    "CHECKPOINT",
                    "UPDATE t SET name = 'other'",
                    "CHECKPOINT")) {
                query(other, sql);
            }
        }
    }

    static Connection connectToOther(String mainDatabase) throws SQLException {
        InProcessDataSource source = new InProcessDataSource(mainDatabase);
        source.setDatabaseName("other");
        return source.getConnection();
    }

    /** Opens the only node of a cluster. No other node dials its stored address, so it can listen on any port. */
    static Connection openNode(String database) throws Exception {
        int port = ExternalPrograms.freePort();
        Connection connection = DriverManager.getConnection(
                "jdbc:tarn:" + database + ";node=a;peers=a=127.0.0.1:1;peer_bind=127.0.0.1:" + port);
        // A node has the leader's role before it accepts writes.
        while (!query(connection, "SHOW transaction_read_only").equals(List.of("off"))) {
            Thread.sleep(10);
        }
        return connection;
    }

    private static List<String> loadAndCheck(Connection connection, Path release, String product) throws Exception {
        run(connection, release.resolve("checkpointed.sql"), product);
        run(connection, release.resolve("journaled.sql"), product);
        return run(connection, release.resolve("checks.sql"), product);
    }

    /** Runs a script, and returns the rows of all its statements. */
    private static List<String> run(Connection connection, Path script, String product) throws Exception {
        List<String> rows = new ArrayList<>();
        String text = Files.readString(script).replaceAll("(?s)/\\*" + product + "(.*?)\\*/", "$1");
        // Release 0.1.0-5 accepted this insertion in the transaction that attaches its table, and omitted a row.
        text = text.replaceFirst("(BEGIN;\\R)(INSERT INTO routed_high .*\\R)", "$2$1");
        for (String sql : text.replaceAll("(?s)/\\*.*?\\*/|--[^\\n]*", "").split(";\\R")) {
            if (!sql.isBlank()) {
                rows.addAll(query(connection, sql));
            }
        }
        return rows;
    }

    /** Returns the sorted rows of a statement. */
    static List<String> query(Connection connection, String sql) throws SQLException {
        List<String> rows = new ArrayList<>();
        try (Statement statement = connection.createStatement()) {
            if (statement.execute(sql)) {
                for (ResultSet result = statement.getResultSet(); result.next(); ) {
                    StringJoiner row = new StringJoiner("|");
                    for (int column = 1; column <= result.getMetaData().getColumnCount(); column++) {
                        row.add(
                                result.getObject(column) instanceof Boolean value
                                        ? value.toString()
                                        : result.getString(column));
                    }
                    rows.add(row.toString());
                }
            }
        } catch (SQLException e) {
            throw new SQLException(sql + ": " + e.getMessage(), e.getSQLState(), e);
        }
        return rows.stream().sorted().toList();
    }

    static void await(Connection connection, String condition) throws Exception {
        while (!query(connection, condition).equals(List.of("true"))) {
            Thread.sleep(10);
        }
    }

    static void assertSameResults(List<String> expected, List<String> actual) {
        assertEquals(
                expected.stream().filter(row -> !actual.contains(row)).toList(),
                actual.stream().filter(row -> !expected.contains(row)).toList());
        assertEquals(expected, actual);
    }

    static void assertAllOk(List<String> rows) {
        assertFalse(rows.isEmpty());
        rows.forEach(row -> assertTrue(List.of(row.split("\\|")).contains("OK"), row));
    }

    /** Copies the files of an open database, and starts over if a job's checkpoint replaces some of them meanwhile. */
    private static void copyWhileOpen(Path source, Path target) throws IOException {
        while (!Files.exists(target)) {
            Path attempt =
                    Files.createTempDirectory(target.getParent(), "attempt").resolve("copy");
            try {
                List<Path> before = list(source);
                copy(source, attempt);
                if (list(source).equals(before)) {
                    Files.move(attempt, target);
                }
            } catch (NoSuchFileException e) {
                // The checkpoint has deleted a file.
            }
        }
    }

    /** Copies a directory without its lock files, which name the host and whose lock a reader would release. */
    static void copy(Path source, Path target) throws IOException {
        for (Path path : list(source)) {
            if (!path.toString().endsWith(".lock")) {
                Files.copy(path, target.resolve(source.relativize(path).toString()));
            }
        }
    }

    static List<Path> list(Path directory) throws IOException {
        try (Stream<Path> paths = Files.walk(directory)) {
            return paths.sorted().toList();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }
}
