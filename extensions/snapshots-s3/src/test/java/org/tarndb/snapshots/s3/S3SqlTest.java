package org.tarndb.snapshots.s3;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.gaul.s3proxy.S3Proxy;
import org.gaul.s3proxy.auth.AuthenticationType;
import org.gaul.s3proxy.nio2blob.TransientNio2BlobStore;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.tarndb.snapshots.objectstore.ObjectInfo;
import org.tarndb.snapshots.objectstore.ObjectStore;
import org.tarndb.snapshots.testkit.SqlClient;

/** Tests the snapshot statements end to end on S3, with each manifest store. */
@Tag("slow")
class S3SqlTest {
    private static final String ROWS = "SELECT id, name FROM ";

    private static void fill(S3SqlClient sql) throws SQLException {
        sql.run(
                "CREATE TABLE t (id INT PRIMARY KEY, name VARCHAR(20))",
                "INSERT INTO t VALUES (1, 'one'), (2, NULL), (3, 'three'), (4, 'four'), (5, 'five'),"
                        + " (6, 'six'), (7, 'seven'), (8, 'eight'), (9, 'nine'), (10, 'ten')");
    }

    @ParameterizedTest
    @MethodSource("org.tarndb.snapshots.s3.ManifestDatabase#inCurrentTier")
    void publishesReadsTagsAndExpiresTable(ManifestDatabase manifests) throws Exception {
        try (S3SqlClient sql = new S3SqlClient(manifests.option())) {
            fill(sql);
            String publish = "PUBLISH TABLE t TO '" + sql.uri("t") + "'" + sql.with();
            List<String> first = sql.query(ROWS + "t ORDER BY id");
            assertEquals(List.of("t|" + sql.uri("t") + "|1|1|10"), withoutBytes(sql.query(publish)));
            sql.run("UPDATE t SET name = 'changed' WHERE id = 2", "DELETE FROM t WHERE id = 3");
            List<String> second = sql.query(ROWS + "t ORDER BY id");
            // One data file for the new row, and one position delete file for the two old rows.
            assertEquals(List.of("t|" + sql.uri("t") + "|2|2|9"), withoutBytes(sql.query(publish)));
            assertEquals(List.of("t|" + sql.uri("t") + "|2|0|9"), withoutBytes(sql.query(publish)));
            assertEquals(second, sql.query(ROWS + sql.snapshot("t", "") + " ORDER BY id"));
            assertEquals(first, sql.query(ROWS + sql.snapshot("t", ", 1") + " ORDER BY id"));
            assertEquals(List.of("4|four"), sql.query(ROWS + sql.snapshot("t", "") + " WHERE id BETWEEN 3 AND 4"));
            assertEquals(List.of("1", "2"), sql.showSnapshots("VERSION", "t"));
            assertEquals(List.of("10", "9"), sql.showSnapshots("ROWS", "t"));

            String published = sql.showSnapshots("PUBLISHED", "t").get(1);
            assertEquals(
                    second, sql.query(ROWS + sql.snapshot("t", ", TIMESTAMP '" + published + "'") + " ORDER BY id"));

            sql.run("CREATE TAG kept ON '" + sql.uri("t") + "' VERSION 1" + sql.with());
            sql.run("UPDATE t SET name = 'all'");
            sql.run(publish);
            assertEquals(
                    List.of("1"),
                    sql.column(
                            "VERSIONS", "EXPIRE SNAPSHOTS FROM '" + sql.uri("t") + "' RETAIN 1 VERSIONS" + sql.with()));
            assertEquals(first, sql.query(ROWS + sql.snapshot("t", ", 'kept'") + " ORDER BY id"));
            assertEquals(List.of("all"), sql.query("SELECT DISTINCT name FROM " + sql.snapshot("t", "")));
            SQLException expired = assertThrows(SQLException.class, () -> sql.query(ROWS + sql.snapshot("t", ", 2")));
            assertEquals("42704", expired.getSQLState(), expired.toString());
            assertNothingIsStaged(URI.create(sql.uri("") + "/"));
        }
    }

    private static List<String> withoutBytes(List<String> published) {
        return published.stream()
                .map(row -> row.substring(0, row.lastIndexOf('|')))
                .toList();
    }

