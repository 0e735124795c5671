package org.tarndb.benchmarks;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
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
import org.tarndb.cli.support.TemporaryDirectory;
import org.tarndb.cli.workload.Orders;
import org.tarndb.cli.workload.Target;

/** A benchmark of publishing TPC-H orders to local files. The baseline is DuckDB's unsynced Parquet export. */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.SingleShotTime)
@OutputTimeUnit(TimeUnit.MILLISECONDS)
@Warmup(iterations = 3)
@Measurement(iterations = 5)
@Fork(
        value = 1,
        jvmArgsAppend = {"-Xms3g", "-Xmx3g"})
public class PublishBenchmark {
    /** The TPC-H scale factor. */
    @Param("1")
    public double scale;

    /** The manifest store, for example the JDBC URL of a running PostgreSQL server. */
    @Param("object_store")
    public String manifestStore = "";

    private Target target;
    private TemporaryDirectory directory;
    private Connection keepAlive;
    private Connection duckDb;
    private Path existingLocation;
    private int iteration;

    @Setup
    public void load() throws SQLException, IOException {
        directory = TemporaryDirectory.create();
        existingLocation = directory.path().resolve("existing");
        target = Target.tarn("jdbc:tarn:mem:publish;allowed_locations=*;manifest_store.bench=" + manifestStore);
        keepAlive = target.connect();
        new Orders(scale).load(target);
        publishTo(existingLocation);
        duckDb = DriverManager.getConnection("jdbc:duckdb:");
        executeInDuckDb("CREATE TABLE orders AS FROM '" + existingLocation + "/data/*.parquet'");
        executeInDuckDb("SET threads = 1");
    }

    @Setup(Level.Iteration)
    public void updateOnePercent() throws SQLException {
        target.execute("UPDATE " + target.table() + " SET o_totalprice = o_totalprice + 1 WHERE MOD(o_orderkey, 100) = "
                + iteration++ % 100);
    }

    @Benchmark
    public void full() throws SQLException {
        publishTo(directory.path().resolve("full-" + iteration));
    }

    @Benchmark
    public void incremental() throws SQLException {
        publishTo(existingLocation);
    }

    @Benchmark
    public void duckDbCopy() throws SQLException {
        executeInDuckDb("COPY orders TO '" + directory.path().resolve("copy-" + iteration)
                + "' (FORMAT parquet, COMPRESSION zstd)");
    }

    private void publishTo(Path location) throws SQLException {
        target.execute("PUBLISH TABLE " + target.table() + " TO '" + location + "' WITH (manifest_store = 'bench')");
    }

    private void executeInDuckDb(String sql) throws SQLException {
        try (Statement statement = duckDb.createStatement()) {
            statement.execute(sql);
        }
    }

    @TearDown
    public void close() throws SQLException, IOException {
        duckDb.close();
        keepAlive.close();
        directory.close();
    }
}
