package org.tarndb.snapshots.manifest;

/**
 * The verified content of a manifest and its location.
 *
 * @param content the bytes, which the caller must not modify
 */
@SuppressWarnings("ArrayRecordComponent")
public record Manifest(ManifestLocation location, byte[] content) {
    public long version() {
        return location.version();
    }
}
