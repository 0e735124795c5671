package org.tarndb.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.tarndb.jdbc.Sql.assertState;
import static org.tarndb.jdbc.Sql.column;
import static org.tarndb.jdbc.Sql.run;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.planner.registry.DatabaseRegistry;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.journal.ControlledJournal;
import org.tarndb.txn.Database;
import org.tarndb.txn.job.JobOptions;

/** Tests {@code setval}, explicit locks and forks while the journal holds back a commit. */
@Timeout(60)
class UnconfirmedCommitsTest {
    private final ControlledJournal journal = new ControlledJournal();
    private final String name = UUID.randomUUID().toString();
    private final Connection first;
    private final Connection second;

    UnconfirmedCommitsTest() throws SQLException {
        DatabaseRegistry.registerInMemory(
                name,
                (address, options) ->
                        Database.withJournal(address, Env.system(), options, JobOptions.DEFAULT, journal));
        first = DriverManager.getConnection("jdbc:tarn:mem:" + name);
        second = DriverManager.getConnection("jdbc:tarn:mem:" + name);
        journal.setAutomatic(true);
        run(first, "CREATE TABLE t (id serial); INSERT INTO t DEFAULT VALUES");
        journal.setAutomatic(false);
    }

    @AfterEach
    void close() throws SQLException {
        journal.setAutomatic(true);
        run(first, "SHUTDOWN");
    }

    private FutureTask<Boolean> startUntilPending(Statement statement, String sql) throws SQLException {
        FutureTask<Boolean> task = new FutureTask<>(() -> statement.execute(sql));
        new Thread(task).start();
        Sql.await(() -> !journal.pendingCsns().isEmpty());
        return task;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void failedSetvalLeavesSequenceUnchanged(boolean canceled) throws SQLException {
        Statement statement = first.createStatement();
        FutureTask<Boolean> setval = startUntilPending(statement, "SELECT setval('t_id_seq', 1000)");
        if (canceled) {
            statement.cancel();
        } else {
            journal.reject(journal.pendingCsns().get(0));
        }
        assertThrows(ExecutionException.class, setval::get);
        journal.setAutomatic(true);
        assertEquals(List.of(2L), column(second, "SELECT nextval('t_id_seq')"));
    }

    @Test
    void locksAndForksRespectConfirmation() throws Exception {
        FutureTask<Boolean> commit =
                startUntilPending(first.createStatement(), "SELECT pg_advisory_xact_lock(1); DELETE FROM t");
        assertEquals(List.of(false), column(second, "SELECT pg_try_advisory_lock(1)"));
        assertState("55P03", () -> run(second, "SET lock_timeout = 1; LOCK t"));
        try (Connection fork = DriverManager.getConnection("jdbc:tarn:mem:;template=" + name)) {
            journal.setAutomatic(true);
            commit.get();
            assertEquals(List.of(1), column(fork, "TABLE t"));
        }
        assertEquals(List.of(true), column(second, "SELECT pg_try_advisory_lock(1)"));
    }
}
