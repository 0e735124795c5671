package org.tarndb.snapshots.manifest;

import org.jspecify.annotations.Nullable;

/**
 * The location of a finalized manifest.
 *
 * @param path the final path, relative to the table
 * @param sha256 the hash recorded in the manifest store, or null
 * @param eTag the ETag that this call observed; usable as a cache key, but not to be stored or compared across callers
 */
public record ManifestLocation(
        long version,
        String path,
        long sizeBytes,
        @Nullable String sha256,
        @Nullable String eTag) {}
