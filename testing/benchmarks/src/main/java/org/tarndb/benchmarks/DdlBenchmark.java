package org.tarndb.benchmarks;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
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

/** A benchmark of twelve DDL statements in auto-commit mode, in an in-memory database that has many other tables. */
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
@Warmup(iterations = 8, time = 1)
@Measurement(iterations = 4, time = 1)
@Fork(
        value = 1,
        jvmArgsAppend = {"-Xms2g", "-Xmx2g"})
@State(Scope.Benchmark)
public class DdlBenchmark {
    /** Each execution replaces the number sign, so that no statement is found in a cache. */
    private static final List<String> MIGRATION = List.of(
            "CREATE TABLE n# (id INT PRIMARY KEY, parent INT REFERENCES t0, name VARCHAR(40))",
            "CREATE INDEX i# ON n# (name)",
            "ALTER TABLE n# ADD COLUMN amount INT",
            "ALTER TABLE n# RENAME COLUMN amount TO total",
            "CREATE VIEW v# AS SELECT id FROM n#",
            "CREATE SEQUENCE s#",
            "COMMENT ON TABLE n# IS 'new'",
            "GRANT SELECT ON n# TO reader",
            "DROP SEQUENCE s#",
            "DROP VIEW v#",
            "DROP INDEX i#",
            "DROP TABLE n#");

    @Param({"tarn", "h2"})
    public String engine = "tarn";

    @Param({"200", "2000", "20000"})
    public int tables;

    private Connection connection;
    private Statement statement;
    private long executions;

    @Setup(Level.Trial)
    public void open() throws SQLException {
        connection = DriverManager.getConnection("jdbc:" + engine + ":mem:ddl" + tables);
        statement = connection.createStatement();
        statement.execute("CREATE ROLE reader");
        for (int i = 0; i < tables; i++) {
            statement.execute("CREATE TABLE t" + i + " (id INT PRIMARY KEY, name VARCHAR(40))");
        }
    }

    @TearDown(Level.Trial)
    public void close() throws SQLException {
        connection.close();
    }

    @Benchmark
    public void migrate() throws SQLException {
        String number = Long.toString(executions++);
        for (String sql : MIGRATION) {
            statement.execute(sql.replace("#", number));
        }
    }
}
