package org.tarndb.planner.session;

import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tarndb.planner.session.ScheduledDatabase.Connection;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.testkit.Call;

class MigrationLockErrorTest {
    @ParameterizedTest
    @CsvSource({"SELECT 1, CREATE VIEW v AS TABLE t, dependents of table", "TABLE t, DELETE FROM t, table"})
    void timeoutNamesTableAndOneTransaction(String query, String sql, String locked) {
        try (ScheduledDatabase database = new ScheduledDatabase()) {
            Connection migration = database.connect();
            migration.run("CREATE TABLE t AS SELECT 1 AS n");
            migration.run("SET online_ddl = prefer");
            migration.run("BEGIN");
            migration.run("ALTER TABLE t ADD x int");
            migration.run(query);
            Call<String> waiting = database.connect().startBlocked(sql);
            database.advanceSeconds(60);
            String message = ScheduledDatabase.failure(ErrorCode.LOCK_TIMEOUT, waiting);
            assertTrue(message.matches("(?s).* on " + locked + " \"t\", blocked by transaction [^,]*"), message);
        }
    }
}
