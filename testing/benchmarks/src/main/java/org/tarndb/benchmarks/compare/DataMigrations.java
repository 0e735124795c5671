package org.tarndb.benchmarks.compare;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.ExecutionException;

/** Migrations that move data, each in one transaction, while two writers change the columns that they read. */
record DataMigrations(Trial trial, Connection connection) {
    private static final int WRITES_PER_SECOND = 1_000;
    private static final int BATCH_ROWS = 100_000;
    private static final String WRITE_USER = "UPDATE users SET email = 'User' || ? || '@example.com' WHERE id = ?";
    private static final String WRITE_ORDER = "UPDATE orders SET user_id = ? WHERE id = ?";

    void run() throws SQLException, InterruptedException, ExecutionException {
        load();
        if (trial.engine == Engine.TARN) {
            execute("SET online_ddl = require; SET online_dml = on");
        }
        measure(
                "Local backfill",
                List.of(WRITE_USER),
                "SELECT count(slug) FROM users",
                "ALTER TABLE users ADD slug text",
                "UPDATE users SET slug = lower(email)",
                "ALTER TABLE users ALTER slug SET NOT NULL");
        measure(
                "Joined backfill",
                List.of(WRITE_USER, WRITE_ORDER),
                "SELECT count(email) FROM orders",
                "ALTER TABLE orders ADD email text",
                "UPDATE orders o SET email = u.email FROM users u WHERE u.id = o.user_id");
        // Without the lock, a blocking copy would lose the concurrent writes.
        String lock = trial.engine == Engine.TARN ? "" : "LOCK TABLE orders IN EXCLUSIVE MODE; ";
        measure(
                "Table copy",
                List.of(WRITE_ORDER),
                "SELECT count(*), sum(total) FROM orders",
                lock + "CREATE TABLE orders_new (id int PRIMARY KEY, user_id int, total bigint)",
                "INSERT INTO orders_new SELECT id, user_id, total FROM orders",
                "DROP TABLE orders",
                "ALTER TABLE orders_new RENAME TO orders");
    }

    private void load() throws SQLException {
        execute("CREATE TABLE users (id int PRIMARY KEY, email text, bio text, age int)");
        execute("CREATE TABLE orders (id int PRIMARY KEY, user_id int, total int)");
        for (int first = 0; first < trial.rows; first += BATCH_ROWS) {
            String series =
                    " FROM generate_series(" + first + ", " + (Math.min(first + BATCH_ROWS, trial.rows) - 1) + ") i";
            execute("INSERT INTO users SELECT i, 'User' || i || '@example.com', 'bio of user ' || i, i % 90" + series);
            execute("INSERT INTO orders SELECT i, i::bigint * 7919 % " + trial.rows + ", i % 1000" + series);
        }
        execute("CREATE INDEX ON orders (user_id)" + (trial.target.online() ? " ONLINE" : ""));
    }

    /** @param check a query whose result does not depend on the writers, and must agree between the databases */
    private void measure(String name, List<String> writes, String check, String... statements)
            throws SQLException, InterruptedException, ExecutionException {
        execute("VACUUM ANALYZE");
        execute("CHECKPOINT");
        FixedRateWriters writers = new FixedRateWriters(trial.target, WRITES_PER_SECOND, writes, (update, random) -> {
            update.setInt(1, random.nextInt(trial.rows));
            update.setInt(2, random.nextInt(trial.rows));
            if (update.executeUpdate() != 1) {
                throw new IllegalStateException("a write found no row");
            }
        });
        FixedRateWriters.Result result = writers.measure((long) trial.millis, () -> {
            execute("BEGIN");
            try {
                for (String sql : statements) {
                    execute(sql);
                }
            } catch (SQLException e) {
                execute("ROLLBACK");
                throw e;
            }
            execute("COMMIT");
        });
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(check)) {
            trial.report(new Measurement(name, "ms", result.seconds() * 1000, false, Measurement.digest(rows)));
        }
        trial.report(new Measurement(name + ", writers", "writes/s", result.percent() / 100 * WRITES_PER_SECOND));
        trial.report(new Measurement(name + ", slowest write", "ms", result.longestMillis()));
    }

    private void execute(String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }
}
