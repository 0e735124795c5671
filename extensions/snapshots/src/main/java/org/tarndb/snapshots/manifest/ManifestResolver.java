package org.tarndb.snapshots.manifest;

import java.util.List;
import java.util.Optional;
import org.tarndb.snapshots.manifest.ProtocolListener.Step;
import org.tarndb.snapshots.objectstore.ObjectInfo;
import org.tarndb.storage.error.TarnException;

/**
 * The read side of the protocol, which locates manifests and finalizes pending versions. A version's row is
 * authoritative; the object store is used for versions without a row.
 */
final class ManifestResolver {
    /** A row is updated once and deleted once, so needing more reads than this indicates a faulty store. */
    private static final int MAX_ATTEMPTS = 5;

    private final ManifestRows rows;
    private final ManifestFinalizer finalizer;
    private final ProtocolListener listener;

    ManifestResolver(ManifestRows rows, ManifestFinalizer finalizer, ProtocolListener listener) {
        this.rows = rows;
        this.finalizer = finalizer;
        this.listener = listener;
    }

    Optional<ManifestLocation> latest(ManifestTable table) {
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            // A row precedes its final manifest, so an earlier listing is ahead only if the store has missed a commit.
            Optional<ManifestLocation> listed = ManifestObjects.latest(table);
            Optional<ManifestRow> row = rows.latest(table);
            if (row.isEmpty()) {
                return ManifestObjects.latest(table); // the table is not registered in the manifest store
            }
            if (listed.isPresent() && listed.get().version() > row.get().version()) {
                throw ProtocolErrors.bypassed(table, listed.get());
            }
            Optional<ManifestLocation> location = resolve(table, row.get());
            if (location.isPresent()) {
                return location;
            } // the row was deleted concurrently by a drop or an expiry
        }
        throw ProtocolErrors.unstableRow(table, rows.latestVersion(table));
    }

    Optional<ManifestLocation> version(ManifestTable table, long version) {
        Optional<ManifestRow> row = rows.get(table, version);
        if (row.isPresent()) {
            return resolve(table, row.get());
        }
        Optional<ManifestLocation> found = ManifestObjects.findFinal(table, version, null);
        if (found.isPresent() && !ManifestNaming.isDetached(version)) {
            adopt(table, found.get());
        }
        return found;
    }

    /** Locates a row's manifest. Returns empty if the row was deleted concurrently. */
    private Optional<ManifestLocation> resolve(ManifestTable table, ManifestRow first) {
        ManifestRow row = first;
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            Optional<ManifestLocation> found =
                    isPending(table, row) ? finalizePending(table, row) : findFinal(table, row);
            if (found.isPresent()) {
                return found;
            }
            // The object is missing. Another process may have just finalized or deleted the version.
            Optional<ManifestRow> current = rows.get(table, row.version());
            if (current.isEmpty()) {
                return Optional.empty();
            }
            if (current.get().path().equals(row.path())) {
                return repairRow(table, row);
            }
            row = current.get();
        }
        throw ProtocolErrors.unstableRow(table, row.version());
    }

    private static boolean isPending(ManifestTable table, ManifestRow row) {
        return table.naming().schemeOf(row.path()).isEmpty();
    }

    private Optional<ManifestLocation> finalizePending(ManifestTable table, ManifestRow row) {
        Optional<byte[]> content = ManifestObjects.get(table, row.path());
        content.ifPresent(bytes ->
                ManifestObjects.checkContent(table, row.version(), row.path(), bytes, row.sizeBytes(), row.sha256()));
        return content.map(bytes -> finalizer.finish(table, row, bytes));
    }

    /** Finds the row's final object, falling back to the same version under another naming scheme. */
    private static Optional<ManifestLocation> findFinal(ManifestTable table, ManifestRow row) {
        Optional<ObjectInfo> named = isPending(table, row) ? Optional.empty() : ManifestObjects.head(table, row.path());
        Optional<ManifestLocation> found = named.map(
                        object -> ManifestObjects.location(row.version(), row.path(), row.sha256(), object))
                .or(() -> ManifestObjects.findFinal(table, row.version(), row.sha256()));
        found.ifPresent(location -> ManifestObjects.checkSize(
                table, row.version(), location.path(), location.sizeBytes(), row.sizeBytes()));
        return found;
    }

    /** Repairs an unchanged row whose object is missing. This succeeds only if the final manifest exists. */
    private Optional<ManifestLocation> repairRow(ManifestTable table, ManifestRow row) {
        Optional<ManifestLocation> found = findFinal(table, row);
        if (found.isEmpty()) {
            if (rows.get(table, row.version()).isEmpty()) {
                return Optional.empty();
            }
            String path = isPending(table, row) ? ManifestFinalizer.finalPath(table, row) : row.path();
            throw ProtocolErrors.notFound(table, row.version(), path);
        }
        ManifestLocation location = found.get();
        finalizer.updateRow(
                table,
                row,
                new ManifestRow(row.base(), row.version(), location.path(), location.sizeBytes(), row.sha256()));
        return found;
    }

    /** Adds a missing row, unless doing so would make an older version appear to be the latest. */
    private void adopt(ManifestTable table, ManifestLocation found) {
        try {
            if (rows.latestVersion(table) > found.version()
                    || ManifestObjects.versions(table).last() == found.version()) {
                register(table, found);
            }
        } catch (TarnException e) {
            listener.warning(table, found.version(), Step.ADOPT_VERSION, e);
        }
    }

    /** Adds the row for an existing manifest if it has none. */
    void register(ManifestTable table, ManifestLocation found) {
        byte[] content = ManifestObjects.read(table, found).content();
        ManifestRow row =
                new ManifestRow(table.base(), found.version(), found.path(), content.length, Sha256.of(content));
        rows.putIfNotExists(table, List.of(ManifestClaim.of(row)));
    }
}
