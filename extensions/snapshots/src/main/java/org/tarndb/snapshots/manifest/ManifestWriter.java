package org.tarndb.snapshots.manifest;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.tarndb.snapshots.objectstore.NotWrittenException;
import org.tarndb.storage.env.Entropy;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/**
 * The write side of the protocol (steps W1 to W6 in {@link ExternalManifestLog}). After a failure, staging objects are
 * deleted only if they were never claimed or a row proves that another writer won.
 */
final class ManifestWriter {
    private final ManifestRows rows;
    private final ManifestResolver resolver;
    private final ManifestFinalizer finalizer;
    private final Entropy entropy;

    ManifestWriter(ManifestRows rows, ManifestResolver resolver, ManifestFinalizer finalizer, Entropy entropy) {
        this.rows = rows;
        this.resolver = resolver;
        this.finalizer = finalizer;
        this.entropy = entropy;
    }

    PutResult put(List<ManifestDraft> drafts, Cancellation cancellation) {
        validateDrafts(drafts);
        cancellation.throwIfCancelled();
        for (ManifestDraft draft : drafts) {
            if (!draft.isDetached() && isTaken(draft)) {
                return new PutResult.Conflict(draft.table(), draft.version());
            }
        }
        List<StagedDraft> staged = stage(drafts);
        if (cancellation.isCancelled()) {
            discard(staged);
            cancellation.throwIfCancelled();
        }
        return claim(staged);
    }

    private void validateDrafts(List<ManifestDraft> drafts) {
        Set<String> bases = new HashSet<>();
        for (ManifestDraft draft : drafts) {
            if (!bases.add(draft.table().base())) {
                throw new IllegalArgumentException("duplicate draft for " + draft.table());
            }
        }
        if (drafts.size() > rows.maxTables()) {
            throw ProtocolErrors.tooManyTables(drafts.size(), rows.maxTables());
        }
    }

    /**
     * Returns whether the version already exists. Also checks that its predecessor is finalized, because readers that
     * probe paths stop at a gap.
     */
    private boolean isTaken(ManifestDraft draft) {
        requirePredecessor(draft);
        Optional<ManifestLocation> existing = ManifestObjects.findFinal(draft.table(), draft.version(), null);
        long latest = rows.latestVersion(draft.table());
        if (existing.isPresent() && latest > 0 && latest < draft.version()) {
            throw ProtocolErrors.bypassed(draft.table(), existing.get());
        }
        ManifestLocation predecessor = draft.predecessor();
        if (existing.isEmpty() && latest == 0 && predecessor != null) {
            resolver.register(draft.table(), predecessor);
        }
        return existing.isPresent() || latest >= draft.version();
    }

    private void requirePredecessor(ManifestDraft draft) {
        ManifestLocation predecessor = draft.predecessor();
        if (predecessor == null) {
            return;
        }
        boolean exists = ManifestObjects.findFinal(draft.table(), predecessor.version(), null)
                .filter(found -> found.sizeBytes() == predecessor.sizeBytes())
                .isPresent();
        if (!exists && rows.latestVersion(draft.table()) < draft.version()) {
            throw ProtocolErrors.replaced(draft);
        } // If the version is already taken, a missing predecessor has merely expired. The caller reports a conflict.
    }

    /** Writes the manifests to staging paths (W1). */
    private List<StagedDraft> stage(List<ManifestDraft> drafts) {
        List<StagedDraft> staged = new ArrayList<>();
        for (ManifestDraft draft : drafts) {
            StagedDraft next = StagedDraft.of(draft, entropy.nextUuid());
            try {
                ManifestObjects.put(draft.table(), next.path(), draft.content());
            } catch (TarnException e) {
                discard(staged);
                throw e;
            }
            staged.add(next);
        }
        return staged;
    }

