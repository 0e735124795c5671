package org.tarndb.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tarndb.cli.ShellRun.csv;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.cli.support.Commands;
import org.tarndb.storage.checkpoint.DatabaseFiles;
import org.tarndb.storage.env.FileSystem;

/** Tests that a repository which passes its check restores the latest commits of its database. */
@Tag("slow")
class BackupTrustTest {
    @TempDir
    Path directory;

    private String db = "";
    private String backups = "";
    private int restores;

    @BeforeEach
    void createArchivedDatabase() {
        db = directory.resolve("db").toString();
        backups = directory.resolve("backups").toString();
        csv(
                "CREATE TABLE t AS SELECT generate_series(1, 100) AS n; SET DATABASE archive '" + backups
                        + "'; BACKUP TO '" + backups + "'",
                db);
    }

    private static String tarn(int code, String... args) {
        StringWriter text = new StringWriter();
        PrintWriter out = new PrintWriter(text);
        assertEquals(
                code, Commands.create(new TarnCommand()).setOut(out).setErr(out).execute(args), text::toString);
        return text.toString();
    }

    private static void assertFails(String message, String... args) {
        String output = tarn(1, args);
        assertTrue(output.contains(message), output);
    }

    private String newTarget() {
        return directory.resolve("restored" + ++restores).toString();
    }

    private void assertRestores(int rows, String... options) {
        String target = newTarget();
        tarn(
                0,
                Stream.concat(Stream.of("restore", backups, target), Stream.of(options))
                        .toArray(String[]::new));
        assertEquals("count\n" + rows + "\n", csv("SELECT count(*) FROM t", target));
    }

    private void copy(String from, String to) throws IOException {
        Path source = directory.resolve(from);
        try (Stream<Path> files = Files.walk(source)) {
            for (Path file :
                    files.skip(Files.exists(directory.resolve(to)) ? 1 : 0).toList()) {
                Files.copy(file, directory.resolve(to).resolve(source.relativize(file)));
            }
        }
    }

    private void swap(String first, String second) throws IOException {
        Files.move(directory.resolve(first), directory.resolve("swapped"));
        Files.move(directory.resolve(second), directory.resolve(first));
        Files.move(directory.resolve("swapped"), directory.resolve(second));
    }

    private void delete(String name) {
        DatabaseFiles.deleteTree(FileSystem.local(), directory.resolve(name));
    }

    /** Earlier releases left no stamps. */
    private void removeStamps() {
        List.of("backups/stamps", "db/tarn.lineage").forEach(this::delete);
    }

    @ParameterizedTest
    @ValueSource(strings = {"original commits first", "copy commits first", "no stamps"})
    void copyAtSamePathCannotTakeOver(String order) throws IOException {
        copy("db", "copy");
        if (!order.equals("copy commits first")) {
            csv("INSERT INTO t VALUES (101)", db);
        }
        if (order.equals("no stamps")) {
            removeStamps();
        }
        swap("db", "copy");
        // The copy is first level with the archive, and then ahead of it.
        for (int i = 0; i < 2; i++) {
            csv("DELETE FROM t; INSERT INTO t VALUES (0)", db);
            assertFails("another copy", "backup", db, backups, "--retain", "1");
        }
        assertFails("archiving has failed", "backups", backups, "--check");
        assertRestores(order.equals("copy commits first") ? 100 : 101);

        swap("db", "copy");
        csv("INSERT INTO t VALUES (102)", db);
        tarn(0, "backups", backups, "--check");
        assertRestores(order.equals("copy commits first") ? 101 : 102);
    }

