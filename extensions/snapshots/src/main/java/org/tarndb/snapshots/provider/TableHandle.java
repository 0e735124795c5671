package org.tarndb.snapshots.provider;

import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.tarndb.snapshots.iceberg.MetadataLog;
import org.tarndb.snapshots.iceberg.ObjectStoreFileIO;
import org.tarndb.snapshots.iceberg.ProtocolMetadataLog;
import org.tarndb.snapshots.iceberg.PublishedTableOperations;
import org.tarndb.snapshots.manifest.ExternalManifestLog;
import org.tarndb.snapshots.manifest.ExternalManifestStore;
import org.tarndb.snapshots.manifest.ManifestLog;
import org.tarndb.snapshots.manifest.ManifestNaming;
import org.tarndb.snapshots.manifest.ManifestTable;
import org.tarndb.snapshots.manifest.ObjectStoreOnlyLog;
import org.tarndb.snapshots.manifest.ProtocolListener;
import org.tarndb.snapshots.manifest.VersionHint;
import org.tarndb.snapshots.objectstore.ObjectInfo;
import org.tarndb.snapshots.objectstore.ObjectStore;
import org.tarndb.snapshots.objectstore.StoreCancellation;
import org.tarndb.snapshots.objectstore.StoreErrors;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.Signal;
import org.tarndb.storage.env.ThreadScope;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.txn.snapshot.SnapshotCall;

/** The open object store and manifest log of a table location, scoped to one call. */
final class TableHandle implements AutoCloseable {
    private final TableLocation tableLocation;
    private final ResourceCache.Lease<ObjectStore> objectLease;
    /** A view whose requests abort when the call is canceled. */
    private final ObjectStore store;
    /** A view whose requests get a grace period after cancellation. */
    private final ObjectStore commitStore;

    private final GracePeriod grace;
    private final ResourceCache.@Nullable Lease<ExternalManifestStore> manifestLease;
    private final ManifestLog manifests;
    private final MetadataLog log;

    /** The last hint failure of each table. A hint is written several times, so only that one is reported. */
    private final Map<String, Runnable> hintWarnings = new ConcurrentHashMap<>();

    /** Readers also repair hints, but often lack the permission, which is not worth a warning. */
    private boolean reportsHints;

    private TableHandle(
            SnapshotCall call,
            TableLocation tableLocation,
            ResourceCache.Lease<ObjectStore> objectLease,
            ResourceCache.@Nullable Lease<ExternalManifestStore> manifestLease) {
        ProtocolListener formatter = new WarningFormatter(call.warnings());
        ProtocolListener warnings = (table, version, step, cause) -> {
            if (step == ProtocolListener.Step.WRITE_HINT) {
                hintWarnings.put(table.base(), () -> formatter.warning(table, version, step, cause));
            } else {
                formatter.warning(table, version, step, cause);
            }
        };
        this.tableLocation = tableLocation;
        this.objectLease = objectLease;
        this.manifestLease = manifestLease;
        this.grace = new GracePeriod(call.env(), call.cancellation());
        ObjectStore checked = new CheckedObjectStore(objectLease.get(), call.access());
        this.store = checked.withCancellation(new StoreCancellation(call.cancellation(), grace.cancellation()));
        this.commitStore = checked.withCancellation(StoreCancellation.of(grace.cancellation()));
        this.manifests = manifestLease == null
                ? new ObjectStoreOnlyLog(warnings)
                : new ExternalManifestLog(manifestLease.get(), call.env().entropy(), warnings);
        VersionHint hint = call.access().isReadOnly() ? null : new VersionHint(warnings);
        this.log = new ProtocolMetadataLog(store, commitStore, manifests, tableLocation.authority(), hint, call.env());
    }

    /**
     * Opens the stores and verifies that the object store supports conditional puts.
     *
     * @throws TarnException OBJECT_STORE_FAILED, OBJECT_STORE_UNSAFE, MANIFEST_STORE_FAILED or INVALID_PARAMETER_VALUE
     */
    static TableHandle openForWrite(SnapshotCall call, TableLocation tableLocation, StoreCache stores) {
        TableHandle handle = open(
                call,
                tableLocation,
                stores,
                store -> stores.probes().check(store, tableLocation.prefix(), tableLocation.storeOptions()));
        handle.reportsHints = true;
        return handle;
    }

    /** Opens the stores without the probe, which would need write permission. */
    static TableHandle openForRead(SnapshotCall call, TableLocation tableLocation, StoreCache stores) {
        return open(call, tableLocation, stores, store -> {});
    }

    @FunctionalInterface
    private interface StoreCheck {
        void check(ObjectStore store) throws IOException;
    }

    private static TableHandle open(
            SnapshotCall call, TableLocation tableLocation, StoreCache stores, StoreCheck check) {
        call.cancellation().throwIfCancelled();
        ResourceCache.Lease<ObjectStore> objects = null;
        try {
            objects = stores.objects(tableLocation);
            check.check(new CheckedObjectStore(objects.get(), call.access())
                    .withCancellation(StoreCancellation.of(call.cancellation())));
            call.cancellation().throwIfCancelled();
            // A read-only connection skips the manifest store, because opening it creates tables and reading through it
            // completes unfinished commits.
            return new TableHandle(
                    call, tableLocation, objects, call.access().isReadOnly() ? null : stores.manifests(tableLocation));
        } catch (IOException e) {
            close(objects);
            throw StoreErrors.ioFailure("connect to object store", tableLocation.root(), e);
        } catch (RuntimeException | Error e) {
            close(objects);
            throw e;
        }
    }