    private static void assertNothingIsStaged(URI location) throws IOException {
        try (ObjectStore store = S3Server.INSTANCE.open(location)) {
            for (ObjectInfo object : store.list("")) {
                assertFalse(object.key().matches(".*\\.metadata\\.json-.*|.*tarn-probe.*"), object.key());
            }
        }
    }

    @ParameterizedTest
    @MethodSource("org.tarndb.snapshots.s3.ManifestDatabase#inCurrentTier")
    void publicationPublishesLaterChanges(ManifestDatabase manifests) throws Exception {
        try (S3SqlClient sql = new S3SqlClient(manifests.option())) {
            fill(sql);
            sql.run("CREATE PUBLICATION p FOR TABLE t TO '" + sql.uri("t")
                    + "' EVERY INTERVAL '1' SECOND RETAIN 2 VERSIONS" + sql.with());
            sql.awaitPublished(10);
            sql.run("INSERT INTO t VALUES (11, 'eleven')");
            sql.awaitPublished(11);
            sql.run("DROP PUBLICATION p");
            assertEquals(sql.query(ROWS + "t ORDER BY id"), sql.query(ROWS + sql.snapshot("t", "") + " ORDER BY id"));
        }
    }

    @Test
    @Tag("interop")
    void replacesBrokenManifestStoreConnection() throws SQLException {
        String url = ManifestDatabase.POSTGRESQL.option();
        try (S3SqlClient sql = new S3SqlClient(url);
                SqlClient server = new SqlClient(url)) {
            fill(sql);
            String publish = "PUBLISH TABLE t TO '" + sql.uri("t") + "'" + sql.with();
            sql.run(publish);
            String others = " FROM pg_stat_activity WHERE backend_type = 'client backend' AND pid <> pg_backend_pid()";
            assertEquals(List.of("true"), server.query("SELECT count(*) > 0" + others), "an idle connection is cached");
            server.query("SELECT pg_terminate_backend(pid)" + others);
            sql.run("UPDATE t SET name = 'changed' WHERE id = 2", publish);
            server.query("SELECT pg_terminate_backend(pid)" + others);
            assertEquals(List.of("1", "2"), sql.showSnapshots("VERSION", "t"));
        }
    }

    /** Asserts that every snapshot statement fails with the SQLSTATE and message fragment, and leaks no secret. */
    private static void assertFails(S3SqlClient sql, String with, String sqlState, String part) {
        for (String statement : List.of(
                "PUBLISH TABLE t TO '" + sql.uri("t") + "'" + with,
                "SHOW SNAPSHOTS FROM '" + sql.uri("t") + "'" + with,
                "CREATE TAG x ON '" + sql.uri("t") + "'" + with,
                "EXPIRE SNAPSHOTS FROM '" + sql.uri("t") + "' RETAIN 1 VERSIONS" + with)) {
            SQLException error = assertThrows(SQLException.class, () -> sql.run(statement), statement);
            assertEquals(sqlState, error.getSQLState(), error.toString());
            assertTrue(String.valueOf(error.getMessage()).contains(part), error.toString());
            assertMentionsLocationOnce(sql, error);
            StringWriter text = new StringWriter();
            error.printStackTrace(new PrintWriter(text));
            assertFalse(text.toString().contains(S3Server.SECRET_KEY), text.toString());
            assertFalse(text.toString().contains("hunter2"), text.toString());
        }
    }

    private static void assertMentionsLocationOnce(S3SqlClient sql, SQLException error) {
        String message = String.valueOf(error.getMessage());
        assertTrue(message.split(Pattern.quote(sql.uri("")), -1).length <= 2, message);
    }

