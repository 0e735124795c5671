package org.tarndb.snapshots.testkit;

import java.util.function.Supplier;
import org.tarndb.snapshots.manifest.ExternalManifestStore;
import org.tarndb.snapshots.objectstore.ObjectStore;
import org.tarndb.storage.env.Clock;

/**
 * Factories for an object store and a manifest store. Tests may share the stores because each uses its own tables.
 *
 * @param remote whether a store is reached over HTTP, which is too slow to test every naming scheme in the first tier
 */
public record StorePair(String name, ObjectStoreFactory objects, Supplier<ExternalManifestStore> rows, boolean remote) {
    public StorePair(String name, ObjectStoreFactory objects, Supplier<ExternalManifestStore> rows) {
        this(name, objects, rows, false);
    }

    /** An object store factory. The clock is for stores that have none of their own. */
    @FunctionalInterface
    public interface ObjectStoreFactory {
        ObjectStore open(Clock clock);
    }

    @Override
    public String toString() {
        return name;
    }
}
