package org.tarndb.planner.session;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.tarndb.planner.api.Result;
import org.tarndb.planner.api.ResultColumn;
import org.tarndb.planner.api.Rows;
import org.tarndb.storage.error.TarnException;

/** Tests that the simple-statement planner and the optimizer produce the same results, types and errors. */
class DifferentialTest {
    private final InMemoryDatabase simple = new InMemoryDatabase(SqlEngine.PlanningPath.SIMPLE_FIRST);
    private final InMemoryDatabase planned = new InMemoryDatabase(SqlEngine.PlanningPath.QUERY_PLANNER_ONLY);
    private final Client simpleClient = simple.connect();
    private final Client optimizerClient = planned.connect();

    @BeforeEach
    void create() {
        compare("CREATE TABLE t (id INT PRIMARY KEY, s VARCHAR(5) DEFAULT 'new', c CHAR(3), d DECIMAL(6, 2), x DOUBLE,"
                + " b BIGINT NOT NULL DEFAULT 7, ok BOOLEAN, small SMALLINT, day DATE, at TIMESTAMP(3), r REAL)");
        compare("CREATE TABLE p (k1 INT, k2 VARCHAR(4), v INT, PRIMARY KEY (k1, k2))");
        compare("CREATE UNIQUE INDEX t_d ON t (d)");
        compare("CREATE UNIQUE INDEX t_s ON t (s)");
        compare(
                "INSERT INTO t VALUES (1, 'one', 'a', 1.50, 1.5, 10, TRUE, 1, DATE '2024-02-29', TIMESTAMP '2024-02-29 01:02:03.456', 1.5)");
        compare("INSERT INTO t VALUES (2, 'two', 'ab ', 2.50, 2.5, 20, FALSE, 2, NULL, NULL, NULL)");
        compare("INSERT INTO t (id, s) VALUES (3, NULL)");
        compare("INSERT INTO p VALUES (1, 'a', 1), (1, 'b', 2), (2, 'a', 3)");
    }

    @AfterEach
    void close() {
        simple.close();
        planned.close();
    }

    /** Runs a statement on both databases and compares the outcomes. */
    private void compare(String sql, @Nullable Object... parameters) {
        String expected = outcome(optimizerClient, sql, parameters);
        String actual = outcome(simpleClient, sql, parameters);
        assertEquals(expected, actual, () -> sql + " with " + Arrays.toString(parameters));
    }

    private static String outcome(Client client, String sql, @Nullable Object... parameters) {
        try {
            Result result = client.execute(sql, parameters);
            Rows rows = result.rows();
            if (rows == null) {
                return result.updateCount() + " rows changed";
            }
            List<String> columns = new ArrayList<>();
            for (ResultColumn column : rows.columns()) {
                columns.add(column.toString());
            }
            List<List<String>> values = Client.readAll(rows).stream()
                    .map(row -> row.stream().map(DifferentialTest::print).toList())
                    .toList();
            return columns + " " + values;
        } catch (TarnException e) {
            return "SQLSTATE " + e.code().sqlState();
        }
    }

    private static String print(@Nullable Object value) {
        return value instanceof byte[] bytes ? HexFormat.of().formatHex(bytes) : String.valueOf(value);
    }

