package com.example;

import java.io.File;
import java.lang.module.ModuleFinder;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.stream.Stream;

/** Uses the features that depend on a library, in a database in the given directory. */
public final class Main {
    public static void main(String[] arguments) throws SQLException {
        List<String> unresolved = Main.class.getModule().isNamed() ? unresolved() : List.of();
        if (!unresolved.isEmpty()) {
            throw new AssertionError("no module requires " + unresolved);
        }
        String url = "jdbc:tarn:" + arguments[0];
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE EXTENSION pgcrypto");
            statement.execute("CREATE USER reader PASSWORD 'pässword'");
            statement.execute("CREATE TABLE note (id int PRIMARY KEY, body text, details jsonb)");
            statement.execute(
                    "INSERT INTO note SELECT i, repeat('Note ', i), '{\"a\": 1}' FROM generate_series(1, 2000) i");
            statement.execute("CREATE INDEX CONCURRENTLY ON note (length(body))");
            statement.execute("CHECKPOINT");
        }
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            expect(
                    statement,
                    "2000",
                    "sum((a.details ->> 'a')::int) FROM note a JOIN note b ON length(a.body) = b.id * 5");
            expect(statement, "2.718", "round(exp(1.0), 3)");
            expect(statement, "60", "length(crypt('x', gen_salt('bf')))");
            expect(statement, "34", "length(crypt('x', gen_salt('md5')))");
            try {
                statement.execute("SELECT bodx FROM note");
                throw new AssertionError("expected an error");
            } catch (SQLException e) {
                if (!"42703".equals(e.getSQLState())) {
                    throw e;
                }
            }
            System.out.println("Tarn " + connection.getMetaData().getDriverVersion() + " works");
        }
    }

    /** Returns the modules on the module path that the JVM has not loaded. */
    private static List<String> unresolved() {
        Path[] path = Stream.of(System.getProperty("jdk.module.path").split(File.pathSeparator))
                .map(Path::of)
                .toArray(Path[]::new);
        return ModuleFinder.of(path).findAll().stream()
                .map(module -> module.descriptor().name())
                .filter(name -> ModuleLayer.boot().findModule(name).isEmpty())
                .toList();
    }

    private static void expect(Statement statement, String expected, String selection) throws SQLException {
        try (ResultSet rows = statement.executeQuery("SELECT " + selection)) {
            if (!rows.next() || !expected.equals(rows.getString(1))) {
                throw new AssertionError(selection + " is not " + expected);
            }
        }
    }
}
