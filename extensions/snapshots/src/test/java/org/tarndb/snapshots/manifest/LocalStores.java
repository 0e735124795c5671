package org.tarndb.snapshots.manifest;

import java.nio.file.Path;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.tarndb.snapshots.manifeststore.DirectoryManifestStore;
import org.tarndb.snapshots.objectstore.LocalObjectStore;
import org.tarndb.snapshots.testkit.MemoryManifestStore;
import org.tarndb.snapshots.testkit.MemoryObjectStore;
import org.tarndb.snapshots.testkit.StorePair;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.SimulatedFileSystem;

/**
 * All combinations of in-memory and directory-based stores. Directories use a simulated file system for speed; the
 * stores' own tests cover real files.
 */
final class LocalStores {
    private LocalStores() {}

    static Stream<StorePair> pairs() {
        StorePair.ObjectStoreFactory memory = MemoryObjectStore::new;
        StorePair.ObjectStoreFactory local = clock -> new LocalObjectStore(simulated(), Path.of("/objects"));
        Supplier<ExternalManifestStore> directory = () -> new DirectoryManifestStore(simulated(), Path.of("/rows"));
        return Stream.of(
                new StorePair("memory, memory", memory, MemoryManifestStore::new),
                new StorePair("memory, directory", memory, directory),
                new StorePair("local, memory", local, MemoryManifestStore::new),
                new StorePair("local, directory", local, directory));
    }

    private static Env simulated() {
        return Env.system().withFiles(new SimulatedFileSystem().allowDeletingOpenFiles());
    }
}
