package org.tarndb.benchmarks.compare;

import java.lang.management.CompilationMXBean;
import java.lang.management.ManagementFactory;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * Short transactions with and without a feature. The difference is smaller than that between two JVMs, so two
 * connections take turns every few milliseconds.
 */
final class FeatureCost {
    private static final double TURN_MILLIS = 5;
    private static final int MAX_PERIODS = 10;
    private static final int BATCH_ROWS = 100;

    private interface Work {
        void run(FeatureCost client) throws SQLException;
    }

    private final Engine engine;
    private final Connection connection;
    private final int rows;
    private final SplittableRandom random;
    private final PreparedStatement select;
    private final PreparedStatement range;
    private final PreparedStatement update;
    private final PreparedStatement insert;
    private final PreparedStatement delete;

    /** The statement that starts each turn, or null. */
    private @Nullable String beforeTurn;

    private FeatureCost(Engine engine, Connection connection, int rows) throws SQLException {
        String setting = engine == Engine.TARN_ONLINE_DDL ? "prefer" : "off";
        this.engine = engine;
        this.connection = connection;
        this.rows = rows;
        // With the same keys, the second client would find its rows in the processor's cache.
        random = new SplittableRandom(engine.ordinal());
        try (Statement statement = connection.createStatement();
                ResultSet shown = statement.executeQuery("SHOW online_ddl")) {
            if (!shown.next() || !shown.getString(1).equals(setting)) {
                throw new IllegalStateException("online_ddl is not " + setting);
            }
        }
        select = connection.prepareStatement(Items.SELECT);
        range = connection.prepareStatement("SELECT code, amount FROM item WHERE id >= ? ORDER BY id LIMIT 100");
        update = connection.prepareStatement(Items.UPDATE);
        insert = connection.prepareStatement(Items.INSERT);
        delete = connection.prepareStatement("DELETE FROM item WHERE id = ?");
    }

    /**
     * Creates and drops the extension between the turns of one connection, because two databases would differ more in
     * the layout of their memory.
     */
    static void ofStatStatements(Trial trial, Connection connection) throws SQLException {
        int rows = Math.max(1_000, trial.rows / 20);
        Items.load(trial.target, rows);
        ofStatStatements(trial, connection, rows, "");
        String database = trial.target.url().substring("jdbc:tarn:".length());
        try (Connection remote = DriverManager.getConnection("jdbc:postgresql://localhost/tarn?user=tarn"
                + "&socketFactory=org.tarndb.server.InProcessSocketFactory&socketFactoryArg="
                + URLEncoder.encode(database, StandardCharsets.UTF_8))) {
            ofStatStatements(trial, remote, rows, ", pgjdbc in process");
        }
    }

    private static void ofStatStatements(Trial trial, Connection connection, int rows, String route)
            throws SQLException {
        List<FeatureCost> clients = List.of(
                new FeatureCost(Engine.TARN_STAT_STATEMENTS, connection, rows),
                new FeatureCost(Engine.TARN, connection, rows));
        clients.get(0).beforeTurn = "CREATE EXTENSION IF NOT EXISTS pg_stat_statements";
        clients.get(1).beforeTurn = "DROP EXTENSION IF EXISTS pg_stat_statements";
        measure(trial, clients, "Read by key" + route, FeatureCost::read);
        measure(trial, clients, "Update by key" + route, FeatureCost::update);
    }

