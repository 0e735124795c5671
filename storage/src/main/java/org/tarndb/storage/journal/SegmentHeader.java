package org.tarndb.storage.journal;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.env.FileHandle;
import org.tarndb.storage.format.FileErrors;
import org.tarndb.storage.format.FileSection;

/** The header of a journal segment. {@link JournalLayout} describes the fields. */
record SegmentHeader(
        UUID databaseId,
        long sequence,
        long firstCsn,
        long salt,
        long previousSalt,
        long previousEnd,
        long previousCsn) {

    byte[] encode() {
        ByteBuffer body = ByteBuffer.allocate(JournalLayout.HEADER_BODY_BYTES);
        body.putLong(databaseId.getMostSignificantBits()).putLong(databaseId.getLeastSignificantBits());
        body.putLong(sequence).putLong(firstCsn).putLong(salt);
        body.putLong(previousSalt).putLong(previousEnd).putLong(previousCsn);
        return FileSection.encode(JournalLayout.SEGMENT, body.array());
    }

    /** Reads a header and checks it against the file name and, unless it is null, the database ID. */
    static SegmentHeader read(SegmentName name, FileHandle file, @Nullable UUID databaseId) {
        Path path = name.path();
        byte[] section = FileSection.read(JournalLayout.SEGMENT, path, file, 0, JournalLayout.HEADER_BYTES);
        ByteBuffer body = FileSection.body(section);
        SegmentHeader header = new SegmentHeader(
                new UUID(body.getLong(), body.getLong()),
                body.getLong(),
                body.getLong(),
                body.getLong(),
                body.getLong(),
                body.getLong(),
                body.getLong());
        if (databaseId != null && !header.databaseId.equals(databaseId)) {
            throw FileErrors.corruptedAt(
                    path, 0, "segment belongs to database " + header.databaseId + ", expected " + databaseId);
        }
        if (header.sequence != name.sequence() || header.firstCsn != name.firstCsn()) {
            throw FileErrors.corruptedAt(
                    path,
                    0,
                    "sequence number " + header.sequence + " and first CSN " + header.firstCsn
                            + " do not match the file name");
        }
        return header;
    }
}
