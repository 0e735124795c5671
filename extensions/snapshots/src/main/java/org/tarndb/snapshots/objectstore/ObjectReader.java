package org.tarndb.snapshots.objectstore;

import java.io.Closeable;
import java.io.IOException;

/** A random-access reader for an immutable object. Not thread-safe. */
public interface ObjectReader extends Closeable {
    long sizeBytes();

    /**
     * Reads exactly {@code length} bytes starting at {@code position}. The range must lie within the object.
     *
     * @throws ObjectNotFoundException if the object was deleted after it was opened
     */
    void readFully(long position, byte[] target, int offset, int length) throws IOException;
}