    @Test
    void snapshotOfVolumeCannotTakeOver() throws IOException {
        copy("db", "snapshot");
        csv("INSERT INTO t VALUES (101)", db);
        // A snapshot preserves the inode of the identity file.
        Files.delete(directory.resolve("snapshot/tarn.identity"));
        Files.move(directory.resolve("db/tarn.identity"), directory.resolve("snapshot/tarn.identity"));
        swap("db", "snapshot");
        csv("DELETE FROM t", db);
        assertRestores(101);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void forkFailsRestoreAndCheck(int commitsOfCopy) throws IOException {
        copy("db", "copy");
        List<String> original = csv(
                        "INSERT INTO t VALUES (101); SELECT clock_timestamp() AS at,"
                                + " confirmed_csn FROM information_schema.tarn_database; INSERT INTO t VALUES (102)",
                        db)
                .lines()
                .flatMap(line -> Stream.of(line.split(",", -1)))
                .toList();
        swap("db", "copy");
        csv("DELETE FROM t; ".repeat(commitsOfCopy - 1) + "UPDATE t SET n = 0; CREATE TABLE u ()", db);
        copy("db/archive", "backups/archive");
        swap("db", "copy");

        assertFails("archive has a fork", "backups", backups, "--check");
        assertFails("archive has a fork", "restore", backups, newTarget());
        assertFails("archive has a fork", "restore", backups, newTarget(), "--csn", original.get(3));
        assertRestores(101, "--time", original.get(2));
    }

    @Test
    void forkOfEarlierReleaseStaysVisible() throws IOException {
        copy("db", "copy");
        csv("INSERT INTO t VALUES (101)", db);
        swap("db", "copy");
        delete("backups/nodes");
        csv("DELETE FROM t", db);
        assertRestores(0); // Deleting the entry has made the copy the owner.
        removeStamps();
        assertFails("archive has a fork", "restore", backups, newTarget());
        csv("INSERT INTO t VALUES (1)", db);
        assertFails("archive has a fork", "restore", backups, newTarget());
        tarn(0, "backup", db, backups, "--retain", "1");
        tarn(0, "backups", backups, "--check");
        assertRestores(1);
    }

    @Test
    void backupReplacesDamagedFile() throws IOException {
        csv("INSERT INTO t SELECT generate_series(101, 20000)", db);
        tarn(0, "backup", db, backups);
        try (Stream<Path> runs = Files.list(directory.resolve("backups/runs"))) {
            for (Path run : runs.toList()) {
                byte[] content = Files.readAllBytes(run);
                content[content.length / 2] ^= 1;
                Files.write(run, content);
            }
        }
        assertFails("corrupted", "backups", backups, "--check");
        tarn(0, "backup", db, backups, "--retain", "1");
        tarn(0, "backups", backups, "--check");
        assertRestores(20000);
    }

    @Test
    void stoppedArchiveFailsCheckUntilItResumes() throws SQLException {
        String check = "CHECK BACKUPS FROM '" + backups + "'";
        try (Connection restricted = DriverManager.getConnection("jdbc:tarn:" + db);
                Statement statement = restricted.createStatement()) {
            statement.execute("INSERT INTO t VALUES (101)");
            assertTrue(csv(check, db).contains("permission denied"));
        }
        assertFails("archiving has failed", "backups", backups, "--check");
        assertTrue(tarn(0, "restore", backups, newTarget()).contains("Warning: archiving has failed"));

        try (Connection restricted = DriverManager.getConnection("jdbc:tarn:" + db);
                Statement statement = restricted.createStatement()) {
            csv("BACKUP TO '" + backups + "'", db);
            statement.execute("INSERT INTO t VALUES (102)");
        }
        tarn(0, "backups", backups, "--check");
        assertRestores(102, "--backup", "1");
    }

    /** Commits a row, and waits until the archive's error matches a pattern. */
    private static void insertAndAwaitError(Statement statement, String pattern) throws SQLException {
        statement.execute("INSERT INTO t VALUES (0)");
        statement.execute("CHECKPOINT");
        String query = "SELECT FROM information_schema.tarn_database WHERE coalesce(archive_error, '') LIKE '" + pattern
                + "' AND (archive_error IS NOT NULL OR archived_csn = confirmed_csn)";
        assertTimeoutPreemptively(Duration.ofMinutes(1), () -> {
            while (!statement.executeQuery(query).next()) {
                Thread.sleep(10);
            }
        });
    }

    @Test
    void archiveReportsOlderCopyOfRepositoryUntilNextBackup() throws Exception {
        copy("backups", "older");
        try (Connection owner = DriverManager.getConnection("jdbc:tarn:" + db + ";allowed_locations=*");
                Statement statement = owner.createStatement()) {
            insertAndAwaitError(statement, "");
        }
        swap("backups", "older");
        try (Connection owner = DriverManager.getConnection("jdbc:tarn:" + db + ";allowed_locations=*");
                Statement statement = owner.createStatement()) {
            insertAndAwaitError(statement, "%has a gap%");
            statement.execute("BACKUP TO '" + backups + "'");
            insertAndAwaitError(statement, "");
        }
        assertRestores(103);
    }

    @Test
    void archiveKeepsRecordsWhileRepositoryIsMissing() throws Exception {
        Files.createDirectory(directory.resolve("unmounted"));
        swap("backups", "unmounted");
        try (Connection owner = DriverManager.getConnection("jdbc:tarn:" + db + ";allowed_locations=*");
                Statement statement = owner.createStatement()) {
            insertAndAwaitError(statement, "%is empty%");
            swap("backups", "unmounted");
            insertAndAwaitError(statement, "");
        }
        assertRestores(102);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void otherDatabaseKeepsRecordsWhileRepositoryIsMissing(boolean missingAtStart) throws Exception {
        csv("CREATE DATABASE other", db);
        csv("CREATE TABLE t (n int)", db + ";database=other");
        tarn(0, "backup", db, backups);
        Files.createDirectory(directory.resolve("unmounted"));
        if (missingAtStart) {
            swap("backups", "unmounted");
        }
        try (Connection owner = DriverManager.getConnection("jdbc:tarn:" + db + ";allowed_locations=*;database=other");
                Statement statement = owner.createStatement()) {
            insertAndAwaitError(statement, missingAtStart ? "%is empty%" : "");
            if (!missingAtStart) {
                swap("backups", "unmounted");
            }
            insertAndAwaitError(statement, "%is empty%");
            swap("backups", "unmounted");
            insertAndAwaitError(statement, "");
        }
        String target = newTarget();
        tarn(0, "restore", backups, target);
        assertEquals("count\n3\n", csv("SELECT count(*) FROM t", target + ";database=other"));
    }

    @Test
    void mainDatabaseReportsGapOfOtherDatabaseUntilNextBackup() throws Exception {
        String other = db + ";database=other";
        csv("CREATE DATABASE other", db);
        csv("CREATE TABLE t (n int)", other);
        tarn(0, "backup", db, backups);
        copy("backups/databases", "older");
        csv("INSERT INTO t VALUES (1)", other);
        swap("backups/databases", "older");
        try (Connection main = DriverManager.getConnection("jdbc:tarn:" + db + ";allowed_locations=*");
                Connection second = DriverManager.getConnection("jdbc:tarn:" + other);
                Statement statement = main.createStatement()) {
            insertAndAwaitError(second.createStatement(), "%has a gap%");
            insertAndAwaitError(statement, "%databases%has a gap%");
            statement.execute("BACKUP TO '" + backups + "'");
            assertFalse(csv("CHECK BACKUPS FROM '" + backups + "'", db).contains("archiving has failed"));
            insertAndAwaitError(statement, "");
        }
    }

    @Test
    void ownerNoticesOlderCopyOfRepository() throws IOException {
        String check = "CHECK BACKUPS FROM '" + backups + "'";
        copy("backups", "older");
        csv("INSERT INTO t VALUES (101); CHECKPOINT", db);
        assertFalse(csv(check, db).contains("failed"));
        swap("backups", "older");
        assertTrue(csv(check, db).contains("lacks the commits up to"));
    }
}
