package org.tarndb.snapshots.iceberg;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.iceberg.TableMetadata.MetadataLogEntry;
import org.jspecify.annotations.Nullable;
import org.tarndb.snapshots.iceberg.PublishedTableOperations.MetadataJson;
import org.tarndb.snapshots.manifest.CommitAuthority;
import org.tarndb.snapshots.manifest.ExternalManifestLog;
import org.tarndb.snapshots.manifest.ExternalManifestStore;
import org.tarndb.snapshots.manifest.ManifestDraft;
import org.tarndb.snapshots.manifest.ManifestLocation;
import org.tarndb.snapshots.manifest.ManifestLog;
import org.tarndb.snapshots.manifest.ManifestNaming;
import org.tarndb.snapshots.manifest.ManifestTable;
import org.tarndb.snapshots.manifest.ObjectStoreOnlyLog;
import org.tarndb.snapshots.manifest.OutcomeVerifier;
import org.tarndb.snapshots.manifest.ProtocolListener;
import org.tarndb.snapshots.manifest.PutResult;
import org.tarndb.snapshots.manifest.VersionHint;
import org.tarndb.snapshots.objectstore.ObjectStore;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** A {@link MetadataLog} that stores each Iceberg metadata file as a manifest in a {@link ManifestLog}. Thread-safe. */
public final class ProtocolMetadataLog implements MetadataLog {
    /** Limits the retries when the latest version expires during the read. */
    private static final int MAX_HISTORY_READS = 3;

    private final ObjectStore objects;
    private final ObjectStore commitStore;
    private final ManifestLog log;
    private final CommitAuthority authority;
    private final IcebergLocations locations;
    private final OutcomeVerifier verifier;
    private final @Nullable VersionHint hint;

    /** The keys of the versions whose hint was checked, because a statement loads a version several times. */
    private final Set<String> checkedHints = ConcurrentHashMap.newKeySet();

    /**
     * Creates an adapter for a manifest log.
     *
     * @param commitStore a view of {@code objects} for {@link #commit}, which may get a grace period after cancellation
     * @param hint null if the caller must not write
     */
    public ProtocolMetadataLog(
            ObjectStore objects,
            ObjectStore commitStore,
            ManifestLog log,
            CommitAuthority authority,
            @Nullable VersionHint hint,
            Env env) {
        this.hint = hint;
        this.objects = objects;
        this.commitStore = commitStore;
        this.log = log;
        this.authority = authority;
        this.locations = new IcebergLocations(objects);
        this.verifier = new OutcomeVerifier(log, env);
    }

    /** Creates a log whose commits are arbitrated by a manifest store. The caller must close both stores. */
    public static ProtocolMetadataLog with(
            ExternalManifestStore manifests, ObjectStore objects, Env env, ProtocolListener listener) {
        return new ProtocolMetadataLog(
                objects,
                objects,
                new ExternalManifestLog(manifests, env.entropy(), listener),
                CommitAuthority.MANIFEST_STORE,
                new VersionHint(listener),
                env);
    }

    /** Creates a log that commits with the object store's put-if-absent operation. */
    public static ProtocolMetadataLog of(ObjectStore objects, Env env, ProtocolListener listener) {
        return new ProtocolMetadataLog(
                objects,
                objects,
                new ObjectStoreOnlyLog(listener),
                CommitAuthority.OBJECT_STORE,
                new VersionHint(listener),
                env);
    }

    private ManifestTable manifests(String table) {
        return manifests(table, objects);
    }

    private ManifestTable manifests(String table, ObjectStore store) {
        return new ManifestTable(locations.of(table), store, table, ManifestNaming.ICEBERG_PATHS);
    }

    @Override
    public Optional<Version> latest(String table) {
        return log.getLatestManifestLocation(manifests(table)).map(found -> new Version(table, found));
    }

    @Override
    public void repairHint(Version latest) {
        if (checkedHints.contains(latest.key())) {
            return;
        }
        ManifestTable table = manifests(latest.table());
        if (!VersionHint.verify(table, latest.version()) && hint != null) {
            hint.repair(table, latest.version());
        }
        checkedHints.add(latest.key());
    }

    @Override
    public Optional<Version> version(String table, long version) {
        return log.getManifestLocation(manifests(table), version).map(found -> new Version(table, found));
    }

    @Override
    public List<Long> versions(String table) {
        return log.versions(manifests(table));
    }

    @Override
    public byte[] read(Version version) {
        return log.read(manifests(version.table()), version.location()).content();
    }

