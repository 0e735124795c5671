package org.tarndb.snapshots.s3;

import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.tarndb.snapshots.testkit.SqlClient;

/** A SQL client with its own in-memory database and S3 location. */
final class S3SqlClient extends SqlClient {
    private static final AtomicInteger DATABASES = new AtomicInteger();

    private final String base;
    private final String endpoint;
    private final String manifestStore;

    S3SqlClient(String manifestStore) throws SQLException {
        this(manifestStore, S3Server.INSTANCE.newLocation(), S3Server.INSTANCE.port());
    }

    S3SqlClient(String manifestStore, URI location, int port) throws SQLException {
        super("jdbc:tarn:mem:sql_on_s3_" + DATABASES.incrementAndGet());
        String text = location.toString();
        this.base = text.substring(0, text.length() - 1);
        this.endpoint = "http://127.0.0.1:" + port;
        this.manifestStore = manifestStore;
    }

    /** Returns the value of the {@code manifest_store} option. */
    String store() {
        return manifestStore;
    }

    /** Returns a table's URI, or the parent location if the name is empty. */
    String uri(String table) {
        return table.isEmpty() ? base : base + "/" + table;
    }

    /** Returns the WITH clause for the location. */
    String with() {
        return with(manifestStore);
    }

    String with(String store) {
        return " WITH (endpoint = '" + endpoint + "', path_style = true, manifest_store = '" + store + "')";
    }

    /** Returns a WITH clause for the given port with a one-hour request timeout. */
    String withLongTimeout(int port) {
        return " WITH (endpoint = 'http://127.0.0.1:" + port
                + "', path_style = true, request_timeout = 3600, manifest_store = '" + manifestStore + "')";
    }

    /** Returns a {@code snapshot(...)} call for the given port with a one-hour request timeout. */
    String snapshotWithLongTimeout(String table, int port) {
        return "snapshot('" + uri(table) + "?path_style=true&request_timeout=3600&endpoint="
                + encode("http://127.0.0.1:" + port) + "&manifest_store=" + encode(manifestStore) + "')";
    }

    /** Returns a {@code snapshot(...)} call. The version is an argument such as ", 7", or "" for the latest. */
    String snapshot(String table, String version) {
        return "snapshot('" + uri(table) + "?path_style=true&endpoint=" + encode(endpoint) + "&manifest_store="
                + encode(manifestStore) + "'" + version + ")";
    }

    private static String encode(String value) {
        return URLEncoder.encode(value, StandardCharsets.UTF_8);
    }

    /** Returns one column of SHOW SNAPSHOTS. */
    List<String> showSnapshots(String column, String table) throws SQLException {
        return column(column, "SHOW SNAPSHOTS FROM '" + uri(table) + "'" + with());
    }

    @Override
    public void close() throws SQLException {
        run("SHUTDOWN");
        super.close();
    }
}
