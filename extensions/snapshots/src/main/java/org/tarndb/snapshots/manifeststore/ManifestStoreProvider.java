package org.tarndb.snapshots.manifeststore;

import java.io.IOException;
import org.tarndb.snapshots.manifest.ExternalManifestStore;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.error.TarnException;

/** A manifest store plugin, discovered with {@link java.util.ServiceLoader}. Implementations must be thread-safe. */
public interface ManifestStoreProvider {
    /** Returns the lower-case prefix before the colon in a {@code manifest_store.NAME} connection property. */
    String kind();

    /**
     * Opens a store and verifies that its configuration is safe.
     *
     * @param address the provider-specific text after the colon; it may contain secrets and must not be quoted in
     *     messages
     * @throws IOException if the store is unreachable or unsafe
     * @throws TarnException INVALID_PARAMETER_VALUE if the address is invalid
     */
    ExternalManifestStore open(String address, Env env) throws IOException;
}
