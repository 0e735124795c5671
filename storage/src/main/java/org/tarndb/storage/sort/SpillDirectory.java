package org.tarndb.storage.sort;

import java.nio.file.Path;
import org.tarndb.storage.error.TarnException;

/** A reference-counted directory for spill files. Thread-safe. */
interface SpillDirectory {
    /**
     * Acquires a reference and returns the directory, which exists until all references are released.
     *
     * @throws TarnException DISK_FULL or IO_ERROR, in which case no reference is acquired
     */
    Path acquire();

    /** Releases a reference. Never throws. */
    void release();
}
