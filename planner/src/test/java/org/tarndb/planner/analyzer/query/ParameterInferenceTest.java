package org.tarndb.planner.analyzer.query;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.tarndb.planner.optimizer.AccessPaths;
import org.tarndb.storage.type.SqlType;

/** Tests parameter type inference and planning without parameter values. */
class ParameterInferenceTest {
    private final PlannerFixture tarn = new PlannerFixture();

    @BeforeEach
    void load() {
        tarn.run("CREATE TABLE t (id INT PRIMARY KEY, v VARCHAR(10), d DECIMAL(10, 2), at DATE)");
        tarn.run("INSERT INTO t VALUES (1, 'a', 1.50, DATE '2024-01-01'), (2, 'b', 2.50, NULL)");
    }

    @AfterEach
    void close() {
        tarn.close();
    }

    private List<SqlType> types(String sql) {
        return tarn.parameterTypes(sql);
    }

    @Test
    void infersTypeFromComparedColumn() {
        assertEquals(List.of(SqlType.BIGINT), types("SELECT * FROM t WHERE id = ?"));
        assertEquals(List.of(SqlType.TEXT), types("SELECT * FROM t WHERE v LIKE ?"));
        assertEquals(List.of(SqlType.DATE, SqlType.DATE), types("SELECT * FROM t WHERE at BETWEEN ? AND ?"));
        assertEquals(
                List.of(SqlType.BIGINT, SqlType.BIGINT, SqlType.BIGINT),
                types("SELECT * FROM t WHERE id IN (?, ?, ?)"));
    }

    @Test
    void infersTypeFromAssignedColumn() {
        assertEquals(List.of(SqlType.BIGINT, SqlType.VARCHAR), types("INSERT INTO t (id, v) VALUES (?, ?)"));
        assertEquals(List.of(SqlType.NUMERIC, SqlType.BIGINT), types("UPDATE t SET d = ? WHERE id = ?"));
    }

    @Test
    void usesDefaultTypeWithoutContext() {
        assertEquals(List.of(SqlType.TEXT), types("SELECT ?"));
        assertEquals("[[x]]", tarn.text("SELECT ?", "x"));
        assertEquals(List.of(SqlType.VARCHAR), types("SELECT COALESCE(?, v) FROM t"));
        assertEquals("[[b]]", tarn.text("SELECT COALESCE(?, v) FROM t WHERE id = 2", new Object[] {null}));
    }

    @Test
    void usesDeclaredTypes() {
        PlannerFixture.Planned query =
                tarn.plan("SELECT ? + ?", AccessPaths.ALL, Arrays.asList(SqlType.INTEGER, SqlType.INTEGER));
        assertEquals(List.of(SqlType.INTEGER, SqlType.INTEGER), query.parameterTypes());
        assertEquals("[[3]]", tarn.rows(query, 1L, 2L).toString());
    }

    @Test
    void acceptsParametersInLimitAndOffset() {
        assertEquals("[[2]]", tarn.text("SELECT id FROM t ORDER BY id LIMIT ? OFFSET ?", 1L, 1L));
    }

    @Test
    void plansKeyLookupForParameter() {
        assertEquals(
                List.of("KeyLookup t (id, v, d, at) key = [?1]  rows=1"), tarn.explain("SELECT * FROM t WHERE id = ?"));
        assertEquals("[[2, b, 2.50, null]]", tarn.text("SELECT * FROM t WHERE id = ?", 2L));
    }
}
