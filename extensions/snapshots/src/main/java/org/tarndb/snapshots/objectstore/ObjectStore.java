package org.tarndb.snapshots.objectstore;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * A store of objects under one location. Keys are relative, slash-separated paths without empty, "." or ".." segments.
 *
 * <ul>
 *   <li>A completed put is durable and visible to every later read or listing from any process. Partial objects are
 *       never visible.
 *   <li>{@link #putIfAbsent} is atomic with respect to all other puts of the key. {@link PutIfAbsentProbe} rejects
 *       stores that ignore the condition.
 *   <li>{@link NotWrittenException} means that a write had no effect. After any other {@link IOException} its outcome
 *       is unknown.
 *   <li>Only {@link ObjectNotFoundException} or an empty result means that an object is absent.
 * </ul>
 *
 * <p>Implementations must be thread-safe. Calls ignore interrupts and may block until they time out; see
 * {@link #withCancellation}.
 */
public interface ObjectStore extends AutoCloseable {
    /** Returns the absolute location, with a trailing slash. */
    URI location();

    /** Returns the absolute URI of an object. */
    default URI uriOf(String key) {
        // URI.resolve would turn file:///x into file:/x.
        return URI.create(location() + ObjectKeys.encode(key));
    }

    /** Creates or replaces an object. It is durable on return. */
    ObjectInfo put(String key, byte[] content) throws IOException;

    /** Creates or replaces an object from a local file, which may be large. It is durable on return. */
    ObjectInfo putFile(String key, Path file) throws IOException;

    /** Starts a batch of puts that are made durable together. */
    default PutBatch batch() {
        return PutBatch.unbatched(this);
    }

    /**
     * Creates an object if it does not exist. It is durable on return.
     *
     * @return empty if the object exists, possibly from the caller's own earlier request whose response was lost
     * @throws NotWrittenException if the content was definitely not written
     */
    Optional<ObjectInfo> putIfAbsent(String key, byte[] content) throws IOException;

    /** Returns an object's metadata, or empty if it does not exist. */
    Optional<ObjectInfo> head(String key) throws IOException;

    /**
     * Reads a whole object.
     *
     * @throws ObjectNotFoundException if it does not exist
     */
    byte[] get(String key) throws IOException;

    /**
     * Opens an object for random access.
     *
     * @throws ObjectNotFoundException if it does not exist
     */
    ObjectReader open(String key) throws IOException;

    /** Lists the objects whose keys start with the prefix, in unspecified order. */
    List<ObjectInfo> list(String prefix) throws IOException;

    /** Deletes an object if it exists. */
    void delete(String key) throws IOException;

    /**
     * Returns a view whose calls fail promptly with the cancellation reason when canceled. A canceled put or delete may
     * still take effect. Stores with short calls may return themselves. The view must not be closed.
     */
    default ObjectStore withCancellation(StoreCancellation cancellation) {
        return this;
    }

    /** Releases the store's connections and threads. */
    @Override
    void close();
}
