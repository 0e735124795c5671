package org.tarndb.storage.run;

import java.nio.file.Path;
import java.util.SplittableRandom;
import org.tarndb.storage.env.FileHandle;
import org.tarndb.storage.env.FileSystem;
import org.tarndb.storage.env.FileSystem.OpenMode;
import org.tarndb.storage.error.TarnException;

/**
 * A file that sets disk space aside for DROP and TRUNCATE, which must write a journal record and a checkpoint before
 * they free any. The file is optional, so I/O errors are only logged. Thread-safe.
 */
public final class DiskReserve {
    private static final System.Logger LOGGER = System.getLogger(DiskReserve.class.getName());
    private static final int RESERVE_BYTES = 4 << 20;
    private static final int CHUNK_BYTES = 64 << 10;

    /** The free space below which the reserve is created. */
    private static final long LOW_SPACE_BYTES = 1 << 30;

    private final FileSystem files;
    private final Path directory;
    private final Path path;

    DiskReserve(FileSystem files, Path directory) {
        this.files = files.plain(); // A torn page would prevent completing the file.
        this.directory = directory;
        this.path = directory.resolve("reserve");
    }

    /** Creates or completes the file if the volume is getting full but still has room for it. */
    public void fillIfSpaceIsLow() {
        long freeBytes = files.usableBytes(directory);
        if (freeBytes >= LOW_SPACE_BYTES || freeBytes < 2L * RESERVE_BYTES) {
            return;
        }
        try (FileHandle file = files.open(path, files.exists(path) ? OpenMode.READ_WRITE : OpenMode.CREATE)) {
            SplittableRandom random = new SplittableRandom(0); // A file system may compress zeros.
            byte[] chunk = new byte[CHUNK_BYTES];
            for (long offset = file.size(); offset < RESERVE_BYTES; offset += CHUNK_BYTES) {
                random.nextBytes(chunk);
                file.write(offset, chunk, 0, CHUNK_BYTES);
            }
        } catch (TarnException e) {
            LOGGER.log(System.Logger.Level.DEBUG, "Could not reserve disk space", e);
        }
    }

    /** Deletes the file if the volume is almost full. */
    public void releaseIfFull() {
        try {
            if (files.usableBytes(directory) < RESERVE_BYTES && files.exists(path)) {
                files.delete(path);
            }
        } catch (TarnException e) {
            LOGGER.log(System.Logger.Level.DEBUG, "Could not release reserved disk space", e);
        }
    }
}
