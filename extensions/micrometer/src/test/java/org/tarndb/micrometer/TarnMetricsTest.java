package org.tarndb.micrometer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.zaxxer.hikari.HikariDataSource;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tarndb.jdbc.TarnDataSource;

/** Tests that the meters follow known workloads. */
class TarnMetricsTest {
    private final MeterRegistry registry = new SimpleMeterRegistry();

    private double value(String name) {
        return registry.get("tarn." + name).meter().measure().iterator().next().getValue();
    }

    @Test
    void measuresWorkloadThroughPool(@TempDir Path directory) throws SQLException {
        try (HikariDataSource dataSource = new HikariDataSource()) {
            dataSource.setJdbcUrl("jdbc:tarn:" + directory);
            TarnMetrics metrics = new TarnMetrics(dataSource, Tags.of("database", "orders"));
            metrics.bindTo(registry);
            assertEquals(0, dataSource.getHikariPoolMXBean().getActiveConnections());
            try (Connection one = dataSource.getConnection();
                    Connection two = dataSource.getConnection()) {
                Statement first = one.createStatement();
                Statement second = two.createStatement();
                first.execute("CREATE TABLE t AS SELECT generate_series(1, 5000) AS id");
                first.execute("BEGIN; DELETE FROM t");
                assertEquals(1, value("transactions.active"));
                assertTrue(value("memory.transactions") > 0);
                assertThrows(SQLException.class, () -> second.execute("SET lock_timeout = 5; DELETE FROM t"));
                first.execute("ROLLBACK; CHECKPOINT");
                assertEquals(1, value("transactions.commits"));
                assertEquals(2, value("transactions.aborts"));
                assertEquals(1, value("locks.waits"));
                assertTrue(value("locks.wait.time") > 0 && value("locks.wait.time") < 1000);
                assertEquals(1, value("plan.cache.hits"));
                assertTrue(value("checkpoints.completed") >= 1);
                assertTrue(value("journal.syncs") >= 1);
                assertEquals(0, value("limbo.depth"));
                first.execute("CREATE INDEX ON t (id) WITH (max_rows_per_second = 1) ONLINE NOWAIT");
                assertEquals(1, value("jobs.active"));
            }
            metrics.close();
            assertEquals(List.of(), registry.getMeters());
        }
    }

    @Test
    void measuresBacklogOfReplicationSlots(@TempDir Path directory) throws SQLException {
        DataSource dataSource = new TarnDataSource("jdbc:tarn:" + directory);
        try (Connection connection = dataSource.getConnection();
                Statement statement = connection.createStatement()) {
            new TarnMetrics(dataSource, Tags.empty()).bindTo(registry);
            statement.execute("CREATE TABLE t (v text); CREATE PUBLICATION p FOR TABLE t");
            statement.execute("SELECT * FROM pg_create_logical_replication_slot('s', 'pgoutput')");
            statement.execute("INSERT INTO t VALUES (repeat('x', 1000))");
            statement.execute("SELECT pg_sleep(0.01)");
            assertTrue(value("slots.retained") > 1000);
            assertTrue(value("slots.lag") >= 0.01 && value("slots.lag") < 1000);
            statement.execute("SELECT * FROM pg_replication_slot_advance('s', pg_current_wal_lsn())");
            assertEquals(0, value("slots.retained") + value("slots.lag") + value("slots.lost"));
            statement.execute("SET DATABASE max_slot_wal_keep_size '1MB'");
            statement.execute("INSERT INTO t SELECT repeat(md5(i::text), 30) FROM generate_series(1, 2000) i");
            statement.execute("INSERT INTO t VALUES ('x')");
            assertEquals(1, value("slots.lost"));
        }
    }

    @Test
    void followsDatabaseThatIsReopened(@TempDir Path directory) throws SQLException {
        DataSource dataSource = new TarnDataSource("jdbc:tarn:" + directory);
        new TarnMetrics(dataSource, Tags.empty()).bindTo(registry);
        System.gc();
        assertEquals(0, value("sessions"));
        try (Connection connection = dataSource.getConnection()) {
            assertEquals(1, value("sessions"));
            ResultSet view = connection
                    .createStatement()
                    .executeQuery("SELECT name, value, unit FROM information_schema.tarn_metrics");
            int rows = 0;
            while (view.next()) {
                assertTrue(value(view.getString(1)) >= 0);
                rows++;
            }
            assertEquals(registry.getMeters().size(), rows);
        }
    }
}
