package org.tarndb.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class JobErrorVisibilityTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            tarn  | UPDATE t SET n = (SELECT v FROM secrets)::int ONLINE      | false
            tarn  | UPDATE t SET n = -1, s = (SELECT v FROM secrets) ONLINE   | false
            tarn  | DELETE FROM t WHERE n = (SELECT v FROM secrets)::int ONLINE | false
            owner | UPDATE t SET n = (s::text)::int ONLINE                    | true
            """)
    void ownerSeesOnlyTheValuesOfOwnStatements(String user, String sql, boolean visible) throws SQLException {
        try (Connection connection = DriverManager.getConnection("jdbc:tarn:mem:");
                Statement statement = connection.createStatement()) {
            statement.execute("""
                    CREATE USER owner; CREATE TABLE secrets AS SELECT 'TOPSECRET' AS v;
                    CREATE TABLE t (id int PRIMARY KEY, n int CHECK (n >= 0), s text);
                    ALTER TABLE t OWNER TO owner""");
            statement.execute("INSERT INTO t VALUES (1, 1, '" + (visible ? "TOPSECRET" : "") + "')");
            statement.execute("SET ROLE " + user);
            SQLException original = assertThrows(SQLException.class, () -> statement.execute(sql));
            assertTrue(original.getMessage().contains("TOPSECRET"), original::getMessage);
            statement.execute("SET ROLE owner");
            String name;
            try (ResultSet job = statement.executeQuery("SELECT * FROM information_schema.tarn_jobs")) {
                assertTrue(job.next());
                name = job.getString("name");
                assertEquals(original.getSQLState(), job.getString("sql_state"));
                assertEquals(visible, String.valueOf(job.getString("error")).contains("TOPSECRET"));
            }
            SQLException awaited =
                    assertThrows(SQLException.class, () -> statement.execute("ALTER JOB \"" + name + "\" WAIT"));
            assertEquals(original.getSQLState(), awaited.getSQLState(), awaited::getMessage);
            assertEquals(visible, awaited.getMessage().contains("TOPSECRET"), awaited::getMessage);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"m", "CONCURRENTLY m", "m ONLINE"})
    void onlyOwnerSeesTheValuesInTheErrorOfRefresh(String view) throws SQLException {
        String sql = "REFRESH MATERIALIZED VIEW " + view;
        try (Connection connection = DriverManager.getConnection("jdbc:tarn:mem:");
                Statement statement = connection.createStatement()) {
            statement.execute("""
                    CREATE USER owner; CREATE USER operator; CREATE TABLE secrets (v text);
                    CREATE MATERIALIZED VIEW m AS SELECT v::int FROM secrets; CREATE UNIQUE INDEX ON m (v);
                    GRANT SELECT ON secrets TO owner; ALTER MATERIALIZED VIEW m OWNER TO owner;
                    GRANT SELECT, MAINTAIN ON m TO operator; INSERT INTO secrets VALUES ('TOPSECRET')""");
            for (String user : List.of("owner", "operator")) {
                statement.execute("SET ROLE " + user);
                SQLException error = assertThrows(SQLException.class, () -> statement.execute(sql));
                assertEquals("22P02", error.getSQLState(), error::getMessage);
                assertEquals(user.equals("owner"), error.getMessage().contains("TOPSECRET"), error::getMessage);
            }
        }
    }
}
