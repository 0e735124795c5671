package org.tarndb.snapshots.provider;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.tarndb.snapshots.testkit.SqlClient;
import org.tarndb.storage.testkit.Sweep;

/** Tests predicates on columns whose names contain characters that are special in Parquet, Iceberg or paths. */
@Tag("slow")
class ColumnNamesSqlTest {
    @TempDir
    Path directory;

    static List<String> names() {
        return Sweep.sample(List.of("a.b", "é.z", ".", "a.", ".a", "a b", "a/b", "a\"\"b", "日本"), 3);
    }

    @ParameterizedTest
    @MethodSource("names")
    void filtersOnColumnWithSpecialCharacters(String name) throws SQLException {
        String column = "\"" + name + "\"";
        try (SqlClient sql = new SqlClient()) {
            for (String type : List.of("INT", "VARCHAR(10)")) {
                for (String key : List.of("id", column)) {
                    sql.run("CREATE TABLE t (id INT NOT NULL, " + column + " " + type + ", b INT, PRIMARY KEY (" + key
                            + "))");
                    sql.run("INSERT INTO t VALUES (1, CAST(3 AS " + type + "), 1), (2, CAST(4 AS " + type + "), 2),"
                            + " (3, CAST(5 AS " + type + "), NULL)");
                    String location = "'" + directory.resolve(type.charAt(0) + key.replaceAll("\\W", "_")) + "'";
                    sql.run("PUBLISH TABLE t TO " + location);
                    sql.run("UPDATE t SET b = 9 WHERE id = 2");
                    sql.run("PUBLISH TABLE t TO " + location);
                    String where = " s WHERE " + column + " = CAST(4 AS " + type + ") AND " + column + " >= CAST(4 AS "
                            + type + ")";
                    assertEquals(List.of("2|9"), sql.query("SELECT id, b FROM snapshot(" + location + ")" + where));
                    sql.run("DROP TABLE t");
                }
            }
        }
    }

    @Test
    void doesNotTreatDottedNameAsNestedPath() throws SQLException {
        try (SqlClient sql = new SqlClient()) {
            sql.run("CREATE TABLE t (id INT PRIMARY KEY, a INT, b INT, \"a.b\" INT)");
            sql.run("INSERT INTO t VALUES (1, 1, 2, 3), (2, 4, 5, 6)");
            String location = "'" + directory.resolve("t") + "'";
            sql.run("PUBLISH TABLE t TO " + location);
            assertEquals(
                    List.of("2"), sql.query("SELECT id FROM snapshot(" + location + ") s WHERE \"a.b\" = 6 AND a = 4"));
        }
    }
}
