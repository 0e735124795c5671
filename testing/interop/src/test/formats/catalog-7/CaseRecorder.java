import java.nio.file.*;
import java.sql.*;
import java.util.*;
import java.util.stream.Stream;

/** The program that wrote cases.zip. It ran like Recorder.java. Never record this file again. */
class CaseRecorder {
    public static void main(String[] arguments) throws Exception {
        try (FileSystem zip = FileSystems.newFileSystem(Path.of("cases.zip"), Map.of("create", true))) {
            record(Path.of(arguments[0]), zip.getPath("collation"),
                    "CREATE TABLE t AS SELECT 'a'::text COLLATE pg_c_utf8 AS a");
            record(Path.of(arguments[0]), zip.getPath("planned"),
                    "CREATE FUNCTION words(x text) RETURNS tsvector LANGUAGE sql IMMUTABLE"
                            + " RETURN to_tsvector('simple', x)",
                    "CREATE TABLE t AS SELECT 1 AS id, 'a lake' AS body",
                    "CREATE INDEX ON t USING gin (words(body))",
                    "CREATE PROCEDURE purge() LANGUAGE sql BEGIN ATOMIC DELETE FROM t WHERE words(body) @@ 'lake'; END",
                    "CHECKPOINT");
            record(Path.of(arguments[0]), zip.getPath("retyped"),
                    "CREATE FUNCTION same(x anyelement) RETURNS anyelement LANGUAGE sql IMMUTABLE AS 'SELECT x'",
                    "CREATE TABLE t AS SELECT i AS id, i AS n FROM generate_series(1, 1500) i",
                    "CREATE UNIQUE INDEX ON t (same(n))",
                    "ALTER TABLE t ALTER n TYPE numeric USING n + 0.5 ONLINE NOWAIT WITH (max_rows_per_second = 2)");
        }
    }

    /** Copies a database while it is open. */
    static void record(Path files, Path target, String... statements) throws Exception {
        Path source = files.resolve(target.toString());
        try (Connection connection = DriverManager.getConnection("jdbc:tarn:" + source)) {
            for (String sql : statements) {
                connection.createStatement().execute(sql);
            }
            try (Stream<Path> paths = Files.walk(source)) {
                for (Path path : paths.sorted().filter(path -> !path.toString().endsWith(".lock")).toList()) {
                    Files.copy(path, target.resolve(source.relativize(path).toString()));
                }
            }
        }
    }
}
