package org.tarndb.snapshots.testkit;

import java.util.function.Supplier;
import org.tarndb.snapshots.manifest.ExternalManifestStore;
import org.tarndb.snapshots.objectstore.ObjectStore;
import org.tarndb.storage.env.Clock;

/** Factories for an object store and a manifest store. Tests may share the stores because each uses its own tables. */
public record StorePair(String name, ObjectStoreFactory objects, Supplier<ExternalManifestStore> rows) {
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
