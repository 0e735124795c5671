package org.tarndb.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.tarndb.jdbc.Sql.assertState;
import static org.tarndb.jdbc.Sql.column;
import static org.tarndb.jdbc.Sql.run;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that transactions keep their guarantees when they escalate their locks and spill their rows. */
class LockEscalationTest {
    private static final String URL =
            "jdbc:tarn:mem:escalation;keep_open=false;default_engine=lsm;memtable_size=256KB;memory_limit=1MB";

    private Connection a;
    private Connection b;

    @BeforeEach
    void open() throws SQLException {
        a = DriverManager.getConnection(URL);
        b = DriverManager.getConnection(URL);
        run(a, "CREATE TABLE t (id int PRIMARY KEY, v int) PARTITION BY RANGE (id)");
        run(a, "CREATE TABLE part PARTITION OF t DEFAULT");
        run(a, "INSERT INTO t SELECT i, i FROM generate_series(1, 2000) i");
    }

    @AfterEach
    void close() throws SQLException {
        a.close();
        b.close();
    }

    @Test
    void cursorRechecksRowAfterBulkUpdate() throws SQLException {
        run(b, "BEGIN; DECLARE c CURSOR FOR SELECT v FROM t WHERE id = 1999 FOR UPDATE");
        run(a, "UPDATE part SET v = -v");
        assertEquals(List.of(-1999), column(b, "FETCH c"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"SET lock_timeout = 1", "INSERT INTO t VALUES (0)"})
    void cursorNeverReturnsRowThatTookItsKey(String beforeFetch) throws SQLException {
        run(b, "BEGIN; DECLARE c CURSOR FOR SELECT v FROM t WHERE id = 1999 FOR UPDATE");
        run(a, "UPDATE part SET id = id + 1");
        run(b, beforeFetch);
        assertState("40001", () -> column(b, "FETCH c"));
    }

    @Test
    void manyLoadsShareThePool() throws SQLException {
        List<Connection> loaders = new ArrayList<>();
        try {
            for (int i = 0; i < 16; i++) {
                loaders.add(DriverManager.getConnection(URL));
                run(loaders.get(i), "CREATE TABLE t" + i + " (v text)");
                run(loaders.get(i), "BEGIN");
            }
            for (int step = 0; step < 16 * 100; step++) {
                run(loaders.get(step % 16), "INSERT INTO t" + step % 16 + " VALUES (repeat('x', 1000))");
            }
            run(loaders.get(0), "COMMIT");
            assertEquals(List.of(100L), column(a, "SELECT count(*) FROM t0"));
        } finally {
            for (Connection loader : loaders) {
                loader.close();
            }
        }
    }

    @Test
    void deletesRowByRowInBoundedMemory() throws SQLException {
        run(a, "INSERT INTO t SELECT generate_series(2001, 7000)");
        run(a, "DO 'BEGIN FOR i IN 1..7000 LOOP DELETE FROM part WHERE id = i; END LOOP; END'");
        assertEquals(List.of(), column(a, "TABLE t"));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 100})
    void deletedRangeHidesNoConflictFromNewConstraint(int deleted) throws SQLException {
        run(a, "CREATE TABLE e (id int PRIMARY KEY, r int4range)");
        run(a, "INSERT INTO e VALUES (-1, '[1,100)')");
        run(a, "INSERT INTO e SELECT -10 - i, '[10,20)' FROM generate_series(1, " + deleted + ") i");
        run(a, "BEGIN; DELETE FROM e WHERE id < -1; ALTER TABLE e ADD EXCLUDE USING gist (r WITH &&)");
        run(a, "INSERT INTO e SELECT generate_series(1, 2000)");
        assertState("23P01", () -> run(a, "INSERT INTO e VALUES (-3, '[50,60)'); COMMIT"));
    }
}
