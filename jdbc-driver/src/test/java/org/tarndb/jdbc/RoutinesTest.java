package org.tarndb.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.sql.CallableStatement;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.DriverManager;
import java.sql.ParameterMetaData;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests stored routines through the parts of JDBC that SQL scripts cannot reach. */
class RoutinesTest {

    private Connection connection;

    @BeforeEach
    void createRoutines() throws SQLException {
        connection = DriverManager.getConnection("jdbc:tarn:mem:");
        run(connection, """
                CREATE TABLE t (id int PRIMARY KEY, s text);
                CREATE FUNCTION fold(s text) RETURNS text IMMUTABLE LANGUAGE sql AS $$ SELECT lower(s); $$;
                CREATE FUNCTION divide(OUT quotient int, a int, b int, OUT remainder int)
                    BEGIN ATOMIC SELECT a / b, CASE WHEN b > 0 THEN a % b END; END;
                CREATE FUNCTION above(n int = 0) RETURNS TABLE (id int) SET search_path = '' LANGUAGE sql
                    AS 'SELECT id FROM public.t WHERE id > n';
                CREATE PROCEDURE add(id int, INOUT s text, OUT total bigint) LANGUAGE sql
                    AS 'INSERT INTO t VALUES (id, s); SELECT upper(add.s), count(*) FROM t';
                CREATE PROCEDURE remove(n int) BEGIN ATOMIC DELETE FROM t WHERE id = n; END;
                COMMENT ON PROCEDURE add IS 'Adds a row.'""");
    }

    @AfterEach
    void close() throws SQLException {
        connection.close();
    }

    @Test
    void callsProcedureWithOutputParameters() throws SQLException {
        int id = 0;
        for (String sql : List.of("{call add(?, ?, ?)}", "CALL public.add(?, ?, ?)")) {
            try (CallableStatement call = connection.prepareCall(sql)) {
                call.setInt(1, ++id);
                call.setString(2, "a");
                call.registerOutParameter(2, Types.VARCHAR);
                call.registerOutParameter(3, Types.BIGINT);
                assertFalse(call.execute());
                assertEquals("A", call.getString(2));
                assertEquals(id, call.getLong(3));
                assertThrows(SQLException.class, () -> call.getInt(1));
            }
        }
        try (CallableStatement call = connection.prepareCall("{call remove(?)}")) {
            call.setInt(1, 1);
            call.addBatch();
            call.executeBatch();
        }
        assertEquals(List.of("2"), query(connection, "{call above}"));
        run(connection, "{call remove(2)}");
        assertEquals(List.of(), query(connection, "{call above}"));
    }

    @Test
    void callsFunctionWithOutputParameters() throws SQLException {
        try (CallableStatement call = connection.prepareCall("{call divide(?, ?, ?, ?)}")) {
            call.registerOutParameter(1, Types.INTEGER);
            call.setInt(2, 7);
            call.setInt(3, 2);
            call.registerOutParameter(4, Types.INTEGER);
            call.execute();
            assertEquals(List.of(3, 1), List.of(call.getInt(1), call.getInt(4)));
            assertEquals(
                    ParameterMetaData.parameterModeOut,
                    call.getParameterMetaData().getParameterMode(4));
        }
        try (CallableStatement call = connection.prepareCall("{? = call fold(?)}")) {
            call.registerOutParameter(1, Types.VARCHAR);
            call.setString(2, "A");
            call.execute();
            assertEquals("a", call.getString(1));
        }
    }

    @Test
    void describesRoutines() throws SQLException {
        DatabaseMetaData metadata = connection.getMetaData();
        assertEquals(
                List.of("add|Adds a row.", "remove|null"),
                rows(metadata.getProcedures(null, "public", "%"), "PROCEDURE_NAME", "REMARKS"));
        assertEquals(
                List.of("id|1|int4|1", "s|2|text|2", "total|4|int8|3"),
                rows(
                        metadata.getProcedureColumns(null, null, "add", null),
                        "COLUMN_NAME",
                        "COLUMN_TYPE",
                        "TYPE_NAME",
                        "ORDINAL_POSITION"));
        assertEquals(
                List.of("above|2", "divide|1", "fold|1"),
                rows(metadata.getFunctions(null, "public", null), "FUNCTION_NAME", "FUNCTION_TYPE"));
        assertEquals(
                List.of("n|1", "id|5"),
                rows(metadata.getFunctionColumns(null, "public", "above", "%"), "COLUMN_NAME", "COLUMN_TYPE"));
    }

