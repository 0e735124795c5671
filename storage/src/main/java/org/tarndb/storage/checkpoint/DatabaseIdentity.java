package org.tarndb.storage.checkpoint;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.UUID;
import org.tarndb.storage.env.Encryption;
import org.tarndb.storage.env.FileHandle;
import org.tarndb.storage.env.FileSystem;
import org.tarndb.storage.env.FileSystem.OpenMode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.format.FileErrors;
import org.tarndb.storage.format.FileSection;
import org.tarndb.storage.format.SectionType;

/**
 * The identity file, which marks a directory as a database. It is one {@link FileSection} that holds the 16-byte
 * database ID. Its format version is the version of the database as a whole.
 */
final class DatabaseIdentity {
    /** Raise the version for a change that numbered fields cannot express, so that other releases reject the database. */
    static final SectionType SECTION_TYPE = new SectionType("TARN-DB\n", 7, "database identity");

    static final String FILE_NAME = "tarn.identity";
    static final String TEMPORARY_NAME = FILE_NAME + ".tmp";

    private static final int BODY_BYTES = 16;

    private DatabaseIdentity() {}

    /** Creates the file atomically and durably. */
    static void create(FileSystem files, Path directory, UUID id) {
        ByteBuffer body = ByteBuffer.allocate(BODY_BYTES);
        body.putLong(id.getMostSignificantBits()).putLong(id.getLeastSignificantBits());
        DatabaseFiles.writeAtomically(files, directory, FILE_NAME, FileSection.encode(SECTION_TYPE, body.array()));
    }

    /** Returns whether the file has the size of an encrypted identity and lacks the magic number. Needs no key. */
    static boolean isEncrypted(FileSystem files, Path directory) {
        Path path = directory.resolve(FILE_NAME);
        if (!files.exists(path)) {
            return false;
        }
        try (FileHandle file = files.open(path, OpenMode.READ)) {
            if (file.size() != Encryption.storedBytes(BODY_BYTES + FileSection.OVERHEAD_BYTES)) {
                return false;
            }
            byte[] start = new byte[SECTION_TYPE.magic().length()];
            file.read(0, start, 0, start.length);
            return !SECTION_TYPE.magic().equals(new String(start, StandardCharsets.US_ASCII));
        } catch (TarnException e) {
            FileErrors.requireDamage(e); // Salvage does not need this file.
            return false;
        }
    }

    static UUID read(FileSystem files, Path directory) {
        Path path = directory.resolve(FILE_NAME);
        try (FileHandle file = files.open(path, OpenMode.READ)) {
            int length = (int) Math.min(file.size(), 4096);
            ByteBuffer body = FileSection.body(FileSection.read(SECTION_TYPE, path, file, 0, length));
            return new UUID(body.getLong(), body.getLong());
        }
    }
}
