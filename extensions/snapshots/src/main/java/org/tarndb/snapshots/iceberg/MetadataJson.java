package org.tarndb.snapshots.iceberg;

import static java.nio.charset.StandardCharsets.UTF_8;

import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.TableMetadataParser;
import org.tarndb.snapshots.objectstore.StoreErrors;
import org.tarndb.storage.error.TarnException;

/**
 * The JSON codec for table metadata. It adds a checksum field, which other Iceberg writers drop when they write the
 * next version.
 */
final class MetadataJson {
    private static final EmbeddedChecksum CHECKSUM = new EmbeddedChecksum(1, "\"tarn-crc32c\":\"", "\",");

    private MetadataJson() {}

    static byte[] write(TableMetadata metadata) {
        return CHECKSUM.addTo(TableMetadataParser.toJson(metadata).getBytes(UTF_8));
    }

    /**
     * Verifies and parses metadata.
     *
     * @throws TarnException SNAPSHOT_CORRUPTED if either step fails
     */
    static TableMetadata read(String location, byte[] json) {
        if (CHECKSUM.isCorrupted(json)) {
            throw StoreErrors.corrupted(location, "checksum mismatch", null);
        }
        try {
            return TableMetadataParser.fromJson(location, new String(json, UTF_8));
        } catch (RuntimeException e) { // the parser throws various exception types
            throw StoreErrors.corrupted(location, "invalid Iceberg metadata: " + e.getMessage(), e);
        }
    }
}