    @Test
    void inlinesFunctionSoThatIndexApplies() throws SQLException {
        run(
                connection,
                "INSERT INTO t SELECT i, i FROM generate_series(1, 500) i; CREATE INDEX by_fold ON t (fold(s))");
        for (String key : List.of("fold(s)", "lower(s)")) {
            String plan = query(connection, "EXPLAIN SELECT * FROM t WHERE " + key + " = fold('7')")
                    .toString();
            assertTrue(plan.contains("by_fold"), plan);
        }
    }

    @Test
    void plansAgainWhenFunctionHidesBuiltInOne() throws SQLException {
        try (PreparedStatement query = connection.prepareStatement("SELECT length('ab'::varchar)")) {
            assertEquals(List.of("2"), rows(query.executeQuery(), "length"));
            run(connection, "CREATE FUNCTION length(varchar) RETURNS int RETURN -1");
            assertEquals(List.of("-1"), rows(query.executeQuery(), "length"));
        }
    }

    @Test
    void dumpKeepsOverloadsCyclesAndPrivileges() throws SQLException {
        run(connection, """
                CREATE USER u;
                CREATE FUNCTION width(bigint) RETURNS int IMMUTABLE RETURN 8;
                CREATE VIEW v AS SELECT width(1);
                CREATE INDEX ON t (width(id));
                CREATE FUNCTION width(int) RETURNS int RETURN 4;
                CREATE FUNCTION down(n int) RETURNS int RETURN 0;
                CREATE VIEW start AS SELECT down(0) AS n;
                CREATE OR REPLACE FUNCTION down(n int) RETURNS int
                    RETURN CASE n WHEN 0 THEN 7 WHEN 1 THEN (TABLE start) ELSE down(n - 1) END;
                CREATE FUNCTION own(n int) RETURNS int RETURN n + 1;
                CREATE OR REPLACE FUNCTION own(n int = own(1)) RETURNS int RETURN n + 1;
                CREATE VIEW by_default AS SELECT own();
                CREATE TABLE cyclic (a int, b int, c int);
                CREATE FUNCTION atomic_count() RETURNS bigint RETURN (SELECT count(*) FROM cyclic);
                CREATE FUNCTION quoted_count(cyclic = NULL) RETURNS bigint LANGUAGE sql AS 'SELECT count(*) FROM cyclic';
                CREATE FUNCTION of_row(n int) RETURNS int IMMUTABLE LANGUAGE sql AS 'SELECT (ROW(n, n, n)::cyclic).a';
                ALTER TABLE cyclic ALTER a SET DEFAULT atomic_count(), ALTER b SET DEFAULT quoted_count();
                ALTER TABLE cyclic ALTER c SET DEFAULT of_row(1), ADD CHECK (of_row(c) > 0);
                CREATE MATERIALIZED VIEW z AS SELECT 5 AS n;
                CREATE FUNCTION read(text) RETURNS int LANGUAGE plpgsql
                    AS $$ DECLARE n int; BEGIN EXECUTE 'TABLE public.' || $1 INTO n; RETURN n; END $$;
                CREATE MATERIALIZED VIEW y AS SELECT read('z');
                CREATE MATERIALIZED VIEW x AS SELECT read('y');
                CREATE MATERIALIZED VIEW w AS TABLE x;
                REVOKE ALL ON PROCEDURE add FROM PUBLIC;
                ALTER FUNCTION divide OWNER TO u""");
        List<String> dump = query(connection, "SHOW CREATE DATABASE");
        try (Connection copy = DriverManager.getConnection("jdbc:tarn:mem:")) {
            run(
                    copy,
                    String.join(
                            ";\n",
                            dump.stream()
                                    .filter(sql -> !sql.startsWith("COPY "))
                                    .toList()));
            assertEquals(dump, query(copy, "SHOW CREATE DATABASE"));
            assertEquals(List.of("8"), query(copy, "TABLE v"));
            assertEquals(List.of("7"), query(copy, "SELECT down(3)"));
            assertEquals(List.of("3"), query(copy, "TABLE by_default"));
            assertEquals(List.of("5"), query(copy, "TABLE w"));
            assertEquals(List.of("(0,0,1)"), query(copy, "INSERT INTO cyclic DEFAULT VALUES RETURNING cyclic::text"));
            assertEquals(List.of("f"), query(copy, "SELECT has_function_privilege('u', 'add(int, text)', 'execute')"));
        }
    }

    private static void run(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private static List<String> query(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            ResultSet result = statement.executeQuery(sql);
            return rows(result, result.getMetaData().getColumnLabel(1));
        }
    }

    private static List<String> rows(ResultSet result, String... columns) throws SQLException {
        List<String> rows = new ArrayList<>();
        while (result.next()) {
            StringJoiner row = new StringJoiner("|");
            for (String column : columns) {
                row.add(result.getString(column));
            }
            rows.add(row.toString());
        }
        return rows;
    }
}
