package org.tarndb.storage.journal;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.env.FileHandle;
import org.tarndb.storage.env.FileSystem;
import org.tarndb.storage.env.FileSystem.OpenMode;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.format.FileErrors;
import org.tarndb.storage.format.FileSection;
import org.tarndb.storage.format.SectionType;

/**
 * A file that records how much of the journal is known to be durable, so that recovery can tell a lost tail from a torn
 * write. Not thread-safe.
 *
 * <p>It is written only after the journal has been forced, so every value that it has ever held is a valid lower bound.
 * It therefore needs no force of its own, and an update that fails or is torn only weakens the check.
 */
final class Watermark implements AutoCloseable {
    private static final SectionType SECTION_TYPE = new SectionType("TARN-WMK", 1, "journal watermark");
    private static final int BODY_BYTES = 4 * Long.BYTES;

    private final FileSystem files;
    private final Path path;
    private final UUID databaseId;
    private @Nullable FileHandle file;

    Watermark(FileSystem files, Path path, UUID databaseId) {
        this.files = files;
        this.path = path;
        this.databaseId = databaseId;
    }

    /** Records that a segment exists and that all records up to {@code csn} have been forced. Ignores failures. */
    void advance(long sequence, long csn, boolean force) {
        try {
            ByteBuffer body = ByteBuffer.allocate(BODY_BYTES);
            body.putLong(databaseId.getMostSignificantBits()).putLong(databaseId.getLeastSignificantBits());
            byte[] section = FileSection.encode(
                    SECTION_TYPE, body.putLong(sequence).putLong(csn).array());
            FileHandle handle = open();
            handle.write(0, section, 0, section.length);
            if (force) {
                handle.force();
            }
        } catch (TarnException | OutOfMemoryError e) {
            close(); // The next update reopens the file.
        }
    }

    private FileHandle open() {
        if (file == null) {
            if (!files.exists(path)) {
                files.open(path, OpenMode.CREATE).close();
                files.syncDirectory(Objects.requireNonNull(path.getParent()));
            }
            file = files.open(path, OpenMode.READ_WRITE);
        }
        return file;
    }

    /**
     * Throws FILE_CORRUPTED if the journal ends below the watermark.
     *
     * @param lastCsn the last CSN in the journal or the checkpoint
     */
    void requireReached(JournalEnd.SegmentInfo last, long lastCsn) {
        ByteBuffer body = read();
        if (body == null || !new UUID(body.getLong(), body.getLong()).equals(databaseId)) {
            return;
        }
        long sequence = body.getLong();
        long csn = body.getLong();
        String hint = "Restore from a backup. To accept the loss and open the database, delete \"" + path + "\".";
        if (last.name().sequence() < sequence) {
            throw FileErrors.missing(last.name().siblingPattern(1), "Commits after CSN " + lastCsn + " may be lost.")
                    .withHint(hint);
        }
        if (lastCsn < csn) {
            throw FileErrors.corruptedAt(last.name().path(), last.sizeBytes(), "committed records are missing")
                    .withDetail("The journal ends at CSN " + lastCsn + ", but was durable up to CSN " + csn + ".")
                    .withHint(hint);
        }
    }

    /** Returns the CSN in the file, whichever database wrote it, or -1 if the file is missing or torn. */
    long storedCsn() {
        ByteBuffer body = read();
        return body == null ? -1 : body.getLong(BODY_BYTES - Long.BYTES);
    }

    /** Returns the body, or null if the file is missing or torn. */
    private @Nullable ByteBuffer read() {
        if (!files.exists(path)) {
            return null;
        }
        try (FileHandle handle = files.open(path, OpenMode.READ)) {
            return FileSection.body(
                    FileSection.read(SECTION_TYPE, path, handle, 0, BODY_BYTES + FileSection.OVERHEAD_BYTES));
        } catch (TarnException e) {
            if (e.code() != ErrorCode.FILE_CORRUPTED) {
                throw e;
            }
            return null;
        }
    }

    /** Closes the file until the next update. */
    @Override
    public void close() {
        try (FileHandle handle = file) {
            file = null;
        } catch (TarnException | OutOfMemoryError e) {
            // No commit depends on this file.
        }
    }
}
