package org.tarndb.planner.upgrade;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.tarndb.storage.checkpoint.DatabaseFiles;
import org.tarndb.storage.env.FileHandle;
import org.tarndb.storage.env.FileSystem;
import org.tarndb.storage.format.Crc32c;
import org.tarndb.storage.journal.JournalReader;
import org.tarndb.storage.journal.JournalRecord;
import org.tarndb.storage.version.DatabaseVersion;

/**
 * The former archive file. It has the frames that docs/internals/backup.md specifies, but no header. That tells a
 * restore which records need the upgrade.
 */
final class FormerArchive {
    private static final int FRAME_HEADER_BYTES = 2 * Integer.BYTES + Long.BYTES + 1;

    private FormerArchive() {}

    /** Returns whether a file starts with an intact frame. */
    static boolean matches(FileHandle file) {
        ByteBuffer header = ByteBuffer.allocate(FRAME_HEADER_BYTES);
        file.read(0, header.array(), 0, FRAME_HEADER_BYTES);
        int length = header.getInt(Integer.BYTES);
        if (length < 0 || length > JournalRecord.MAX_PART_BYTES) {
            return false;
        }
        byte[] frame = new byte[FRAME_HEADER_BYTES + length];
        int count = file.read(0, frame, 0, frame.length);
        Arrays.fill(frame, 0, Integer.BYTES, (byte) 0);
        return count == frame.length && Crc32c.of(frame, 0, frame.length) == header.getInt(0);
    }

    /** Writes the journal records between two versions to a durable file that awaits upload. */
    static void seal(FileSystem files, DatabaseFiles database, DatabaseVersion from, DatabaseVersion to) {
        Path directory = database.archiveDirectory();
        Path unsealed = directory.resolve("unsealed");
        Path sealed = directory.resolve(
                from.csn() + "." + from.commitMicros() + "-" + to.csn() + "." + to.commitMicros() + ".records");
        files.createDirectories(directory);
        files.syncDirectory(database.directory());
        if (files.exists(unsealed)) {
            files.delete(unsealed);
        }
        try (FileHandle file = files.open(unsealed, FileSystem.OpenMode.CREATE);
                JournalReader journal = JournalReader.open(files, database.journalFiles(), from.csn())) {
            long offset = 0;
            int checksum = 0;
            while (journal.next()) {
                List<byte[]> parts = journal.record().parts();
                for (int i = 0; i < parts.size(); i++) {
                    byte[] part = parts.get(i);
                    ByteBuffer frame = ByteBuffer.allocate(FRAME_HEADER_BYTES + part.length);
                    frame.putInt(checksum).putInt(part.length).putLong(journal.csn());
                    frame.put((byte) (i == parts.size() - 1 ? 1 : 0)).put(part);
                    checksum = Crc32c.of(frame.array(), 0, frame.limit());
                    file.write(offset, frame.putInt(0, checksum).array(), 0, frame.limit());
                    offset += frame.limit();
                }
            }
            file.force();
        }
        files.rename(unsealed, sealed);
        files.syncDirectory(directory);
    }
}
