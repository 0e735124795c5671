package org.tarndb.snapshots.provider;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.tarndb.planner.api.Parameters;
import org.tarndb.planner.api.Result;
import org.tarndb.planner.api.Rows;
import org.tarndb.planner.api.Session;
import org.tarndb.planner.session.SqlEngine;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.SimulatedFileSystem;
import org.tarndb.storage.lsm.StorageOptions;
import org.tarndb.storage.testkit.ExternalPrograms;
import org.tarndb.txn.Database;
import org.tarndb.txn.DatabaseOptions;
import org.tarndb.txn.access.ExternalAccess;
import org.tarndb.txn.backup.Salvage;
import org.tarndb.txn.check.CheckReport;
import org.tarndb.txn.check.DirectoryCheck;

/** Runs every feature that creates, renames or deletes files under the rules of Windows, and looks for leftovers. */
class WindowsFileRulesTest {
    private static final int ROWS = 6000;
    private static final int ROUNDS = 2;
    private static final String CONTENTS = "SELECT count(*) || ' ' || sum(n) FROM ";

    private static final DatabaseOptions OPTIONS = DatabaseOptions.defaults()
            .withExternalAccess(ExternalAccess.allowing("*"))
            .withCheckpointJournalBytes(256 << 10)
            .withMemoryLimitBytes(2 << 20)
            .withStorage(StorageOptions.defaults().withMemtableBytes(128 << 10).withCacheBytes(64 << 10));

    @TempDir
    Path root;

    @Test
    @Tag("slow")
    void runsOnSimulatedFileSystem() {
        SimulatedFileSystem files = new SimulatedFileSystem().withoutDirectorySync();
        runWorkload(files.env(1));
        assertEquals(0, files.openHandles());
        assertEquals(
                List.of(),
                files.allFiles().stream()
                        .filter(file -> file.getFileName().toString().contains("tmp"))
                        .toList());
        for (int seed = 0; seed < 3; seed++) {
            verify(files.crash(seed).env(seed), "db");
        }
    }

    /** On Windows, this test also runs in the first tier. */
    @Test
    @Tag("both-tiers")
    void runsOnLocalFileSystem() {
        assumeTrue(OS.WINDOWS.isCurrentOs() || ExternalPrograms.ENABLED);
        runWorkload(Env.system());
    }

    private void runWorkload(Env env) {
        withEngine(env, "db", engine -> {
            try (Session session = engine.openSession()) {
                run(session, "SET DATABASE archive " + quoted("backups"));
                run(session, "CREATE TABLE t (id int PRIMARY KEY, n int, pad text) WITH (engine = 'lsm')");
                run(
                        session,
                        "INSERT INTO t SELECT i, 0, repeat(md5(i::text), 16) FROM generate_series(1, " + ROWS + ") i");
                for (int round = 1; round <= ROUNDS; round++) {
                    changeUnderOpenCursors(engine, session, round);
                }
                run(session, "CHECK BACKUPS FROM " + quoted("backups"));
                run(session, "RESTORE FROM " + quoted("backups") + " TO " + quoted("restored"));
            }
        });
        assertEquals(
                List.of(),
                Salvage.run(env, root.resolve("db"), root.resolve("salvaged")).losses());
        for (String name : List.of("db", "restored", "salvaged")) {
            assertNoLeftovers(env, root.resolve(name));
            verify(env, name);
        }
    }

    /** Replaces all of the table's files while one cursor reads them and another reads its spill files. */
    private void changeUnderOpenCursors(SqlEngine engine, Session session, int round) {
        try (Session reader = engine.openSession()) {
            run(session, "CHECKPOINT");
            run(reader, "BEGIN ISOLATION LEVEL REPEATABLE READ");
            Rows scan = query(reader, "SELECT pad FROM t");
            Rows sort = query(reader, "SELECT pad FROM t ORDER BY pad");
            assertTrue(scan.next() && sort.next());
            assertFalse(
                    engine.database().env().files().list(root.resolve("db/tmp")).isEmpty(), "no spill files");
            run(session, "CREATE DATABASE copy TEMPLATE tarn");
            run(session, "UPDATE t SET n = n + 1");
            run(session, "VACUUM t");
            run(session, "CHECKPOINT");
            run(session, "DROP DATABASE copy");
            run(session, "BACKUP TO " + quoted("backups") + " RETAIN 1 VERSIONS");
            run(session, "PUBLISH TABLE t TO " + quoted("published"));
            run(session, "EXPIRE SNAPSHOTS FROM " + quoted("published") + " RETAIN 1 VERSIONS");
            assertEquals(ROWS - 1, drain(scan));
            assertEquals(ROWS - 1, drain(sort));
            run(reader, "COMMIT");
        }
        run(session, "CREATE INDEX i ON t (pad) ONLINE");
        run(session, "ALTER TABLE t ALTER n TYPE " + (round % 2 == 0 ? "int" : "bigint") + " ONLINE");
        run(session, "DROP INDEX i");
    }

    private static void assertNoLeftovers(Env env, Path directory) {
        assertEquals(List.of(), env.files().list(directory.resolve("tmp")));
        assertEquals(List.of(), env.files().list(directory.resolve("databases")));
        assertEquals(List.of(), env.files().list(directory.resolve("archive")));
        assertEquals(1, env.files().list(directory.resolve("journal")).size());
        CheckReport report = DirectoryCheck.run(env, directory);
        assertEquals(List.of(), report.problems());
        // All files but the manifest are runs that the checkpoint refers to.
        int runs = env.files().list(directory.resolve("checkpoint")).size() - 1;
        assertTrue(report.checked().toString().contains(", " + runs + " run"), report::toString);
    }

    private void verify(Env env, String name) {
        withEngine(env, name, engine -> {
            try (Session session = engine.openSession()) {
                for (String source : List.of("t", "snapshot(" + quoted("published") + ")")) {
                    try (Rows rows = query(session, CONTENTS + source)) {
                        assertTrue(rows.next());
                        assertEquals(ROWS + " " + ROWS * ROUNDS, rows.get(0), name + ": " + source);
                    }
                }
            }
        });
    }

    private void withEngine(Env env, String name, Consumer<SqlEngine> action) {
        try (Database database = Database.open(root.resolve(name), env, OPTIONS);
                SqlEngine engine = new SqlEngine(database, () -> {})) {
            action.accept(engine);
        }
    }

    private String quoted(String name) {
        return "'" + root.resolve(name) + "'";
    }

    private static Result execute(Session session, String sql) {
        return session.execute(session.prepare(sql), new Parameters(0), 0, session.newCancellation());
    }

    private static Rows query(Session session, String sql) {
        return Objects.requireNonNull(execute(session, sql).rows());
    }

    private static void run(Session session, String sql) {
        Rows rows = execute(session, sql).rows();
        if (rows != null) {
            drain(rows);
        }
    }

    private static int drain(Rows rows) {
        try (rows) {
            int count = 0;
            while (rows.next()) {
                count++;
            }
            return count;
        }
    }
}
