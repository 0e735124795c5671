package org.tarndb.benchmarks;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Threads;
import org.openjdk.jmh.annotations.Warmup;

/**
 * A benchmark of lock contention: eight threads increment one in-memory row at READ COMMITTED. The run fails if an
 * update is lost.
 */
@BenchmarkMode(Mode.Throughput)
@OutputTimeUnit(TimeUnit.MILLISECONDS)
@Warmup(iterations = 5, time = 1)
@Measurement(iterations = 8, time = 1)
@Threads(8)
@Fork(
        value = 2,
        jvmArgsAppend = {"-Xms2g", "-Xmx2g"})
public class HotRowBenchmark {
    /** The database that contains the counter row. */
    @State(Scope.Benchmark)
    public static class Counter {
        private static final AtomicLong DATABASE_COUNTER = new AtomicLong();

        @Param({"tarn", "h2"})
        public String engine = "tarn";

        private final AtomicLong incrementCount = new AtomicLong();
        private Connection keepAlive;
        private String url = "";

        @Setup(Level.Trial)
        public void open() throws SQLException {
            String name = "hot" + DATABASE_COUNTER.incrementAndGet();
            url = engine.equals("tarn")
                    ? "jdbc:tarn:mem:" + name
                    : "jdbc:h2:mem:" + name + ";DB_CLOSE_DELAY=-1;LOCK_TIMEOUT=60000";
            keepAlive = DriverManager.getConnection(url);
            try (Statement statement = keepAlive.createStatement()) {
                statement.execute("CREATE TABLE hot (id BIGINT PRIMARY KEY, n BIGINT NOT NULL)");
                statement.execute("INSERT INTO hot VALUES (1, 0)");
            }
        }

        @TearDown(Level.Trial)
        public void check() throws SQLException {
            try (Statement statement = keepAlive.createStatement()) {
                try (ResultSet rows = statement.executeQuery("SELECT n FROM hot WHERE id = 1")) {
                    rows.next();
                    if (rows.getLong(1) != incrementCount.get()) {
                        throw new IllegalStateException(
                                "counter is " + rows.getLong(1) + ", expected " + incrementCount);
                    }
                }
                statement.execute("SHUTDOWN");
            }
            keepAlive.close();
        }
    }

    /** One thread's statement and its number of successful increments. */
    @State(Scope.Thread)
    public static class Session {
        private Connection connection;
        private PreparedStatement increment;
        private long count;

        @Setup(Level.Trial)
        public void open(Counter counter) throws SQLException {
            connection = DriverManager.getConnection(counter.url);
            connection.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
            increment = connection.prepareStatement("UPDATE hot SET n = n + 1 WHERE id = 1");
        }

        @TearDown(Level.Iteration)
        public void report(Counter counter) {
            counter.incrementCount.addAndGet(count);
            count = 0;
        }

        @TearDown(Level.Trial)
        public void close() throws SQLException {
            connection.close();
        }
    }

    @Benchmark
    public void increment(Session session) throws SQLException {
        if (session.increment.executeUpdate() != 1) {
            throw new IllegalStateException("the row is missing");
        }
        session.count++;
    }
}