    static void ofOnlineDdl(Trial trial, Connection plain) throws SQLException {
        int rows = Math.max(1_000, trial.rows / 20);
        Items.load(trial.target, rows);
        try (Connection online = Engine.TARN_ONLINE_DDL
                .createTarget(trial.directory, Engine.Storage.MEMORY, 0)
                .connect()) {
            List<FeatureCost> clients = List.of(
                    new FeatureCost(Engine.TARN_ONLINE_DDL, online, rows), new FeatureCost(Engine.TARN, plain, rows));
            measure(trial, clients, "Read, auto-commit", FeatureCost::read);
            measure(trial, clients, "Update, auto-commit", FeatureCost::update);
            online.setAutoCommit(false);
            plain.setAutoCommit(false);
            measure(trial, clients, "Read, insert, update and delete", FeatureCost::useEachStatement);
            measure(trial, clients, "10 reads and 10 updates", FeatureCost::readAndUpdateTenRows);
            measure(trial, clients, "Read 100 rows, and update", FeatureCost::readRangeAndUpdate);
            measure(trial, clients, "Batch of 100 updates", FeatureCost::updateBatch);
        }
    }

    /**
     * Reports the first period in which the JIT compiler is nearly idle. The time of the first client is that of the
     * second, multiplied by the median ratio of adjacent turns, so that changes of the machine's speed cancel out.
     */
    private static void measure(Trial trial, List<FeatureCost> clients, String workload, Work work)
            throws SQLException {
        CompilationMXBean jit = ManagementFactory.getCompilationMXBean();
        List<Double> plainMicros = new ArrayList<>();
        List<Double> ratios = new ArrayList<>();
        boolean compiling = true;
        for (int period = 0; period < MAX_PERIODS && compiling; period++) {
            plainMicros.clear();
            ratios.clear();
            long compiled = jit.getTotalCompilationTime();
            long start = System.nanoTime();
            do {
                double[] micros = new double[2];
                int first = ratios.size() % 2;
                micros[first] = clients.get(first).takeTurn(work);
                micros[1 - first] = clients.get(1 - first).takeTurn(work);
                plainMicros.add(micros[1]);
                ratios.add(micros[0] / micros[1]);
            } while (Trial.millisSince(start) < trial.millis);
            compiling = jit.getTotalCompilationTime() - compiled > trial.millis / 20;
        }
        double plain = Trial.median(plainMicros);
        trial.report(clients.get(0).engine, new Measurement(workload, "microseconds", plain * Trial.median(ratios)));
        trial.report(Engine.TARN, new Measurement(workload, "microseconds", plain));
    }

    /** Returns the mean time of the work in microseconds. */
    private double takeTurn(Work work) throws SQLException {
        if (beforeTurn != null) {
            try (Statement statement = connection.createStatement()) {
                statement.execute(beforeTurn);
            }
            work.run(this); // Plans the statement again.
        }
        long start = System.nanoTime();
        int count = 0;
        do {
            work.run(this);
            count++;
        } while (Trial.millisSince(start) < TURN_MILLIS);
        return 1000 * Trial.millisSince(start) / count;
    }

    private void read() throws SQLException {
        select.setLong(1, random.nextInt(rows));
        Workloads.expectRows(1, Workloads.read(select));
    }

    private void update() throws SQLException {
        Workloads.expectRows(1, bindUpdate().executeUpdate());
    }

    private PreparedStatement bindUpdate() throws SQLException {
        update.setLong(1, random.nextInt(1_000_000_000));
        update.setLong(2, random.nextInt(rows));
        return update;
    }

    private void useEachStatement() throws SQLException {
        read();
        Items.bind(insert, rows).executeUpdate();
        update();
        delete.setLong(1, rows);
        Workloads.expectRows(1, delete.executeUpdate());
        connection.commit();
    }

    private void readAndUpdateTenRows() throws SQLException {
        for (int i = 0; i < 10; i++) {
            read();
            update();
        }
        connection.commit();
    }

    private void readRangeAndUpdate() throws SQLException {
        range.setLong(1, random.nextInt(rows - 100));
        Workloads.expectRows(100, Workloads.read(range));
        update();
        connection.commit();
    }

    private void updateBatch() throws SQLException {
        for (int i = 0; i < BATCH_ROWS; i++) {
            bindUpdate().addBatch();
        }
        Workloads.expectRows(BATCH_ROWS, update.executeBatch().length);
        connection.commit();
    }
}
