package org.tarndb.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Runs a random migration, later writes, and its undo with a write just before the commit. The undo may refuse if
 * there are such writes, but must otherwise keep an invariant. {@code -Dschedules} and {@code -Dseed} select the schedules.
 */
abstract class UndoSchedules {
    private final List<String> log = new ArrayList<>();
    private Connection session;
    private Connection writer;
    private int lastValue;
    private boolean hasWritten;
    Random random;

    abstract void createTables() throws SQLException;

    /** Returns statements for a migration. They may be invalid. */
    abstract String change();

    /** Returns a later write. It may be invalid. */
    abstract String write();

    /** Is called after the migration, and after each write that has succeeded. */
    void observe(boolean isWritten) throws SQLException {}

    /** Returns what violates the invariant after an undo. */
    abstract List<String> violations() throws SQLException;

    @Test
    void undoKeepsInvariantOrRefuses() throws SQLException {
        int schedules = Integer.getInteger("schedules", 80);
        int first = Integer.getInteger("seed", 0);
        int undone = 0;
        List<String> failures = new ArrayList<>();
        for (int seed = first; seed < first + schedules; seed++) {
            random = new Random(new Random(seed).nextLong());
            lastValue = 100;
            log.clear();
            String url = "jdbc:tarn:mem:" + getClass().getSimpleName() + seed;
            try (Connection migrating = DriverManager.getConnection(url);
                    Connection writing = DriverManager.getConnection(url)) {
                session = migrating;
                writer = writing;
                if (tryUndo()) {
                    undone++;
                    assertEquals(List.of(), violations());
                }
            } catch (SQLException | AssertionError e) {
                failures.add("\nseed " + seed + ": " + e.getMessage() + "\n" + String.join(";\n", log));
            }
        }
        assertTrue(
                failures.isEmpty(), failures.size() + " failures" + failures.subList(0, Math.min(8, failures.size())));
        assertTrue(undone > schedules / 4 && undone < schedules, undone + " undos have committed");
    }

    private boolean tryUndo() throws SQLException {
        createTables();
        while (!attempt(session, migration())) {
            run(session, "ROLLBACK");
        }
        hasWritten = false;
        observe(false);
        for (int i = random.nextInt(5); i > 0; i--) {
            tryWrite();
        }
        try {
            run(session, UndoFixture.query(session, "SELECT tarn_undo()").get(0).replace("\nCOMMIT;", ""));
            run(writer, "SET lock_timeout = 1"); // Some undos block.
            tryWrite();
            run(session, "COMMIT");
            return true;
        } catch (SQLException e) {
            if (!hasWritten || !String.valueOf(e.getSQLState()).matches("23...|55000")) {
                throw e;
            }
            return false;
        }
    }

    private String migration() {
        return Stream.generate(this::change)
                .limit(1 + random.nextInt(4))
                .collect(Collectors.joining(
                        "; ",
                        "BEGIN; SET LOCAL online_ddl = prefer; SET LOCAL online_dml = on; CREATE DOMAIN d int; ",
                        "; COMMIT"));
    }

    private void tryWrite() throws SQLException {
        if (attempt(writer, write())) {
            hasWritten = true;
            observe(true);
        }
    }

    /** Returns a number above 100 that no statement has used. */
    int newValue() {
        return ++lastValue;
    }

    String pick(List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    boolean attempt(String sql) throws SQLException {
        return attempt(writer, sql);
    }

    private boolean attempt(Connection connection, String sql) throws SQLException {
        try {
            run(connection, sql);
            log.add(sql);
            return true;
        } catch (SQLException e) {
            if (String.valueOf(e.getSQLState()).startsWith("XX")) {
                throw new SQLException(sql + ": " + e.getMessage(), e);
            }
            return false;
        }
    }

    private static void run(Connection connection, String sql) throws SQLException {
        UndoFixture.run(connection, sql);
    }

    List<String> query(String sql) throws SQLException {
        return UndoFixture.query(writer, sql);
    }
}
