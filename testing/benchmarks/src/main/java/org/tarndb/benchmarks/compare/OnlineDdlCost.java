package org.tarndb.benchmarks.compare;

import java.lang.management.CompilationMXBean;
import java.lang.management.ManagementFactory;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Short transactions with and without {@code online_ddl=prefer}. The difference is smaller than that between two JVMs,
 * so two connections to one database take turns every few milliseconds.
 */
final class OnlineDdlCost {
    private static final double TURN_MILLIS = 5;
    private static final int MAX_PERIODS = 10;
    private static final int BATCH_ROWS = 100;

    private interface Work {
        void run(OnlineDdlCost client) throws SQLException;
    }

    private final Connection connection;
    private final int rows;
    private final SplittableRandom random;
    private final PreparedStatement select;
    private final PreparedStatement range;
    private final PreparedStatement update;
    private final PreparedStatement insert;
    private final PreparedStatement delete;

    private OnlineDdlCost(Connection connection, int rows, String setting) throws SQLException {
        this.connection = connection;
        this.rows = rows;
        // With the same keys, the second client would find its rows in the processor's cache.
        random = new SplittableRandom(setting.hashCode());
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

    static void run(Trial trial, Connection plain) throws SQLException {
        int rows = Math.max(1_000, trial.rows / 20);
        Items.load(trial.target, rows);
        try (Connection online = Engine.TARN_ONLINE_DDL
                .createTarget(trial.directory, Engine.Storage.MEMORY, 0)
                .connect()) {
            List<OnlineDdlCost> clients =
                    List.of(new OnlineDdlCost(online, rows, "prefer"), new OnlineDdlCost(plain, rows, "off"));
            measure(trial, clients, "Read, auto-commit", OnlineDdlCost::read);
            measure(trial, clients, "Update, auto-commit", OnlineDdlCost::update);
            online.setAutoCommit(false);
            plain.setAutoCommit(false);
            measure(trial, clients, "Read, insert, update and delete", OnlineDdlCost::useEachStatement);
            measure(trial, clients, "10 reads and 10 updates", OnlineDdlCost::readAndUpdateTenRows);
            measure(trial, clients, "Read 100 rows, and update", OnlineDdlCost::readRangeAndUpdate);
            measure(trial, clients, "Batch of 100 updates", OnlineDdlCost::updateBatch);
        }
    }

    /**
     * Reports the first period in which the JIT compiler is nearly idle. The time of the first client is that of the
     * second, multiplied by the median ratio of adjacent turns, so that changes of the machine's speed cancel out.
     */
    private static void measure(Trial trial, List<OnlineDdlCost> clients, String workload, Work work)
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
        trial.report(Engine.TARN_ONLINE_DDL, new Measurement(workload, "microseconds", plain * Trial.median(ratios)));
        trial.report(Engine.TARN, new Measurement(workload, "microseconds", plain));
    }

    /** Returns the mean time of the work in microseconds. */
    private double takeTurn(Work work) throws SQLException {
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
