package org.tarndb.interop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tarndb.parser.script.ScriptSplitter;
import org.tarndb.parser.script.ScriptStatement;

/** Loads the unchanged PostgreSQL schemas that are packaged in other projects' jars. */
class ApplicationSchemasTest {
    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource({"/org/springframework/batch/core/, 6, 3", "/org/springframework/session/jdbc/, 2, 0"})
    void createsAndDropsSpringSchema(String path, int tables, int sequences) throws Exception {
        run(path + "schema-postgresql.sql");
        assertEquals(tables, count("TABLE"));
        assertEquals(sequences, count("SEQUENCE"));
        run(path + "schema-drop-postgresql.sql");
        assertEquals(0, count("TABLE") + count("SEQUENCE"));
    }

    /** The script starts by dropping the tables, so it can run twice. */
    @Test
    void recreatesQuartzSchema() throws Exception {
        for (int i = 0; i < 2; i++) {
            run("/org/quartz/impl/jdbcjobstore/tables_postgres.sql");
            assertEquals(11, count("TABLE"));
        }
    }

    private void run(String resource) throws IOException, SQLException {
        try (InputStream script = Objects.requireNonNull(ApplicationSchemasTest.class.getResourceAsStream(resource));
                Connection connection = DriverManager.getConnection("jdbc:tarn:" + directory);
                Statement statement = connection.createStatement()) {
            for (ScriptStatement sql :
                    ScriptSplitter.split(new String(script.readAllBytes(), StandardCharsets.UTF_8))) {
                statement.execute(sql.text());
            }
        }
    }

    private int count(String type) throws SQLException {
        try (Connection connection = DriverManager.getConnection("jdbc:tarn:" + directory);
                ResultSet objects = connection.getMetaData().getTables(null, "public", null, new String[] {type})) {
            int count = 0;
            while (objects.next()) {
                count++;
            }
            return count;
        }
    }
}
