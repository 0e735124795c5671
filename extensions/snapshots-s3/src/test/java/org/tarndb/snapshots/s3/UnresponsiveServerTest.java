package org.tarndb.snapshots.s3;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.storage.testkit.Interleavings;

/** Tests that cancellation and query timeouts end a statement while S3 accepts requests but never responds. */
@Timeout(60)
@Tag("slow")
class UnresponsiveServerTest {
    /** Creates a client whose object store "proxy" has a one-hour request timeout. */
    private static S3SqlClient createTable(String manifestStore, FaultInjectingProxy proxy) throws SQLException {
        Map<String, String> stores = S3SqlClient.stores(manifestStore, S3Server.INSTANCE.port());
        S3Server.optionsAt(proxy.port()).forEach((name, value) -> stores.put("object_store.proxy." + name, value));
        stores.put("object_store.proxy.request_timeout", "3600");
        S3SqlClient sql = new S3SqlClient(S3Server.INSTANCE.newLocation(), stores);
        sql.run("CREATE TABLE t (id INT PRIMARY KEY, x INT)", "INSERT INTO t VALUES (1, 0), (2, 0), (3, 0), (4, 0)");
        return sql;
    }

    private static String publish(S3SqlClient sql, String with) {
        return "PUBLISH TABLE t TO '" + sql.uri("t") + "'" + with;
    }

    /** Runs a statement and cancels it once a request hangs. Returns the SQLSTATE, or "" on success. */
    private static String runAndCancel(S3SqlClient sql, String text, CountDownLatch hanging) throws Exception {
        try (Connection connection = sql.newConnection();
                Statement statement = connection.createStatement()) {
            Thread canceller = new Thread(() -> cancelAfter(hanging, statement));
            canceller.start();
            try {
                statement.execute(text);
                return "";
            } catch (SQLException e) {
                return String.valueOf(e.getSQLState());
            } finally {
                hanging.countDown();
                canceller.join();
            }
        }
    }

    private static void cancelAfter(CountDownLatch hanging, Statement statement) {
        try {
            hanging.await();
            statement.cancel();
        } catch (SQLException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "PUBLISH TABLE t TO '%s'%s",
                "SHOW SNAPSHOTS FROM '%s'%s",
                "EXPIRE SNAPSHOTS FROM '%s' RETAIN 1 VERSIONS%s",
                "CREATE TAG x ON '%s'%s"
            })
    void cancelEndsStatement(String text) throws Exception {
        try (FaultInjectingProxy proxy = new FaultInjectingProxy(S3Server.INSTANCE.port());
                S3SqlClient sql = createTable("object_store", proxy)) {
            CountDownLatch hanging = proxy.hangAfter(0);
            String statement = String.format(text, sql.uri("t"), sql.with("proxy", "main"));
            assertEquals("57014", runAndCancel(sql, statement, hanging));
        }
    }

    /** Covers the requests of both planning and execution. */
    @Test
    void cancelEndsQueryAtEveryRequest() throws Exception {
        try (FaultInjectingProxy proxy = new FaultInjectingProxy(S3Server.INSTANCE.port());
                S3SqlClient sql = createTable("object_store", proxy)) {
            sql.run(publish(sql, sql.with()));
            String query = "SELECT sum(x + id) FROM snapshot('" + sql.uri("t") + "?object_store=proxy')";
            proxy.hangAfter(Integer.MAX_VALUE);
            assertEquals(List.of("10"), sql.query(query));
            int requests = proxy.requests().size();
            for (int forwarded = 0; forwarded < requests; forwarded++) {
                CountDownLatch hanging = proxy.hangAfter(forwarded);
                String id = forwarded + " of " + requests;
                try (Statement statement = sql.connection().createStatement()) {
                    Thread canceller = new Thread(() -> cancelAfter(hanging, statement));
                    canceller.start();
                    SQLException failed = assertThrows(SQLException.class, () -> read(statement, query), id);
                    canceller.join();
                    assertEquals("57014", failed.getSQLState(), () -> id + failed);
                }
            }
        }
    }

    private static void read(Statement statement, String query) throws SQLException {
        try (ResultSet rows = statement.executeQuery(query)) {
            assertTrue(rows.next());
        }
    }

    @Test
    void queryTimeoutEndsStatement() throws Exception {
        try (FaultInjectingProxy proxy = new FaultInjectingProxy(S3Server.INSTANCE.port());
                S3SqlClient sql = createTable("object_store", proxy);
                Statement statement = sql.connection().createStatement()) {
            proxy.hangAfter(0);
            statement.setQueryTimeout(1);
            String query = "SELECT * FROM snapshot('" + sql.uri("t") + "?object_store=proxy')";
            SQLException failed = assertThrows(SQLException.class, () -> statement.executeQuery(query));
            assertEquals("57014", failed.getSQLState(), failed::toString);
        }
    }

    /**
     * Before the version is claimed, nothing is published. Afterward, the outcome is either verified or reported as
     * unknown.
     */
    @ParameterizedTest
    @EnumSource(names = {"OBJECT_STORE", "H2"})
    void canceledPublishIsAtomicAtEveryRequest(ManifestDatabase manifests) throws Exception {
        List<String> requests = publishRequests(manifests);
        List<Interleavings.Action> runs = new ArrayList<>();
        for (int i = 0; i < requests.size(); i++) {
            int forwarded = i;
            // Skip reads of the previous version's manifests, which all behave the same way.
            if (!requests.get(i).matches("(GET|HEAD).*avro")) {
                runs.add(() -> publishOnce(manifests, forwarded));
            }
        }
        Interleavings.inParallel(runs.toArray(Interleavings.Action[]::new));
    }

    /** Returns the requests for the second version, which exclude the one-time probe. */
    private static List<String> publishRequests(ManifestDatabase manifests) throws Exception {
        try (FaultInjectingProxy proxy = new FaultInjectingProxy(S3Server.INSTANCE.port());
                S3SqlClient sql = createTable(manifests.option(), proxy)) {
            sql.run(publish(sql, sql.with("proxy", "main")), "UPDATE t SET x = 1");
            proxy.hangAfter(Integer.MAX_VALUE);
            sql.run(publish(sql, sql.with("proxy", "main")));
            return proxy.requests();
        }
    }

    private static void publishOnce(ManifestDatabase manifests, int forwarded) throws Exception {
        try (FaultInjectingProxy proxy = new FaultInjectingProxy(S3Server.INSTANCE.port());
                S3SqlClient sql = createTable(manifests.option(), proxy)) {
            String publish = publish(sql, sql.with("proxy", "main"));
            sql.run(publish, "UPDATE t SET x = 1");
            CountDownLatch hanging = proxy.hangAfter(forwarded);
            String state = runAndCancel(sql, publish, hanging);
            String id = forwarded + " passed on, " + proxy.requests().get(forwarded) + ": " + state;
            String seen = sum(sql);
            switch (state) {
                case "" -> assertEquals("4", seen, id);
                case "57014" -> assertEquals("0", seen, id);
                default -> assertEquals("08007", state, id);
            }
            sql.run(publish(sql, sql.with()));
            assertEquals("4", sum(sql), id);
        }
    }

    private static String sum(S3SqlClient sql) throws SQLException {
        return sql.query("SELECT sum(x) FROM " + sql.snapshot("t", "")).get(0);
    }
}
