package org.tarndb.cli.snapshots;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/** The base URI of the published tables, the options of its object store, and the URL of its manifest store. */
record Destination(String uri, Map<String, String> storeOptions, String manifestStore) {
    /** Returns the location of a table for use in SQL, with all options. An empty name selects the base location. */
    String location(String table) {
        StringBuilder location = new StringBuilder(uri + "/" + table + "?manifest_store=" + encode(manifestStore));
        storeOptions.forEach(
                (name, value) -> location.append('&').append(name).append('=').append(encode(value)));
        return location.toString().replace("'", "''");
    }

    private static String encode(String value) {
        return URLEncoder.encode(value, StandardCharsets.UTF_8).replace("+", "%20");
    }
}
