package org.tarndb.snapshots.manifest;

import java.util.Optional;
import java.util.UUID;

/** A draft that has been written to a staging path. */
record StagedDraft(ManifestDraft draft, String path) {
    /** The owner of the draft's version, according to the manifest store. */
    enum Ownership {
        /** The version has no row. */
        ABSENT,
        /** The row belongs, or may belong, to this draft. */
        POSSIBLY_OWN,
        /** The row belongs to another writer. */
        OTHER_WRITER
    }

    static StagedDraft of(ManifestDraft draft, UUID unique) {
        return new StagedDraft(draft, draft.table().naming().stagingPath(draft.version(), unique));
    }

    ManifestTable table() {
        return draft.table();
    }

    ManifestRow row() {
        return draft.row(path);
    }

    ManifestClaim claim() {
        return draft.claim(path);
    }

    Ownership ownership(Optional<ManifestRow> found) {
        if (found.isEmpty()) {
            return Ownership.ABSENT;
        }
        ManifestRow row = found.get();
        if (row.path().equals(path)) {
            return Ownership.POSSIBLY_OWN;
        }
        boolean published = table().naming().schemeOf(row.path()).isPresent();
        // All writers share the final path, so only the hash identifies the owner.
        boolean mayBeOurs = published && (row.sha256() == null || row.sha256().equals(draft.sha256()));
        return mayBeOurs ? Ownership.POSSIBLY_OWN : Ownership.OTHER_WRITER;
    }

    /** Returns whether the draft directly follows the row, as {@link ManifestClaim} defines it. */
    boolean follows(Optional<ManifestRow> latest) {
        ManifestLocation predecessor = draft.predecessor();
        if (draft.isDetached()) {
            return true;
        }
        if (predecessor == null || latest.isEmpty()) {
            return predecessor == null && latest.isEmpty();
        }
        String expected = predecessor.sha256();
        String found = latest.get().sha256();
        return latest.get().version() == predecessor.version()
                && (expected == null || found == null || expected.equals(found));
    }
}
