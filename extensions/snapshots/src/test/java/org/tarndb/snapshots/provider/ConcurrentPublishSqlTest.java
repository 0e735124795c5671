package org.tarndb.snapshots.provider;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tarndb.snapshots.testkit.FaultyStores;
import org.tarndb.snapshots.testkit.ScriptedFaults;
import org.tarndb.snapshots.testkit.SqlClient;
import org.tarndb.snapshots.testkit.StoreCall.Operation;

/** Tests concurrent PUBLISH statements on a table that is being modified. */
@Tag("slow")
class ConcurrentPublishSqlTest {
    private static final int PUBLISHERS = 6;
    private static final int ROUNDS = 4;

    @TempDir
    Path directory;

    private String publishSql() {
        return "PUBLISH TABLE t TO '" + directory.resolve("published") + "'";
    }

    private String countSql(String version) {
        return "SELECT COUNT(*) FROM snapshot('" + directory.resolve("published") + "'" + version + ")";
    }

    /** Repeatedly inserts a row, publishes, and asserts that the returned version contains the row. */
    private Void writeAndPublish(String url, int publisher) throws SQLException {
        try (SqlClient sql = new SqlClient(url)) {
            for (int i = 0; i < ROUNDS; i++) {
                int id = publisher * ROUNDS + i;
                sql.run("INSERT INTO t VALUES (" + id + ")");
                String version = sql.column("version", publishSql()).get(0);
                assertEquals(List.of("1"), sql.query(countSql(", " + version) + " WHERE id = " + id));
            }
        }
        return null;
    }

    @Test
    void concurrentPublishersAllSucceed() throws Exception {
        String url = "jdbc:tarn:mem:concurrent_publish";
        ExecutorService threads = Executors.newFixedThreadPool(PUBLISHERS);
        try (SqlClient sql = new SqlClient(url)) {
            sql.run("CREATE TABLE t (id INT PRIMARY KEY)");
            List<Callable<Void>> work = new ArrayList<>();
            for (int i = 0; i < PUBLISHERS; i++) {
                int publisher = i;
                work.add(() -> writeAndPublish(url, publisher));
            }
            for (Future<Void> done : threads.invokeAll(work)) {
                done.get();
            }
            assertEquals(List.of(String.valueOf(PUBLISHERS * ROUNDS)), sql.query(countSql("")));
        } finally {
            threads.shutdownNow();
        }
    }

    @Test
    void forkDoesNotCompeteWithPublicationOfItsTemplate() throws Exception {
        try (SqlClient sql = new SqlClient("jdbc:tarn:mem:publishing_template;keep_open=false")) {
            sql.run(
                    "CREATE TABLE t (id INT PRIMARY KEY)",
                    "CREATE PUBLICATION p FOR TABLE t TO '" + directory.resolve("published") + "'");
            sql.awaitPublished(0);
            try (SqlClient fork = new SqlClient("jdbc:tarn:mem:;template=publishing_template")) {
                String query = "SELECT publication_name FROM information_schema.tarn_publications";
                assertEquals(List.of(), fork.query(query));
                assertEquals(List.of("p"), sql.query(query));
            }
        }
    }

    @Test
    void publicationRetriesAfterStatementPublishesNewerVersion() throws Exception {
        String url = "jdbc:tarn:mem:publication_and_statement";
        try (SqlClient sql = new SqlClient(url);
                SqlClient other = new SqlClient(url)) {
            sql.run("CREATE TABLE t (id INT PRIMARY KEY)", "INSERT INTO t VALUES (1)", publishSql());
            FaultyStores.use(new ScriptedFaults().before(Operation.LIST, "", 1, () -> publishNewer(other)));
            sql.run("INSERT INTO t VALUES (2)");
            sql.run("CREATE PUBLICATION p FOR TABLE t TO 'faulty-file://" + directory.resolve("published") + "'");
            sql.awaitPublished(3);
            assertEquals(
                    List.of("0|null|WAITING"),
                    sql.query("SELECT failures, error, state FROM information_schema.tarn_publications"));
            assertEquals(
                    List.of("p|DONE"),
                    sql.query("SELECT publication_name, phase FROM information_schema.tarn_publication_runs"
                            + " WHERE publication_name = 'p'"));
            assertEquals(List.of("3"), sql.query(countSql("")));
        } finally {
            FaultyStores.use(new ScriptedFaults());
        }
    }

    @Test
    void olderRunDoesNotUndoRunThatFoundNoChanges() throws SQLException {
        assertPublishedAfterStall("1", "DELETE FROM t WHERE id = 3", "DELETE FROM t WHERE id = 2", publishSql());
    }

    @Test
    void commitOfVersionThatHasExpiredMeanwhileIsNotAcknowledged() throws SQLException {
        String location = "'" + directory.resolve("published") + "'";
        SQLException error = assertThrows(
                SQLException.class,
                () -> assertPublishedAfterStall(
                        "3",
                        "CREATE TAG a ON " + location,
                        "CREATE TAG b ON " + location,
                        "EXPIRE SNAPSHOTS FROM " + location + " RETAIN 1 VERSIONS"));
        assertEquals("08007", error.getSQLState());
    }

    /** Publishes one row, and then three while another session runs just before the commit's put. */
    private void assertPublishedAfterStall(String rows, String... concurrent) throws SQLException {
        String url = "jdbc:tarn:mem:stalled_publish;keep_open=false";
        try (SqlClient sql = new SqlClient(url);
                SqlClient other = new SqlClient(url)) {
            sql.run("CREATE TABLE t (id INT PRIMARY KEY)", "INSERT INTO t VALUES (1)", publishSql());
            sql.run("INSERT INTO t VALUES (2), (3)");
            FaultyStores.use(new ScriptedFaults()
                    .before(Operation.PUT_IF_ABSENT, "v2.metadata.json", 1, () -> run(other, concurrent)));
            sql.run("PUBLISH TABLE t TO 'faulty-file://" + directory.resolve("published") + "'");
            assertEquals(List.of(rows), sql.query(countSql("")));
        } finally {
            FaultyStores.use(new ScriptedFaults());
        }
    }

    private void publishNewer(SqlClient other) {
        run(other, "INSERT INTO t VALUES (3)", publishSql());
    }

    private static void run(SqlClient client, String... statements) {
        try {
            client.run(statements);
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void rejectsOutdatedDatabaseCopy() throws SQLException, IOException {
        Path database = directory.resolve("db");
        Path copy = directory.resolve("copy");
        try (SqlClient sql = new SqlClient("jdbc:tarn:" + database)) {
            sql.run("CREATE TABLE t (id INT PRIMARY KEY)");
        }
        copy(database, copy);
        try (SqlClient sql = new SqlClient("jdbc:tarn:" + database)) {
            sql.run("INSERT INTO t VALUES (1)", "INSERT INTO t VALUES (2)", publishSql());
        }
        try (SqlClient sql = new SqlClient("jdbc:tarn:" + copy)) {
            SQLException error = assertThrows(SQLException.class, () -> sql.run(publishSql()));
            assertEquals("55000", error.getSQLState());
            assertTrue(String.valueOf(error.getMessage()).contains("Another copy"), error.getMessage());
            assertEquals(List.of("2"), sql.query(countSql("")));
        }
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file).toString()));
            }
        }
    }
}
