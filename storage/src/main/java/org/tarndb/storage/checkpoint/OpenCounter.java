package org.tarndb.storage.checkpoint;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.env.FileHandle;
import org.tarndb.storage.env.FileSystem;
import org.tarndb.storage.env.FileSystem.OpenMode;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.format.FileSection;
import org.tarndb.storage.format.SectionType;

/**
 * A durable count of how many times the database has been opened.
 *
 * <p>The file has two slots of {@value #SLOT_BYTES} bytes, each holding a {@link FileSection} with an 8-byte count. An
 * increment overwrites the older slot in place, so it survives a torn write and works on a full disk. The
 * file is not encrypted, because both slots would share a page.
 */
final class OpenCounter {
    static final SectionType SECTION_TYPE = new SectionType("TARN-OPN", 1, "open counter");
    static final String FILE_NAME = "tarn.opens";

    private static final int SLOT_BYTES = 512;
    private static final int SECTION_BYTES = Long.BYTES + FileSection.OVERHEAD_BYTES;

    /** The counts that a copy skips, because its source may have used them since. */
    private static final long COPY_GAP = 1000;

    private OpenCounter() {}

    /**
     * Durably increments the counter.
     *
     * @param floor the highest count known from other files, in case this file is stale, or missing as in a backup
     * @return a number greater than {@code floor} and all earlier results, even across crashes
     * @throws TarnException FILE_CORRUPTED if both slots are invalid
     */
    static long next(FileSystem files, Path directory, long floor) {
        Path path = directory.resolve(FILE_NAME);
        if (!files.exists(path)) {
            long first = floor == 0 ? 1 : floor + COPY_GAP;
            create(files, directory, first);
            return first;
        }
        try (FileHandle file = files.open(path, OpenMode.READ_WRITE)) {
            return next(path, file, floor);
        }
    }

    /** Throws FILE_CORRUPTED if the file exists and both slots are invalid. */
    static void verify(FileSystem files, Path directory) {
        Path path = directory.resolve(FILE_NAME);
        if (files.exists(path)) {
            try (FileHandle file = files.open(path, OpenMode.READ)) {
                if (tryReadSlot(path, file, 0) == null && tryReadSlot(path, file, 1) == null) {
                    readSlot(path, file, 0); // Throws the corruption error.
                }
            }
        }
    }

    private static long next(Path path, FileHandle file, long floor) {
        Long first = tryReadSlot(path, file, 0);
        Long second = tryReadSlot(path, file, 1);
        if (first == null && second == null) {
            return readSlot(path, file, 0); // Throws the corruption error.
        }
        boolean firstIsNewer = second == null || (first != null && first > second);
        long last = firstIsNewer && first != null ? first : second == null ? 0 : second;
        long next = Math.max(last, floor) + 1;
        byte[] section = section(next);
        file.write(firstIsNewer ? SLOT_BYTES : 0, section, 0, section.length);
        file.force();
        return next;
    }

    private static void create(FileSystem files, Path directory, long number) {
        DatabaseFiles.writeAtomically(files, directory, FILE_NAME, Arrays.copyOf(section(number), 2 * SLOT_BYTES));
    }

    private static byte[] section(long number) {
        return FileSection.encode(
                SECTION_TYPE, ByteBuffer.allocate(Long.BYTES).putLong(number).array());
    }

    /** Returns the slot's count, or null if the slot is empty or torn. */
    private static @Nullable Long tryReadSlot(Path path, FileHandle file, int slot) {
        try {
            return readSlot(path, file, slot);
        } catch (TarnException e) {
            if (e.code() != ErrorCode.FILE_CORRUPTED) {
                throw e;
            }
            return null;
        }
    }

    private static long readSlot(Path path, FileHandle file, int slot) {
        return FileSection.body(FileSection.read(SECTION_TYPE, path, file, (long) slot * SLOT_BYTES, SECTION_BYTES))
                .getLong();
    }
}
