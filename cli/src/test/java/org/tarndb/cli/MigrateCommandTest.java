package org.tarndb.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tarndb.cli.support.Commands;

class MigrateCommandTest {
    @TempDir
    static Path database;

    @TempDir
    Path directory;

    private String output = "";

    @BeforeAll
    static void createDatabase() throws SQLException {
        try (Connection connection = DriverManager.getConnection("jdbc:tarn:" + database);
                Statement statement = connection.createStatement()) {
            statement.execute("""
                    CREATE TABLE t (id int PRIMARY KEY, a int);
                    INSERT INTO t SELECT i, i FROM generate_series(1, 3000) i;
                    CREATE SCHEMA s;
                    CREATE TABLE s.options (a int)""");
        }
    }

    /** A slash separates files. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0 | instant online online commit | ALTER TABLE t ADD b int; UPDATE t SET b = a; ALTER TABLE t ALTER b SET NOT NULL
            0 | online online commit | UPDATE t SET a = 0 WHERE id = 1; CREATE INDEX ON t (a)
            0 | online instant commit online | CREATE TABLE u AS TABLE t; DROP TABLE t / CREATE INDEX ON u (a) ONLINE;
            0 | instant locked commit | ALTER TABLE t ADD b int; SELECT a FROM t WHERE id = 1
            3 | instant blocking commit online commit | ALTER TABLE t ADD b int; UPDATE t SET b = (SELECT max(a) FROM t) / UPDATE t SET a = b
            3 | instant instant instant blocking commit | BEGIN; SET LOCAL online_ddl = prefer; ALTER TABLE t ADD b int; UPDATE t SET id = -id; COMMIT
            3 | instant blocking commit | SET online_ddl = off; CREATE INDEX ON t (a)
            3 | instant locked blocking commit | ALTER TABLE t ADD b int; TABLE s.options; CREATE INDEX ON t (a)
            3 | blocking instant commit | LOCK t; ALTER TABLE t ADD b int
            0 | instant commit | LOCK t IN ROW SHARE MODE
            1 | instant failed | ALTER TABLE t ADD b int; UPDATE t SET b = a % (a - 7); DROP TABLE t / DROP TABLE t""")
    void reportsMethodsAndChangesNothing(int exitCode, String methods, String files) throws IOException {
        Map<Path, Integer> before = contents();
        List<String> args = new ArrayList<>(List.of("--dry-run", database.toString()));
        for (String sql : files.split(" / ", -1)) {
            args.add(Files.writeString(directory.resolve(args.size() + ".sql"), sql)
                    .toString());
        }

        assertEquals(exitCode, migrate(args.toArray(String[]::new)), output);
        assertEquals(
                methods,
                Pattern.compile("(\\w+) +\\d+ ms +\\d+ [KM]B")
                        .matcher(output)
                        .results()
                        .map(line -> line.group(1))
                        .collect(Collectors.joining(" ")),
                output);
        assertEquals(exitCode == 1, output.contains("SQLSTATE 22012"), output);
        assertEquals(before, contents());
    }

    /** The files are saved in ISO 8859-1, and a question mark is a zero byte. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            BEGIN;                | CREATE TABLE u (a text);      | without COMMIT
            CREATE TABLE u ();    | SELECT 'Café';                | V1.sql:2: the input is not valid UTF-8
            CREATE TABLE u (a text); | INSERT INTO u VALUES ('a?'); | 22021""")
    void rejectsFileThatShellWouldNotApply(String first, String second, String message) throws IOException {
        Path file =
                Files.writeString(directory.resolve("V1.sql"), first + "\n" + second.replace('?', '\0'), ISO_8859_1);
        assertEquals(1, migrate("--dry-run", database.toString(), file.toString()), output);
        assertTrue(output.contains(message), output);
    }

    @Test
    void needsDryRunAndClosedDatabase() throws IOException, SQLException {
        String file =
                Files.writeString(directory.resolve("V1.sql"), "DROP TABLE t").toString();
        assertEquals(2, migrate(database.toString(), file), output);

        String other = directory.resolve("db").toString();
        assertEquals(1, migrate("--dry-run", other, file), output);
        assertTrue(output.contains("does not exist"), output);
        try (Connection connection = DriverManager.getConnection("jdbc:tarn:" + other)) {
            assertEquals(1, migrate("--dry-run", connection.getMetaData().getURL(), file), output);
            assertTrue(output.contains("is in use"), output);
        }
    }

    private int migrate(String... args) {
        StringWriter buffer = new StringWriter();
        PrintWriter out = new PrintWriter(buffer, true);
        int exitCode =
                Commands.create(new MigrateCommand()).setOut(out).setErr(out).execute(args);
        output = buffer.toString();
        return exitCode;
    }

    private static Map<Path, Integer> contents() throws IOException {
        Map<Path, Integer> hashes = new TreeMap<>();
        try (Stream<Path> files = Files.walk(database)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                hashes.put(file, Arrays.hashCode(Files.readAllBytes(file)));
            }
        }
        return hashes;
    }
}
