package org.tarndb.snapshots.provider;

import java.io.IOException;
import java.net.URI;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.tarndb.snapshots.manifest.ExternalManifestStore;
import org.tarndb.snapshots.manifeststore.ManifestStores;
import org.tarndb.snapshots.objectstore.ObjectStore;
import org.tarndb.snapshots.objectstore.ObjectStores;
import org.tarndb.snapshots.objectstore.ProbeCache;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/**
 * The store clients shared between calls. Remote clients are expensive to create and are cached. Local manifest stores
 * are not, because keeping them open could lock out other processes. Thread-safe.
 */
final class StoreCache implements AutoCloseable {
    private record Location(URI root, Map<String, String> options) {}

    private final Env env;
    private final ResourceCache<Location, ObjectStore> objects;
    private final ResourceCache<String, ExternalManifestStore> manifests;
    private final ProbeCache probes;

    StoreCache(Env env) {
        this.env = env;
        this.probes = new ProbeCache(env);
        this.objects = new ResourceCache<>(env, ObjectStore::close);
        this.manifests = new ResourceCache<>(env, ExternalManifestStore::close);
    }

    ProbeCache probes() {
        return probes;
    }

    ResourceCache.Lease<ObjectStore> objects(TableLocation location) throws IOException {
        return objects.acquire(
                new Location(location.root(), location.storeOptions()),
                () -> ObjectStores.openToRead(location.root(), location.storeOptions(), env));
    }

    /**
     * Leases the location's manifest store, or returns null if it has none.
     *
     * @throws TarnException MANIFEST_STORE_FAILED or INVALID_PARAMETER_VALUE
     */
    ResourceCache.@Nullable Lease<ExternalManifestStore> manifests(TableLocation location) {
        String address = location.manifestStoreAddress();
        if (address == null) {
            return null;
        }
        try {
            return ManifestStores.isRemote(address)
                    ? manifests.acquire(address, () -> ManifestStores.open(address, env))
                    : new UncachedLease(ManifestStores.open(address, env));
        } catch (IOException e) {
            throw new TarnException(
                    ErrorCode.MANIFEST_STORE_FAILED, "could not open manifest store: " + e.getMessage(), e);
        }
    }

    /** A lease that closes its store on release. */
    private record UncachedLease(ExternalManifestStore get) implements ResourceCache.Lease<ExternalManifestStore> {
        @Override
        public void close() {
            get.close();
        }
    }

    @Override
    public void close() {
        try (objects;
                manifests) {
            // Closes both caches even if one of them throws.
        }
    }
}
