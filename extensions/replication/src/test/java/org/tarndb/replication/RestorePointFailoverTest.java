package org.tarndb.replication;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RestorePointFailoverTest {
    private static final String VIEW = " FROM information_schema.tarn_migrations";

    @Test
    @Tag("slow")
    void newLeaderHasHistoryAndRestorePoints(@TempDir Path directory) throws Exception {
        TestCluster cluster = new TestCluster(directory, "2s");
        try {
            cluster.startAll("abc", "");
            cluster.write("CREATE TABLE t AS SELECT i AS id, i AS v FROM generate_series(1, 100) i");
            cluster.write("UPDATE t SET v = 0 ONLINE");
            String leader = cluster.leader();
            cluster.runInSecondSession(leader, "SET online_ddl = prefer; BEGIN; ALTER TABLE t DROP v");
            String entry = cluster.run(leader, "SELECT (ended, csn_before, statements)" + VIEW + " WHERE id = 1");
            cluster.run(
                    leader,
                    "SELECT tarn_cluster_transfer('" + cluster.followers().get(0) + "')");
            cluster.write("DELETE FROM t");

            for (String node : new String[] {"a", "b", "c"}) {
                cluster.assertReads(entry, node, "SELECT (ended, csn_before, statements)" + VIEW + " WHERE id = 1");
                cluster.assertReads(
                        "failed 57P01", node, "SELECT outcome || ' ' || error_code" + VIEW + " WHERE id = 2");
                cluster.assertReads(
                        "5050", node, "SELECT sum(v) FROM t AS OF CSN (SELECT min(csn_before)" + VIEW + ")");
            }

            cluster.closeSecondConnection(leader); // Its transaction would keep the old files.
            cluster.write("CREATE TABLE u AS SELECT i AS id, 'Purged!'::text AS s FROM generate_series(1, 1000) i");
            for (String node : new String[] {"a", "b", "c"}) {
                cluster.assertReads("1000", node, "SELECT count(*) FROM u");
                cluster.replica(node).checkpoint();
                assertTrue(hasRunWith("Purged!", directory.resolve(node)));
            }
            cluster.write("ALTER TABLE u DROP s ONLINE");
            cluster.run(cluster.leader(), "SELECT tarn_purge_restore_points()");
            cluster.await(() -> !hasRunWith("Purged!", directory));
        } finally {
            cluster.close();
        }
    }

    private static boolean hasRunWith(String text, Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file :
                    files.filter(path -> path.toString().endsWith(".run")).toList()) {
                if (Files.readString(file, StandardCharsets.ISO_8859_1).contains(text)) {
                    return true;
                }
            }
            return false;
        } catch (NoSuchFileException | UncheckedIOException e) {
            return hasRunWith(text, directory); // A node has deleted a file meanwhile.
        }
    }
}
