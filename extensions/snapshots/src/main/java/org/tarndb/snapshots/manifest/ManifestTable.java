package org.tarndb.snapshots.manifest;

import org.tarndb.snapshots.objectstore.ObjectStore;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/**
 * The location of one table's manifests.
 *
 * @param base the table's URI, which is its key in the manifest store and must be identical for all clients
 * @param prefix the table's key prefix in {@code objects}; empty or ending with a slash
 * @param naming the scheme used for writing; its alternatives are also read
 */
public record ManifestTable(String base, ObjectStore objects, String prefix, ManifestNaming naming) {
    public ManifestTable {
        if (!prefix.isEmpty() && !prefix.endsWith("/")) {
            throw new IllegalArgumentException("prefix \"" + prefix + "\" must end with a slash");
        }
    }

    /** Throws OBJECT_NOT_IN_STATE if the location has versions in another format. A new table must check this. */
    public void requireNoOtherFormat() {
        ManifestNaming other =
                naming == ManifestNaming.ICEBERG_PATHS ? ManifestNaming.LANCE_V2 : ManifestNaming.ICEBERG_PATHS;
        if (ManifestObjects.latest(new ManifestTable(base, objects, prefix, other))
                .isPresent()) {
            throw new TarnException(
                            ErrorCode.OBJECT_NOT_IN_STATE,
                            "location \"" + base + "\" contains a table in another format")
                    .withHint("Specify that format, or publish the table to another location.");
        }
    }

    /** Converts a table-relative path to an object key. */
    String key(String path) {
        return prefix + path;
    }

    /** Converts an object key to a table-relative path. */
    String path(String key) {
        return key.substring(prefix.length());
    }

    @Override
    public String toString() {
        return base;
    }
}
