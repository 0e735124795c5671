package org.tarndb.benchmarks.compare;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;

/** The statements of a migration. Each runs once and without a warm-up, as it would in an application. */
record LargeStatements(Trial trial, Connection connection) {
    private static final int BATCH_SIZE = 10_000;

    void run() throws SQLException {
        String online = trial.engine.isTarn() ? " ONLINE" : "";
        measure("Load", () -> Items.load(trial.target, trial.rows, BATCH_SIZE));
        measure("First index", "CREATE INDEX item_amount ON item (amount)" + online);
        measure("First unique index", "CREATE UNIQUE INDEX item_code ON item (code)" + online);
        trial.target.execute("DROP INDEX item_amount");
        trial.target.execute("DROP INDEX item_code");
        measure("Update every row", "UPDATE item SET category = category + 1");
        trial.target.execute("CREATE INDEX item_amount ON item (amount)");
        measure("Update an indexed column", "UPDATE item SET amount = amount + 1");
        trial.target.execute("DROP INDEX item_amount");
        measure("Copy a table", "CREATE TABLE item_copy AS SELECT * FROM item");
        measure("Delete half of the rows", "DELETE FROM item_copy WHERE category > 50");
        if (trial.engine != Engine.SQLITE) {
            measure("Change a type", "ALTER TABLE item ALTER amount TYPE numeric(14, 2)");
            measure("Change a type (online in Tarn)", "ALTER TABLE item ALTER amount TYPE numeric(15, 3)" + online);
        }
        if (trial.engine.isTarn()) {
            // The rate limit keeps the job running until the update has ended.
            trial.target.execute(
                    "ALTER TABLE item ALTER amount TYPE numeric(16, 4) ONLINE NOWAIT WITH (max_rows_per_second = 1000)");
            measure("Update every row during a job", "UPDATE item SET category = category + 1");
        }
    }

    private void measure(String workload, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            measure(workload, () -> statement.execute(sql));
        }
    }

    private void measure(String workload, Trial.Task task) throws SQLException {
        long start = System.nanoTime();
        task.run();
        trial.report(new Measurement(workload, "ms", Trial.millisSince(start)).asCold());
    }
}
