package org.tarndb.benchmarks.driver;

import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import org.tarndb.cli.workload.OrderIndex;
import org.tarndb.cli.workload.Target;

/**
 * The databases that the driver can measure. Lock timeouts are ten minutes, so that a blocking build appears as latency
 * rather than as errors.
 */
enum Engine {
    TARN("Tarn (online)"),
    TARN_BLOCKING("Tarn (blocking)"),
    H2("H2"),
    HSQLDB("HSQLDB"),
    DERBY("Derby"),
    SQLITE("SQLite");

    private static final int SQLITE_CONSTRAINT = 19;
    private static final String DERBY_SHUTDOWN_STATE = "08006";

    private final String label;

    Engine(String label) {
        this.label = label;
    }

    boolean isTarn() {
        return this == TARN || this == TARN_BLOCKING;
    }

    boolean supports(OrderIndex index) {
        return isTarn() || this == SQLITE || index == OrderIndex.UNIQUE || index == OrderIndex.PLAIN;
    }

    /**
     * Returns the target for a new database. On disk, every engine except H2 syncs each commit. SQLite always uses a
     * file, because WAL mode requires one; "in memory" disables syncing instead.
     */
    Target createTarget(Path directory, boolean onDisk) {
        String file = directory.resolve("db").toString();
        String name = String.valueOf(directory.getFileName());
        return switch (this) {
            case TARN, TARN_BLOCKING ->
                new Target(
                        label,
                        "jdbc:tarn:" + (onDisk ? file : "mem:" + name) + ";lock_timeout=600s;allowed_locations=*",
                        this == TARN);
            case H2 ->
                new Target(
                        label,
                        "jdbc:h2:" + (onDisk ? file + ";WRITE_DELAY=0" : "mem:" + name) + ";LOCK_TIMEOUT=600000",
                        false);
            case HSQLDB -> {
                System.setProperty("hsqldb.reconfig_logging", "false");
                String database = onDisk ? "file:" + file + ";hsqldb.write_delay=false" : "mem:" + name;
                yield new Target(label, "jdbc:hsqldb:" + database + ";hsqldb.tx=mvcc", false);
            }
            case DERBY -> {
                System.setProperty("derby.stream.error.method", "java.io.Writer.nullWriter");
                System.setProperty("derby.locks.waitTimeout", "600");
                yield new Target(label, "jdbc:derby:" + (onDisk ? file : "memory:" + name) + ";create=true", false);
            }
            case SQLITE -> {
                String url = "jdbc:sqlite:" + file
                        + "?journal_mode=WAL&transaction_mode=IMMEDIATE&busy_timeout=600000&synchronous="
                        + (onDisk ? "FULL" : "OFF");
                // An INTEGER key is the row ID and needs no separate index. The driver reports no SQLSTATEs.
                yield new Target(label, url, false, "INTEGER", error -> error.getErrorCode() == SQLITE_CONSTRAINT);
            }
        };
    }

    /** Closes the database and frees its memory, so that it does not affect the next measurement. */
    void shutDown(Target target, boolean onDisk) throws SQLException {
        if (this == DERBY) {
            try {
                DriverManager.getConnection(target.url().replace(";create=", onDisk ? ";shutdown=" : ";drop="))
                        .close();
            } catch (SQLException e) {
                // Derby reports a successful shutdown as an exception.
                if (!DERBY_SHUTDOWN_STATE.equals(e.getSQLState())) {
                    throw e;
                }
            }
        } else if (this != SQLITE) {
            target.execute("SHUTDOWN");
        }
    }
}
