import java.nio.file.*;
import java.sql.*;
import java.util.*;
import java.util.stream.Stream;

/**
 * The program that wrote databases.zip and expected.txt. It ran in this directory, with a build of commit ed210bbb9 on
 * the class path: {@code java -cp CLASSPATH Recorder.java /tmp/catalog-7}. Never record these files again.
 */
class Recorder {
    public static void main(String[] arguments) throws Exception {
        Path files = Path.of(arguments[0]);
        Path closed = files.resolve("closed");
        try (Connection connection = open(closed + ";allowed_locations=*")) {
            query(connection, "SET DATABASE archive '" + files.resolve("backups") + "'");
            query(connection, "SET DATABASE archive_interval INTERVAL '1' DAY");
            run(connection, "checkpointed.sql");
            query(connection, "CHECKPOINT");
            query(connection, "BACKUP TO '" + files.resolve("backups") + "'");
            run(connection, "journaled.sql");
            query(connection, "CREATE DATABASE other");
            var source = new org.tarndb.server.InProcessDataSource(closed.toString());
            source.setDatabaseName("other");
            try (Connection other = source.getConnection()) {
                query(other, "CREATE TABLE t AS SELECT 'other' AS name; CREATE INDEX ON t (upper(name))");
            }
            Thread.sleep(2000);
            copy(closed, files.resolve("crashed"));
            copy(files.resolve("backups"), files.resolve("crashed-backups")); // It lacks the records in the journal.
            query(connection, "CHECKPOINT");
        }
        try (Connection connection = open(files.resolve("running") + ";node=a;peers=a=127.0.0.1:1;peer_bind=127.0.0.1:17431")) {
            while (!query(connection, "SHOW transaction_read_only").equals(List.of("off"))) {
                Thread.sleep(10);
            }
            run(connection, "checkpointed.sql");
            run(connection, "journaled.sql");
            query(connection, "CREATE TABLE fragments WITH (engine = 'memory') AS SELECT repeat('x', 3000) AS x FROM generate_series(1, 1000)");
            query(connection, "DROP TABLE fragments");
            copy(files.resolve("running"), files.resolve("node"));
        }
        // A journal without a checkpoint has no version number that shows its age.
        for (String name : List.of("view-journal", "index-journal")) {
            try (Connection connection = open(files.resolve("open-" + name).toString())) {
                query(connection, "CREATE FUNCTION twice(n int) RETURNS int LANGUAGE sql IMMUTABLE RETURN n * 2");
                query(connection, "CREATE TABLE t (n int); CREATE VIEW v AS SELECT twice(n) FROM t");
                query(connection, name.startsWith("index") ? "CREATE INDEX ON t (twice(n))" : "SELECT 1");
                query(connection, "INSERT INTO t VALUES (21)");
                copy(files.resolve("open-" + name), files.resolve(name));
            }
        }
        try (Connection connection = open(files.resolve("publisher") + ";allowed_locations=*")) {
            query(connection, "CREATE TABLE t (id int PRIMARY KEY); INSERT INTO t VALUES (1), (2)");
            query(connection, "CREATE FUNCTION twice(n int) RETURNS int LANGUAGE sql IMMUTABLE RETURN n * 2");
            query(connection, "CREATE PUBLICATION feed FOR TABLE t TO '" + files.resolve("lake") + "' EVERY INTERVAL '1' DAY");
            while (query(connection, "SELECT 1 FROM information_schema.tarn_publications WHERE last_csn > 0").isEmpty()) {
                Thread.sleep(10);
            }
            query(connection, "ALTER PUBLICATION feed PAUSE");
            query(connection, "CREATE VIEW published AS SELECT twice(id) FROM snapshot('" + files.resolve("lake") + "')");
        }
        copy(closed, files.resolve("checked"));
        try (Connection connection = open(files.resolve("checked").toString())) {
            Files.write(Path.of("expected.txt"), run(connection, "checks.sql"));
        }
        try (FileSystem zip = FileSystems.newFileSystem(Path.of("databases.zip"), Map.of("create", true))) {
            for (String name : List.of(
                    "closed", "crashed", "backups", "crashed-backups", "node", "view-journal", "index-journal", "publisher")) {
                copy(files.resolve(name), zip.getPath(name));
            }
        }
    }

    static Connection open(String database) throws SQLException {
        return DriverManager.getConnection("jdbc:tarn:" + database);
    }

    static List<String> run(Connection connection, String script) throws Exception {
        List<String> rows = new ArrayList<>();
        for (String sql : Files.readString(Path.of(script)).replaceAll("--[^\\n]*", "").split(";\\R")) {
            try {
                rows.addAll(query(connection, sql));
            } catch (SQLException e) {
                if (!script.equals("checks.sql")) {
                    throw new SQLException(sql, e);
                }
                rows.add(sql.strip() + ": " + e.getSQLState());
            }
        }
        return rows;
    }

    static List<String> query(Connection connection, String sql) throws SQLException {
        List<String> rows = new ArrayList<>();
        try (Statement statement = connection.createStatement()) {
            if (statement.execute(sql)) {
                for (ResultSet result = statement.getResultSet(); result.next(); ) {
                    StringJoiner row = new StringJoiner("|");
                    for (int column = 1; column <= result.getMetaData().getColumnCount(); column++) {
                        row.add(result.getObject(column) instanceof Boolean value ? value.toString() : result.getString(column));
                    }
                    rows.add(row.toString().replace("\n", "\\n"));
                }
            }
        }
        return rows.stream().sorted().toList();
    }

    static void copy(Path source, Path target) throws Exception {
        try (Stream<Path> paths = Files.walk(source)) {
            for (Path path : paths.sorted().toList()) {
                if (!path.toString().endsWith(".lock")) {
                    Files.copy(path, target.resolve(source.relativize(path).toString()));
                }
            }
        }
    }
}
