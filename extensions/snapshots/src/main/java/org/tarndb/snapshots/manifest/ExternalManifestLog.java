package org.tarndb.snapshots.manifest;

import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.tarndb.storage.env.Entropy;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/**
 * A manifest log in which an {@link ExternalManifestStore} arbitrates between writers and the object store holds the
 * manifests.
 *
 * <p>A commit has six steps, described in docs/internals/manifest-protocol.md:
 *
 * <ul>
 *   <li>W1: write the manifest to a staging path.
 *   <li>W2: claim the version by inserting its row, which determines the winner.
 *   <li>W3: write the manifest to its final path (the commit point).
 *   <li>W4: point the row to the final path.
 *   <li>W5: delete the staging object.
 *   <li>W6: update the version hint.
 * </ul>
 *
 * <p>A reader that finds a claimed but unfinished version performs W3 to W5 on the writer's behalf.
 */
public final class ExternalManifestLog implements ManifestLog {
    private final ManifestRows rows;
    private final ManifestResolver resolver;
    private final ManifestWriter writer;

    /** Creates a log. The caller remains responsible for closing the store. */
    public ExternalManifestLog(ExternalManifestStore store, Entropy entropy, ProtocolListener listener) {
        this.rows = new ManifestRows(store);
        ManifestFinalizer finalizer = new ManifestFinalizer(rows, listener);
        this.resolver = new ManifestResolver(rows, finalizer, listener);
        this.writer = new ManifestWriter(rows, resolver, finalizer, entropy);
    }

    @Override
    public Optional<ManifestLocation> getLatestManifestLocation(ManifestTable table) {
        return resolver.latest(table);
    }

    @Override
    public Optional<ManifestLocation> getManifestLocation(ManifestTable table, long version) {
        return resolver.version(table, version);
    }

    @Override
    public Manifest read(ManifestTable table, ManifestLocation location) {
        return ManifestObjects.read(table, location);
    }

    @Override
    public PutResult put(List<ManifestDraft> drafts, Cancellation cancellation) {
        return writer.put(drafts, cancellation);
    }

    @Override
    public int maxTables() {
        return rows.maxTables();
    }

    @Override
    public void deleteVersion(ManifestTable table, long version) {
        ManifestObjects.requireNotLatest(version, versions(table));
        Optional<ManifestRow> row = rows.get(table, version);
        ManifestObjects.deleteFinal(table, version);
        if (row.isPresent()) {
            rows.delete(table, row.get());
        }
    }

    @Override
    public void delete(ManifestTable table) {
        ManifestObjects.deleteAll(table);
        rows.deleteAll(table);
    }

    @Override
    public void unregister(ManifestTable table) {
        for (ManifestRow row : rows.list(table)) { // ascending, so the latest row is deleted last
            try {
                resolver.version(table, row.version()); // finalizes it, so that it stays readable without its row
            } catch (TarnException e) {
                if (e.code() != ErrorCode.SNAPSHOT_NOT_FOUND) {
                    throw e;
                }
            }
            rows.get(table, row.version()).ifPresent(current -> rows.delete(table, current));
        }
    }

    @Override
    public List<String> recordedPaths(ManifestTable table) {
        return rows.list(table).stream().map(ManifestRow::path).toList();
    }

    @Override
    public List<Long> versions(ManifestTable table) {
        SortedSet<Long> versions = new TreeSet<>(ManifestObjects.versions(table));
        for (ManifestRow row : rows.list(table)) {
            if (!ManifestNaming.isDetached(row.version())) {
                versions.add(row.version());
            }
        }
        return List.copyOf(versions);
    }
}
