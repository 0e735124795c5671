package org.tarndb.snapshots.manifest;

import org.jspecify.annotations.Nullable;

/**
 * A manifest store's record of one table version.
 *
 * @param base the table's URI, which all clients must spell identically
 * @param version the unsigned version number, starting at 1; detached versions have the top bit set
 * @param path the staging path while pending and the final path afterward, relative to {@code base}
 * @param sizeBytes the manifest size, or a negative value if unknown
 * @param sha256 the manifest hash as 64 lower-case hexadecimal digits, or null if unknown
 */
public record ManifestRow(
        String base,
        long version,
        String path,
        long sizeBytes,
        @Nullable String sha256) {}
