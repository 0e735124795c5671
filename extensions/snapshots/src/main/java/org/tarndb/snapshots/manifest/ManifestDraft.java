package org.tarndb.snapshots.manifest;

import org.jspecify.annotations.Nullable;

/**
 * A manifest proposed for a specific version. Its content must be unique to the attempt, for example by including a
 * transaction ID, so that the writer can recognize its own manifest after a lost response.
 */
public final class ManifestDraft {
    private final ManifestTable table;
    private final long version;
    private final byte[] content;
    private final @Nullable ManifestLocation predecessor;
    private final String sha256;

    private ManifestDraft(ManifestTable table, long version, byte[] content, @Nullable ManifestLocation predecessor) {
        this.table = table;
        this.version = version;
        this.content = content;
        this.predecessor = predecessor;
        this.sha256 = Sha256.of(content);
    }

    /**
     * Creates a draft of the next version.
     *
     * @param predecessor the version it derives from, or null for a new table
     * @param content the manifest bytes; not copied
     */
    public static ManifestDraft next(ManifestTable table, @Nullable ManifestLocation predecessor, byte[] content) {
        long version = predecessor == null ? 1 : predecessor.version() + 1;
        if (ManifestNaming.isDetached(version)) {
            throw new IllegalArgumentException(
                    "version " + Long.toUnsignedString(version - 1) + " of " + table + " cannot have a successor");
        }
        return new ManifestDraft(table, version, content, predecessor);
    }

    /**
     * Creates a draft of a detached version.
     *
     * @param version a number with the top bit set
     * @param content the manifest bytes; not copied
     */
    public static ManifestDraft detached(ManifestTable table, long version, byte[] content) {
        if (!ManifestNaming.isDetached(version)) {
            throw new IllegalArgumentException("version " + version + " is not detached: its top bit is not set");
        }
        return new ManifestDraft(table, version, content, null);
    }

    public ManifestTable table() {
        return table;
    }

    public long version() {
        return version;
    }

    /** Returns the content without copying it. */
    public byte[] content() {
        return content;
    }

    public @Nullable ManifestLocation predecessor() {
        return predecessor;
    }

    public String sha256() {
        return sha256;
    }

    boolean isDetached() {
        return ManifestNaming.isDetached(version);
    }

    ManifestRow row(String path) {
        return new ManifestRow(table.base(), version, path, content.length, sha256);
    }

    ManifestClaim claim(String path) {
        return isDetached()
                ? ManifestClaim.of(row(path))
                : ManifestClaim.next(row(path), predecessor == null ? null : predecessor.sha256());
    }

    @Override
    public String toString() {
        return "version " + Long.toUnsignedString(version) + " of " + table;
    }
}