    @ParameterizedTest
    @CsvSource({
        "GET, 403, AccessDenied, 58030",
        "PUT, 403, AccessDenied, 58030",
        "PUT, 500, InternalError, 08007",
        "HEAD, 403, AccessDenied, 08007",
        "DELETE, 403, AccessDenied, 08007"
    })
    void failedRequestNamesLocationOnlyOnce(String method, int status, String code, String partialSqlState)
            throws Exception {
        for (ManifestDatabase manifests : List.of(ManifestDatabase.OBJECT_STORE, ManifestDatabase.H2)) {
            try (FaultInjectingProxy proxy = new FaultInjectingProxy(S3Server.INSTANCE.port());
                    S3SqlClient sql =
                            new S3SqlClient(manifests.option(), S3Server.INSTANCE.newLocation(), proxy.port())) {
                fill(sql);
                String publish = "PUBLISH TABLE t TO '" + sql.uri("t") + "'" + sql.with();
                sql.run(publish, "UPDATE t SET name = 'changed' WHERE id = 2", publish, "DELETE FROM t WHERE id = 3");
                proxy.failRequests(10_000, method, status, code);
                for (String statement : List.of(
                        publish,
                        "SHOW SNAPSHOTS FROM '" + sql.uri("t") + "'" + sql.with(),
                        "CREATE TAG x ON '" + sql.uri("t") + "'" + sql.with(),
                        ROWS + sql.snapshot("t", ", 1"),
                        "EXPIRE SNAPSHOTS FROM '" + sql.uri("t") + "' RETAIN 1 VERSIONS" + sql.with())) {
                    try {
                        sql.run(statement);
                    } catch (SQLException e) {
                        assertTrue(List.of("58030", partialSqlState).contains(e.getSQLState()), e.toString());
                        assertMentionsLocationOnce(sql, e);
                    }
                }
            }
        }
    }

    @Test
    void errorNamesMissingBucket() throws SQLException {
        URI missingBucket = URI.create("s3://no-such-bucket/x/");
        try (S3SqlClient sql = new S3SqlClient("object_store", missingBucket, S3Server.INSTANCE.port())) {
            fill(sql);
            assertFails(sql, sql.with(), "58030", "no-such-bucket");
            SQLException error = assertThrows(SQLException.class, () -> sql.query(ROWS + sql.snapshot("t", "")));
            assertEquals("58030", error.getSQLState(), error.toString());
        }
    }

    @Test
    void connectionErrorNamesLocation() throws Exception {
        int closedPort;
        try (ServerSocket closed = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            closedPort = closed.getLocalPort();
        }
        try (S3SqlClient sql = new S3SqlClient("object_store", S3Server.INSTANCE.newLocation(), closedPort)) {
            fill(sql);
            assertFails(sql, sql.with(), "58030", sql.uri(""));
        }
    }

    @Test
    void authenticationErrorOmitsSecretKey() throws Exception {
        S3Proxy other = S3Proxy.builder()
                .blobStore(new TransientNio2BlobStore())
                .endpoint(URI.create("http://127.0.0.1:0"))
                .awsAuthentication(AuthenticationType.AWS_V2_OR_V4, S3Server.ACCESS_KEY, "another secret")
                .build();
        other.start();
        try (S3SqlClient sql = new S3SqlClient("object_store", S3Server.INSTANCE.newLocation(), other.getPort())) {
            fill(sql);
            assertFails(sql, sql.with(), "58030", "403");
        } finally {
            other.stop();
        }
    }

    @Test
    void manifestStoreErrorOmitsPassword() throws SQLException {
        try (S3SqlClient sql = new S3SqlClient("jdbc:postgresql://127.0.0.1:1/none?user=u&password=hunter2")) {
            fill(sql);
            assertFails(sql, sql.with(), "58030", "manifest store");
        }
    }

    @Test
    void usesCredentialsOfNamedStoreWithinAllowedPrefix() throws SQLException {
        URI location = S3Server.INSTANCE.newLocation();
        Map<String, String> properties = S3SqlClient.stores("object_store", S3Server.INSTANCE.port());
        properties.put("allowed_locations", location + "t");
        properties.put("object_store.s3.access_key_id", S3Server.ACCESS_KEY);
        properties.put("object_store.s3.secret_access_key", "hunter2");
        try (S3SqlClient sql = new S3SqlClient(location, properties)) {
            fill(sql);
            assertFails(sql, sql.with(), "58030", "403");
        }
        properties.put("object_store.s3.secret_access_key", S3Server.SECRET_KEY);
        try (S3SqlClient sql = new S3SqlClient(location, properties)) {
            fill(sql);
            sql.run("PUBLISH TABLE t TO '" + sql.uri("t") + "'" + sql.with());
            sql.fails("42501", "PUBLISH TABLE t TO '" + sql.uri("t2") + "'" + sql.with());
        }
    }

