package org.tarndb.benchmarks;

import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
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
import org.tarndb.cli.support.TemporaryDirectory;
import org.tarndb.cli.workload.OrderIndex;
import org.tarndb.cli.workload.Orders;
import org.tarndb.cli.workload.Target;

/** A benchmark of opening a database whose checkpoint contains TPC-H orders and a unique index. */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.SingleShotTime)
@OutputTimeUnit(TimeUnit.MILLISECONDS)
@Warmup(iterations = 2)
@Measurement(iterations = 5)
@Fork(
        value = 1,
        jvmArgsAppend = {"-Xms3g", "-Xmx3g"})
public class OpenBenchmark {
    /** The TPC-H scale factor. */
    @Param("1")
    public double scale;

    private TemporaryDirectory directory;
    private Target target;
    private @Nullable Connection connection;

    @Setup
    public void createDatabase() throws SQLException, IOException {
        directory = TemporaryDirectory.create();
        target = Target.tarn("jdbc:tarn:" + directory.path() + ";sync=off");
        new Orders(scale).load(target);
        target.execute(OrderIndex.UNIQUE.createSql(target));
        target.execute("CHECKPOINT");
        target.execute("SHUTDOWN");
    }

    @Benchmark
    public void open() throws SQLException {
        connection = target.connect();
    }

    @TearDown(Level.Iteration)
    public void shutDown() throws SQLException {
        target.execute("SHUTDOWN");
        Objects.requireNonNull(connection).close();
    }

    @TearDown
    public void deleteDatabase() throws IOException {
        directory.close();
    }
}
