package org.tarndb.benchmarks;

import java.io.IOException;
import java.io.Writer;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.LocalDate;
import java.util.Properties;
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
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;

/** A benchmark of loading a CSV file into an in-memory table, with Tarn's COPY or H2's CSVREAD. */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.SingleShotTime)
@OutputTimeUnit(TimeUnit.MILLISECONDS)
@Warmup(iterations = 1)
@Measurement(iterations = 3)
@Fork(
        value = 1,
        jvmArgsAppend = {"-Xms3g", "-Xmx3g"})
public class CsvImportBenchmark {
    private static final int ROWS = 1_000_000;

    @Param({"tarn", "h2"})
    public String engine = "tarn";

    @Param({"true", "false"})
    public boolean primaryKey;

    private Path file;

    @Setup
    public void writeFile() throws IOException {
        file = Files.createTempFile("tarn-import", ".csv");
        try (Writer out = Files.newBufferedWriter(file)) {
            out.write("id,name,quantity,price,sold\n");
            for (int i = 0; i < ROWS; i++) {
                out.write(i + ",\"item, number " + i + "\"," + i % 1000 + "," + BigDecimal.valueOf(i, 2) + ","
                        + LocalDate.ofEpochDay(i % 20_000) + "\n");
            }
        }
    }

    @Benchmark
    public int load() throws SQLException {
        boolean tarn = engine.equals("tarn");
        Properties properties = new Properties();
        if (tarn) {
            properties.setProperty("allowed_locations", "*");
        }
        try (Connection connection = DriverManager.getConnection("jdbc:" + engine + ":mem:", properties);
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE TABLE item (id BIGINT" + (primaryKey ? " PRIMARY KEY" : "")
                    + ", name VARCHAR(40), quantity INTEGER, price NUMERIC(12, 2), sold DATE)");
            return statement.executeUpdate(
                    tarn
                            ? "COPY item FROM '" + file + "' (FORMAT csv, HEADER)"
                            : "INSERT INTO item SELECT * FROM CSVREAD('" + file + "')");
        }
    }

    @TearDown
    public void deleteFile() throws IOException {
        Files.delete(file);
    }
}
