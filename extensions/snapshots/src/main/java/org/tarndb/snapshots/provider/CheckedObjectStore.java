package org.tarndb.snapshots.provider;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.tarndb.snapshots.objectstore.ObjectInfo;
import org.tarndb.snapshots.objectstore.ObjectReader;
import org.tarndb.snapshots.objectstore.ObjectStore;
import org.tarndb.snapshots.objectstore.PutBatch;
import org.tarndb.snapshots.objectstore.StoreCancellation;
import org.tarndb.txn.access.ExternalAccess;

/**
 * A view of a shared object store that applies one connection's external-access policy to every request. Checking only
 * the table's location would miss symbolic links below it.
 */
record CheckedObjectStore(ObjectStore store, ExternalAccess access) implements ObjectStore {
    private String readable(String key) {
        access.requireUri(store.uriOf(key));
        return key;
    }

    private String writable(String key) {
        access.requireWritable();
        return readable(key);
    }

    @Override
    public URI location() {
        return store.location();
    }

    @Override
    public ObjectInfo put(String key, byte[] content) throws IOException {
        return store.put(writable(key), content);
    }

    @Override
    public ObjectInfo putFile(String key, Path file) throws IOException {
        return store.putFile(writable(key), file);
    }

    @Override
    public PutBatch batch() {
        PutBatch batch = store.batch();
        return new PutBatch() {
            @Override
            public void put(String key, byte[] content) throws IOException {
                batch.put(writable(key), content);
            }

            @Override
            public void putFile(String key, Path file) throws IOException {
                batch.putFile(writable(key), file);
            }

            @Override
            public void sync() throws IOException {
                batch.sync();
            }
        };
    }

    @Override
    public Optional<ObjectInfo> putIfAbsent(String key, byte[] content) throws IOException {
        return store.putIfAbsent(writable(key), content);
    }

    @Override
    public Optional<ObjectInfo> head(String key) throws IOException {
        return store.head(readable(key));
    }

    @Override
    public byte[] get(String key) throws IOException {
        return store.get(readable(key));
    }

    @Override
    public ObjectReader open(String key) throws IOException {
        return store.open(readable(key));
    }

    @Override
    public List<ObjectInfo> list(String prefix) throws IOException {
        int slash = prefix.lastIndexOf('/');
        access.requireUri(slash < 0 ? store.location() : store.uriOf(prefix.substring(0, slash)));
        return store.list(prefix);
    }

    @Override
    public void delete(String key) throws IOException {
        store.delete(writable(key));
    }

    @Override
    public ObjectStore withCancellation(StoreCancellation cancellation) {
        return new CheckedObjectStore(store.withCancellation(cancellation), access);
    }

    /** Does nothing, because {@link StoreCache} owns the shared store. */
    @Override
    public void close() {}
}
