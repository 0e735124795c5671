package org.tarndb.snapshots.provider;

import java.io.IOException;
import java.net.URI;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.tarndb.snapshots.manifest.ExternalManifestStore;
import org.tarndb.snapshots.manifeststore.ManifestStores;
import org.tarndb.snapshots.objectstore.ObjectStore;
import org.tarndb.snapshots.objectstore.ObjectStores;
import org.tarndb.snapshots.objectstore.ProbedStores;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/**
 * The store clients shared between calls. Remote clients are expensive to create and are cached. Local manifest stores
 * are not, because keeping them open could lock out other processes. Thread-safe.
 */
final class OpenStores implements AutoCloseable {
    private record Location(URI root, Map<String, String> options) {}

    private final Env env;
    private final KeptOpen<Location, ObjectStore> objects;
    private final KeptOpen<String, ExternalManifestStore> manifests;
    private final ProbedStores probed;

    OpenStores(Env env) {
        this.env = env;
        this.probed = new ProbedStores(env);
        this.objects = new KeptOpen<>(env, ObjectStore::close);
        this.manifests = new KeptOpen<>(env, ExternalManifestStore::close);
    }

    ProbedStores probed() {
        return probed;
    }

    KeptOpen.Lease<ObjectStore> objects(Place location) throws IOException {
        return objects.take(
                new Location(location.root(), location.storeOptions()),
                () -> ObjectStores.openToRead(location.root(), location.storeOptions(), env));
    }

    /**
     * Leases the location's manifest store, or returns null if it has none.
     *
     * @throws TarnException MANIFEST_STORE_FAILED or INVALID_PARAMETER_VALUE
     */
    KeptOpen.@Nullable Lease<ExternalManifestStore> manifests(Place location) {
        String name = location.manifestStoreName();
        if (name == null) {
            return null;
        }
        try {
            return ManifestStores.isServer(name)
                    ? manifests.take(name, () -> ManifestStores.open(name, env))
                    : new Alone(ManifestStores.open(name, env));
        } catch (IOException e) {
            throw new TarnException(
                    ErrorCode.MANIFEST_STORE_FAILED, "could not open manifest store: " + e.getMessage(), e);
        }
    }

    /** A lease that closes its store on release. */
    private record Alone(ExternalManifestStore get) implements KeptOpen.Lease<ExternalManifestStore> {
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
