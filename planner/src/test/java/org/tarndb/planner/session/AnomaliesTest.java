package org.tarndb.planner.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.testkit.Call;

/**
 * Tests which anomalies each isolation level allows. The schedules come from M. Kleppmann's Hermitage
 * (github.com/ept/hermitage) and the anomaly names from A. Adya, "Weak Consistency" (MIT, 1999). The expectations for
 * snapshot isolation follow H. Berenson et al., "A Critique of ANSI SQL Isolation Levels" (SIGMOD 1995).
 */
class AnomaliesTest {
    /** The standard isolation levels, weakest first. */
    enum Level {
        READ_UNCOMMITTED,
        READ_COMMITTED,
        REPEATABLE_READ,
        SERIALIZABLE;

        String sql() {
            return name().replace('_', ' ');
        }
    }

    /** An anomaly and the weakest level that prevents it. */
    enum Anomaly {
        G0(Level.READ_UNCOMMITTED),
        G1A(Level.READ_UNCOMMITTED),
        G1B(Level.READ_UNCOMMITTED),
        G1C(Level.READ_UNCOMMITTED),
        OTV(Level.READ_UNCOMMITTED),
        PMP(Level.REPEATABLE_READ),
        PMP_WRITE(Level.REPEATABLE_READ),
        P4(Level.REPEATABLE_READ),
        G_SINGLE(Level.REPEATABLE_READ),
        G_SINGLE_PREDICATE(Level.REPEATABLE_READ),
        G_SINGLE_WRITE(Level.REPEATABLE_READ),
        G2_ITEM(Level.SERIALIZABLE),
        G2(Level.SERIALIZABLE),
        G2_READ_ONLY(Level.SERIALIZABLE);

        final Level preventedFrom;

        Anomaly(Level preventedFrom) {
            this.preventedFrom = preventedFrom;
        }
    }

    private final ScheduledDatabase db = new ScheduledDatabase();
    private final ScheduledDatabase.Connection t1 = db.connect();
    private final ScheduledDatabase.Connection t2 = db.connect();
    private final ScheduledDatabase.Connection t3 = db.connect();
    private boolean failed;

    @BeforeEach
    void create() {
        t1.run("CREATE TABLE test (id INT PRIMARY KEY, value INT)");
        t1.run("INSERT INTO test VALUES (1, 10), (2, 20)");
    }

    @AfterEach
    void close() {
        db.close();
    }

    private void begin(Level level, ScheduledDatabase.Connection... connections) {
        for (ScheduledDatabase.Connection connection : connections) {
            connection.run("BEGIN ISOLATION LEVEL " + level.sql());
        }
    }

    /** Runs a statement that is allowed to fail with a serialization failure. */
    private String attempt(ScheduledDatabase.Connection connection, String sql) {
        return outcome(connection.start(sql));
    }

    private String outcome(Call<String> call) {
        assertTrue(call.isDone(), "statement is blocked");
        if (call.isFailed()) {
            assertEquals("40001", call.failure(TarnException.class).code().sqlState());
            failed = true;
            return "failed";
        }
        return call.result();
    }

    private static String value(int id) {
        return "SELECT value FROM test WHERE id = " + id;
    }

    private static String set(int id, int value) {
        return "UPDATE test SET value = " + value + " WHERE id = " + id;
    }

    private static void check(Anomaly anomaly, Level level, boolean happened) {
        assertEquals(level.compareTo(anomaly.preventedFrom) < 0, happened, () -> anomaly + " at " + level);
    }

    @ParameterizedTest
    @EnumSource
    void dirtyWrite(Level level) {
        begin(level, t1, t2);
        t1.run(set(1, 11));
        Call<String> second = t2.startBlocked(set(1, 12));
        t1.run(set(2, 21));
        t1.run("COMMIT");
        db.scheduler.runUntilIdle();
        outcome(second);
        if (!failed) {
            t2.run(set(2, 22));
            t2.run("COMMIT");
        }
        String rows = t3.run("SELECT * FROM test");
        check(Anomaly.G0, level, !rows.equals("[[1, 11], [2, 21]]") && !rows.equals("[[1, 12], [2, 22]]"));
    }

