package org.tarndb.snapshots.dynamodb;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.tarndb.snapshots.manifest.ManifestRow;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;

/** Converts between manifest rows and DynamoDB items. Versions are stored unsigned, so detached versions sort last. */
final class ManifestItems {
    static final String BASE = "base_uri";
    static final String VERSION = "version";
    static final String PATH = "path";
    static final String SIZE = "size";
    static final String SHA256 = "sha256";
    /** The attribute that holds a location's write counter. */
    static final String WRITES = "writes";

    /** The sort key of the counter item. Real versions start at 1. */
    static final long COUNTER_VERSION = 0;

    /** DynamoDB's limit on the UTF-8 length of a partition key. */
    private static final int MAX_BASE_BYTES = 2048;

    private ManifestItems() {}

    /**
     * Checks the length of a location.
     *
     * @throws TarnException LIMIT_EXCEEDED if it is too long for a partition key
     */
    static void checkFits(String base) {
        int bytes = base.getBytes(UTF_8).length;
        if (bytes > MAX_BASE_BYTES) {
            throw new TarnException(ErrorCode.LIMIT_EXCEEDED, "location \"" + base + "\" is too long for DynamoDB")
                    .withDetail("The location has " + bytes + " bytes, and the limit is " + MAX_BASE_BYTES + ".");
        }
    }

    static Map<String, AttributeValue> key(String base, long version) {
        return Map.of(BASE, AttributeValue.fromS(base), VERSION, number(version));
    }

    static AttributeValue number(long unsigned) {
        return AttributeValue.fromN(Long.toUnsignedString(unsigned));
    }

    /** Converts a row, omitting the size and hash if they are unknown. */
    static Map<String, AttributeValue> of(ManifestRow row) {
        Map<String, AttributeValue> item = new HashMap<>(key(row.base(), row.version()));
        item.put(PATH, AttributeValue.fromS(row.path()));
        if (row.sizeBytes() >= 0) {
            item.put(SIZE, number(row.sizeBytes()));
        }
        String sha256 = row.sha256();
        if (sha256 != null) {
            item.put(SHA256, AttributeValue.fromS(sha256));
        }
        return item;
    }

    /** Converts an item, ignoring unknown attributes such as Lance's {@code committer}. */
    static ManifestRow row(Map<String, AttributeValue> item) throws IOException {
        String base = text(item, BASE);
        String version = number(item, VERSION);
        String path = text(item, PATH);
        if (base == null || version == null || path == null) {
            throw new IOException("an item has no " + BASE + ", " + VERSION + " or " + PATH + ": " + item.keySet());
        }
        String size = number(item, SIZE);
        try {
            return new ManifestRow(
                    base,
                    Long.parseUnsignedLong(version),
                    path,
                    size == null ? -1 : Long.parseLong(size),
                    text(item, SHA256));
        } catch (NumberFormatException e) {
            throw new IOException(
                    "version " + version + " of " + base + " has an invalid number: " + e.getMessage(), e);
        }
    }

    private static @Nullable String text(Map<String, AttributeValue> item, String name) throws IOException {
        AttributeValue value = item.get(name);
        if (value != null && value.s() == null) {
            throw new IOException("the attribute " + name + " must be a string, not " + value.type());
        }
        return value == null ? null : value.s();
    }

    private static @Nullable String number(Map<String, AttributeValue> item, String name) throws IOException {
        AttributeValue value = item.get(name);
        if (value != null && value.n() == null) {
            throw new IOException("the attribute " + name + " must be a number, not " + value.type());
        }
        return value == null ? null : value.n();
    }
}
