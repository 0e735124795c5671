package org.tarndb.snapshots.objectstore;

import java.io.IOException;
import java.nio.file.Path;

/**
 * A group of puts that are synced together, which is much cheaper than syncing each one.
 *
 * <p>Each object is visible when its put returns and durable when {@link #sync} returns. A crash in between may leave
 * partial objects, so nothing may reference them until then. Thread-safe.
 */
public interface PutBatch {
    /** Writes an object like {@link ObjectStore#put}, with deferred durability. */
    void put(String key, byte[] content) throws IOException;

    /** Writes an object like {@link ObjectStore#putFile}, with deferred durability. */
    void putFile(String key, Path file) throws IOException;

    /** Makes all earlier puts durable. If this fails, the caller must abandon the objects. */
    void sync() throws IOException;

    /** Returns a batch in which every put is immediately durable. */
    static PutBatch unbatched(ObjectStore store) {
        return new PutBatch() {
            @Override
            public void put(String key, byte[] content) throws IOException {
                store.put(key, content);
            }

            @Override
            public void putFile(String key, Path file) throws IOException {
                store.putFile(key, file);
            }

            @Override
            public void sync() {}
        };
    }
}
