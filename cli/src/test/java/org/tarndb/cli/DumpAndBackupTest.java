package org.tarndb.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tarndb.cli.ShellRun.csv;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.cli.support.Commands;
import org.tarndb.storage.checkpoint.DatabaseFiles;
import org.tarndb.storage.env.FileSystem;
import org.tarndb.storage.testkit.ChildJvm;
import org.tarndb.storage.testkit.TypeSamples;

/** Tests that dumps and backups reproduce their database. */
@Tag("slow")
class DumpAndBackupTest {
    private static final Path RESOURCES = Path.of("src/test/resources");

    @TempDir
    Path directory;

    private String path(String name) {
        return directory.resolve(name).toString();
    }

    private static int tarn(String... args) {
        PrintWriter ignored = new PrintWriter(Writer.nullWriter());
        return Commands.create(new TarnCommand())
                .setOut(ignored)
                .setErr(ignored)
                .execute(args);
    }

    private static String dump(StringWriter out, String... args) {
        assertEquals(0, Commands.create(new DumpCommand(out)).execute(args));
        return out.toString();
    }

    /** Runs a command in a new JVM, because the key comes from the environment. */
    private static void assertExits(int code, String output, String key, String... args)
            throws IOException, InterruptedException {
        ProcessBuilder builder = ChildJvm.of(TarnCommand.class.getName()).redirectErrorStream(true);
        builder.command().addAll(List.of(args));
        builder.environment().put("TARN_ENCRYPTION_KEY", key.repeat(64));
        Process process = builder.start();
        String printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(code, process.waitFor(), printed);
        assertTrue(printed.contains(output), printed);
    }

