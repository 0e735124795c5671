package org.tarndb.benchmarks.compare;

import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import org.tarndb.cli.workload.Target;

/**
 * The databases that the workload driver can measure. Lock timeouts are ten minutes, so that a blocked writer appears
 * as latency rather than as an error.
 */
public enum Engine {
    TARN("Tarn"),
    TARN_BLOCKING("Tarn (blocking)"),
    TARN_ENCRYPTED("Tarn (encrypted)"),
    TARN_ONLINE_DDL("Tarn (online_ddl=prefer)"),
    /** Only a column of the suite STAT_STATEMENTS. */
    TARN_STAT_STATEMENTS("Tarn (pg_stat_statements)"),
    H2("H2"),
    HSQLDB("HSQLDB"),
    DERBY("Derby"),
    SQLITE("SQLite"),
    DUCKDB("DuckDB"),
    POSTGRESQL("PostgreSQL");

    /** The location and durability of a database. */
    public enum Storage {
        MEMORY,
        /** Files that are not synced at commit. DuckDB and Derby have no such mode and sync anyway. */
        FILE,
        /** Files that are synced at every commit. H2 has no such mode and only writes at every commit. */
        SYNCED_FILE
    }

    private static final int SQLITE_CONSTRAINT = 19;
    private static final String DERBY_SHUTDOWN_STATE = "08006";

    private final String label;

    Engine(String label) {
        this.label = label;
    }

    String label() {
        return label;
    }

    public boolean isTarn() {
        return this == TARN
                || this == TARN_BLOCKING
                || this == TARN_ENCRYPTED
                || this == TARN_ONLINE_DDL
                || this == TARN_STAT_STATEMENTS;
    }

    /**
     * Returns the target for a database in a directory.
     *
     * @param cacheMegabytes the cache size of Tarn, H2 and SQLite, or 0 for their defaults
     */
    public Target createTarget(Path directory, Storage storage, int cacheMegabytes) {
        String url = url(directory, storage) + (cacheMegabytes == 0 ? "" : cacheOption(cacheMegabytes));
        // In SQLite, an INTEGER key is the row ID and needs no separate index. Its driver reports no SQLSTATEs.
        return this == SQLITE
                ? new Target(label, url, false, "INTEGER", error -> error.getErrorCode() == SQLITE_CONSTRAINT)
                : new Target(label, url, isTarn() && this != TARN_BLOCKING);
    }

    private String url(Path directory, Storage storage) {
        String file = directory.resolve("db").toString();
        String name = String.valueOf(directory.getFileName());
        boolean memory = storage == Storage.MEMORY;
        boolean sync = storage == Storage.SYNCED_FILE;
        return switch (this) {
            case TARN, TARN_BLOCKING, TARN_ENCRYPTED, TARN_ONLINE_DDL, TARN_STAT_STATEMENTS ->
                "jdbc:tarn:" + (memory ? "mem:" + name : file + (sync ? "" : ";sync=interval"))
                        + ";lock_timeout=600s;allowed_locations=*"
                        + (this == TARN_ENCRYPTED ? ";encryption_key=" + "5a".repeat(32) : "")
                        + (this == TARN_ONLINE_DDL ? ";online_ddl=prefer" : "");
            // By default, H2 answers a repeated query from its previous result.
            case H2 ->
                "jdbc:h2:" + (memory ? "mem:" + name : file + (sync ? ";WRITE_DELAY=0" : ""))
                        + ";LOCK_TIMEOUT=600000;OPTIMIZE_REUSE_RESULTS=0";
            case HSQLDB -> {
                System.setProperty("hsqldb.reconfig_logging", "false");
                String options = ";hsqldb.default_table_type=cached;hsqldb.write_delay=" + !sync;
                yield "jdbc:hsqldb:" + (memory ? "mem:" + name : "file:" + file + options)
                        + ";hsqldb.tx=mvcc;sql.avg_scale=8";
            }
            case DERBY -> {
                System.setProperty("derby.stream.error.method", "java.io.Writer.nullWriter");
                System.setProperty("derby.locks.waitTimeout", "600");
                yield "jdbc:derby:" + (memory ? "memory:" + name : file) + ";create=true";
            }
            // Concurrent connections need WAL mode, which needs a file even for the in-memory workloads.
            case SQLITE ->
                "jdbc:sqlite:" + file + "?journal_mode=WAL&transaction_mode=IMMEDIATE&busy_timeout=600000"
                        + "&jdbc.get_generated_keys=false&synchronous=" + (memory ? "OFF" : sync ? "FULL" : "NORMAL");
            case DUCKDB -> "jdbc:duckdb:" + (memory ? ":memory:" + name : file) + ";threads=1";
            case POSTGRESQL -> throw new IllegalStateException("PostgreSQL needs a server");
        };
    }

    private String cacheOption(int megabytes) {
        return switch (this) {
            case TARN, TARN_BLOCKING, TARN_ENCRYPTED, TARN_ONLINE_DDL, TARN_STAT_STATEMENTS ->
                ";cache_size=" + megabytes + "MB";
            case H2 -> ";CACHE_SIZE=" + megabytes * 1024;
            case SQLITE -> "&cache_size=-" + megabytes * 1024;
            case HSQLDB, DERBY, DUCKDB, POSTGRESQL -> "";
        };
    }

    /** Closes the database and frees its memory, so that it does not affect the next measurement. */
    public void shutDown(Target target) throws SQLException {
        if (this == DERBY) {
            String action = target.url().startsWith("jdbc:derby:memory:") ? ";drop=" : ";shutdown=";
            try {
                DriverManager.getConnection(target.url().replace(";create=", action))
                        .close();
            } catch (SQLException e) {
                // Derby reports a successful shutdown as an exception.
                if (!DERBY_SHUTDOWN_STATE.equals(e.getSQLState())) {
                    throw e;
                }
            }
        } else if (this != SQLITE && this != DUCKDB && this != POSTGRESQL) {
            target.execute("SHUTDOWN");
        }
    }
}
