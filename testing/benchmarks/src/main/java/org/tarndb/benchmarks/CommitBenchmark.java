package org.tarndb.benchmarks;

import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.openjdk.jmh.annotations.AuxCounters;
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
import org.openjdk.jmh.infra.BenchmarkParams;
import org.tarndb.cli.support.TemporaryDirectory;

/**
 * A benchmark of group commit: auto-commit inserts into a database on disk from 1, 4 and 16 threads. Dividing the
 * {@code syncs} counter by {@code commits} gives the journal syncs per commit.
 *
 * <p>H2 does not sync on commit. By default it does not even wait for the write ({@code h2}); with
 * {@code WRITE_DELAY=0} it does ({@code h2-write}). The files are created under {@code java.io.tmpdir}, which should be
 * on a real disk.
 */
@BenchmarkMode(Mode.Throughput)
@OutputTimeUnit(TimeUnit.SECONDS)
@Warmup(iterations = 3, time = 2)
@Measurement(iterations = 5, time = 3)
@Fork(value = 2)
public class CommitBenchmark {
    /** The database shared by all threads. */
    @State(Scope.Benchmark)
    public static class Database {
        /** The database engine and its durability setting. */
        @Param({"tarn-sync", "tarn-interval", "tarn-off", "h2", "h2-write"})
        public String engine = "tarn-sync";

        private final AtomicLong nextId = new AtomicLong();
        private TemporaryDirectory directory;
        private String url;
        private Connection keepAlive;

        @Setup(Level.Trial)
        public void open() throws SQLException, IOException {
            directory = TemporaryDirectory.create();
            url = engine.startsWith("tarn-")
                    ? "jdbc:tarn:" + directory.path().resolve("db") + ";sync=" + engine.substring("tarn-".length())
                    : "jdbc:h2:" + directory.path().resolve("db") + (engine.equals("h2-write") ? ";WRITE_DELAY=0" : "");
            keepAlive = connect();
            try (Statement statement = keepAlive.createStatement()) {
                statement.execute(
                        "CREATE TABLE item (id BIGINT PRIMARY KEY, name VARCHAR(40) NOT NULL, amount INTEGER)");
            }
        }

        Connection connect() throws SQLException {
            return DriverManager.getConnection(url);
        }

        /** Returns the number of journal syncs so far, or 0 for H2, which does not report it. */
        long syncs(Connection connection) throws SQLException {
            if (!engine.startsWith("tarn-")) {
                return 0;
            }
            try (Statement statement = connection.createStatement();
                    ResultSet rows =
                            statement.executeQuery("SELECT journal_forces FROM information_schema.tarn_database")) {
                rows.next();
                return rows.getLong(1);
            }
        }

        @TearDown(Level.Trial)
        public void close() throws SQLException, IOException {
            try (Statement statement = keepAlive.createStatement()) {
                statement.execute("SHUTDOWN"); // Other threads may still have open connections.
            }
            keepAlive.close();
            directory.close();
        }
    }

    /** Per-thread state. JMH sums the counters over all threads, so each thread reports its share of the syncs. */
    @State(Scope.Thread)
    @AuxCounters(AuxCounters.Type.EVENTS)
    public static class Session {
        public long commits;
        public double syncs;

        private Connection connection;
        private PreparedStatement insert;
        private long syncsBefore;
        private int threads;

        @Setup(Level.Trial)
        public void open(Database database, BenchmarkParams parameters) throws SQLException {
            connection = database.connect();
            insert = connection.prepareStatement("INSERT INTO item VALUES (?, ?, ?)");
            threads = parameters.getThreads();
        }

        @Setup(Level.Iteration)
        public void begin(Database database) throws SQLException {
            commits = 0;
            syncs = 0;
            syncsBefore = database.syncs(connection);
        }

        @TearDown(Level.Iteration)
        public void end(Database database) throws SQLException {
            syncs = (double) (database.syncs(connection) - syncsBefore) / threads;
        }

        @TearDown(Level.Trial)
        public void close() throws SQLException {
            connection.close();
        }
    }

    private static int insert(Session session, Database database) throws SQLException {
        long id = database.nextId.getAndIncrement();
        session.insert.setLong(1, id);
        session.insert.setString(2, "item number " + id);
        session.insert.setInt(3, (int) (id % 1000));
        int rows = session.insert.executeUpdate();
        session.commits++;
        return rows;
    }

    @Benchmark
    @Threads(1)
    public int threads1(Session session, Database database) throws SQLException {
        return insert(session, database);
    }

    @Benchmark
    @Threads(4)
    public int threads4(Session session, Database database) throws SQLException {
        return insert(session, database);
    }

    @Benchmark
    @Threads(16)
    public int threads16(Session session, Database database) throws SQLException {
        return insert(session, database);
    }
}
