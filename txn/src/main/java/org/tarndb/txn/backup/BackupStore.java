package org.tarndb.txn.backup;

import java.net.URI;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Consumer;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.error.Cancellation;

/**
 * The storage of a backup repository. A key is a folder and a name, separated by a slash. A put is atomic, and puts and
 * deletions are durable on return. Methods throw IO_ERROR, DISK_FULL, OBJECT_STORE_FAILED or the cancellation error.
 */
public interface BackupStore extends AutoCloseable {
    /** The factory for remote stores, which is discovered with {@link java.util.ServiceLoader}. */
    interface Provider {
        /**
         * Opens a store.
         *
         * @param options the options of the named object store
         * @throws org.tarndb.storage.error.TarnException INVALID_PARAMETER_VALUE if the location or an option is invalid
         */
        BackupStore open(URI location, Map<String, String> options, Env env, Cancellation cancellation);
    }

    /** Returns the names and the sizes in bytes of a folder's entries. The empty string denotes the root. */
    Map<String, Long> list(String folder);

    /** Creates or replaces an object. */
    void put(String key, byte[] content);

    /** Creates or replaces an object from a local file. */
    void putFile(String key, Path file);

    /** Passes an object's content to a consumer in pieces. Throws FILE_CORRUPTED if the object is missing. */
    void read(String key, Consumer<byte[]> pieces);

    /** Deletes an object if it exists. */
    void delete(String key);

    @Override
    void close();
}
