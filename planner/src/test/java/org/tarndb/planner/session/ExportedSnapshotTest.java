package org.tarndb.planner.session;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tarndb.storage.env.Env;
import org.tarndb.txn.Database;
import org.tarndb.txn.TestStorage;

/** Tests of {@code pg_export_snapshot} and SET TRANSACTION SNAPSHOT. The SQLSTATEs are PostgreSQL's. */
class ExportedSnapshotTest {
    private static final String BEGIN = "BEGIN ISOLATION LEVEL REPEATABLE READ";

    @Test
    void importerKeepsReplacedRunsAfterExporterEnds(@TempDir Path directory) {
        try (Database database = Database.open(directory, Env.system(), TestStorage.LSM_ON_DISK.options())) {
            SqlEngine engine = new SqlEngine(database, () -> {});
            try (Client exporter = new Client(engine);
                    Client importer = new Client(engine);
                    Client writer = new Client(engine)) {
                writer.run("CREATE TABLE t (id int PRIMARY KEY)");
                writer.run("INSERT INTO t SELECT generate_series(1, 100)");
                writer.run("CHECKPOINT");
                exporter.run(BEGIN);
                String set = "SET TRANSACTION SNAPSHOT '" + exporter.value("SELECT pg_export_snapshot()") + "'";
                writer.run("TRUNCATE t");
                writer.run("CHECKPOINT");
                writer.run("CHECKPOINT");
                importer.run(BEGIN);
                importer.run(set);
                exporter.run("COMMIT");
                writer.run("INSERT INTO t VALUES (0)");
                writer.run("CHECKPOINT");
                assertEquals("[[5050]]", importer.text("SELECT sum(id) FROM t"));
                assertEquals("error 40001", importer.outcome("DELETE FROM t WHERE id = 1"));
                writer.run(BEGIN);
                assertEquals("error 42704", writer.outcome(set));
            }
        }
    }

    @Test
    void readOnlyTransactionDescribesObjectsAsOfItsSnapshot(@TempDir Path directory) {
        try (Database database = Database.open(directory, Env.system(), TestStorage.MEMORY.options())) {
            SqlEngine engine = new SqlEngine(database, () -> {});
            try (Client dump = new Client(engine);
                    Client writer = new Client(engine)) {
                List.of(
                                "CREATE TABLE t (id serial, a int CONSTRAINT c CHECK (a > 0))",
                                "INSERT INTO t (a) VALUES (1)",
                                "CREATE FUNCTION f(int) RETURNS int IMMUTABLE RETURN $1",
                                "CREATE INDEX ON t (f(a))",
                                "GRANT SELECT ON t TO PUBLIC")
                        .forEach(writer::run);
                dump.run(BEGIN + " READ ONLY");
                dump.run("SELECT pg_export_snapshot()");
                List.of(
                                "ALTER TABLE t RENAME a TO b",
                                "TRUNCATE t RESTART IDENTITY",
                                "REVOKE SELECT ON t FROM PUBLIC",
                                "CREATE TABLE later ()",
                                "ALTER FUNCTION f RENAME TO g")
                        .forEach(writer::run);
                assertEquals(
                        "CHECK ((a > 0))",
                        dump.value("SELECT pg_get_constraintdef(oid) FROM pg_constraint WHERE conname = 'c'"));
                assertEquals(true, dump.value("SELECT is_called FROM pg_get_sequence_data('t_id_seq')"));
                assertEquals(true, dump.value("SELECT is_called FROM t_id_seq"));
                assertEquals("[[1, 0]]", dump.text("SELECT a, pg_relation_size('later') FROM t"));
                assertEquals(
                        "[[false, later]]",
                        dump.text("SELECT has_table_privilege('public', 't', 'SELECT'), to_regclass('later')::text"));
            }
        }
    }
}