    @Test
    void commandsTakeKeyFromEnvironment() throws IOException, InterruptedException {
        String key = ";encryption_key=" + "1".repeat(64);
        csv("CREATE DATABASE second", path("db") + key);
        csv("CREATE TABLE t AS SELECT 7 AS n", path("db") + key);
        assertEquals(2, tarn("check", path("db")));
        assertEquals(2, tarn("salvage", path("db"), path("salvaged")));
        assertExits(2, "wrong encryption key", "2", "check", path("db"));
        assertExits(0, "No problems found", "1", "check", path("db"));
        try (Stream<Path> others = Files.list(directory.resolve("db/databases"))) {
            assertExits(
                    0,
                    "Salvaged",
                    "1",
                    "salvage",
                    others.findAny().orElseThrow().toString(),
                    path("salvaged"));
        }
        assertEquals(csv("SELECT 1", "mem:"), csv("SELECT 1", path("salvaged") + key));
        csv("DROP DATABASE second", path("db") + key);
        assertExits(0, "Backup 1", "1", "backup", path("db"), path("backups"));
        assertExits(0, "Restored", "1", "restore", "--encryption", "remove", path("backups"), path("plain"));
        assertEquals(csv("TABLE t", path("db") + key), csv("TABLE t", path("plain")));
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "requires POSIX permissions")
    void createsPrivateDirectories() throws IOException {
        csv("BACKUP TO '" + path("backups") + "'", path("db"));
        output(0, "restore", path("backups"), path("restored"));
        for (String name : List.of("db", "backups", "restored")) {
            assertEquals(
                    "rwx------",
                    PosixFilePermissions.toString(Files.getPosixFilePermissions(directory.resolve(name))),
                    name);
        }
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "requires POSIX permissions")
    void filesArePrivateInExistingDirectories() throws IOException {
        List<String> names = List.of("old", "archive", "copy", "salvaged", "dumps");
        for (String name : names) {
            Files.setPosixFilePermissions(
                    Files.createDirectory(directory.resolve(name)), PosixFilePermissions.fromString("rwxr-xr-x"));
        }
        csv("SET DATABASE archive '" + path("archive") + "'", path("old"));
        csv("CREATE TABLE t AS SELECT generate_series(1, 9000)", path("old"));
        output(0, "backup", path("old"), path("archive"));
        output(0, "restore", path("archive"), path("copy"));
        output(0, "salvage", path("old"), path("salvaged"));
        output(0, "dump", path("old"), "-o", path("dumps/dump.sql"));
        // An earlier release left the permissions to the umask.
        Files.setPosixFilePermissions(directory.resolve("old/journal"), PosixFilePermissions.fromString("rwxr-xr-x"));
        csv("SELECT 1", path("old"));
        for (String name : names) {
            try (var paths = Files.walk(directory.resolve(name))) {
                for (Path path : paths.skip(1).toList()) {
                    assertEquals(
                            Files.isDirectory(path) ? "rwx------" : "rw-------",
                            PosixFilePermissions.toString(Files.getPosixFilePermissions(path)),
                            path.toString());
                }
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"DELETE FROM t", "ALTER TABLE t ALTER n TYPE bigint USING 0"})
    void restorePausesJobAndDumpReportsIt(String mistake) {
        csv(
                "CREATE TABLE t AS SELECT generate_series(1, 1000) n;" + mistake
                        + " ONLINE NOWAIT WITH (max_rows_per_second = 1)",
                path("db"));
        assertTrue(output(0, "dump", path("db"), "-o", path("db.sql")).contains("unfinished job"));
        output(0, "backup", path("db"), path("backups"));
        assertTrue(output(0, "restore", path("backups"), path("new")).contains("is paused"));
        assertEquals("phase\nPAUSED\n", csv("SELECT phase FROM information_schema.tarn_jobs", path("new")));
        csv("ALTER JOB t SET (max_rows_per_second = DEFAULT); ALTER JOB t RESUME; ALTER JOB t WAIT", path("new"));
        assertEquals("n\n", csv("SELECT n FROM t WHERE n > 0", path("new")));
    }

    @Test
    void restoresHistoryThatWasCurrentAtTargetTime() throws IOException {
        csv(
                "CREATE TABLE t (n int); SET DATABASE archive '" + path("backups") + "'; BACKUP TO '" + path("backups")
                        + "'",
                path("db"));
        try (Stream<Path> files = Files.walk(directory.resolve("db"))) {
            for (Path file : files.toList()) {
                Files.copy(
                        file,
                        directory
                                .resolve("volume")
                                .resolve(directory.resolve("db").relativize(file)));
            }
        }
        String time = csv("INSERT INTO t VALUES (1); SELECT clock_timestamp(); INSERT INTO t VALUES (2)", path("db"))
                .lines()
                .toList()
                .get(1);
        List<Path> earlier;
        try (Stream<Path> files = Files.list(directory.resolve("backups/archive"))) {
            earlier = files.toList();
        }
        Files.move(directory.resolve("db"), directory.resolve("abandoned"));
        Files.move(directory.resolve("volume"), directory.resolve("db"));
        DatabaseFiles.deleteTree(FileSystem.local(), directory.resolve("backups/nodes"));
        csv("INSERT INTO t VALUES (3)", path("db"));
        output(0, "restore", path("backups"), path("then"), "--time", time);
        assertEquals("n\n1\n", csv("TABLE t", path("then")));
        output(0, "restore", path("backups"), path("latest"));
        assertEquals("n\n3\n", csv("TABLE t", path("latest")));

        for (Path file : earlier) {
            Files.write(file, new byte[1]);
        }
        assertNotEquals(0, tarn("restore", path("backups"), path("damaged"), "--time", time));
    }

    @Test
    void restoredDatabaseDoesNotPassToRoleWithSameId() throws SQLException {
        String other = "/databases/"
                + csv("CREATE DATABASE hr; SELECT oid FROM pg_database WHERE datname = 'hr'", path("db"))
                        .lines()
                        .toList()
                        .get(1);
        output(0, "backup", path("db"), path("main"));
        String createRole = "CREATE ROLE %1$s; SELECT '%1$s'::regrole::oid AS id";
        String id = csv(createRole.formatted("payroll"), path("db"));
        csv("CREATE TABLE salary (n int); ALTER TABLE salary OWNER TO payroll", path("db" + other));
        output(0, "backup", path("db" + other), path("hr"));
        output(0, "restore", path("main"), path("new"));
        DatabaseFiles.deleteTree(FileSystem.local(), Path.of(path("new" + other)));
        output(0, "restore", path("hr"), path("new" + other));
        assertEquals(
                id,
                ShellRun.of(createRole.formatted("intern"), "--format", "csv", path("new"))
                        .out());
        try (Connection server = DriverManager.getConnection("jdbc:tarn:" + path("new"))) {
            assertTrue(String.valueOf(server.getWarnings()).contains("refers to role \"payroll\""));
        }
    }

    private void copyTree(String from, String to) throws IOException {
        Path source = Path.of(path(from));
        DatabaseFiles.deleteTree(FileSystem.local(), Path.of(path(to)));
        try (Stream<Path> files = Files.walk(source)) {
            for (Path file : files.toList()) {
                Files.copy(file, Path.of(path(to)).resolve(source.relativize(file)));
            }
        }
    }

    /** Creates the server "b" with the same roles and databases as "a", and returns the directory suffix of "hr". */
    private String createTwoServers(String origin) throws IOException {
        String setup = "CREATE ROLE kept; CREATE TABLE t AS SELECT 7 AS n";
        csv(setup, path("a"));
        String other = createDatabase("hr");
        switch (origin) {
            case "restore" -> {
                output(0, "backup", path("a"), path("backups"));
                output(0, "restore", path("backups"), path("b"));
            }
            case "salvage" -> output(0, "salvage", path("a"), path("b"));
            case "copy" -> {
                copyTree("a", "b");
                csv("SELECT 1", path("b"));
            }
            default -> {
                csv(setup, path("b"));
                csv("CREATE DATABASE hr TEMPLATE tarn", path("b"));
            }
        }
        return other;
    }

    @ParameterizedTest
    @ValueSource(strings = {"restore", "salvage", "copy", "unrelated"})
    void directoryOfAnotherServerChangesNeitherRolesNorDatabases(String origin) throws IOException {
        String other = createTwoServers(origin);
        String shared = "SELECT rolname FROM pg_roles UNION SELECT datname FROM pg_database ORDER BY 1";
        String expected = csv(shared, path("a"));
        csv("DROP ROLE kept; CREATE ROLE stranger SUPERUSER", path("a"));
        createDatabase("later");
        copyTree("a" + other, "b" + other);

        assertEquals(expected, csv(shared, path("b")));
        assertEquals(expected, csv(shared, path("b") + ";database=hr"));
        assertEquals("n\n7\n", csv("TABLE t", path("b") + ";database=hr"));
    }

    /** The other server's version of the roles is equal, or lower. */
    @ParameterizedTest
    @ValueSource(strings = {"CREATE ROLE intern", "CREATE ROLE intern; CREATE ROLE more"})
    void directoryOfAnotherServerDoesNotPassToRoleWithSameId(String sql) throws IOException, SQLException {
        String other = createTwoServers("copy");
        csv("CREATE ROLE payroll", path("a"));
        csv("ALTER TABLE t OWNER TO payroll", path("a") + ";database=hr");
        csv(sql, path("b"));
        copyTree("a" + other, "b" + other);
        try (Connection server = DriverManager.getConnection("jdbc:tarn:" + path("b"))) {
            assertTrue(String.valueOf(server.getWarnings()).contains("refers to role \"payroll\""));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"ALTER LARGE OBJECT 1 OWNER TO payroll", "GRANT SELECT ON LARGE OBJECT 1 TO payroll"})
    void largeObjectOfAnotherServerDoesNotPassToRoleWithSameId(String sql) throws IOException, SQLException {
        String other = createTwoServers("copy");
        csv("CREATE ROLE payroll", path("a"));
        csv("SELECT lo_create(1);" + sql, path("a") + ";database=hr");
        copyTree("a" + other, "b" + other);
        try (Connection server = DriverManager.getConnection("jdbc:tarn:" + path("b"))) {
            assertTrue(String.valueOf(server.getWarnings()).contains("refers to role \"payroll\""));
        }
    }

    @Test
    void restoredLargeObjectsIgnoreRenamedRoleThatTheyDoNotUse() throws IOException {
        csv("CREATE ROLE unused; CREATE ROLE payroll", path("a"));
        String other = createDatabase("hr");
        String hr = path("a") + ";database=hr";
        csv("SELECT lo_create(1); ALTER LARGE OBJECT 1 OWNER TO payroll; BACKUP TO '" + path("backups") + "'", hr);
        csv("ALTER ROLE unused RENAME TO renamed", path("a"));
        DatabaseFiles.deleteTree(FileSystem.local(), Path.of(path("a" + other)));
        output(0, "restore", path("backups"), path("a" + other));
        assertEquals("o\npayroll\n", csv("SELECT pg_get_userbyid(lomowner) o FROM pg_largeobject_metadata", hr));
    }

    @Test
    void revokeCascadesAfterDumpIsLoaded() {
        csv("CREATE ROLE x; CREATE ROLE y; CREATE ROLE z; CREATE TABLE t (n int); SELECT lo_create(1)", path("a"));
        List<String> privileges =
                List.of("SELECT ON t", "UPDATE (n) ON t", "CREATE ON DATABASE tarn", "SELECT ON LARGE OBJECT 1");
        // The grant to z precedes the grant option on which it finally depends.
        csv(privileges.stream().map("""
                GRANT %1$s TO x, y WITH GRANT OPTION;
                SET ROLE y; GRANT %1$s TO z;
                SET ROLE x; GRANT %1$s TO y WITH GRANT OPTION;
                RESET ROLE; REVOKE %1$s FROM y;"""::formatted).collect(Collectors.joining()), path("a"));
        csv(dump(new StringWriter(), path("a")), path("b"));
        String held =
                "SELECT has_table_privilege('z', 't', 'SELECT') a, has_column_privilege('z', 't', 'n', 'UPDATE') b,"
                        + " has_database_privilege('z', 'tarn', 'CREATE') c, has_largeobject_privilege('z', 1, 'SELECT') d";
        assertEquals("a,b,c,d\nt,t,t,t\n", csv(held, path("b")));
        csv(privileges.stream().map("REVOKE %s FROM x CASCADE;"::formatted).collect(Collectors.joining()), path("b"));
        assertEquals("a,b,c,d\nf,f,f,f\n", csv(held, path("b")));
    }

    @Test
    void dumpKeepsPrivilegeIfGrantorCannotUseSchema() {
        csv("""
                CREATE ROLE x; CREATE ROLE y; CREATE TABLE t (n int); GRANT SELECT ON t TO x WITH GRANT OPTION;
                SET ROLE x; GRANT SELECT ON t TO y; RESET ROLE; REVOKE USAGE ON SCHEMA public FROM PUBLIC""", path("a"));
        ShellRun load = ShellRun.of(dump(new StringWriter(), path("a")) + "SELECT current_user;", path("b"));
        assertEquals(0, load.exitCode());
        assertTrue(load.err().contains("the owner grants SELECT"), load.err());
        assertEquals("held\nt\n", csv("SELECT has_table_privilege('y', 't', 'SELECT') held", path("b")));
        assertTrue(load.out().contains("tarn"), load.out());
    }

    /** An outdated main database stands for a crash before the commit has reached it. */
    @Test
    void copyOfWholeServerCompletesInterruptedChangeOfRoles() throws IOException {
        csv("CREATE TABLE t (n int)", path("a"));
        String other = createDatabase("hr");
        copyTree("a", "b");
        csv("CREATE ROLE payroll; ALTER TABLE t OWNER TO payroll", path("a") + ";database=hr");
        copyTree("a" + other, "b" + other);
        assertEquals("rolname\npayroll\n", csv("SELECT rolname FROM pg_roles WHERE oid > 16383", path("b")));
    }

    @Test
    void dumpIgnoresOutputSettingsOfDatabase() {
        csv("CREATE TABLE t AS SELECT 1234.5678::float8, date '2020-02-03', interval '-1 day -2 hours'", path("a"));
        for (String setting : List.of(
                "datestyle = 'SQL, DMY'",
                "extra_float_digits = -15",
                "intervalstyle = sql_standard",
                "default_transaction_read_only = on")) {
            csv("ALTER DATABASE tarn SET " + setting, path("a"));
        }
        String script = dump(new StringWriter(), path("a"));
        assertTrue(script.contains("1234.5678\t2020-02-03\t-1 days -02:00:00"), script);
        assertTrue(script.matches("(?is).*\nSET datestyle = .*COPY.*"), script);
        output(0, "backup", path("a"), path("backups"));
    }

    /** Describes a database without using the DDL generator or COPY. */
    private static List<String> contents(String database) {
        StringBuilder queries = new StringBuilder();
        for (String view : List.of(
                "schemata",
                "table_constraints",
                "key_column_usage",
                "referential_constraints",
                "check_constraints",
                "indexes",
                "index_columns",
                "sequences",
                "views")) {
            queries.append("TABLE information_schema.").append(view).append(";");
        }
        // As in PostgreSQL, a reload closes the gaps that dropped columns leave in the numbering.
        queries.append("SELECT to_jsonb(c) - 'ordinal_position' - 'dtd_identifier' FROM information_schema.columns c;");
        queries.append("SELECT conname, convalidated FROM pg_constraint;");
        csv("SHOW TABLES", database)
                .lines()
                .skip(1)
                .forEach(row ->
                        queries.append(row.replaceAll("(.*),(.*),.*", "TABLE \"$1\".\"$2\"; DESCRIBE \"$1\".\"$2\";")));
        return csv(queries.toString(), database).lines().sorted().toList();
    }

    /** Follows the guide. */
    @Test
    @Tag("slow")
    void encryptsEveryDatabaseOfServer() throws IOException, InterruptedException, SQLException {
        csv("CREATE TABLE t AS SELECT 7 AS n", path("db"));
        csv("CREATE DATABASE shop TEMPLATE tarn", path("db"));
        String other = "/databases/"
                + csv("SELECT oid FROM pg_database WHERE datname = 'shop'", path("db"))
                        .lines()
                        .toList()
                        .get(1);
        assertEquals(0, tarn("backup", path("db"), path("main")));
        assertExits(0, "Restored", "1", "restore", "--encryption", "add", path("main"), path("new"));
        assertExits(0, "No problems", "1", "check", path("new"));

        String key = ";encryption_key=" + "1".repeat(64);
        for (String server : List.of(path("db"), path("new") + key)) {
            csv("CREATE DATABASE third TEMPLATE shop", server);
        }
        assertExits(0, "No problems found", "1", "check", path("new"));
        try (Connection shop = DriverManager.getConnection("jdbc:tarn:" + path("new" + other) + key);
                Statement statement = shop.createStatement()) {
            assertEquals(1, statement.executeUpdate("DELETE FROM t WHERE n = 7"));
        }

        assertExits(0, "Backup 1", "1", "backup", path("new"), path("encrypted"));
        assertExits(0, "of database \"third\"", "1", "backups", "--check", path("encrypted"));
        assertExits(0, "Restored", "1", "restore", "--encryption", "remove", path("encrypted"), path("plain"));
        assertEquals("n\n", csv("TABLE t", path("plain" + other)));

        assertExits(0, path("salvaged" + other), "1", "salvage", path("new"), path("salvaged"));
        assertExits(0, "No problems", "1", "check", path("salvaged"));
    }

    /** Runs a command, and returns its output and its warnings. */
    private static String output(int code, String... args) {
        StringWriter text = new StringWriter();
        PrintWriter out = new PrintWriter(text);
        assertEquals(
                code, Commands.create(new TarnCommand()).setOut(out).setErr(out).execute(args), text::toString);
        return text.toString();
    }

    /** Copies the main database of server "a", and returns the suffix for the directory of the copy. */
    private String createDatabase(String name) {
        csv("CREATE DATABASE " + name + " TEMPLATE tarn", path("a"));
        return "/databases/"
                + csv("SELECT oid FROM pg_database WHERE datname = '" + name + "'", path("a"))
                        .lines()
                        .toList()
                        .get(1);
    }

    @Test
    void salvagesCopiesThatWereNeverOpened() {
        csv("CREATE TABLE t AS SELECT 7 AS n", path("a"));
        output(0, "backup", path("a"), path("backups"));
        output(0, "restore", path("backups"), path("b"));
        output(0, "salvage", path("b"), path("c"));
        output(0, "salvage", path("c"), path("d"));
        assertEquals("n\n7\n", csv("TABLE t", path("d")));
    }

    @Test
    void salvageReportsMissingDatabase() throws IOException {
        Files.move(directory.resolve("a" + createDatabase("shop")), directory.resolve("elsewhere"));
        assertTrue(output(1, "salvage", path("a"), path("b")).contains("LOST     database \"shop\""));
    }

    /** Lists the files of an open database, except the temporary ones, which a background thread may rename. */
    private static List<Path> durableFiles(Path path) throws IOException {
        List<Path> files = new ArrayList<>();
        for (Path entry : FileSystem.local().list(path)) {
            if (Files.isDirectory(entry)) {
                files.addAll(durableFiles(entry));
            } else if (!entry.toString().endsWith(".tmp")) {
                files.add(entry);
            }
        }
        return files;
    }

    /** Damages the newest run of a checkpoint, replays later statements from the journal, and returns the report. */
    private String salvageAfter(String checkpointed, String journaled) throws IOException, SQLException {
        csv(checkpointed + "; CHECKPOINT", path("a"));
        try (Connection connection = DriverManager.getConnection("jdbc:tarn:" + path("a"));
                Statement statement = connection.createStatement()) {
            // The first commit after opening starts a segment, which is small enough to stay open at a checkpoint.
            statement.execute("CREATE TABLE later ()");
            // The links share the journal, but not the checkpoints that are written later.
            for (Path file : durableFiles(directory.resolve("a"))) {
                Path link =
                        directory.resolve("b").resolve(directory.resolve("a").relativize(file));
                Files.createDirectories(link.getParent());
                Files.createLink(link, file);
            }
            statement.execute(journaled);
        }
        Path run = contentsOf("b").keySet().stream()
                .filter(file -> file.toString().endsWith(".run"))
                .max(Path::compareTo)
                .orElseThrow();
        byte[] bytes = Files.readAllBytes(run);
        bytes[bytes.length / 3] ^= 1;
        Files.write(run, bytes);
        return output(1, "salvage", path("b"), path("c"));
    }

    @Test
    void salvageSuspectsWholeTableWhoseKeysHaveChanged() throws IOException, SQLException {
        String report = salvageAfter(
                "CREATE TABLE t (id int PRIMARY KEY, v text);"
                        + "INSERT INTO t SELECT g, md5(g::text) FROM generate_series(1, 20000) g",
                "ALTER TABLE t ALTER id TYPE int USING id + 1000000 ONLINE");
        assertTrue(report.contains("SUSPECT  all rows of table \"t\""), report);
    }

    @Test
    void salvageRemovesViolatedKeyFromAllPartitions() throws IOException, SQLException {
        String report = salvageAfter("""
                CREATE TABLE t (k int, id int, n int, v text, PRIMARY KEY (k, id)) PARTITION BY LIST (k);
                CREATE TABLE t1 PARTITION OF t FOR VALUES IN (1);
                CREATE TABLE t2 PARTITION OF t FOR VALUES IN (2);
                INSERT INTO t SELECT 1, g, g, md5(g::text) FROM generate_series(1, 60000) g;
                CHECKPOINT;
                UPDATE t SET n = n + 1, v = md5(v) WHERE id > 50000
                """, "ALTER TABLE t ADD CONSTRAINT u UNIQUE (k, n)");
        assertTrue(report.contains("LOST     index \"u\""), report);
        assertEquals("conname\n", csv("SELECT conname FROM pg_constraint WHERE contype = 'u'", path("c")));
        csv("DELETE FROM t WHERE id > 50000; ALTER TABLE t ADD CONSTRAINT u UNIQUE (k, n)", path("c"));
    }

    @Test
    void salvageContinuesAfterDamagedDatabase() throws IOException, SQLException {
        csv("CREATE TABLE t AS SELECT 7 AS n", path("a"));
        String lost = createDatabase("lost");
        String damaged = createDatabase("damaged");
        for (String part : List.of(lost, damaged + "/journal")) {
            for (Path file : contentsOf("a" + part).keySet()) {
                Files.write(file, new byte[100]);
            }
        }
        String report = output(1, "salvage", path("a"), path("b"));
        assertTrue(report.contains("LOST     database " + Path.of(lost).getFileName()), report);
        assertTrue(report.contains("the journal is damaged"), report);
        try (Connection connection = DriverManager.getConnection("jdbc:tarn:" + path("b"));
                Statement statement = connection.createStatement()) {
            assertTrue(String.valueOf(connection.getWarnings()).contains("\"lost\" is unavailable"));
            statement.execute("DROP DATABASE lost");
        }
        output(0, "check", path("b"));
        assertEquals("n\n7\n", csv("TABLE t", path("b" + damaged)));
    }

    @Test
    void reportsUseSingularForOne() {
        csv("CREATE TABLE t AS SELECT 7 AS n; CHECKPOINT", path("a"));
        String report = output(0, "salvage", path("a"), path("b")) + output(0, "check", path("b"));
        assertTrue(report.contains("1 run, 1 entry") && !report.contains("1 rows"), report);
    }

    @Test
    void backupWithoutRunsHasSize() {
        csv("CREATE TABLE t (n int)", path("a"));
        String report = output(0, "backup", path("a"), path("backups"));
        assertFalse(report.contains(" 0 bytes") || report.contains(" 0 copied"), report);
    }

    @Test
    void opensOtherDatabaseDirectlyWithoutWarnings() throws SQLException {
        createDatabase("other");
        String shop = path("a" + createDatabase("shop"));
        try (Connection connection = DriverManager.getConnection("jdbc:tarn:" + shop)) {
            assertNull(connection.getWarnings());
        }
        String report = output(0, "backup", shop, path("backups")) + output(0, "dump", shop, "-o", path("dump"));
        assertFalse(report.contains("Warning"), report);
    }

    @Test
    void missingDatabaseFailsBackupAndDump() throws Exception {
        Files.move(Path.of(path("a" + createDatabase("shop"))), Path.of(path("elsewhere")));
        String report = output(1, "backup", path("a"), path("backups"));
        assertTrue(report.contains("could not back up database \"shop\""), report);
        report = output(1, "dump", path("a"), "-o", path("dump"));
        assertTrue(report.contains("could not dump database \"shop\""), report);
        report = output(1, "backups", path("backups"), "--check");
        assertTrue(report.contains("database \"shop\": no backup exists"), report);
        report = output(1, "restore", path("backups"), path("new"));
        assertTrue(report.contains("database \"shop\" is not included"), report);
    }

    @Test
    void dumpCoversAllDatabases() {
        csv("""
                CREATE USER app PASSWORD 'secret'; CREATE ROLE staff; GRANT staff TO app; CREATE TABLE t AS SELECT 1 AS n;
                CREATE DATABASE shop OWNER app; REVOKE CONNECT ON DATABASE shop FROM PUBLIC;
                CREATE DATABASE "It's; a \\ ""name\"\"\" IS_TEMPLATE true CONNECTION LIMIT 3;
                CREATE DATABASE german LOCALE_PROVIDER icu ICU_LOCALE 'de' TEMPLATE template0;
                \\connect shop
                CREATE TABLE t AS SELECT 2 AS n; ALTER TABLE t OWNER TO app; GRANT SELECT ON t TO staff;
                \\connect "It's; a \\ ""name\"\"\"
                CREATE TABLE t AS SELECT 3 AS n;
                \\connect template1
                CREATE TABLE t AS SELECT 4 AS n;
                \\connect tarn
                ALTER DATABASE shop ALLOW_CONNECTIONS false; ALTER DATABASE shop SET default_transaction_read_only = on;
                ALTER ROLE app IN DATABASE shop SET search_path = a, b; COMMENT ON DATABASE shop IS 'orders';
                ALTER DATABASE postgres RENAME TO renamed; ALTER ROLE tarn SET default_transaction_read_only = on;
                """, path("a"));
        String queries = """
                SELECT datname, datdba::regrole, datacl, datistemplate, datallowconn, datconnlimit,
                    shobj_description(oid, 'pg_database') FROM pg_database ORDER BY 1;
                SELECT setrole::regrole, setconfig FROM pg_db_role_setting ORDER BY setconfig::text, setrole = 0;
                TABLE t;
                \\connect shop
                SELECT n, relowner::regrole, relacl FROM t, pg_class WHERE relname = 't';
                \\connect "It's; a \\ ""name\"\"\"
                TABLE t;
                \\connect template1
                TABLE t;
                \\connect german
                SELECT 'a' < 'B';
                SHOW TABLES;
                """;
        String expected = csv(queries, path("a"));
        assertTrue(expected.contains("\n2,app,") && expected.contains("n\n3\nn\n4\n"), expected);
        csv(dump(new StringWriter(), path("a")), path("b"));
        assertEquals(expected, csv(queries, path("b")));

        csv(dump(new StringWriter(), path("a") + ";database=shop"), path("c"));
        assertEquals("n\n2\n", csv("TABLE t", path("c")));
        assertFalse(dump(new StringWriter(), path("a") + ";database=tarn").contains("shop"));
    }

    @Test
    void failedConnectEndsScript() {
        ShellRun.of("\\connect missing\nCREATE TABLE t ();", "--continue-on-error", path("a"));
        assertEquals("schema,name,type\n", csv("SHOW TABLES", path("a")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"all-objects.sql", "pg_dump-18.sql"})
    void dumpReloadsExactly(String script) throws IOException {
        csv("", path("a"), "-f", RESOURCES.resolve(script).toString());
        assertEquals(0, tarn("dump", path("a"), "-o", path("a.sql")));
        csv("", path("b"), "-f", path("a.sql"));
        assertIterableEquals(contents(path("a")), contents(path("b")));
        assertEquals(Files.readString(Path.of(path("a.sql"))), dump(new StringWriter(), path("b")));
        assertEquals(
                "id,ticket,doubled\n110,3,220\n",
                csv(
                        "INSERT INTO parent (code) VALUES ('new'); SELECT id, ticket, doubled FROM parent WHERE code = 'new'",
                        path("b")));
    }

    @Test
    void dumpKeepsSamplesOfEachType() {
        List<String> statements = new ArrayList<>(TypeSamples.createTable());
        String literals = TypeSamples.all().stream()
                .map(samples -> samples.literal(1) + "::" + samples.type() + " AS \"" + samples.type() + '"')
                .collect(Collectors.joining(", "));
        statements.add("CREATE VIEW literals AS SELECT " + literals);
        String query = "; TABLE samples ORDER BY id; TABLE literals";
        assertEquals(
                csv(String.join(";", statements) + query, path("a")),
                csv(dump(new StringWriter(), path("a")) + query, path("b")));
    }

    @Test
    void dumpKeepsValuesOfLiterals() {
        csv("""
                SET TIME ZONE 'Asia/Seoul';
                CREATE TABLE t (o oid, n name, at timestamptz DEFAULT '2026-04-01', since timestamptz DEFAULT 'now');
                CREATE UNIQUE INDEX ON t (o) WHERE at >= '2026-04-01';
                INSERT INTO t (o) VALUES (1)""", path("a"));
        assertEquals(
                "o,n,at,same\n4294967295,63,2026-03-31 15:00:00,t\n",
                csv(dump(new StringWriter(), path("a")) + """
                        INSERT INTO t (o, n) VALUES (1, ''), (-1, repeat('a', 70)) ON CONFLICT DO NOTHING
                        RETURNING o, length(n) n, at AT TIME ZONE 'UTC' AS at, since = (SELECT since FROM t) same""", path("b")));
    }

    @Test
    void dumpKeepsIndexesThatSomePartitionsLack() {
        String query = ";SELECT indexrelid::regclass::text AS name, indisvalid, relispartition"
                + " FROM pg_index JOIN pg_class c ON c.oid = indexrelid WHERE relnamespace = 2200 ORDER BY 1";
        String expected = "name,indisvalid,relispartition\ni,f,f\ni1,t,t\nu,f,f\n";
        assertEquals(expected, csv("""
                CREATE TABLE p (k int) PARTITION BY LIST (k);
                CREATE TABLE p1 PARTITION OF p FOR VALUES IN (1);
                CREATE TABLE p2 PARTITION OF p DEFAULT;
                INSERT INTO p VALUES (2), (2);
                ALTER TABLE ONLY p ADD CONSTRAINT u UNIQUE (k);
                CREATE UNIQUE INDEX i ON ONLY p (k);
                CREATE UNIQUE INDEX i1 ON p1 (k);
                ALTER INDEX i ATTACH PARTITION i1""" + query, path("a")));
        assertEquals(expected, csv(dump(new StringWriter(), path("a")) + query, path("b")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"DROP SCHEMA public; SET search_path = app", "SET search_path = public"})
    void dumpLoadsWithSearchPathOfDatabase(String setup) {
        csv("CREATE SCHEMA app; ALTER DATABASE tarn SET search_path = app;" + setup + """
                ;
                CREATE FUNCTION one() RETURNS int LANGUAGE sql IMMUTABLE AS 'SELECT 1';
                CREATE FUNCTION next(n int) RETURNS int LANGUAGE plpgsql IMMUTABLE AS 'BEGIN RETURN n + one(); END';
                CREATE TABLE t (n int, m int GENERATED ALWAYS AS (next(n)) STORED);
                INSERT INTO t VALUES (1)""", path("a"));
        csv(dump(new StringWriter(), path("a")), path("b"));
        assertEquals(dump(new StringWriter(), path("a")), dump(new StringWriter(), path("b")));
    }

    @Test
    void dumpRebuildsIndexOnFunctions() {
        csv("""
                CREATE SCHEMA s;
                SET search_path = s;
                CREATE TABLE zone AS SELECT 10 AS size;
                CREATE FUNCTION zone_of(n int) RETURNS int LANGUAGE sql STABLE AS 'SELECT n / size FROM zone';
                CREATE FUNCTION key_of(n int) RETURNS int LANGUAGE plpgsql IMMUTABLE AS 'BEGIN RETURN zone_of(n); END';
                CREATE TABLE a AS SELECT 11 AS n;
                CREATE UNIQUE INDEX ON a (key_of(n))""", path("a"));
        assertEquals(
                "n\n21\n",
                csv(
                        dump(new StringWriter(), path("a"))
                                + "SET search_path = s; INSERT INTO a VALUES (12), (21) ON CONFLICT DO NOTHING RETURNING n",
                        path("b")));
    }

    @Test
    void dumpReadsOneSnapshot() {
        csv(
                "CREATE TABLE a (n int); CREATE TABLE b (n int); INSERT INTO a VALUES (1); INSERT INTO b VALUES (1)",
                path("a"));
        String before = dump(new StringWriter(), path("a"));
        StringWriter interfering = new StringWriter() {
            @Override
            public void write(String text) {
                super.write(text);
                csv("INSERT INTO a VALUES (2); DROP TABLE b; CREATE TABLE b (other text)", path("a"));
            }
        };
        assertEquals(before, dump(interfering, path("a")));
    }

    @Test
    void dumpLoadsTableLargerThanMemoryLimit() {
        csv("CREATE TABLE t AS SELECT n, repeat('x', 1000) s FROM generate_series(1, 10000) n", path("a"));
        assertEquals(
                "count,sum\n10000,10000000\n",
                csv(
                        dump(new StringWriter(), path("a")) + "SELECT count(*), sum(length(s)) FROM t",
                        path("b") + ";memory_limit=8MB"));
        assertEquals("n,s\n", csv(dump(new StringWriter(), path("a"), "--schema-only") + "TABLE t"));
    }

    @Test
    void dumpRestartsUnfinishedBuild() {
        csv(
                "CREATE TABLE t AS SELECT * FROM generate_series(1, 5000) n; CREATE INDEX i ON t (n) ONLINE NOWAIT WITH (max_rows_per_second = 1)",
                path("a"));
        assertTrue(csv(dump(new StringWriter(), path("a")) + "SHOW INDEXES", path("b"))
                .contains("i,t,building"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"copy", "it's, a copy"})
    void backsUpAndRestores(String name) {
        csv("CREATE TABLE t (n int); INSERT INTO t VALUES (7)", path("a"));
        assertEquals(0, tarn("backup", path("a"), path(name)));
        csv("INSERT INTO t VALUES (8)", path("a"));
        assertEquals(0, tarn("backup", path("a"), path(name), "--retain=2", "--retain-days=1"));
        assertEquals(0, tarn("backups", path(name)));
        assertEquals(1, tarn("backups", path("missing")));
        assertEquals(0, tarn("backups", path(name), "--check"));
        assertEquals(0, tarn("restore", path(name), path("b"), "--backup=1"));
        assertEquals(1, tarn("restore", path(name), path("b")), "the directory is not empty");
        assertEquals(0, tarn("check", path("b")));
        assertEquals("n\n7\n", csv("TABLE t", path("b")));
    }

    /** Follows the guide. */
    @Test
    void undoesDropTable() {
        String time = csv("""
                        CREATE TYPE state AS ENUM ('open', 'paid');
                        CREATE TABLE customers (id int PRIMARY KEY);
                        CREATE TYPE note AS (author customers, line text);
                        CREATE TABLE orders (id serial PRIMARY KEY, customer int REFERENCES customers, state state,
                            note note DEFAULT ROW(ROW(1), 'a "b" \\'));
                        CREATE INDEX ON orders (state);
                        CREATE USER ann;
                        GRANT SELECT ON orders TO ann;
                        SET DATABASE archive '%1$s';
                        BACKUP TO '%1$s';
                        INSERT INTO customers VALUES (1);
                        INSERT INTO orders (customer, state) VALUES (1, 'open'), (1, 'paid');
                        SELECT clock_timestamp()
                        """.formatted(path("backups")), path("a")).lines().reduce("", (earlier, later) -> later);
        String before = dump(new StringWriter(), path("a"));
        assertFalse(before.contains("backups"), "a copy must not inherit the archive");
        csv("DROP TABLE orders", path("a"));
        assertEquals(0, tarn("restore", path("backups"), path("b"), "--time", time));
        csv(dump(new StringWriter(), path("b"), "--table", "orders"), path("a"));
        // The sequence skips the rest of its block, as after a crash.
        assertEquals(before.replace("seq', 2,", "seq', 32,"), dump(new StringWriter(), path("a")));
        assertEquals(1, tarn("dump", path("a"), "-t", "missing"));
    }

    @Test
    void salvageRemovesViolatedConstraints() throws IOException {
        csv("""
                CREATE TABLE parent (id int PRIMARY KEY, code int UNIQUE);
                INSERT INTO parent SELECT n, n FROM generate_series(1, 20000) n;
                CREATE TABLE child (id int REFERENCES parent, code int REFERENCES parent (code))
                """, path("a"));
        Set<Path> oldRuns = runs();
        // Without these changes, row 5 has the code of the row that is inserted afterward.
        csv("""
                UPDATE parent SET code = -code WHERE id <= 1000;
                INSERT INTO parent VALUES (0, 0)
                """, path("a"));
        Set<Path> lostRuns = runs();
        lostRuns.removeAll(oldRuns);
        csv("INSERT INTO parent VALUES (20001, 5); INSERT INTO child VALUES (0, 5)", path("a"));
        assertEquals(0, tarn("salvage", path("a"), path("intact")));
        assertEquals(dump(new StringWriter(), path("a")), dump(new StringWriter(), path("intact")));
        for (Path run : lostRuns) {
            Files.deleteIfExists(run);
        }
        Map<Path, String> before = contentsOf("a");
        StringWriter out = new StringWriter();
        assertEquals(
                1,
                Commands.create(new TarnCommand())
                        .setOut(new PrintWriter(out))
                        .execute("salvage", path("a"), path("b")));
        for (String text :
                List.of("(id)=(0) through (id)=(1000)", "parent_code_key", "child_id_fkey", "child_code_fkey")) {
            assertTrue(out.toString().contains(text), out::toString);
        }
        assertEquals(before, contentsOf("a"));
        assertEquals(0, tarn("check", path("b")));
        assertEquals("count\n20001\n", csv("SELECT count(*) FROM parent", path("b")));
        assertEquals(2, tarn("salvage", path("a"), path("a/inside")));
    }

    private Set<Path> runs() throws IOException {
        Set<Path> runs = new HashSet<>(contentsOf("a").keySet());
        runs.removeIf(file -> !file.toString().endsWith(".run"));
        return runs;
    }

    private Map<Path, String> contentsOf(String database) throws IOException {
        Map<Path, String> contents = new HashMap<>();
        try (Stream<Path> files = Files.walk(directory.resolve(database))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                contents.put(file, Files.getLastModifiedTime(file) + " " + Arrays.hashCode(Files.readAllBytes(file)));
            }
        }
        return contents;
    }

    @ParameterizedTest
    @ValueSource(strings = {"missing", ""})
    void toolsDoNotCreateDatabase(String name) throws IOException {
        assertEquals(1, tarn("dump", path(name), "-o", path("out.sql")));
        assertEquals(1, tarn("backup", path(name), path("copy")));
        assertEquals(2, tarn("check", path(name)));
        assertEquals(1, tarn("restore", path(name), path("copy")));
        try (Stream<Path> files = Files.list(directory)) {
            assertEquals(List.of(), files.toList());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"shell", "dump", "backup", "backups", "restore", "salvage", "check"})
    void acceptsHelpAndVersion(String command) {
        assertEquals(0, tarn(command, "--help"));
        assertEquals(0, tarn(command, "--version"));
    }

    @Test
    void dumpReloadsInAnotherTimeZone() {
        csv("""
                SET TIME ZONE 'Asia/Tokyo';
                CREATE TABLE t (at timestamptz DEFAULT '2020-01-01' CHECK (at = '2020-01-01'));
                CREATE VIEW v AS SELECT at, '2020-01-01' AS label FROM t WHERE at = ANY ('{2020-01-01}');
                INSERT INTO t DEFAULT VALUES
                """, path("a"));
        assertEquals(
                "at,label\n" + "2019-12-31 15:00:00+00,2020-01-01\n".repeat(2),
                csv("SET TIME ZONE 'UTC';" + dump(new StringWriter(), path("a"))
                        + "INSERT INTO t DEFAULT VALUES; TABLE v"));
    }
}
