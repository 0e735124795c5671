package org.tarndb.importer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;

/** The base class of tests that import into a temporary directory and query the copy. */
abstract class ImportFixture {
    @TempDir
    Path directory;

    private Connection copy;

    String target() {
        return directory.resolve("copy").toString();
    }

    /** Imports a source, and checks the differences up to their reasons, in any order. */
    void assertImports(String source, String... differences) throws SQLException {
        TarnImport.Result result = TarnImport.from(source).into(target());
        assertEquals(
                Stream.of(differences).sorted().toList(),
                result.differences().stream()
                        .map(difference -> difference.object() + ": "
                                + difference.description().split(":", 2)[0])
                        .sorted()
                        .toList(),
                result.differences()::toString);
    }

    static void execute(String url, String script) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            statement.executeUpdate(script);
        }
    }

    /** Returns the rows of a query on the copy, separated by semicolons. */
    String query(String sql) throws SQLException {
        if (copy == null) {
            copy = DriverManager.getConnection("jdbc:tarn:" + target() + ";create=false;options=-c timezone=UTC");
        }
        return query(copy, sql);
    }

    static String query(Connection connection, String sql) throws SQLException {
        StringJoiner result = new StringJoiner("; ");
        try (Statement statement = connection.createStatement()) {
            if (statement.execute(sql)) {
                for (ResultSet rows = statement.getResultSet(); rows.next(); ) {
                    StringJoiner row = new StringJoiner("|");
                    for (int i = 1; i <= rows.getMetaData().getColumnCount(); i++) {
                        row.add(rows.getString(i));
                    }
                    result.add(row.toString());
                }
            }
        }
        return result.toString();
    }

    void assertRejects(String state, String sql) {
        assertEquals(state, assertThrows(SQLException.class, () -> query(sql)).getSQLState());
    }

    List<String> files() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> file.getFileName().toString()).sorted().toList();
        }
    }

    @AfterEach
    void closeCopy() throws SQLException {
        if (copy != null) {
            copy.close();
        }
    }
}
