package org.tarndb.snapshots.s3;

import java.net.URI;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.tarndb.snapshots.testkit.SqlClient;

/** A SQL client with its own in-memory database and S3 location. */
final class S3SqlClient extends SqlClient {
    private static final AtomicInteger DATABASES = new AtomicInteger();

    private final String base;

    S3SqlClient(String manifestStore) throws SQLException {
        this(manifestStore, S3Server.INSTANCE.newLocation(), S3Server.INSTANCE.port());
    }

    S3SqlClient(String manifestStore, URI location, int port) throws SQLException {
        this(location, stores(manifestStore, port));
    }

    S3SqlClient(URI location, Map<String, String> properties) throws SQLException {
        super("jdbc:tarn:mem:sql_on_s3_" + DATABASES.incrementAndGet(), properties);
        String text = location.toString();
        this.base = text.substring(0, text.length() - 1);
    }

    /** Returns mutable properties that define the object store "s3" and the manifest stores "main" and "faulty". */
    static Map<String, String> stores(String manifestStore, int port) {
        Map<String, String> properties = new HashMap<>();
        properties.put("manifest_store.main", manifestStore);
        properties.put("manifest_store.faulty", "test:" + manifestStore);
        S3Server.optionsAt(port).forEach((name, value) -> properties.put("object_store.s3." + name, value));
        return properties;
    }

    /** Returns a table's URI, or the parent location if the name is empty. */
    String uri(String table) {
        return table.isEmpty() ? base : base + "/" + table;
    }

    /** Returns the WITH clause for the location. */
    String with() {
        return with("s3", "main");
    }

    String with(String objectStore, String manifestStore) {
        return " WITH (object_store = '" + objectStore + "', manifest_store = '" + manifestStore + "')";
    }

    /** Returns a {@code snapshot(...)} call. The version is an argument such as ", 7", or "" for the latest. */
    String snapshot(String table, String version) {
        return "snapshot('" + uri(table) + "?object_store=s3&manifest_store=main'" + version + ")";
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
