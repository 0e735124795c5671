package org.tarndb.snapshots.objectstore;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The metadata of an object.
 *
 * @param key the key, relative to the store's location
 * @param modified the last modification time according to the store's clock
 * @param eTag the ETag that this call observed, or null; not to be stored or compared across calls
 */
public record ObjectInfo(
        String key,
        long sizeBytes,
        Instant modified,
        @Nullable String eTag) {
    public ObjectInfo {
        if (sizeBytes < 0) {
            throw new IllegalArgumentException("negative size for " + key + ": " + sizeBytes);
        }
    }
}
