package org.tarndb.benchmarks.compare;

import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.ExecutionException;

/** A group of workloads that share a database. */
enum Suite {
    /** Reads, scans and inserts in memory. */
    MEMORY,
    /** Reads, scans and unsynced writes on files that fit in the cache. */
    FILE,
    /** Writes that are synced at every commit. */
    SYNC,
    /** Reads, writes and disk use with a cache of about a sixth of the table. */
    UNCACHED,
    /** The first execution of a statement. */
    PLANNING,
    /** The time from starting a JVM to the first row, and the time to open a database. */
    STARTUP,
    /** The migration and statements of an application's tests, a first join and new plans, in memory. */
    TEST_RUN,
    /** Application query patterns on files. One million rows stands for 10,000 and 100,000 orders. */
    PATTERNS,
    /** The 22 queries of TPC-H on files. One million rows stands for scale factor 0.1. */
    TPCH,
    /** TPC-C-style transactions on unsynced files. One million rows stands for two warehouses of the specified size. */
    TPCC,
    /** The same transactions, synced at every commit. */
    TPCC_SYNC,
    /** PL/pgSQL loops, calls and triggers on unsynced files. */
    ROUTINES,
    /** Online builds of inverted indexes, and text and JSON searches, on unsynced files with default caches. */
    SEARCH,
    /** Statements that process a whole table, each run once on synced files with default caches. */
    BULK,
    /** Backfills and a table copy beside two writers, each run once on synced files with default caches. */
    MIGRATIONS,
    /** Cut-overs with and without a restore point, and the undo of backfills beside two writers, on synced files. */
    UNDO,
    /** Transfers without a warm-up, a counter beside a large value, and checkpoints of many tables, on unsynced files. */
    SHORT,
    /** Loads, scans, reads and commits on synced files with a small cache, to compare TARN with TARN_ENCRYPTED. */
    ENCRYPTION,
    /** Short transactions in memory, to compare TARN with TARN_ONLINE_DDL in one JVM. */
    ONLINE_DDL,
    /** Short statements in memory, without and with the extension pg_stat_statements. */
    STAT_STATEMENTS,
    /** Logical replication on unsynced files. The large transaction has ten times the rows. */
    STREAMS,
    /** TPC-H with only primary keys, default caches and all processors. One million rows stands for scale factor 1. */
    REPORTS;

    Engine.Storage storage() {
        return switch (this) {
            case MEMORY, PLANNING, TEST_RUN, ONLINE_DDL, STAT_STATEMENTS -> Engine.Storage.MEMORY;
            case FILE, UNCACHED, STARTUP, PATTERNS, TPCH, TPCC, ROUTINES, SEARCH, SHORT, STREAMS -> Engine.Storage.FILE;
            case SYNC, TPCC_SYNC, BULK, MIGRATIONS, UNDO, ENCRYPTION, REPORTS -> Engine.Storage.SYNCED_FILE;
        };
    }

    int cacheMegabytes(int rows) {
        if (this == SEARCH
                || this == BULK
                || this == MIGRATIONS
                || this == UNDO
                || this == SHORT
                || this == TEST_RUN
                || this == ONLINE_DDL
                || this == STAT_STATEMENTS
                || this == STREAMS
                || this == REPORTS) {
            return 0;
        }
        return Math.max(
                this == PATTERNS ? 250 : 1,
                Math.min(2000, rows / (this == UNCACHED || this == ENCRYPTION ? 62_500 : 4_000)));
    }

    /** Returns whether the engine can be configured like the others. */
    boolean includes(Engine engine) {
        return switch (this) {
            case SYNC -> engine != Engine.H2 && engine != Engine.POSTGRESQL;
            case TPCC -> engine == Engine.H2 || TPCC_SYNC.includes(engine);
            case TPCC_SYNC, SEARCH, BULK -> engine.isTarn() || engine == Engine.SQLITE || engine == Engine.POSTGRESQL;
            case ROUTINES, MIGRATIONS -> engine.isTarn() || engine == Engine.POSTGRESQL;
            case UNCACHED, PATTERNS, SHORT, TEST_RUN ->
                engine.isTarn() || engine == Engine.H2 || engine == Engine.SQLITE;
            case STREAMS -> engine == Engine.TARN || engine == Engine.POSTGRESQL;
            case REPORTS -> engine.isTarn() || engine == Engine.POSTGRESQL || engine == Engine.DUCKDB;
            case ENCRYPTION -> engine.isTarn();
            case ONLINE_DDL, STAT_STATEMENTS, UNDO -> engine == Engine.TARN;
            default -> engine != Engine.POSTGRESQL;
        };
    }

    void run(Trial trial) throws SQLException, IOException, InterruptedException, ExecutionException {
        try (Connection connection = trial.target.connect()) {
            Workloads workloads = new Workloads(trial, connection);
            switch (this) {
                case MEMORY -> workloads.inMemory();
                case FILE -> workloads.cachedFile();
                case SYNC -> workloads.syncedWrites();
                case UNCACHED -> workloads.uncachedFile();
                case ENCRYPTION -> workloads.fileAccess();
                case PLANNING -> workloads.newStatements();
                case STARTUP -> workloads.startup();
                case TEST_RUN -> {
                    ColdStart.measure(trial);
                    TestRun.measureWarm(trial);
                }
                case ONLINE_DDL -> FeatureCost.ofOnlineDdl(trial, connection);
                case STAT_STATEMENTS -> FeatureCost.ofStatStatements(trial, connection);
                case STREAMS -> ChangeStreams.run(trial, connection);
                case ROUTINES -> workloads.routines();
                case SEARCH -> new Search(trial, connection).run();
                case BULK -> new LargeStatements(trial, connection).run();
                case MIGRATIONS -> new DataMigrations(trial, connection).run();
                case UNDO -> new DataMigrations(trial, connection).runUndos();
                case SHORT -> new ShortWrites(trial, connection).run();
                case PATTERNS -> Patterns.run(trial);
                case TPCH -> new Tpch(trial, connection).run();
                case REPORTS -> new Tpch(trial, connection).runReports();
                case TPCC -> new Tpcc(trial).run(connection, "file");
                case TPCC_SYNC -> new Tpcc(trial).run(connection, "fsync");
            }
        }
    }
}
