package org.tarndb.snapshots.provider;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.tarndb.snapshots.objectstore.ObjectInfo;
import org.tarndb.snapshots.objectstore.ObjectNotFoundException;
import org.tarndb.snapshots.objectstore.ObjectReader;
import org.tarndb.snapshots.objectstore.ObjectStore;
import org.tarndb.snapshots.objectstore.ObjectStores;
import org.tarndb.snapshots.objectstore.StoreCancellation;
import org.tarndb.snapshots.objectstore.StoreErrors;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.txn.backup.BackupStore;

/** A backup store in an {@link ObjectStore}. */
public final class ObjectBackupStore implements BackupStore {
    private static final int PIECE_BYTES = 4 << 20;

    /** The provider that the engine discovers. */
    public static final class Factory implements BackupStore.Provider {
        /** Called by {@link java.util.ServiceLoader}. */
        public Factory() {}

        @Override
        public BackupStore open(URI location, Map<String, String> options, Env env, Cancellation cancellation) {
            try {
                return new ObjectBackupStore(ObjectStores.openToRead(location, options, env), cancellation);
            } catch (IOException e) {
                throw StoreErrors.ioFailure("open object store", location, e);
            }
        }
    }

    private final ObjectStore owner;
    private final ObjectStore objects;

    private ObjectBackupStore(ObjectStore store, Cancellation cancellation) {
        this.owner = store;
        // A canceled backup must still release its lock.
        this.objects = store.withCancellation(new StoreCancellation(cancellation, Cancellation.never()));
    }

    @Override
    public Map<String, Long> list(String folder) {
        String prefix = folder.isEmpty() ? "" : folder + "/";
        try {
            Map<String, Long> sizes = new TreeMap<>();
            for (ObjectInfo object : objects.list(prefix)) {
                sizes.put(object.key().substring(prefix.length()).split("/", 2)[0], object.sizeBytes());
            }
            return sizes;
        } catch (IOException e) {
            throw StoreErrors.ioFailure("list backup files", owner.location(), e);
        }
    }

    @Override
    public void put(String key, byte[] content) {
        try {
            objects.put(key, content);
        } catch (IOException e) {
            throw StoreErrors.ioFailure("write backup file", owner.uriOf(key), e);
        }
    }

    @Override
    public void putFile(String key, Path file) {
        try {
            objects.putFile(key, file);
        } catch (IOException e) {
            throw StoreErrors.ioFailure("write backup file", owner.uriOf(key), e);
        }
    }

    @Override
    public void read(String key, Consumer<byte[]> pieces) {
        try (ObjectReader reader = objects.open(key)) {
            for (long offset = 0; offset < reader.sizeBytes(); offset += PIECE_BYTES) {
                byte[] piece = new byte[(int) Math.min(PIECE_BYTES, reader.sizeBytes() - offset)];
                reader.readFully(offset, piece, 0, piece.length);
                pieces.accept(piece);
            }
        } catch (ObjectNotFoundException e) {
            throw new TarnException(ErrorCode.FILE_CORRUPTED, "file \"" + owner.uriOf(key) + "\" is missing", e);
        } catch (IOException e) {
            throw StoreErrors.ioFailure("read backup file", owner.uriOf(key), e);
        }
    }

    @Override
    public void delete(String key) {
        try {
            objects.delete(key);
        } catch (IOException e) {
            throw StoreErrors.ioFailure("delete backup file", owner.uriOf(key), e);
        }
    }

    @Override
    public void close() {
        owner.close();
    }
}
