package org.tarndb.snapshots.manifeststore;

import org.tarndb.snapshots.manifest.ExternalManifestStore;
import org.tarndb.snapshots.testkit.ManifestStoreContract;
import org.tarndb.snapshots.testkit.MemoryManifestStore;

/** Verifies that the in-memory test double satisfies the contract. */
class MemoryManifestStoreTest extends ManifestStoreContract {
    private final MemoryManifestStore store = new MemoryManifestStore();

    @Override
    protected ExternalManifestStore openEmpty() {
        return store;
    }

    @Override
    protected ExternalManifestStore openAgain() {
        return store;
    }
}
