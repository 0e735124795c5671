package org.tarndb.benchmarks;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/** A benchmark of opening and closing a fork, compared with an empty Tarn database and an empty H2 database. */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
@Warmup(iterations = 4, time = 1)
@Measurement(iterations = 5, time = 1)
@Fork(1)
public class ForkBenchmark {
    @Param("1000000")
    public int rows;

    @Setup
    public void createTemplate() throws SQLException {
        try (Connection connection = DriverManager.getConnection("jdbc:tarn:mem:template");
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE TABLE item (id bigserial PRIMARY KEY, name text UNIQUE)");
            for (int done = 0; done < rows; done += 10_000) {
                statement.execute("INSERT INTO item (name) SELECT 'item ' || generate_series(" + (done + 1) + ", "
                        + Math.min(rows, done + 10_000) + ")");
            }
        }
    }

    @Benchmark
    public void fork() throws SQLException {
        DriverManager.getConnection("jdbc:tarn:mem:;template=template").close();
    }

    @Benchmark
    public void empty() throws SQLException {
        DriverManager.getConnection("jdbc:tarn:mem:").close();
    }

    @Benchmark
    public void emptyH2() throws SQLException {
        DriverManager.getConnection("jdbc:h2:mem:").close();
    }
}
