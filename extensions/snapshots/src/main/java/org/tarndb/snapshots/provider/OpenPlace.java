package org.tarndb.snapshots.provider;

import java.io.IOException;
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
import org.tarndb.snapshots.objectstore.BreakOff;
import org.tarndb.snapshots.objectstore.LocationMention;
import org.tarndb.snapshots.objectstore.ObjectInfo;
import org.tarndb.snapshots.objectstore.ObjectStore;
import org.tarndb.storage.error.TarnException;
import org.tarndb.txn.snapshot.SnapshotCall;

/** The open object store and manifest log of a table location, scoped to one call. */
final class OpenPlace implements AutoCloseable {
    private final Place tableLocation;
    private final KeptOpen.Lease<ObjectStore> objectLease;
    /** A view whose requests abort when the call is canceled. */
    private final ObjectStore store;
    /** A view whose requests get a grace period after cancellation. */
    private final ObjectStore commitStore;

    private final Grace grace;
    private final KeptOpen.@Nullable Lease<ExternalManifestStore> manifestLease;
    private final ManifestLog manifests;
    private final MetadataLog log;

    private OpenPlace(
            SnapshotCall call,
            Place tableLocation,
            KeptOpen.Lease<ObjectStore> objectLease,
            KeptOpen.@Nullable Lease<ExternalManifestStore> manifestLease) {
        ProtocolListener warnings = new Warnings(call.warnings());
        this.tableLocation = tableLocation;
        this.objectLease = objectLease;
        this.manifestLease = manifestLease;
        this.grace = new Grace(call.env(), call.cancellation());
        this.store = objectLease.get().brokenOffBy(new BreakOff(call.cancellation(), grace.cancellation()));
        this.commitStore = objectLease.get().brokenOffBy(BreakOff.of(grace.cancellation()));
        this.manifests = manifestLease == null
                ? new ObjectStoreOnlyLog(warnings)
                : new ExternalManifestLog(manifestLease.get(), call.env().entropy(), warnings);
        this.log = new ProtocolMetadataLog(store, commitStore, manifests, tableLocation.authority(), call.env());
    }

    /**
     * Opens the stores and verifies that the object store supports conditional puts.
     *
     * @throws TarnException OBJECT_STORE_FAILED, OBJECT_STORE_UNSAFE, MANIFEST_STORE_FAILED or INVALID_PARAMETER_VALUE
     */
    static OpenPlace toWrite(SnapshotCall call, Place tableLocation, OpenStores stores) {
        return open(call, tableLocation, stores, store -> stores.probed().check(store, tableLocation.storeOptions()));
    }

    /** Opens the stores without the probe, which would need write permission. */
    static OpenPlace toRead(SnapshotCall call, Place tableLocation, OpenStores stores) {
        return open(call, tableLocation, stores, store -> {});
    }

    @FunctionalInterface
    private interface StoreCheck {
        void check(ObjectStore store) throws IOException;
    }

    private static OpenPlace open(SnapshotCall call, Place tableLocation, OpenStores stores, StoreCheck check) {
        call.cancellation().throwIfCancelled();
        KeptOpen.Lease<ObjectStore> objects = null;
        try {
            objects = stores.objects(tableLocation);
            check.check(objects.get().brokenOffBy(BreakOff.of(call.cancellation())));
            call.cancellation().throwIfCancelled();
            return new OpenPlace(call, tableLocation, objects, stores.manifests(tableLocation));
        } catch (IOException e) {
            close(objects);
            throw LocationMention.failed("connect to object store", tableLocation.root(), e);
        } catch (RuntimeException | Error e) {
            close(objects);
            throw e;
        }
    }

    private static void close(KeptOpen.@Nullable Lease<ObjectStore> objects) {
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
        return new ManifestTable(new ObjectStoreFileIO(objects).location(prefix), objects, prefix, naming);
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
            return store.head(new ObjectStoreFileIO(store).key(location))
                    .map(ObjectInfo::sizeBytes)
                    .orElse(0L);
        } catch (IOException e) {
            throw LocationMention.failed("stat file", location, e);
        }
    }

    /** Returns the latest metadata version, or 0 if the table does not exist. */
    long newestVersion() {
        return log.latest(tableLocation.prefix())
                .map(MetadataLog.Version::version)
                .orElse(0L);
    }

    PublishedTableOperations operations() {
        return new PublishedTableOperations(store, log, tableLocation.prefix());
    }

    Place place() {
        return tableLocation;
    }

    @Override
    public void close() {
        try (objectLease;
                manifestLease;
                grace) {
            // Closes every resource even if one of them throws.
        }
    }
}