    /** Claims the versions (W2, the linearization point) and completes the commit. */
    private PutResult claim(List<StagedDraft> staged) {
        List<ManifestClaim> claims = staged.stream().map(StagedDraft::claim).toList();
        boolean claimed;
        try {
            claimed = rows.putIfNotExists(staged.get(0).table(), claims);
        } catch (TarnException e) {
            if (e.getCause() instanceof NotWrittenException) {
                discard(staged);
                throw e;
            }
            return handleLostResponse(staged, e);
        }
        return claimed ? publish(staged) : handleRejection(staged);
    }

    /** Finalizes the claimed versions (W3 to W6). No other writer can take them, even if this fails. */
    private PutResult publish(List<StagedDraft> staged) {
        List<ManifestLocation> locations = new ArrayList<>();
        for (StagedDraft entry : staged) {
            try {
                locations.add(finalizer.finish(
                        entry.table(), entry.row(), entry.draft().content()));
            } catch (TarnException e) {
                if (e.code() == ErrorCode.SNAPSHOT_CORRUPTED) {
                    throw e;
                }
                return new PutResult.Undecided(e);
            }
        }
        for (StagedDraft entry : staged) {
            finalizer.writeHint(entry.table(), entry.draft().version());
        }
        return new PutResult.Committed(locations);
    }

    /** Handles a claim with an unknown outcome. Claims are atomic, so losing one version means losing all. */
    private PutResult handleLostResponse(List<StagedDraft> staged, TarnException cause) {
        try {
            for (StagedDraft entry : staged) {
                if (entry.ownership(row(entry)) == StagedDraft.Ownership.OTHER_WRITER) {
                    return abortWithConflict(staged, entry);
                }
            }
        } catch (TarnException e) {
            cause.addSuppressed(e);
        }
        return new PutResult.Undecided(cause);
    }

    private PutResult handleRejection(List<StagedDraft> staged) {
        try {
            boolean undecided = false;
            for (StagedDraft entry : staged) {
                StagedDraft.Ownership ownership = entry.ownership(row(entry));
                if (ownership == StagedDraft.Ownership.OTHER_WRITER) {
                    return abortWithConflict(staged, entry);
                }
                undecided |= ownership == StagedDraft.Ownership.POSSIBLY_OWN;
            }
            return undecided ? new PutResult.Undecided(ambiguousRejection(staged)) : handleFailedPrecondition(staged);
        } catch (TarnException e) {
            if (e.code() == ErrorCode.PUBLICATION_TARGET_REPLACED) {
                throw e;
            }
            return new PutResult.Undecided(e);
        }
    }

    /**
     * Handles a claim that was rejected although none of its rows exist, which means that a predecessor check failed.
     */
    private PutResult handleFailedPrecondition(List<StagedDraft> staged) {
        for (StagedDraft entry : staged) {
            Optional<ManifestRow> latest = rows.latest(entry.table());
            if (latest.map(ManifestRow::version).orElse(0L) >= entry.draft().version()) {
                return abortWithConflict(staged, entry);
            }
            if (!entry.follows(latest)) {
                discard(staged);
                throw ProtocolErrors.replaced(entry.draft());
            }
        }
        return abortWithConflict(staged, staged.get(0));
    }

    private static TarnException ambiguousRejection(List<StagedDraft> staged) {
        return new TarnException(
                ErrorCode.MANIFEST_STORE_FAILED,
                "manifest store already has a row for " + staged.get(0).draft() + ", possibly from this writer");
    }

    private Optional<ManifestRow> row(StagedDraft entry) {
        return rows.get(entry.table(), entry.draft().version());
    }

    private PutResult abortWithConflict(List<StagedDraft> staged, StagedDraft loser) {
        discard(staged);
        return new PutResult.Conflict(loser.table(), loser.draft().version());
    }

    private void discard(List<StagedDraft> staged) {
        for (StagedDraft entry : staged) {
            finalizer.deleteStaging(entry.table(), entry.draft().version(), entry.path());
        }
    }

    /** A draft that has been written to a staging path. */
    private record StagedDraft(ManifestDraft draft, String path) {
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
            boolean mayBeOurs =
                    published && (row.sha256() == null || row.sha256().equals(draft.sha256()));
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
}