    @Test
    void queriesAgree() {
        compare("SELECT * FROM t");
        compare("SELECT t.* FROM t");
        compare("SELECT x.* FROM t AS x WHERE x.id = 1");
        compare("SELECT id AS a, s b FROM t WHERE id = 2");
        compare("SELECT s, s FROM t WHERE id = 1");
        compare("SELECT public.t.s FROM public.t WHERE t.id = 1");
        compare(
                "SELECT id + 1 AS a, b * 2 AS b, -id AS c, x / 2 AS d, id + b AS e, small + 1 AS f FROM t WHERE id = 1");
        compare("SELECT id / 0 AS a FROM t WHERE id = 1");
        compare("SELECT 2147483647 + id AS a FROM t WHERE id = 1");
        compare(
                "SELECT CAST(x AS INT) AS a, CAST(id AS VARCHAR(1)) AS b, CAST(s AS VARCHAR(2)) AS c FROM t WHERE id = 2");
        compare("SELECT id = 1 AS a, d IS NULL AS b, ok AND id > 1 AS c, NOT ok AS d FROM t WHERE id = 1");
        compare(
                "SELECT 'abc' AS a, 1.50 AS b, 1e3 AS c, BYTEA 'a' AS d, DATE '2024-01-01' AS e, TRUE AS f FROM t WHERE id = 1");
        compare("SELECT UPPER(s) AS a, LOWER(c) AS b, COALESCE(s, s) AS c FROM t WHERE id = 1");
        compare("SELECT NULL AS a FROM t WHERE id = 1");
        compare("SELECT CURRENT_SCHEMA AS a FROM t WHERE id = 1");
        compare("SELECT id FROM t WHERE id = 1 AND s = 'one'");
        compare("SELECT id FROM t WHERE id = 1 AND s = 'two'");
        compare("SELECT id FROM t WHERE id = 1 AND id = 2");
        compare("SELECT id FROM t WHERE 1 = id");
        compare("SELECT id FROM t WHERE id = NULL");
        compare("SELECT id FROM t WHERE id = 1.0");
        compare("SELECT id FROM t WHERE id = 1.5");
        compare("SELECT id FROM t WHERE id = 1e0");
        compare("SELECT id FROM t WHERE id = 3000000000");
        compare("SELECT id FROM t WHERE id = '1'");
        compare("SELECT id FROM t WHERE id = 'x'");
        compare("SELECT id FROM t WHERE d = 1.5");
        compare("SELECT id FROM t WHERE d = 1.505");
        compare("SELECT id FROM t WHERE d = 2.5e0");
        compare("SELECT id FROM t WHERE d = 99999999");
        compare("SELECT id FROM t WHERE s = 'one'");
        compare("SELECT id FROM t WHERE s = 'oneoneone'");
        compare("SELECT id FROM t WHERE s = 'one  '");
        compare("SELECT id FROM t WHERE c = 'a'");
        compare("SELECT id FROM t WHERE id = 1 AND c = 'a'");
        compare("SELECT id FROM t WHERE id = 2 AND c = 'ab'");
        compare("SELECT id FROM t WHERE id > 1");
        compare("SELECT id FROM t WHERE id > 1 AND id <= 2");
        compare("SELECT id FROM t WHERE id BETWEEN 2 AND 3");
        compare("SELECT id FROM t WHERE id BETWEEN 3 AND 2");
        compare("SELECT id FROM t WHERE 2 <= id");
        compare("SELECT id FROM t WHERE id < 2.5");
        compare("SELECT id FROM t WHERE id >= 1.5");
        compare("SELECT id FROM t WHERE id > 5e9");
        compare("SELECT id FROM t WHERE id < NULL");
        compare("SELECT v FROM p WHERE k1 = 1 AND k2 = 'b'");
        compare("SELECT v FROM p WHERE k2 = 'a' AND k1 = 2 AND v > 1");
        compare("SELECT v FROM p WHERE k1 = 1");
        compare("SELECT COUNT(*) AS n FROM t");
        compare("SELECT COUNT(*) FROM t");
        compare("SELECT id + 1, s, 'x', id FROM t WHERE id = 1");
        compare("SELECT *, id * 2 FROM p WHERE k1 = 1 AND k2 = 'a'");
        compare("SELECT *, v * 2 FROM p WHERE k1 = 1 AND k2 = 'a'");
        compare("SELECT nothing FROM t WHERE id = 1");
        compare("SELECT id FROM t WHERE nothing = 1");
        compare("SELECT u.id FROM t WHERE id = 1");
        compare("SELECT at, day, r FROM t WHERE id = 1 AND day = DATE '2024-02-29'");
        compare("SELECT id FROM t WHERE id = 1 AND at > TIMESTAMP '2024-02-29 00:00:00'");
        compare("TABLE p");
    }

