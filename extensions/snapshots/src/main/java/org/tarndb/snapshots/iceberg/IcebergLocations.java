package org.tarndb.snapshots.iceberg;

import java.net.URI;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.tarndb.snapshots.objectstore.ObjectKeys;
import org.tarndb.snapshots.objectstore.ObjectStore;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/**
 * Conversion between object keys and the absolute locations in Iceberg metadata. Iceberg treats locations as plain
 * text, so they are not percent-encoded.
 */
final class IcebergLocations {
    private static final Pattern LOCAL_FILE =
            Pattern.compile("^file:(//(localhost)?)?/(?!/)", Pattern.CASE_INSENSITIVE);

    private final String base;

    IcebergLocations(ObjectStore store) {
        URI location = store.location();
        String authority = location.getAuthority() == null ? "" : location.getAuthority();
        this.base = location.getScheme() + "://" + authority + location.getPath();
    }

    String of(String key) {
        return base + key;
    }

    /**
     * Returns the key of a location. Metadata is untrusted: it must not make Tarn read or delete other files.
     *
     * @throws TarnException SNAPSHOT_CORRUPTED if the location is outside the table's directory
     */
    String key(String location, String table) {
        if (!location.startsWith(base + table) || location.indexOf('\\', base.length() + table.length()) >= 0) {
            throw outsideTable(location, null);
        }
        try {
            return ObjectKeys.check(location.substring(base.length()));
        } catch (IllegalArgumentException e) {
            throw outsideTable(location, e);
        }
    }

    private static TarnException outsideTable(String location, @Nullable Throwable cause) {
        return new TarnException(
                        ErrorCode.SNAPSHOT_CORRUPTED,
                        "file \"" + location + "\" is outside the table's directory",
                        cause)
                .withDetail("The table metadata was modified by another program.");
    }

    /** Normalizes equivalent spellings such as {@code file:/a}, {@code file:///a} and {@code file:///a/}. */
    static String normalize(String location) {
        String text = LOCAL_FILE.matcher(location).replaceFirst("file:///");
        while (text.endsWith("/")) {
            text = text.substring(0, text.length() - 1);
        }
        return text;
    }
}
