package org.tarndb.planner.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.testing.GcFinalization;
import java.lang.ref.Reference;
import java.lang.ref.WeakReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.planner.api.Parameters;
import org.tarndb.planner.api.PreparedSql;
import org.tarndb.planner.api.Rows;
import org.tarndb.storage.version.DatabaseVersion;

/** Tests that exhausted or closed results and idle prepared statements do not retain old database versions. */
class RowsReleaseTest {

    private final InMemoryDatabase db = new InMemoryDatabase();
    private final Client client = db.connect();

    @BeforeEach
    void create() {
        client.run("CREATE TABLE t (id INT PRIMARY KEY, v INT)");
        client.run("INSERT INTO t VALUES (1, 10), (2, 20)");
    }

    @AfterEach
    void close() {
        db.close();
    }

    private WeakReference<DatabaseVersion> currentVersion() {
        return new WeakReference<>(db.database().confirmedVersion());
    }

    private void commitNewVersion() {
        client.run("INSERT INTO t VALUES (3, 30)");
        assertEquals(3L, client.value("SELECT COUNT(*) FROM t"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT v FROM t WHERE id = 1",
                "SELECT v + 1 FROM t WHERE id = 1",
                "SELECT * FROM t",
                "SELECT COUNT(*) FROM t",
                "SELECT x.v, y.v FROM t x JOIN t y ON x.id <> y.id ORDER BY 1",
                "SELECT table_name FROM information_schema.tables"
            })
    void finishedRowsReleaseVersion(String sql) {
        PreparedSql prepared = client.session().prepare(sql);
        WeakReference<DatabaseVersion> version = currentVersion();
        Rows read = open(prepared);
        while (read.next()) {
            assertNotNull(read.columns());
        }
        Rows closed = open(prepared);
        closed.next();
        closed.close();
        commitNewVersion();
        GcFinalization.awaitClear(version);
        assertFalse(read.next());
        assertFalse(closed.next());
        Reference.reachabilityFence(prepared);
    }

    @ParameterizedTest
    @ValueSource(strings = {"SELECT * FROM t"})
    void openRowsRetainVersion(String sql) {
        WeakReference<DatabaseVersion> version = currentVersion();
        Rows open = open(client.session().prepare(sql));
        commitNewVersion();
        GcFinalization.awaitFullGc();
        assertNotNull(version.get());
        assertTrue(open.next());
        open.close();
    }

    private Rows open(PreparedSql prepared) {
        Rows rows = client.session().execute(prepared, new Parameters(0), 0).rows();
        assertNotNull(rows);
        return rows;
    }
}
