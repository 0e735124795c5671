package org.tarndb.benchmarks;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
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
import org.openjdk.jmh.annotations.Warmup;

/** A benchmark of lookups, inserts and DROP TABLE in an in-memory table of 200,000 rows, with and without partitions. */
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
@Warmup(iterations = 15, time = 1)
@Measurement(iterations = 10, time = 1)
@Fork(
        value = 1,
        jvmArgsAppend = {"-Xms2g", "-Xmx2g"})
@State(Scope.Benchmark)
public class PartitionBenchmark {
    private static final int ROWS = 200_000;
    private static final long GAP = 1L << 32;

    @Param({"0", "1000"})
    public int partitions;

    private final SplittableRandom random = new SplittableRandom(1);
    private Connection connection;
    private PreparedStatement select;
    private PreparedStatement insert;
    private long inserted;

    @Setup(Level.Trial)
    public void open() throws SQLException {
        connection = DriverManager.getConnection("jdbc:tarn:mem:partitions" + partitions);
        try (Statement statement = connection.createStatement()) {
            statement.execute("CREATE TABLE t (id bigint PRIMARY KEY, v int)"
                    + (partitions > 0 ? " PARTITION BY RANGE (id)" : ""));
            for (int i = 0; i < partitions; i++) {
                long width = ROWS / partitions * GAP;
                statement.execute("CREATE TABLE t" + i + " PARTITION OF t FOR VALUES FROM (" + i * width + ") TO ("
                        + (i + 1) * width + ")");
            }
            statement.execute("INSERT INTO t SELECT n * " + GAP + ", n FROM generate_series(0, " + (ROWS - 1) + ") n");
        }
        select = connection.prepareStatement("SELECT v FROM t WHERE id = ?");
        insert = connection.prepareStatement("INSERT INTO t VALUES (?, 0)");
    }

    @TearDown(Level.Trial)
    public void close() throws SQLException {
        connection.close();
    }

    @Benchmark
    public int lookUp() throws SQLException {
        select.setLong(1, random.nextInt(ROWS) * GAP);
        try (ResultSet row = select.executeQuery()) {
            return row.next() ? row.getInt(1) : -1;
        }
    }

    @Benchmark
    public int insert() throws SQLException {
        insert.setLong(1, random.nextInt(ROWS) * GAP + ++inserted);
        return insert.executeUpdate();
    }

    /** A further partition, which is created before each iteration. */
    @State(Scope.Benchmark)
    public static class Extra {
        @Param({"1000", "1000000"})
        public int rows;

        @Setup(Level.Iteration)
        public void create(PartitionBenchmark outer) throws SQLException {
            try (Statement statement = outer.connection.createStatement()) {
                statement.execute("CREATE TABLE extra "
                        + (outer.partitions > 0 ? "PARTITION OF t FOR VALUES FROM (MINVALUE) TO (0)" : "(LIKE t)"));
                statement.execute("INSERT INTO extra SELECT -n, n FROM generate_series(1, " + rows + ") n");
            }
        }
    }

    @Benchmark
    @BenchmarkMode(Mode.SingleShotTime)
    @Warmup(iterations = 10)
    @Measurement(iterations = 10)
    public boolean drop(Extra extra) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            return statement.execute("DROP TABLE extra");
        }
    }
}
