package org.tarndb.snapshots.manifest;

/** The verified content of a manifest and its location. */
public final class Manifest {
    private final ManifestLocation location;
    private final byte[] content;

    Manifest(ManifestLocation location, byte[] content) {
        this.location = location;
        this.content = content;
    }

    public ManifestLocation location() {
        return location;
    }

    public long version() {
        return location.version();
    }

    /** Returns the content without copying it. The caller must not modify the array. */
    public byte[] content() {
        return content;
    }

    /** Returns the location with a hash computed from the content, for versions that have no recorded hash. */
    ManifestLocation hashedLocation() {
        return new ManifestLocation(
                location.version(), location.path(), location.sizeBytes(), Sha256.of(content), location.eTag());
    }
}
