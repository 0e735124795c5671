package org.tarndb.cli.snapshots;

import java.util.Map;
import java.util.Properties;

/** The base URI of the published tables, the options of its object store, and the URL of its manifest store. */
record Destination(String uri, Map<String, String> storeOptions, String manifestStore) {
    /** Returns the location of a table for use in SQL. An empty name selects the base location. */
    String location(String table) {
        String stores = "?manifest_store=demo" + (storeOptions.isEmpty() ? "" : "&object_store=demo");
        return (uri + "/" + table + stores).replace("'", "''");
    }

    /**
     * Returns the connection properties that define the stores. Allowing all locations is safe because the demo runs
     * only its own SQL.
     */
    Properties properties() {
        Properties properties = new Properties();
        properties.setProperty("allowed_locations", "*");
        properties.setProperty("manifest_store.demo", manifestStore);
        storeOptions.forEach((name, value) -> properties.setProperty("object_store.demo." + name, value));
        return properties;
    }
}
