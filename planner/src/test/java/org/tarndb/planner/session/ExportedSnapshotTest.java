package org.tarndb.planner.session;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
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
}
