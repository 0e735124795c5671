package org.tarndb.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import org.junit.jupiter.api.Test;

/** Tests how JDBC metadata describes views, sequences, temporary tables, comments and generated values. */
class CatalogObjectsMetaDataTest {
    @Test
    void describesCatalogObjects() throws SQLException {
        try (Connection connection = DriverManager.getConnection("jdbc:tarn:mem:");
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE TABLE t (id serial, twice int GENERATED ALWAYS AS (id * 2) STORED)");
            statement.execute("CREATE VIEW tv AS SELECT id FROM t");
            statement.execute("CREATE TEMP TABLE tt (a int)");
            statement.execute("COMMENT ON VIEW tv IS 'ids'");
            statement.execute("COMMENT ON COLUMN t.twice IS 'doubled'");
            DatabaseMetaData metadata = connection.getMetaData();
            assertEquals(
                    List.of("t_id_seq SEQUENCE null", "t TABLE null", "tt TEMPORARY TABLE null", "tv VIEW ids"),
                    rows(metadata.getTables(null, "p%", null, null), "TABLE_NAME", "TABLE_TYPE", "REMARKS"));
            assertEquals(
                    List.of("nextval('t_id_seq'::regclass) YES NO null", "id * 2 NO YES doubled", "null NO NO null"),
                    rows(
                            metadata.getColumns(null, "public", null, null),
                            "COLUMN_DEF",
                            "IS_AUTOINCREMENT",
                            "IS_GENERATEDCOLUMN",
                            "REMARKS"));
            ResultSetMetaData result =
                    statement.executeQuery("SELECT id AS n, twice FROM t").getMetaData();
            assertTrue(result.isAutoIncrement(1));
            assertFalse(result.isAutoIncrement(2));
        }
    }

    private static List<String> rows(ResultSet result, String... columns) throws SQLException {
        List<String> rows = new ArrayList<>();
        while (result.next()) {
            StringJoiner row = new StringJoiner(" ");
            for (String column : columns) {
                row.add(String.valueOf(result.getString(column)));
            }
            rows.add(row.toString());
        }
        return rows;
    }
}
