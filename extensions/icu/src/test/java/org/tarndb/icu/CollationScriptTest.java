package org.tarndb.icu;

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
 * Runs the scripts under {@code src/test/sql} as {@link SqlScriptTest} does. Those named {@code swedish-*} run in a
 * database with that default collation.
 */
@Tag("both-tiers")
class CollationScriptTest {
    @TempDir
    Path directory;

    static List<Path> scripts() throws IOException {
        return SqlScriptTest.find(Path.of("src/test/sql"));
    }

    private static boolean isSwedish(Path script) {
        return script.getFileName().toString().startsWith("swedish-");
    }

    private String url(Path script, String settings) {
        return "jdbc:tarn:" + directory + ";sync=off;" + settings + (isSwedish(script) ? ";icu_locale=sv-SE" : "");
    }

    @ParameterizedTest
    @MethodSource("scripts")
    void returnsExpectedResults(Path script) throws Exception {
        boolean postgres =
                ExternalPrograms.ENABLED && !script.getFileName().toString().startsWith("tarn-");
        assumeFalse(!postgres && Boolean.getBoolean("record"));
        String url = postgres ? createPostgresDatabase(script) : url(script, "default_engine=memory");
        SqlScriptTest.run(script, () -> DriverManager.getConnection(url));
    }

    @ParameterizedTest
    @MethodSource("scripts")
    void returnsExpectedResultsFromRunsWithOnlineDdlAndSpilling(Path script) throws Exception {
        assumeFalse(Boolean.getBoolean("record"));
        String url = url(
                script, "default_engine=lsm;memtable_size=200B;large_value_size=3B;online_ddl=prefer;online_dml=on");
        SqlScriptTest.run(script, () -> {
            Connection connection = DriverManager.getConnection(url);
            try (Statement statement = connection.createStatement()) {
                statement.execute("SET work_mem = '100B'");
            }
            return connection;
        });
    }

    private static String createPostgresDatabase(Path script) throws SQLException {
        String name = script.getFileName().toString();
        try (Connection connection = DriverManager.getConnection(PostgresServer.url());
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE DATABASE \"" + name + "\" TEMPLATE template0 LOCALE_PROVIDER "
                    + (isSwedish(script) ? "icu ICU_LOCALE 'sv-SE'" : "builtin BUILTIN_LOCALE 'C.UTF-8'"));
        }
        return PostgresServer.url().replace("/postgres?", "/" + name + "?");
    }
}
