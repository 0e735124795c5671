package org.tarndb.benchmarks.compare;

import java.io.IOException;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Random;

/**
 * The work of an application's test run: a migration that creates 60 tables, their fixtures, and 600 distinct
 * statements in the style of an ORM, each executed three times.
 */
final class TestRun {
    private static final int TABLES = 60;
    private static final int ROWS = 20;
    private static final int EXECUTIONS = 3;
    private static final int WARM_RUNS = 10;

    private final Random random = new Random(1);
    private final int[] parents = new int[TABLES];
    private int checksum;

    TestRun() {
        for (int table = 1; table < TABLES; table++) {
            parents[table] = random.nextInt(table);
        }
    }

    /** Reports the fastest of several runs in this JVM. */
    static void measureWarm(Trial trial) throws SQLException, IOException {
        double bestMillis = Double.MAX_VALUE;
        for (int i = 0; i < WARM_RUNS; i++) {
            Trial warm = trial.withNewDatabase("warm" + i);
            long start = System.nanoTime();
            try (Connection connection = warm.target.connect()) {
                new TestRun().run(connection);
                bestMillis = Math.min(bestMillis, Trial.millisSince(start));
            }
            trial.engine.shutDown(warm.target);
        }
        trial.report(new Measurement("Test run", "ms", bestMillis));
    }

    /** Runs the workload on an empty database, and returns a checksum of the results. */
    int run(Connection connection) throws SQLException {
        migrate(connection);
        connection.setAutoCommit(false);
        for (int table = 0; table < TABLES; table++) {
            insertFixtures(connection, table);
        }
        connection.commit();
        for (int table = 0; table < TABLES; table++) {
            for (String sql : statements(table)) {
                for (int i = 0; i < EXECUTIONS; i++) {
                    execute(connection, sql);
                }
            }
            connection.rollback();
        }
        return checksum;
    }

    private void migrate(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            for (int table = 0; table < TABLES; table++) {
                String name = "t" + table;
                String reference =
                        table == 0 ? "" : ", FOREIGN KEY (parent_id) REFERENCES t" + parents[table] + " (id)";
                statement.execute("CREATE TABLE " + name + " (id bigint PRIMARY KEY, parent_id bigint,"
                        + " name varchar(80) NOT NULL, state varchar(10) CHECK (state IN ('new', 'done')),"
                        + " amount numeric(12, 2), version int NOT NULL DEFAULT 0" + reference + ")");
                statement.execute("CREATE INDEX " + name + "_parent ON " + name + " (parent_id)");
                statement.execute("CREATE UNIQUE INDEX " + name + "_name ON " + name + " (name)");
                statement.execute("ALTER TABLE " + name + " ADD COLUMN note varchar(200)");
            }
        }
    }

    private static void insertFixtures(Connection connection, int table) throws SQLException {
        try (PreparedStatement insert = connection.prepareStatement(
                "insert into t" + table + " (id,parent_id,name,state,amount) values (?,?,?,?,?)")) {
            for (int id = 1; id <= ROWS; id++) {
                insert.setLong(1, id);
                insert.setLong(2, 1 + id % 7);
                insert.setString(3, "name " + id);
                insert.setString(4, id % 3 == 0 ? "done" : "new");
                insert.setBigDecimal(5, BigDecimal.valueOf(id * 150L, 2));
                insert.executeUpdate();
            }
        }
    }

    /** Returns statements whose parameters are all keys. */
    private List<String> statements(int table) {
        String own = "t" + table;
        String parent = "t" + parents[table];
        String grandparent = "t" + parents[parents[table]];
        String select = "select " + columns("a");
        String from = " from " + own + " a";
        return List.of(
                select + from + " where a.id=?",
                select + from + " where a.parent_id=? order by a.name",
                select + "," + columns("b") + from + " left join " + parent + " b on b.id=a.parent_id where a.id=?",
                select + "," + columns("b") + "," + columns("c") + from + " join " + parent + " b on b.id=a.parent_id"
                        + " left join " + grandparent + " c on c.id=b.parent_id"
                        + " where b.id=? and a.state='new' order by a.id limit 10",
                "select count(a.id)" + from + " where a.state='new' and a.id>?",
                "select b.id,b.name from " + parent + " b where exists(select 1" + from
                        + " where a.parent_id=b.id and a.id>?) order by 1",
                "select a.parent_id,count(*)" + from + " where a.id<>? group by a.parent_id order by 1",
                select + from + " where a.id in (?,?,?) order by a.id",
                "update " + own + " set note='seen',version=version+1 where id=? and version>=0",
                "delete from " + own + " where id=? and id>7");
    }

    private static String columns(String alias) {
        return "@.id,@.parent_id,@.name,@.state,@.amount,@.version,@.note".replace("@", alias);
    }

    private void execute(Connection connection, String sql) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            int number = 1;
            for (int at = sql.indexOf('?'); at >= 0; at = sql.indexOf('?', at + 1)) {
                statement.setLong(number++, 1 + random.nextInt(ROWS));
            }
            if (!statement.execute()) {
                checksum = checksum * 31 + statement.getUpdateCount();
                return;
            }
            try (ResultSet rows = statement.getResultSet()) {
                while (rows.next()) {
                    checksum = checksum * 31 + rows.getInt(1);
                }
            }
        }
    }
}