    @Test
    void sqlCannotChooseEndpoint() throws Exception {
        try (FaultInjectingProxy proxy = new FaultInjectingProxy(S3Server.INSTANCE.port());
                S3SqlClient sql = new S3SqlClient("object_store")) {
            fill(sql);
            proxy.hangAfter(Integer.MAX_VALUE);
            assertFails(sql, " WITH (endpoint = 'http://127.0.0.1:" + proxy.port() + "')", "22023", "endpoint");
            assertEquals(List.of(), proxy.requests());
        }
    }

    @Test
    void errorNamesInvalidOption() throws SQLException {
        try (S3SqlClient sql = new S3SqlClient("object_store")) {
            fill(sql);
            assertFails(sql, " WITH (path_style = 'perhaps')", "22023", "path_style");
            assertFails(sql, " WITH (secret_key = 'hunter2')", "22023", "secret_key");
        }
    }

    @Test
    void backsUpAllDatabases(@TempDir Path directory) throws Exception {
        String location = "'" + S3Server.INSTANCE.newLocation() + "'";
        String with = " WITH (object_store = 's3')";
        Map<String, String> properties = S3SqlClient.stores("none", S3Server.INSTANCE.port());
        try (SqlClient sql = new SqlClient("jdbc:tarn:" + directory.resolve("db"), properties)) {
            sql.run(
                    "CREATE TABLE t AS SELECT n FROM generate_series(1, 5000) n",
                    "CREATE DATABASE dropped",
                    "CREATE DATABASE kept TEMPLATE tarn",
                    "BACKUP TO " + location + with,
                    "DROP DATABASE dropped",
                    "BACKUP TO " + location + " RETAIN 1 VERSIONS" + with);
            assertEquals(
                    List.of("backup 2", "backup 2 of database \"kept\""),
                    sql.column("object", "CHECK BACKUPS FROM " + location + with));
            sql.run("RESTORE FROM " + location + " TO '" + directory.resolve("copy") + "'" + with);
        }
        try (SqlClient sql = new SqlClient("jdbc:tarn:" + directory.resolve("copy"), properties)) {
            assertEquals(
                    List.of("1"),
                    sql.query("SELECT count(*) FROM pg_database WHERE oid > 16384 AND pg_database_size(oid) > 0"));
        }
    }

    @Test
    void backsUpArchivesAndRestores(@TempDir Path directory) throws Exception {
        String location = "'" + S3Server.INSTANCE.newLocation() + "'";
        String with = " WITH (object_store = 's3')";
        Map<String, String> properties = S3SqlClient.stores("none", S3Server.INSTANCE.port());
        try (SqlClient sql = new SqlClient("jdbc:tarn:" + directory.resolve("db"), properties)) {
            sql.run(
                    "CREATE TABLE t AS SELECT n FROM generate_series(1, 5000) n",
                    "SET DATABASE archive_object_store 's3'",
                    "SET DATABASE archive " + location,
                    "CHECKPOINT",
                    "BACKUP TO " + location + with);
            String copied = sql.column("copied_bytes", "BACKUP TO " + location + " RETAIN 1 VERSIONS" + with)
                    .get(0);
            assertTrue(Long.parseLong(copied) < 2000, "expected only the manifest, but copied " + copied);
            assertEquals(List.of("2"), sql.column("backup", "SHOW BACKUPS FROM " + location + with));
            sql.run("DELETE FROM t WHERE n > 4000");
        }
        try (SqlClient sql = new SqlClient("jdbc:tarn:mem:", properties)) {
            assertEquals(List.of("OK", "OK"), sql.column("status", "CHECK BACKUPS FROM " + location + with));
            sql.run("RESTORE FROM " + location + " TO '" + directory.resolve("copy") + "'" + with);
            assertEquals(
                    "42710",
                    assertThrows(SQLException.class, () -> sql.run("BACKUP TO " + location + with))
                            .getSQLState());
        }
        try (SqlClient sql = new SqlClient("jdbc:tarn:" + directory.resolve("copy"), properties)) {
            assertEquals(List.of("4000"), sql.query("SELECT count(*) FROM t"));
        }
    }
}