    @ParameterizedTest
    @EnumSource
    void abortedRead(Level level) {
        begin(level, t1, t2);
        t1.run(set(1, 101));
        String before = t2.run(value(1));
        t1.run("ROLLBACK");
        String after = t2.run(value(1));
        t2.run("COMMIT");
        check(Anomaly.G1A, level, before.contains("101") || after.contains("101"));
    }

    @ParameterizedTest
    @EnumSource
    void intermediateRead(Level level) {
        begin(level, t1, t2);
        t1.run(set(1, 101));
        String before = t2.run(value(1));
        t1.run(set(1, 11));
        t1.run("COMMIT");
        String after = t2.run(value(1));
        t2.run("COMMIT");
        check(Anomaly.G1B, level, before.contains("101") || after.contains("101"));
    }

    @ParameterizedTest
    @EnumSource
    void circularInformationFlow(Level level) {
        begin(level, t1, t2);
        t1.run(set(1, 11));
        t2.run(set(2, 22));
        String first = t1.run(value(2));
        String second = t2.run(value(1));
        attempt(t1, "COMMIT");
        attempt(t2, "COMMIT");
        assertEquals(level == Level.SERIALIZABLE, failed, "each transaction changed a row that the other read");
        check(Anomaly.G1C, level, first.contains("22") && second.contains("11"));
    }

    @ParameterizedTest
    @EnumSource
    void observedTransactionVanishes(Level level) {
        begin(level, t1, t2, t3);
        t1.run(set(1, 11));
        t1.run(set(2, 19));
        Call<String> second = t2.startBlocked(set(1, 12));
        t1.run("COMMIT");
        db.scheduler.runUntilIdle();
        outcome(second);
        assertEquals("[[11]]", t3.run(value(1)));
        if (!failed) {
            t2.run(set(2, 18));
        }
        assertEquals("[[19]]", t3.run(value(2)));
        if (!failed) {
            t2.run("COMMIT");
        }
        String row2 = t3.run(value(2));
        String row1 = t3.run(value(1));
        check(Anomaly.OTV, level, row2.equals("[[18]]") && row1.equals("[[11]]"));
    }

    @ParameterizedTest
    @EnumSource
    void phantomRead(Level level) {
        begin(level, t1, t2);
        assertEquals("[]", t1.run("SELECT * FROM test WHERE value = 30"));
        t2.run("INSERT INTO test VALUES (3, 30)");
        t2.run("COMMIT");
        String rows = t1.run("SELECT * FROM test WHERE MOD(value, 3) = 0");
        attempt(t1, "COMMIT");
        assertFalse(failed, "a read-only transaction must not fail");
        check(Anomaly.PMP, level, rows.equals("[[3, 30]]"));
    }

    @ParameterizedTest
    @EnumSource
    void phantomInWritePredicate(Level level) {
        begin(level, t1, t2);
        t1.run("UPDATE test SET value = value + 10");
        assertEquals("[[2]]", t2.run("SELECT id FROM test WHERE value = 20"));
        Call<String> delete = t2.startBlocked("DELETE FROM test WHERE value = 20");
        t1.run("COMMIT");
        db.scheduler.runUntilIdle();
        outcome(delete);
        if (!failed) {
            attempt(t2, "COMMIT");
        }
        String rows = t3.run("SELECT * FROM test");
        check(Anomaly.PMP_WRITE, level, !failed && rows.equals("[[1, 20], [2, 30]]"));
    }

    @ParameterizedTest
    @EnumSource
    void lostUpdate(Level level) {
        begin(level, t1, t2);
        t1.run(value(1));
        t2.run(value(1));
        t1.run(set(1, 11));
        Call<String> second = t2.startBlocked(set(1, 12));
        t1.run("COMMIT");
        db.scheduler.runUntilIdle();
        outcome(second);
        if (!failed) {
            attempt(t2, "COMMIT");
        }
        check(Anomaly.P4, level, t3.run(value(1)).equals("[[12]]"));
    }

