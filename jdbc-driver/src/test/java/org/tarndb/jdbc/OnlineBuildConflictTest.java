package org.tarndb.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OnlineBuildConflictTest {
    @Test
    void rejectsOnlineBuildDuringUncommittedLabelRename(@TempDir Path directory) throws SQLException {
        try (Connection first = DriverManager.getConnection("jdbc:tarn:" + directory);
                Connection second = DriverManager.getConnection("jdbc:tarn:" + directory);
                Statement renamer = first.createStatement();
                Statement builder = second.createStatement()) {
            renamer.execute("CREATE TYPE e AS ENUM ('old')");
            renamer.execute("CREATE TABLE t (id int PRIMARY KEY, v e)");
            first.setAutoCommit(false);
            renamer.execute("ALTER TYPE e RENAME VALUE 'old' TO 'new'");

            SQLException error = assertThrows(
                    SQLException.class, () -> builder.execute("CREATE INDEX CONCURRENTLY i ON t (id) WHERE v = 'old'"));
            assertEquals("55006", error.getSQLState());
            first.commit();

            builder.execute("CREATE INDEX CONCURRENTLY i ON t (id) WHERE v = 'new'");
            builder.execute("REINDEX INDEX CONCURRENTLY i");
            assertEquals(1, builder.executeUpdate("INSERT INTO t VALUES (1, 'new')"));
        }
    }

    @Test
    void rejectsOnlineBuildDuringUncommittedDropColumn(@TempDir Path directory) throws SQLException {
        try (Connection first = DriverManager.getConnection("jdbc:tarn:" + directory);
                Connection second = DriverManager.getConnection("jdbc:tarn:" + directory);
                Statement dropper = first.createStatement();
                Statement builder = second.createStatement()) {
            dropper.execute("CREATE TABLE t (id int PRIMARY KEY, v int)");
            dropper.execute("BEGIN");
            dropper.execute("ALTER TABLE t DROP COLUMN v");

            SQLException error =
                    assertThrows(SQLException.class, () -> builder.execute("CREATE INDEX CONCURRENTLY i ON t (v)"));
            assertEquals("55006", error.getSQLState());
            dropper.execute("COMMIT");
            assertEquals(1, dropper.executeUpdate("INSERT INTO t VALUES (1)"));
        }
    }
}
