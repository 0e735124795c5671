package org.tarndb.snapshots.lance;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.tarndb.snapshots.manifest.ManifestDraft;
import org.tarndb.snapshots.manifest.ManifestLocation;
import org.tarndb.snapshots.manifest.ManifestLog;
import org.tarndb.snapshots.manifest.ManifestNaming;
import org.tarndb.snapshots.manifest.ManifestTable;
import org.tarndb.snapshots.manifest.OutcomeVerifier;
import org.tarndb.snapshots.manifest.PutResult;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/**
 * Commits manifests that Lance has staged. Each is copied to a new staging path first, because Lance deletes its own
 * copy after any error, and a claimed version must remain readable. Thread-safe.
 */
final class StagedManifests {
    private final ManifestTable table;
    private final ManifestLog log;
    private final OutcomeVerifier verification;
    /** The number of commits that are running or have an unknown outcome. */
    private final AtomicInteger unresolvedCommits = new AtomicInteger();
    /** The last version returned to Lance. Its next commit is based on this version or a later one. */
    private volatile @Nullable ManifestLocation lastReturned;
    /** The error of the first commit with an unknown outcome. */
    private volatile @Nullable TarnException unknownOutcome;

    StagedManifests(ManifestTable table, ManifestLog log, Env env) {
        this.table = table;
        this.log = log;
        this.verification = new OutcomeVerifier(log, env);
    }

    Optional<ManifestLocation> latest() {
        Optional<ManifestLocation> latest = log.getLatestManifestLocation(table);
        lastReturned = latest.orElse(null);
        return latest;
    }

    /** Returns whether the outcome of every commit is known. */
    boolean allOutcomesKnown() {
        return unresolvedCommits.get() == 0;
    }

    /**
     * Commits a version. Durable on return.
     *
     * @param path the staging path, relative to the table
     * @param sizeBytes the expected size of the manifest
     * @return the committed manifest, or empty if another writer won the version
     * @throws TarnException if the commit fails. After PUBLICATION_OUTCOME_UNKNOWN, every later call fails too.
     */
    Optional<ManifestLocation> publish(long version, String path, long sizeBytes) {
        TarnException before = unknownOutcome;
        if (before != null) {
            throw before;
        }
        requireStaged(version, path);
        ManifestDraft draft = draft(version, content(path, sizeBytes));
        Optional<ManifestLocation> published = put(draft);
        if (published.isPresent()) {
            lastReturned = published.get();
            discard(path);
        } else {
            // Finalize the winner's manifest, because Lance discovers it only by listing objects.
            log.getManifestLocation(table, version);
        }
        return published;
    }

    private void requireStaged(long version, String path) {
        OptionalLong staged = table.naming().stagedVersionOf(path);
        if (staged.isEmpty() || staged.getAsLong() != version) {
            throw new TarnException(
                            ErrorCode.FEATURE_NOT_SUPPORTED,
                            "invalid staging path \"" + path + "\" for version " + Long.toUnsignedString(version)
                                    + " of " + table)
                    .withHint("Migrate the dataset's manifest paths to the naming scheme " + table.naming() + ".");
        }
    }

    private ManifestDraft draft(long version, byte[] content) {
        if (ManifestNaming.isDetached(version)) {
            return ManifestDraft.detached(table, version, content);
        }
        return ManifestDraft.next(table, version == 1 ? null : predecessor(version), content);
    }

    private ManifestLocation predecessor(long version) {
        ManifestLocation last = lastReturned;
        if (last != null && last.version() == version - 1) {
            return last;
        }
        return log.getManifestLocation(table, version - 1)
                .orElseThrow(() -> new TarnException(
                                ErrorCode.PUBLICATION_TARGET_REPLACED,
                                "cannot publish version " + version + " of " + table
                                        + " because the previous version does not exist")
                        .withHint("Reopen the dataset."));
    }

    private Optional<ManifestLocation> put(ManifestDraft draft) {
        unresolvedCommits.incrementAndGet();
        PutResult result;
        try {
            result = log.put(List.of(draft), Cancellation.never());
            if (result instanceof PutResult.Undecided undecided) {
                result = decide(draft, undecided);
            }
        } catch (TarnException e) {
            if (e != unknownOutcome) {
                unresolvedCommits.decrementAndGet();
            }
            throw e;
        }
        unresolvedCommits.decrementAndGet();
        return result instanceof PutResult.Committed committed
                ? Optional.of(committed.locations().get(0))
                : Optional.empty();
    }

    private PutResult decide(ManifestDraft draft, PutResult.Undecided undecided) {
        try {
            return verification.verify(List.of(draft), undecided);
        } catch (TarnException e) {
            unknownOutcome = e;
            throw e;
        }
    }

    private byte[] content(String path, long sizeBytes) {
        byte[] content;
        try {
            content = table.objects().get(table.prefix() + path);
        } catch (IOException e) {
            throw new TarnException(
                    ErrorCode.OBJECT_STORE_FAILED,
                    "could not read staged manifest \"" + path + "\" of " + table + ": " + e.getMessage(),
                    e);
        }
        if (content.length != sizeBytes) {
            throw new TarnException(
                    ErrorCode.SNAPSHOT_CORRUPTED,
                    "staged manifest \"" + path + "\" of " + table + " has " + content.length + " bytes, expected "
                            + sizeBytes);
        }
        return content;
    }

    private void discard(String path) {
        try {
            table.objects().delete(table.prefix() + path);
        } catch (IOException e) {
            // Orphan collection removes the file later.
        }
    }
}
