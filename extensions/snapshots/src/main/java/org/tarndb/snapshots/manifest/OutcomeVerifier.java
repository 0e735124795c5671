package org.tarndb.snapshots.manifest;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.tarndb.snapshots.objectstore.StoreErrors;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.Signal;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/**
 * A resolver for commits with an unknown outcome. It looks up each version, finalizing it if necessary, and compares
 * the manifest with the draft. An absent version is inconclusive because the claim may still be in flight.
 */
public final class OutcomeVerifier {
    private static final int MAX_ATTEMPTS = 3;
    private static final long FIRST_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    private final ManifestLog log;
    private final Env env;

    public OutcomeVerifier(ManifestLog log, Env env) {
        this.log = log;
        this.env = env;
    }

    /**
     * Determines whether an attempt committed. Waits uninterruptibly between lookups and preserves the interrupt flag.
     *
     * @return {@link PutResult.Committed} or {@link PutResult.Conflict}
     * @throws TarnException PUBLICATION_OUTCOME_UNKNOWN if the outcome cannot be determined; SNAPSHOT_CORRUPTED if a
     *     manifest is corrupted
     */
    public PutResult verify(List<ManifestDraft> drafts, PutResult.Undecided undecided) {
        TarnException unknown = unknown(drafts, undecided.cause());
        long pauseNanos = FIRST_PAUSE_NANOS;
        for (int attempt = 1; attempt <= MAX_ATTEMPTS; attempt++) {
            try {
                PutResult result = compare(drafts);
                if (result != null) {
                    return result;
                }
            } catch (TarnException e) {
                if (e.code() == ErrorCode.SNAPSHOT_CORRUPTED) {
                    throw e;
                }
                unknown.addSuppressed(e);
            }
            if (attempt < MAX_ATTEMPTS) {
                env.waits().awaitUninterruptibly(new Signal(), env.clock().deadlineAfter(pauseNanos));
                pauseNanos *= 2;
            }
        }
        throw unknown;
    }

    /** Compares the stored manifests with the drafts. Returns null if a version is absent. */
    private @Nullable PutResult compare(List<ManifestDraft> drafts) {
        List<ManifestLocation> locations = new ArrayList<>();
        for (ManifestDraft draft : drafts) {
            Optional<ManifestLocation> found = log.getManifestLocation(draft.table(), draft.version());
            if (found.isEmpty()) {
                return null;
            }
            byte[] content = log.read(draft.table(), found.get()).content();
            if (!Arrays.equals(content, draft.content())) {
                return new PutResult.Conflict(draft.table(), draft.version());
            }
            locations.add(found.get());
        }
        return new PutResult.Committed(locations);
    }

    private static TarnException unknown(List<ManifestDraft> drafts, TarnException cause) {
        List<String> versions = drafts.stream()
                .map(draft -> "version " + Long.toUnsignedString(draft.version())
                        + StoreErrors.locationSuffix(cause.getMessage(), " of ", draft.table()))
                .toList();
        return new TarnException(
                        ErrorCode.PUBLICATION_OUTCOME_UNKNOWN,
                        "could not determine whether " + String.join(" and ", versions) + " was published: "
                                + cause.primaryMessage(),
                        cause)
                .withDetail("No files were deleted.")
                .withHint("Check the table again when its stores are available.");
    }
}