    @Test
    void modificationsAgree() {
        compare("INSERT INTO t (id, b) VALUES (10, 1 + 2), (11, DEFAULT)");
        compare("INSERT INTO t (id, s) VALUES (1, 'dup')");
        compare("INSERT INTO t (id, s) VALUES (12, 'one')");
        compare("INSERT INTO t (id, s) VALUES (12, 'toolong')");
        compare("INSERT INTO t (id, s) VALUES (12, 'blank   ')");
        compare("INSERT INTO t (id, c) VALUES (13, 'x')");
        compare("INSERT INTO t (id, b) VALUES (14, NULL)");
        compare("INSERT INTO t (id, d) VALUES (15, 3.456)");
        compare("INSERT INTO t (id, d) VALUES (16, 12345)");
        compare("INSERT INTO t (id, small) VALUES (17, 40000)");
        compare("INSERT INTO t (id, x, r) VALUES (18, 0.1, 0.1)");
        compare("INSERT INTO t (id, at) VALUES (19, TIMESTAMP '2024-02-29 01:02:03.456789')");
        compare("INSERT INTO t (id, day) VALUES (20, '2024-02-29')");
        compare("INSERT INTO t (id, day) VALUES (20, 'yesterday')");
        compare("INSERT INTO t (id, ok) VALUES (21, 1 = 1)");
        compare("INSERT INTO t (id, ok) VALUES (22, 5)");
        compare("INSERT INTO t (id) VALUES ('23')");
        compare("INSERT INTO t (id) VALUES (24.5)");
        compare("INSERT INTO t (id, id) VALUES (1, 2)");
        compare("INSERT INTO t (id, b) VALUES (1)");
        compare("INSERT INTO p VALUES (5, 'x')");
        compare("INSERT INTO t (s) VALUES ('nokey')");
        compare("INSERT INTO t DEFAULT VALUES");
        compare("SELECT * FROM t");
        compare("UPDATE t SET s = 'uno', b = b + 1 WHERE id = 1");
        compare("UPDATE t SET s = DEFAULT WHERE id = 2");
        compare("UPDATE t SET b = DEFAULT, d = NULL WHERE id = 2");
        compare("UPDATE t SET b = NULL WHERE id = 2");
        compare("UPDATE t SET id = id + 100 WHERE id = 3");
        compare("UPDATE t SET id = 1 WHERE id = 2");
        compare("UPDATE t SET s = 'toolong' WHERE id = 1");
        compare("UPDATE t SET s = 5 WHERE id = 1");
        compare("UPDATE t SET small = small * 20000 WHERE id = 2");
        compare("UPDATE t SET b = b / 0 WHERE id = 99");
        compare("UPDATE t SET b = b / 0 WHERE id = 1");
        compare("UPDATE t SET (s, b) = ('zz', 5) WHERE id = 1");
        compare("UPDATE t SET s = 'a', s = 'b' WHERE id = 1");
        compare("UPDATE t SET b = 3 WHERE s = 'zz'");
        compare("UPDATE t AS y SET b = y.b + 1 WHERE y.id = 1 AND y.b > 2");
        compare("UPDATE p SET v = v * 10 WHERE k1 = 1 AND k2 = 'a'");
        compare("UPDATE p SET k2 = 'zzzzz' WHERE k1 = 1 AND k2 = 'a'");
        compare("DELETE FROM t WHERE id = 11");
        compare("DELETE FROM t WHERE id = 11");
        compare("DELETE FROM t WHERE s = 'zz' AND b = 100");
        compare("DELETE FROM t WHERE d = 2.5");
        compare("DELETE FROM t x WHERE x.id = 10");
        compare("SELECT * FROM t");
        compare("SELECT * FROM p");
    }

    @Test
    void parameterConversionsAgree() {
        long seed = 20_240_229;
        Random random = new Random(seed);
        String[] queries = {
            "SELECT * FROM t WHERE id = ?",
            "SELECT id FROM t WHERE s = ?",
            "SELECT id FROM t WHERE d = ?",
            "SELECT id FROM t WHERE id > ?",
            "SELECT id FROM t WHERE id = 1 AND b < ?",
            "SELECT id FROM t WHERE id = 1 AND x = ?",
            "SELECT id + ? AS a FROM t WHERE id = 2",
            "INSERT INTO t (id, s) VALUES (50, ?)",
            "INSERT INTO t (id, b) VALUES (51, ?)",
            "INSERT INTO t (id, d) VALUES (52, ?)",
            "INSERT INTO t (id, x) VALUES (?, 1)",
            "UPDATE t SET s = ? WHERE id = 1",
            "UPDATE t SET small = ? WHERE id = 1",
            "UPDATE t SET d = ? WHERE id = 2",
            "UPDATE t SET b = b + ? WHERE id = 2",
            "DELETE FROM t WHERE id = ?",
        };
        @Nullable
        Object[] values = {
            1L,
            2L,
            -3L,
            70_000L,
            5_000_000_000L,
            Long.MAX_VALUE,
            1.0,
            1.5,
            Double.NaN,
            new BigDecimal("2.50"),
            new BigDecimal("2.505"),
            new BigDecimal("123456789012345678901234567890"),
            "one",
            "2",
            "2.5",
            "much too long",
            "",
            null,
            true
        };
        for (int i = 0; i < 600; i++) {
            compare(queries[random.nextInt(queries.length)], values[random.nextInt(values.length)]);
        }
        compare("SELECT * FROM t");
    }
}
