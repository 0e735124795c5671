package org.tarndb.storage.journal;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.env.Encryption;
import org.tarndb.storage.env.FileHandle;
import org.tarndb.storage.env.FileSystem;
import org.tarndb.storage.env.Sealer;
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

    private byte[] body() {
        ByteBuffer body = ByteBuffer.allocate(JournalLayout.HEADER_BODY_BYTES);
        body.putLong(databaseId.getMostSignificantBits()).putLong(databaseId.getLeastSignificantBits());
        body.putLong(sequence).putLong(firstCsn).putLong(salt);
        body.putLong(previousSalt).putLong(previousEnd).putLong(previousCsn);
        return body.array();
    }

    byte[] encode(FileSystem files, SegmentName name) {
        Encryption encryption = files.encryption();
        return FileSection.encode(
                JournalLayout.SEGMENT, encryption == null ? body() : encryption.seal(contextOf(name), body()));
    }

    private static String contextOf(SegmentName name) {
        return "header of journal segment \"" + name.path().getFileName() + "\"";
    }

    /** Returns the sealer for the segment's frames, or null if the database is not encrypted. */
    @Nullable
    Sealer sealer(FileSystem files) {
        Encryption encryption = files.encryption();
        return encryption == null ? null : encryption.sealer("journal", body());
    }

    /** Reads a header and checks it against the file name and, unless it is null, the database ID. */
    static SegmentHeader read(FileSystem files, SegmentName name, FileHandle file, @Nullable UUID databaseId) {
        Path path = name.path();
        byte[] stored = FileSection.readBody(JournalLayout.SEGMENT, path, file, 0, JournalLayout.headerBytes(files));
        Encryption encryption = files.encryption();
        ByteBuffer body = ByteBuffer.wrap(encryption == null ? stored : encryption.open(contextOf(name), stored));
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