    /** Even READ COMMITTED must not lose an update that computes the new value from the row itself. */
    @ParameterizedTest
    @EnumSource(names = {"READ_UNCOMMITTED", "READ_COMMITTED"})
    void neverLosesAtomicIncrement(Level level) {
        begin(level, t1, t2);
        t1.run("UPDATE test SET value = value + 1 WHERE id = 1");
        Call<String> second = t2.startBlocked("UPDATE test SET value = value + 1 WHERE id = 1");
        t1.run("COMMIT");
        db.scheduler.runUntilIdle();
        assertEquals("1", second.result());
        t2.run("COMMIT");
        assertEquals("[[12]]", t3.run(value(1)));
    }

    @ParameterizedTest
    @EnumSource
    void readSkew(Level level) {
        begin(level, t1, t2);
        assertEquals("[[10]]", t1.run(value(1)));
        t2.run(set(1, 12));
        t2.run(set(2, 18));
        t2.run("COMMIT");
        String second = t1.run(value(2));
        attempt(t1, "COMMIT");
        assertFalse(failed, "a read-only transaction must not fail");
        check(Anomaly.G_SINGLE, level, second.equals("[[18]]"));
    }

    @ParameterizedTest
    @EnumSource
    void readSkewWithPredicates(Level level) {
        begin(level, t1, t2);
        assertEquals("[[1, 10], [2, 20]]", t1.run("SELECT * FROM test WHERE MOD(value, 5) = 0"));
        t2.run("UPDATE test SET value = 12 WHERE value = 10");
        t2.run("COMMIT");
        String second = t1.run("SELECT * FROM test WHERE MOD(value, 3) = 0");
        check(Anomaly.G_SINGLE_PREDICATE, level, second.equals("[[1, 12]]"));
    }

    @ParameterizedTest
    @EnumSource
    void readSkewWithWritePredicate(Level level) {
        begin(level, t1, t2);
        assertEquals("[[10]]", t1.run(value(1)));
        t2.run(set(1, 12));
        t2.run(set(2, 18));
        t2.run("COMMIT");
        String deleted = attempt(t1, "DELETE FROM test WHERE value = 20");
        if (!failed) {
            attempt(t1, "COMMIT");
        }
        check(Anomaly.G_SINGLE_WRITE, level, deleted.equals("0"));
    }

    @ParameterizedTest
    @EnumSource
    void writeSkew(Level level) {
        begin(level, t1, t2);
        t1.run("SELECT * FROM test WHERE id IN (1, 2)");
        t2.run("SELECT * FROM test WHERE id IN (1, 2)");
        t1.run(set(1, 11));
        t2.run(set(2, 21));
        attempt(t1, "COMMIT");
        attempt(t2, "COMMIT");
        check(Anomaly.G2_ITEM, level, t3.run("SELECT * FROM test").equals("[[1, 11], [2, 21]]"));
    }

    @ParameterizedTest
    @EnumSource
    void writeSkewWithPredicates(Level level) {
        begin(level, t1, t2);
        assertEquals("[]", t1.run("SELECT * FROM test WHERE MOD(value, 3) = 0"));
        assertEquals("[]", t2.run("SELECT * FROM test WHERE MOD(value, 3) = 0"));
        t1.run("INSERT INTO test VALUES (3, 30)");
        t2.run("INSERT INTO test VALUES (4, 42)");
        attempt(t1, "COMMIT");
        attempt(t2, "COMMIT");
        check(Anomaly.G2, level, t3.run("SELECT COUNT(*) FROM test").equals("[[4]]"));
    }

    @ParameterizedTest
    @EnumSource
    void readOnlyTransactionAnomaly(Level level) {
        begin(level, t1, t2);
        assertEquals("[[1, 10], [2, 20]]", t1.run("SELECT * FROM test"));
        t2.run("UPDATE test SET value = value + 5 WHERE id = 2");
        t2.run("COMMIT");
        begin(level, t3);
        assertEquals("[[1, 10], [2, 25]]", t3.run("SELECT * FROM test"));
        attempt(t3, "COMMIT");
        assertFalse(failed, "a read-only transaction must not fail");
        attempt(t1, set(1, 0));
        if (!failed) {
            attempt(t1, "COMMIT");
        }
        check(Anomaly.G2_READ_ONLY, level, t3.run("SELECT * FROM test").equals("[[1, 0], [2, 25]]"));
    }
}
