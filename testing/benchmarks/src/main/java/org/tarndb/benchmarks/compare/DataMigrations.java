package org.tarndb.benchmarks.compare;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ExecutionException;

/** Migrations that move data, each in one transaction, while two writers change the columns that they read. */
record DataMigrations(Trial trial, Connection connection) {
    private static final int WRITES_PER_SECOND = 1_000;
    private static final int BATCH_ROWS = 100_000;
    private static final int CUT_OVERS = 51;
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

    /** Measures what a restore point costs, and compares backfills with their undos. Only for Tarn. */
    void runUndos() throws SQLException, InterruptedException, ExecutionException {
        load();
        execute("SET online_ddl = require; SET online_dml = on");
        measureCutOvers();
        measureUndo(
                "New column",
                "SELECT count(*) FROM pg_attribute WHERE attrelid = 'users'::regclass AND NOT attisdropped",
                "ALTER TABLE users ADD slug text",
                "UPDATE users SET slug = lower(email)");
        measureUndo("Overwritten column", "SELECT sum(length(bio)) FROM users", "UPDATE users SET bio = lower(email)");
    }

    /** Drops a column with and without a restore point in turn, and reports the median time of the commit. */
    private void measureCutOvers() throws SQLException, InterruptedException, ExecutionException {
        double[][] millis = new double[2][CUT_OVERS];
        writers(List.of(WRITE_USER)).measure((long) trial.millis, () -> {
            for (int turn = 0; turn < 2 * CUT_OVERS; turn++) {
                execute("SET DATABASE RESTORE_POINT_RETENTION " + (turn % 2 == 0 ? "'0'" : "'1 day'"));
                execute("ALTER TABLE users ADD spare int");
                execute("BEGIN; ALTER TABLE users DROP spare");
                long startNanos = System.nanoTime();
                execute("COMMIT");
                millis[turn % 2][turn / 2] = Trial.millisSince(startNanos);
            }
        });
        Arrays.stream(millis).forEach(Arrays::sort);
        trial.report(new Measurement("Cut-over without a restore point", "ms", millis[0][CUT_OVERS / 2]));
        trial.report(new Measurement("Cut-over with a restore point", "ms", millis[1][CUT_OVERS / 2]));
    }

    /** @param check a query whose result the migration changes, and the writers do not */
    private void measureUndo(String name, String check, String... statements)
            throws SQLException, InterruptedException, ExecutionException {
        String before = value(check);
        FixedRateWriters.Result backfill = underWrites(List.of(WRITE_USER), () -> commit(statements));
        FixedRateWriters.Result undo = underWrites(List.of(WRITE_USER), () -> execute(value("SELECT tarn_undo()")));
        if (!value(check).equals(before)) {
            throw new IllegalStateException("the undo has not restored the result of " + check);
        }
        trial.report(new Measurement(name + ", backfill", "ms", backfill.seconds() * 1000));
        trial.report(new Measurement(name + ", undo", "ms", undo.seconds() * 1000));
        trial.report(new Measurement(name + ", undo relative to backfill", "ratio", undo.seconds() / backfill.seconds()));
        reportWriters(name + ", undo", undo);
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
        FixedRateWriters.Result result = underWrites(writes, () -> commit(statements));
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(check)) {
            trial.report(new Measurement(name, "ms", result.seconds() * 1000, false, Measurement.digest(rows)));
        }
        reportWriters(name, result);
    }

    private void reportWriters(String name, FixedRateWriters.Result result) {
        trial.report(new Measurement(name + ", writers", "writes/s", result.percent() / 100 * WRITES_PER_SECOND));
        trial.report(new Measurement(name + ", slowest write", "ms", result.longestMillis()));
    }

    private FixedRateWriters.Result underWrites(List<String> writes, FixedRateWriters.Task task)
            throws SQLException, InterruptedException, ExecutionException {
        execute("VACUUM ANALYZE");
        execute("CHECKPOINT");
        return writers(writes).measure((long) trial.millis, task);
    }

    private FixedRateWriters writers(List<String> writes) {
        return new FixedRateWriters(trial.target, WRITES_PER_SECOND, writes, (update, random) -> {
            update.setInt(1, random.nextInt(trial.rows));
            update.setInt(2, random.nextInt(trial.rows));
            if (update.executeUpdate() != 1) {
                throw new IllegalStateException("a write found no row");
            }
        });
    }

    private void commit(String... statements) throws SQLException {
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
    }

    private String value(String query) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(query)) {
            rows.next();
            return rows.getString(1);
        }
    }

    private void execute(String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }
}