    private static void close(ResourceCache.@Nullable Lease<ObjectStore> objects) {
        if (objects != null) {
            objects.close();
        }
    }

    ObjectStore store() {
        return store;
    }

    MetadataLog log() {
        return log;
    }

    ManifestLog manifests() {
        return manifests;
    }

    ManifestTable table() {
        return table(store, tableLocation.prefix(), ManifestNaming.ICEBERG_PATHS);
    }

    /** Returns a commit target for any table in the same stores. */
    ManifestTable table(String prefix, ManifestNaming naming) {
        return table(commitStore, prefix, naming);
    }

    private static ManifestTable table(ObjectStore objects, String prefix, ManifestNaming naming) {
        return new ManifestTable(new ObjectStoreFileIO(objects, prefix).location(prefix), objects, prefix, naming);
    }

    /** Returns the table's absolute URI. */
    String uri() {
        return uriOf(tableLocation.prefix());
    }

    /** Returns the absolute URI of any table in the same store. */
    String uriOf(String prefix) {
        return store.uriOf(prefix.substring(0, prefix.length() - 1)).toString();
    }

    /** Returns the size of the object at an Iceberg location, or 0 if it does not exist. */
    long sizeOf(String location) {
        try {
            return store.head(new ObjectStoreFileIO(store, tableLocation.prefix()).key(location))
                    .map(ObjectInfo::sizeBytes)
                    .orElse(0L);
        } catch (IOException e) {
            throw StoreErrors.ioFailure("stat file", location, e);
        }
    }

    /** Returns the latest metadata version, or 0 if the table does not exist. */
    long latestVersion() {
        return log.latest(tableLocation.prefix())
                .map(MetadataLog.Version::version)
                .orElse(0L);
    }

    PublishedTableOperations operations() {
        return new PublishedTableOperations(store, log, tableLocation.prefix());
    }

    TableLocation location() {
        return tableLocation;
    }

    @Override
    public void close() {
        try (objectLease;
                manifestLease;
                grace) {
            if (reportsHints) {
                hintWarnings.values().forEach(Runnable::run);
            }
        }
    }

    /**
     * A cancellation that follows the source cancellation after one second, so that a commit or a cleanup has time to
     * finish. Thread-safe.
     */
    private static final class GracePeriod implements AutoCloseable {
        private static final long GRACE_NANOS = TimeUnit.SECONDS.toNanos(1);

        private final Env env;
        private final ThreadScope threads;
        private final Cancellation source;
        private final Cancellation delayed = new Cancellation();
        private final Signal closed = new Signal();
        private final Cancellation.Registration registration;

        GracePeriod(Env env, Cancellation source) {
            this.env = env;
            this.threads = new ThreadScope(env);
            this.source = source;
            this.registration = source.onCancel(this::begin);
        }

        /** Returns the delayed cancellation. */
        Cancellation cancellation() {
            return delayed;
        }

        private void begin() {
            try {
                threads.start("tarn-cancellation-grace", this::run);
            } catch (OutOfMemoryError e) {
                cancel(); // no thread could be started, so skip the delay
            }
        }

        private void run() {
            if (!env.waits().awaitUninterruptibly(closed, env.clock().deadlineAfter(GRACE_NANOS))) {
                cancel();
            }
        }

        private void cancel() {
            TarnException reason = source.reason();
            delayed.cancel(
                    reason != null ? reason : new TarnException(ErrorCode.QUERY_CANCELED, "statement was canceled"));
        }

        /** Stops the timer without canceling. */
        @Override
        public void close() {
            registration.close();
            closed.set();
            threads.join();
        }
    }

    /** A listener that formats non-fatal protocol failures as warning messages. */
    record WarningFormatter(Consumer<String> sink) implements ProtocolListener {
        @Override
        public void warning(ManifestTable table, long version, Step step, TarnException cause) {
            sink.accept(text(table, version, step) + ": " + cause.primaryMessage());
        }

        private static String text(ManifestTable table, long version, Step step) {
            return switch (step) {
                case UPDATE_ROW ->
                    "version " + version + " of " + table
                            + " is published, but its manifest store row could not be updated (the next access repairs it)";
                case DELETE_STAGING ->
                    "could not delete staging manifest for version " + version + " of " + table
                            + " (a later EXPIRE SNAPSHOTS deletes it)";
                case WRITE_HINT ->
                    "version " + version + " of " + table
                            + " is published, but the version hint could not be updated (the next access repairs it)";
                case ADOPT_VERSION ->
                    "version " + version + " of " + table
                            + " could not be added to the manifest store (the next read retries)";
                case COLLECT_ORPHAN ->
                    "could not delete an orphan file of " + table + " (the next EXPIRE SNAPSHOTS retries)";
            };
        }
    }
}
