package org.tarndb.vector;

import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.tarndb.jdbc.SqlScriptTest;
import org.tarndb.storage.testkit.ExternalPrograms;
import org.tarndb.storage.testkit.PostgresServer;

/**
 * Runs the scripts under {@code src/test/sql} as {@link SqlScriptTest} does. The extended tier also runs
 * them on pgvector, from which their results were recorded.
 */
@Tag("both-tiers")
class VectorScriptTest {
    @TempDir
    Path directory;

    static List<Path> scripts() throws IOException {
        return SqlScriptTest.find(Path.of("src/test/sql"));
    }

    @ParameterizedTest
    @MethodSource("scripts")
    void returnsExpectedResults(Path script) throws Exception {
        String name = script.getFileName().toString();
        String server = name.startsWith("tarn-") || !ExternalPrograms.ENABLED ? null : PostgresServer.url();
        assumeFalse(server == null && Boolean.getBoolean("record"));
        String url = server == null
                ? "jdbc:tarn:" + directory + ";sync=off;default_engine=memory"
                : createDatabase(server, name);
        SqlScriptTest.run(script, () -> DriverManager.getConnection(url));
    }

    @ParameterizedTest
    @MethodSource("scripts")
    void returnsExpectedResultsFromRunsWithOnlineDdlAndSpilling(Path script) throws Exception {
        assumeFalse(Boolean.getBoolean("record"));
        String url = "jdbc:tarn:" + directory
                + ";sync=off;default_engine=lsm;memtable_size=200B;large_value_size=3B;online_ddl=prefer;online_dml=on";
        SqlScriptTest.run(script, () -> {
            Connection connection = DriverManager.getConnection(url);
            try (Statement statement = connection.createStatement()) {
                statement.execute("SET work_mem = '100B'");
            }
            return connection;
        });
    }

    private static String createDatabase(String server, String name) throws SQLException {
        try (Connection connection = DriverManager.getConnection(server);
                Statement statement = connection.createStatement()) {
            statement.execute("DROP DATABASE IF EXISTS \"" + name + "\"");
            statement.execute("CREATE DATABASE \"" + name + "\"");
        }
        return server.replace("/postgres?", "/" + name + "?");
    }
}
