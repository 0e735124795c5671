package org.tarndb.snapshots.manifest;

import java.util.Arrays;
import java.util.Optional;
import org.tarndb.snapshots.manifest.ProtocolListener.Step;
import org.tarndb.snapshots.objectstore.ObjectInfo;
import org.tarndb.storage.error.TarnException;

/**
 * The steps of a commit that follow the claim (W3 to W6 in {@link ExternalManifestLog}). The writer and any number of
 * readers may finalize a version concurrently, because they all write identical bytes.
 *
 * <p>A process deletes the staging object only after its own put of the final object. Merely seeing the final object
 * does not prove that it is durable.
 */
final class ManifestFinalizer {
    private final ManifestRows rows;
    private final ProtocolListener listener;

    ManifestFinalizer(ManifestRows rows, ProtocolListener listener) {
        this.rows = rows;
        this.listener = listener;
    }

    /**
     * Writes a pending version to its final path (the commit point), updates its row and deletes the staging object.
     *
     * @param content the verified manifest bytes
     * @throws TarnException if the final write fails, possibly after taking effect; later failures are only warnings
     */
    ManifestLocation finish(ManifestTable table, ManifestRow row, byte[] content) {
        String path = finalPath(table, row);
        boolean created = ManifestObjects.putIfAbsent(table, path, content).isPresent();
        ObjectInfo object = ManifestObjects.head(table, path)
                .orElseThrow(() -> ProtocolErrors.notFound(table, row.version(), path));
        ManifestObjects.checkSize(table, row.version(), path, object.sizeBytes(), content.length);
        if (!created) {
            requireSame(table, row.version(), path, content);
        }
        String sha256 = Sha256.of(content);
        ManifestRow published = new ManifestRow(row.base(), row.version(), path, content.length, sha256);
        if (updateRow(table, row, published)) {
            deleteStaging(table, row.version(), row.path());
        }
        return ManifestObjects.location(row.version(), path, sha256, object);
    }

    private static void requireSame(ManifestTable table, long version, String path, byte[] content) {
        Optional<byte[]> found = ManifestObjects.get(table, path);
        if (found.isPresent() && !Arrays.equals(found.get(), content)) {
            throw ProtocolErrors.corrupted(table, version, path, "content differs from the claimed manifest");
        }
    }

    /** Returns the final path in the naming scheme of the row's staging path. */
    static String finalPath(ManifestTable table, ManifestRow row) {
        for (ManifestNaming naming : table.naming().alternatives()) {
            if (naming.stagedVersionOf(row.path()).isPresent()) {
                return naming.finalPath(row.version());
            }
        }
        return table.naming().finalPath(row.version());
    }

    /** Points the row to the final path. Returns whether the staging object can be deleted. */
    boolean updateRow(ManifestTable table, ManifestRow pending, ManifestRow published) {
        try {
            if (rows.putIfExists(table, published, pending.path())) {
                return true;
            }
            Optional<ManifestRow> current = rows.get(table, pending.version());
            return current.isEmpty() || current.get().path().equals(published.path());
        } catch (TarnException e) {
            listener.warning(table, pending.version(), Step.UPDATE_ROW, e);
            return false;
        }
    }

    void deleteStaging(ManifestTable table, long version, String path) {
        try {
            ManifestObjects.delete(table, path);
        } catch (TarnException e) {
            listener.warning(table, version, Step.DELETE_STAGING, e);
        }
    }

    void writeHint(ManifestTable table, long version) {
        new VersionHint(listener).write(table, version);
    }
}
