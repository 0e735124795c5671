package org.tarndb.benchmarks.compare;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.SplittableRandom;

/** Short transactions in a new JVM, and small changes whose cost must not depend on the data beside them. */
record ShortWrites(Trial trial, Connection connection) {
    private static final int FIRST_TRANSFERS = 1_000;
    private static final int VALUE_BYTES = 10 << 20;
    private static final int SERIES_LENGTH = 20;

    void run() throws SQLException {
        transfers();
        counter();
        checkpoints();
    }

    /** Runs without a warm-up, so the times include the work of the JIT compiler. */
    private void transfers() throws SQLException {
        int accounts = trial.rows / 20;
        loadAccounts(accounts);
        SplittableRandom random = new SplittableRandom(1);
        try (PreparedStatement read = connection.prepareStatement("SELECT balance, name FROM account WHERE id = ?");
                PreparedStatement update =
                        connection.prepareStatement("UPDATE account SET balance = balance + ? WHERE id = ?");
                PreparedStatement insert =
                        connection.prepareStatement("INSERT INTO payment VALUES (?, ?, ?, 'a note on the payment')")) {
            long start = System.nanoTime();
            for (int i = 1; i <= trial.rows / 10 * 3; i++) {
                read.setLong(1, random.nextInt(accounts));
                try (ResultSet row = read.executeQuery()) {
                    Workloads.expectRows(1, row.next() && row.getObject(1) != null && row.getObject(2) != null ? 1 : 0);
                }
                for (int sign = -1; sign <= 1; sign += 2) {
                    update.setLong(1, sign * (1L + i % 7));
                    update.setLong(2, random.nextInt(accounts));
                    Workloads.expectRows(1, update.executeUpdate());
                }
                insert.setLong(1, i);
                insert.setLong(2, random.nextInt(accounts));
                insert.setLong(3, i);
                insert.executeUpdate();
                connection.commit();
                if (i == FIRST_TRANSFERS) {
                    trial.report(new Measurement("First 1,000 transfers", "ms", Trial.millisSince(start)).asCold());
                }
            }
            trial.report(new Measurement("All transfers", "ms", Trial.millisSince(start)).asCold());
        }
        connection.setAutoCommit(true);
    }

    private void loadAccounts(int accounts) throws SQLException {
        String key = "id " + trial.target.keyType() + " PRIMARY KEY";
        execute("CREATE TABLE account (" + key + ", branch int NOT NULL, balance bigint NOT NULL, name varchar(40))");
        execute("CREATE INDEX account_branch ON account (branch)");
        execute("CREATE TABLE payment (" + key + ", account bigint NOT NULL, amount bigint, note varchar(40))");
        execute("CREATE INDEX payment_account ON payment (account)");
        connection.setAutoCommit(false);
        try (PreparedStatement insert = connection.prepareStatement("INSERT INTO account VALUES (?, ?, 0, ?)")) {
            for (int id = 0; id < accounts; id++) {
                Loader.bind(insert, List.of(id, id % 5_000, "account " + id));
                insert.addBatch();
            }
            insert.executeBatch();
        }
        connection.commit();
    }

    private void counter() throws SQLException {
        execute("CREATE TABLE document (id " + trial.target.keyType() + " PRIMARY KEY, hits bigint, body bytea)");
        byte[] body = new byte[VALUE_BYTES];
        new SplittableRandom(1).nextBytes(body);
        try (PreparedStatement insert = connection.prepareStatement("INSERT INTO document VALUES (1, 0, ?)")) {
            insert.setBytes(1, body);
            insert.executeUpdate();
        }
        checkpoint();
        try (PreparedStatement update =
                connection.prepareStatement("UPDATE document SET hits = hits + 1 WHERE id = 1")) {
            measure("Update a counter beside a 10 MB value", update::executeUpdate);
        }
    }

    private void checkpoints() throws SQLException {
        int tables = trial.rows / 500;
        connection.setAutoCommit(false);
        for (int i = 0; i < tables; i++) {
            execute("CREATE TABLE t" + i + " (id " + trial.target.keyType()
                    + " PRIMARY KEY, n bigint, note varchar(40))");
            execute("CREATE INDEX t" + i + "_n ON t" + i + " (n)");
            execute("INSERT INTO t" + i + " VALUES (1, 1, 'a'), (2, 2, 'b'), (3, 3, 'c')");
            if (i % 100 == 0) {
                connection.commit();
            }
        }
        connection.setAutoCommit(true);
        checkpoint();
        measure("Change one of many tables, and checkpoint", () -> {
            execute("UPDATE t0 SET n = n + 1 WHERE id = 1");
            checkpoint();
        });
    }

    private void checkpoint() throws SQLException {
        execute(
                switch (trial.engine) {
                    case SQLITE -> "PRAGMA wal_checkpoint(TRUNCATE)";
                    case H2 -> "CHECKPOINT SYNC";
                    default -> "CHECKPOINT";
                });
    }

    /** Repeats a task in series for twice the trial's duration, and reports the mean time of the fastest series. */
    private void measure(String workload, Trial.Task task) throws SQLException {
        double bestMillis = Double.MAX_VALUE;
        long start = System.nanoTime();
        do {
            long seriesStart = System.nanoTime();
            for (int i = 0; i < SERIES_LENGTH; i++) {
                task.run();
            }
            bestMillis = Math.min(bestMillis, Trial.millisSince(seriesStart));
        } while (Trial.millisSince(start) < 2 * trial.millis);
        trial.report(new Measurement(workload, "microseconds", 1000 * bestMillis / SERIES_LENGTH));
    }

    private void execute(String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }
}
