package org.tarndb.snapshots.s3;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import java.io.IOException;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Verifies the exact S3 requests of each statement, because every request costs money and a round trip. */
@Tag("slow")
class RequestCountsTest {
    private static final Pattern OBJECT = Pattern.compile("/metadata/(.*)|/(data)/.*");

    /** Reduces a request to its method and the kind of object. */
    private static String summarize(String request) {
        String method = request.substring(0, request.indexOf(' '));
        if (request.contains("list-type")) {
            return "LIST";
        }
        Matcher object = OBJECT.matcher(request.substring(request.indexOf("/t/") + 2));
        if (!object.matches()) {
            return request;
        }
        String name = object.group(2) != null ? "data" : object.group(1);
        return method + " "
                + name.replaceAll("snap-.*", "list")
                        .replaceAll(".*-m[0-9]+\\.avro", "manifest")
                        .replaceAll("\\.metadata\\.json", "")
                        .replaceAll("-[0-9a-f]{8}-.*", " staged")
                        .replaceAll("version-hint\\.text", "hint");
    }

    private static final class RequestRecorder implements AutoCloseable {
        private final FaultInjectingProxy proxy = new FaultInjectingProxy(S3Server.INSTANCE.port());
        private final S3SqlClient sql;

        RequestRecorder(ManifestDatabase manifests) throws IOException, SQLException {
            sql = new S3SqlClient(manifests.option(), S3Server.INSTANCE.newLocation(), proxy.port());
            sql.run("CREATE TABLE other (id INT PRIMARY KEY)", "CREATE TABLE t (id INT PRIMARY KEY, x INT)");
            sql.run("INSERT INTO t VALUES (1, 0), (2, 0), (3, 0), (4, 0), (5, 0), (6, 0), (7, 0), (8, 0), (9, 0)");
            sql.run("PUBLISH TABLE other TO '" + sql.uri("other") + "'" + sql.with()); // Triggers the one-time probe.
        }

        String forStatement(String statement) throws SQLException {
            proxy.hangAfter(Integer.MAX_VALUE);
            try (Statement run = sql.connection().createStatement();
                    ResultSet rows = run.executeQuery(statement)) {
                while (rows.next()) {
                    assertNotNull(rows.getObject(1));
                }
            }
            return proxy.requests().stream().map(RequestCountsTest::summarize).collect(Collectors.joining(", "));
        }

        String forPublish() throws SQLException {
            return forStatement("PUBLISH TABLE t TO '" + sql.uri("t") + "'" + sql.with());
        }

        String forShowSnapshots() throws SQLException {
            return forStatement("SHOW SNAPSHOTS FROM '" + sql.uri("t") + "'" + sql.with());
        }

        String forQuery(String selectList) throws SQLException {
            return forStatement("SELECT " + selectList + " FROM " + sql.snapshot("t", ""));
        }

        @Override
        public void close() throws IOException, SQLException {
            sql.close();
            proxy.close();
        }
    }

    @Test
    void requestsWithoutManifestStore() throws Exception {
        try (RequestRecorder requests = new RequestRecorder(ManifestDatabase.OBJECT_STORE)) {
            assertEquals(
                    "LIST, PUT data, PUT manifest, PUT list, LIST, LIST, PUT v1, PUT hint, LIST, GET hint",
                    requests.forPublish());
            assertEquals("LIST, GET v1, GET hint", requests.forPublish());
            requests.sql.run("UPDATE t SET x = 1 WHERE id = 1");
            assertEquals(
                    "LIST, GET v1, GET hint, GET list, GET manifest, PUT data, PUT data,"
                            + " PUT manifest, PUT manifest, PUT list, LIST, GET v1, PUT v2, PUT hint, LIST, GET hint",
                    requests.forPublish());
            assertEquals("LIST, GET v2, GET hint", requests.forShowSnapshots());
            String open = "LIST, GET v2, GET hint, "; // The snapshot is opened for planning and for execution.
            assertEquals(
                    open + open + "GET list, GET manifest, GET manifest, GET manifest, GET data",
                    requests.forQuery("count(*)"));
            assertEquals(
                    open + open + "GET list, GET manifest, GET manifest, GET manifest, GET data, GET data, GET data",
                    requests.forQuery("sum(x)"));
        }
    }

    /** A manifest store adds a staging object. Listings show whether the store is behind. */
    @Test
    void requestsWithManifestStore() throws Exception {
        try (RequestRecorder requests = new RequestRecorder(ManifestDatabase.H2)) {
            assertEquals(
                    "LIST, LIST, PUT data, PUT manifest, PUT list, LIST, HEAD v1, PUT v1 staged, PUT v1, HEAD v1,"
                            + " DELETE v1 staged, PUT hint, LIST, HEAD v1, GET hint",
                    requests.forPublish());
            assertEquals("LIST, HEAD v1, GET v1, GET hint", requests.forPublish());
            requests.sql.run("UPDATE t SET x = 1 WHERE id = 1");
            assertEquals(
                    "LIST, HEAD v1, GET v1, GET hint, GET list, GET manifest, PUT data, PUT data,"
                            + " PUT manifest, PUT manifest, PUT list, HEAD v1, HEAD v2, PUT v2 staged, PUT v2, HEAD v2,"
                            + " DELETE v2 staged, PUT hint, LIST, HEAD v2, GET hint",
                    requests.forPublish());
            assertEquals("LIST, HEAD v2, GET v2, GET hint", requests.forShowSnapshots());
        }
    }
}
