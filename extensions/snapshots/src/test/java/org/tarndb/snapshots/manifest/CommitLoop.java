package org.tarndb.snapshots.manifest;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.Signal;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** A writer for tests of the manifest protocol, which rebases and retries after each conflict. Thread-safe. */
public final class CommitLoop {
    /**
     * Retry limits.
     *
     * @param attempts the maximum number of attempts, at least 1
     * @param budgetNanos the elapsed time after which no retry starts
     */
    public record Limits(int attempts, long budgetNanos) {
        public static final Limits DEFAULT = new Limits(20, TimeUnit.SECONDS.toNanos(30));
    }

    /** A callback that builds new manifests from the latest ones. */
    @FunctionalInterface
    public interface Rebase {
        /**
         * Builds the next manifest of each table. Called once per attempt.
         *
         * @param latest the latest manifest of each table, in table order; empty for a new table
         * @return manifests whose content is unique to this attempt, as {@link ManifestDraft} requires
         * @throws TarnException to abort if the change is incompatible with the latest version
         */
        List<byte[]> manifests(List<Optional<Manifest>> latest);
    }

    private final ManifestLog log;
    private final Env env;
    private final Limits limits;
    private final OutcomeVerifier verifier;

    public CommitLoop(ManifestLog log, Env env, Limits limits) {
        this.log = log;
        this.env = env;
        this.limits = limits;
        this.verifier = new OutcomeVerifier(log, env);
    }

    /**
     * Atomically publishes the next version of each table. The versions are durable on return.
     *
     * @param tables between one and {@link ManifestLog#maxTables} distinct tables
     * @param cancellation honored until an attempt has claimed its versions
     * @return the manifest locations, in table order
     * @throws TarnException PUBLICATION_CONFLICT if the limits are reached; PUBLICATION_OUTCOME_UNKNOWN;
     *     MANIFEST_STORE_INCONSISTENT if a conflicting version is not visible; or an error from the log or the callback
     */
    public List<ManifestLocation> commit(List<ManifestTable> tables, Rebase rebase, Cancellation cancellation) {
        long startNanos = env.clock().nanoTime();
        SlottedBackoff backOff = new SlottedBackoff(env);
        PutResult.Conflict conflict = null;
        for (int attempt = 1; isAllowed(attempt, startNanos); attempt++) {
            List<Optional<Manifest>> latest = latest(tables, conflict);
            List<ManifestDraft> drafts = drafts(tables, latest, rebase.manifests(latest));
            PutResult result = log.put(drafts, cancellation);
            if (result instanceof PutResult.Undecided undecided) {
                result = verifier.verify(drafts, undecided);
            }
            if (result instanceof PutResult.Committed committed) {
                return committed.locations();
            }
            conflict = (PutResult.Conflict) result;
            backOff.pause(attempt, startNanos, cancellation);
        }
        throw tooMuchContention(tables, conflict);
    }

    private boolean isAllowed(int attempt, long startNanos) {
        return attempt == 1
                || (attempt <= limits.attempts() && env.clock().nanoTime() - startNanos <= limits.budgetNanos());
    }

    /** Reads the latest manifests. Fails if the conflicting version is not visible, because no retry could succeed. */
    private List<Optional<Manifest>> latest(List<ManifestTable> tables, PutResult.@Nullable Conflict conflict) {
        List<Optional<Manifest>> latest = new ArrayList<>();
        for (ManifestTable table : tables) {
            Optional<Manifest> manifest =
                    log.getLatestManifestLocation(table).map(location -> log.read(table, location));
            long version = manifest.map(Manifest::version).orElse(0L);
            if (conflict != null && conflict.table().equals(table) && version < conflict.version()) {
                throw inconsistent(table, conflict.version(), version);
            }
            latest.add(manifest);
        }
        return latest;
    }

    private static List<ManifestDraft> drafts(
            List<ManifestTable> tables, List<Optional<Manifest>> latest, List<byte[]> manifests) {
        if (manifests.size() != tables.size()) {
            throw new IllegalArgumentException(manifests.size() + " manifests for " + tables.size() + " tables");
        }
        List<ManifestDraft> drafts = new ArrayList<>();
        for (int i = 0; i < tables.size(); i++) {
            ManifestLocation predecessor =
                    latest.get(i).map(CommitLoop::hashedLocation).orElse(null);
            drafts.add(ManifestDraft.next(tables.get(i), predecessor, manifests.get(i)));
        }
        return drafts;
    }

    private static TarnException inconsistent(ManifestTable table, long version, long latest) {
        return new TarnException(ErrorCode.MANIFEST_STORE_INCONSISTENT, "manifest store is inconsistent")
                .withDetail("It rejected " + ProtocolErrors.name(table, version)
                        + " as a duplicate but reports version " + latest + " as the latest.")
                .withHint("Use a strongly consistent store that has not been restored from a backup.");
    }

    /** Returns the location with a hash computed from the content, for versions that have no recorded hash. */
    static ManifestLocation hashedLocation(Manifest manifest) {
        ManifestLocation location = manifest.location();
        return new ManifestLocation(
                location.version(),
                location.path(),
                location.sizeBytes(),
                Sha256.of(manifest.content()),
                location.eTag());
    }

    private TarnException tooMuchContention(List<ManifestTable> tables, PutResult.@Nullable Conflict conflict) {
        return new TarnException(
                        ErrorCode.PUBLICATION_CONFLICT, "could not publish to " + tables + " due to concurrent commits")
                .withDetail("Reached the limit of " + limits.attempts() + " attempts or "
                        + TimeUnit.NANOSECONDS.toMillis(limits.budgetNanos()) + " ms."
                        + (conflict == null
                                ? ""
                                : " The last conflict was on "
                                        + ProtocolErrors.name(conflict.table(), conflict.version()) + "."))
                .withHint("Retry later, or use fewer concurrent writers.");
    }

    /**
     * Slotted exponential backoff. A writer waits for a random number of slots, and the range doubles after each conflict.
     * A slot is slightly longer than the first attempt, so writers in different slots do not collide.
     */
    private static final class SlottedBackoff {
        private static final long MIN_SLOT_NANOS = TimeUnit.MILLISECONDS.toNanos(1);
        private static final long MAX_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(5);
        private static final int MAX_DOUBLINGS = 6;

        private final Env env;
        private long slotNanos;

        SlottedBackoff(Env env) {
            this.env = env;
        }

        /**
         * Waits after a conflict.
         *
         * @param attempt the failed attempt, starting at 1
         * @param startNanos the start time of the first attempt
         * @throws TarnException INTERRUPTED, with the interrupt flag preserved, or the cancellation reason
         */
        void pause(int attempt, long startNanos, Cancellation cancellation) {
            if (attempt == 1) {
                long elapsedNanos = env.clock().nanoTime() - startNanos;
                slotNanos = Math.max(MIN_SLOT_NANOS, elapsedNanos + elapsedNanos / 10);
            }
            long slots = 1L << Math.min(attempt, MAX_DOUBLINGS);
            long pauseNanos = Math.min(
                    MAX_PAUSE_NANOS, slotNanos * Math.floorMod(env.entropy().nextLong(), slots));
            Signal canceled = new Signal();
            try (Cancellation.Registration registration = cancellation.onCancel(canceled::set)) {
                env.waits().await(canceled, env.clock().deadlineAfter(pauseNanos));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new TarnException(ErrorCode.INTERRUPTED, "interrupted while waiting to retry publishing", e)
                        .withDetail("Nothing was published.");
            }
            cancellation.throwIfCancelled();
        }
    }
}
