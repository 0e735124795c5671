package org.tarndb.snapshots.manifest;

import org.jspecify.annotations.Nullable;

/**
 * A conditional insert of a manifest row.
 *
 * <ul>
 *   <li>No row with the same base and version may exist.
 *   <li>If {@code followsLatest} is set, the {@linkplain ExternalManifestStore#getLatestVersion latest row} must be the
 *       preceding version, or absent for version 1.
 *   <li>If the claim and that row both have a hash, the hashes must match. This rejects a writer whose table was
 *       dropped and recreated at the same location.
 * </ul>
 *
 * @param predecessorSha256 the hash of the manifest that the new version derives from, or null if unknown
 */
public record ManifestClaim(
        ManifestRow row, boolean followsLatest, @Nullable String predecessorSha256) {
    /** Creates a claim for the version after the latest. */
    public static ManifestClaim next(ManifestRow row, @Nullable String predecessorSha256) {
        return new ManifestClaim(row, true, predecessorSha256);
    }

    /** Creates a claim that only requires the row to be absent, for a detached or adopted version. */
    public static ManifestClaim of(ManifestRow row) {
        return new ManifestClaim(row, false, null);
    }
}