    @Override
    public List<Outcome> commit(List<Claim> claims) {
        if (maxTables() > 1) {
            return Collections.nCopies(claims.size(), put(claims));
        }
        List<Outcome> outcomes = new ArrayList<>();
        TarnException failure = null;
        for (Claim claim : claims) {
            Outcome outcome = failure == null ? put(List.of(claim)) : new Outcome.Failed(failure);
            outcomes.add(outcome);
            failure = outcome.failure();
        }
        return outcomes;
    }

    private Outcome put(List<Claim> claims) {
        List<ManifestDraft> drafts = claims.stream().map(this::draft).toList();
        Outcome outcome = putDrafts(drafts);
        if (!(outcome instanceof Outcome.Committed)) {
            return outcome;
        }
        if (authority == CommitAuthority.OBJECT_STORE) {
            outcome = checkInHistory(drafts.get(0));
        }
        if (hint != null) {
            for (ManifestDraft draft : drafts) {
                hint.repairAfterCommit(log, draft.table(), draft.version());
                checkedHints.add(draft.table().prefix() + ManifestNaming.ICEBERG_PATHS.finalPath(draft.version()));
            }
        }
        return outcome;
    }

    private Outcome putDrafts(List<ManifestDraft> drafts) {
        try {
            drafts.stream()
                    .filter(draft -> draft.predecessor() == null)
                    .forEach(draft -> draft.table().requireNoOtherFormat());
        } catch (TarnException e) {
            return new Outcome.Failed(e);
        }
        PutResult result;
        try {
            result = log.put(drafts, Cancellation.never());
        } catch (TarnException e) {
            return isDefinite(e) ? new Outcome.Failed(e) : new Outcome.Unknown(e);
        }
        if (result instanceof PutResult.Undecided undecided) {
            return verify(drafts, undecided);
        }
        return result instanceof PutResult.Committed ? new Outcome.Committed() : new Outcome.Conflict();
    }

    /**
     * Determines whether a version that a put-if-absent has created is part of the table's history. The put also
     * succeeds if other writers have created, replaced and expired that version since the predecessor check. The
     * metadata log of the latest version then has a different timestamp for it. That does not prove a conflict, because
     * other programs may log any timestamp, so the version's files must be kept.
     */
    private Outcome checkInHistory(ManifestDraft draft) {
        String path = ManifestNaming.ICEBERG_PATHS.finalPath(draft.version());
        TarnException failure = null;
        for (int attempt = 0; attempt < MAX_HISTORY_READS; attempt++) {
            try {
                ManifestLocation latest =
                        log.getLatestManifestLocation(draft.table()).orElse(null);
                if (latest == null || latest.version() <= draft.version()) {
                    return new Outcome.Committed(); // Expiry never deletes the latest version.
                }
                long millis = MetadataJson.read(path, draft.content()).lastUpdatedMillis();
                byte[] json = log.read(draft.table(), latest).content();
                for (MetadataLogEntry entry :
                        MetadataJson.read(latest.path(), json).previousFiles()) {
                    if (entry.file().endsWith("/" + path) && entry.timestampMillis() == millis) {
                        return new Outcome.Committed();
                    }
                }
                break;
            } catch (TarnException e) {
                failure = e;
            }
        }
        return new Outcome.Unknown(new TarnException(
                        ErrorCode.PUBLICATION_OUTCOME_UNKNOWN,
                        "could not determine whether version " + draft.version() + " was published",
                        failure)
                .withDetail("No files were deleted.")
                .withHint("Check the table, or repeat the statement."));
    }

    /** Returns whether the error proves that nothing was claimed. Only corruption can be reported after the claim. */
    private static boolean isDefinite(TarnException e) {
        return e.code() != ErrorCode.SNAPSHOT_CORRUPTED;
    }

    /** Resolves an undecided attempt. If verification fails, the outcome remains unknown. */
    private Outcome verify(List<ManifestDraft> drafts, PutResult.Undecided undecided) {
        try {
            return verifier.verify(drafts, undecided) instanceof PutResult.Committed
                    ? new Outcome.Committed()
                    : new Outcome.Conflict();
        } catch (TarnException e) {
            return new Outcome.Unknown(e);
        }
    }

    private ManifestDraft draft(Claim claim) {
        Version base = claim.base();
        ManifestTable table = manifests(claim.table(), commitStore);
        return ManifestDraft.next(table, base == null ? null : base.location(), claim.json());
    }

    @Override
    public int maxTables() {
        return log.maxTables();
    }

    @Override
    public CommitAuthority authority() {
        return authority;
    }
}
