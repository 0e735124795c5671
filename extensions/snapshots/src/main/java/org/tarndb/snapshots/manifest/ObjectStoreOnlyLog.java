package org.tarndb.snapshots.manifest;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import org.tarndb.snapshots.objectstore.NotWrittenException;
import org.tarndb.snapshots.objectstore.ObjectInfo;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/**
 * A manifest log that commits with a single put-if-absent of the final path and needs no manifest store. The object
 * store must pass {@link org.tarndb.snapshots.objectstore.PutIfAbsentProbe}.
 *
 * <p>It cannot commit several tables atomically. Its predecessor check is also not atomic with the put, so a writer
 * that stalls between them may publish to a table that was dropped and recreated in the meantime.
 */
public final class ObjectStoreOnlyLog implements ManifestLog {
    private final VersionHint hint;

    public ObjectStoreOnlyLog(ProtocolListener listener) {
        this.hint = new VersionHint(listener);
    }

    @Override
    public Optional<ManifestLocation> getLatestManifestLocation(ManifestTable table) {
        return ManifestObjects.latest(table);
    }

    @Override
    public Optional<ManifestLocation> getManifestLocation(ManifestTable table, long version) {
        return ManifestObjects.findFinal(table, version, null);
    }

    @Override
    public Manifest read(ManifestTable table, ManifestLocation location) {
        return ManifestObjects.read(table, location);
    }

    @Override
    public PutResult put(List<ManifestDraft> drafts, Cancellation cancellation) {
        if (drafts.size() != 1) {
            throw ProtocolErrors.tooManyTables(drafts.size(), maxTables());
        }
        ManifestDraft draft = drafts.get(0);
        cancellation.throwIfCancelled();
        if (!draft.isDetached() && isTaken(draft)) {
            return new PutResult.Conflict(draft.table(), draft.version());
        }
        cancellation.throwIfCancelled();
        return publish(draft);
    }

    /** Returns whether this version or a later one exists under any naming scheme. */
    private static boolean isTaken(ManifestDraft draft) {
        if (hasSameOrLaterVersion(draft)) {
            return true;
        }
        ManifestLocation predecessor = draft.predecessor();
        if (predecessor == null || exists(draft.table(), predecessor)) {
            return false;
        }
        if (hasSameOrLaterVersion(draft)) {
            return true; // concurrent writers advanced the table and expired the predecessor
        }
        throw ProtocolErrors.replaced(draft);
    }

    private static boolean hasSameOrLaterVersion(ManifestDraft draft) {
        SortedSet<Long> versions = ManifestObjects.versions(draft.table());
        return !versions.isEmpty() && versions.last() >= draft.version();
    }

    private static boolean exists(ManifestTable table, ManifestLocation predecessor) {
        Optional<byte[]> found = ManifestObjects.get(table, predecessor.path());
        String sha256 = predecessor.sha256();
        return found.isPresent()
                && found.get().length == predecessor.sizeBytes()
                && (sha256 == null || sha256.equals(Sha256.of(found.get())));
    }

    private PutResult publish(ManifestDraft draft) {
        ManifestTable table = draft.table();
        String path = table.naming().finalPath(draft.version());
        try {
            Optional<ObjectInfo> created = ManifestObjects.putIfAbsent(table, path, draft.content());
            if (created.isEmpty()) {
                // The store client may have retried after a lost response and hit its own object.
                Optional<byte[]> found = ManifestObjects.get(table, path);
                if (found.isEmpty() || !Arrays.equals(found.get(), draft.content())) {
                    return new PutResult.Conflict(table, draft.version());
                }
                created = ManifestObjects.head(table, path);
            }
            ObjectInfo object = created.orElseThrow(() -> ProtocolErrors.notFound(table, draft.version(), path));
            hint.write(table, draft.version());
            return new PutResult.Committed(
                    List.of(ManifestObjects.location(draft.version(), path, draft.sha256(), object)));
        } catch (TarnException e) {
            if (isDefiniteFailure(e)) {
                throw e;
            }
            return new PutResult.Undecided(e);
        }
    }

    /** Returns whether the put definitely failed. OBJECT_NOT_IN_STATE means that the key cannot hold an object. */
    private static boolean isDefiniteFailure(TarnException e) {
        return e.code() == ErrorCode.OBJECT_NOT_IN_STATE || e.getCause() instanceof NotWrittenException;
    }

    @Override
    public int maxTables() {
        return 1;
    }

    @Override
    public void deleteVersion(ManifestTable table, long version) {
        ManifestObjects.requireNotLatest(version, versions(table));
        ManifestObjects.deleteFinal(table, version);
    }

    @Override
    public void delete(ManifestTable table) {
        ManifestObjects.deleteAll(table);
    }

    /** Does nothing, because this log has no rows. */
    @Override
    public void unregister(ManifestTable table) {}

    @Override
    public List<String> recordedPaths(ManifestTable table) {
        return List.of();
    }

    @Override
    public List<Long> versions(ManifestTable table) {
        return List.copyOf(ManifestObjects.versions(table));
    }
}
