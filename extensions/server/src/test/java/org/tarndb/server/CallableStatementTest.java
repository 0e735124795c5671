package org.tarndb.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tarndb.server.TestServer.assertState;
import static org.tarndb.server.TestServer.run;

import java.sql.CallableStatement;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.util.Properties;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tarndb.storage.testkit.ExternalPrograms;
import org.tarndb.storage.testkit.PostgresServer;

/** Tests pgjdbc's OUT parameters, which it sends with the type void. The extended tier runs on PostgreSQL. */
@Tag("both-tiers")
class CallableStatementTest {
    private static final String ROUTINES = """
            CREATE FUNCTION f(OUT r int, a int) LANGUAGE sql AS 'SELECT a';
            CREATE PROCEDURE p(OUT r int, a int) LANGUAGE sql AS 'SELECT a';
            CREATE FUNCTION cursor_f(OUT r refcursor, a int) LANGUAGE plpgsql AS 'BEGIN OPEN r FOR SELECT a; END';
            CREATE PROCEDURE cursor_p(INOUT r refcursor, a int) LANGUAGE plpgsql AS 'BEGIN OPEN r FOR SELECT a; END'
            """;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            select         | {? = call f(?)}        |
            select         | {? = call abs(?)}      |
            select         | {call f(?, ?)}         |
            select         | {? = call cursor_f(?)} |
            select         | call p(?, ?)           |
            select         | {call p(?, ?)}         | 42809
            callIfNoReturn | {? = call f(?)}        |
            callIfNoReturn | {call p(?, ?)}         |
            callIfNoReturn | {call f(?, ?)}         | 42809
            call           | {call p(?, ?)}         |
            call           | {call cursor_p(?, ?)}  |
            call           | {? = call f(?)}        | 42809
            """)
    void returnsOutParameter(String mode, String sql, String state) throws SQLException {
        Properties options = new Properties();
        options.setProperty("escapeSyntaxCallMode", mode);
        try (TestServer server = new TestServer();
                Connection client = ExternalPrograms.ENABLED
                        ? DriverManager.getConnection(PostgresServer.url(), options)
                        : server.connect("escapeSyntaxCallMode=" + mode);
                CallableStatement call = client.prepareCall(sql)) {
            client.setAutoCommit(false);
            run(client, ROUTINES);
            call.registerOutParameter(1, sql.contains("cursor") ? Types.REF_CURSOR : Types.INTEGER);
            // The fifth execution switches to a named statement.
            for (int i = 0; i < 8; i++) {
                call.setInt(2, i);
                if (state != null) {
                    assertState(state, call::execute);
                    return;
                }
                call.execute();
                if (call.getObject(1) instanceof ResultSet rows) {
                    assertTrue(rows.next());
                    assertEquals(i, rows.getInt(1));
                } else {
                    assertEquals(i, call.getInt(1));
                }
            }
        }
    }
}
