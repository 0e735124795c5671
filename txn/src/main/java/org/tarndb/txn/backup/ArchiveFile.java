package org.tarndb.txn.backup;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.tarndb.storage.env.FileHandle;
import org.tarndb.storage.format.Crc32c;
import org.tarndb.storage.format.FileErrors;
import org.tarndb.storage.journal.JournalRecord;
import org.tarndb.storage.journal.RecordSpool;
import org.tarndb.storage.sort.SortFiles;
import org.tarndb.txn.commit.CommitRecord;
import org.tarndb.txn.recovery.FormatUpgrade;

/**
 * A file of consecutive journal records, whose format is specified in docs/internals/backup.md.
 *
 * @param previous the commit before the first record
 * @param last the commit of the last record
 */
record ArchiveFile(CommitPoint previous, CommitPoint last) {
    static final int HEADER_BYTES = 2 * Integer.BYTES + Long.BYTES + 1;

    private static final Pattern NAME = Pattern.compile(CommitPoint.NAME + "-" + CommitPoint.NAME + "\\.records");
    private static final int BUFFER_BYTES = 2 * JournalRecord.MAX_PART_BYTES;

    /** Parses a file name, ignoring the suffix of an unfinished upload. */
    static Optional<ArchiveFile> parse(String text) {
        Matcher name = NAME.matcher(text);
        return name.lookingAt()
                ? Optional.of(new ArchiveFile(CommitPoint.parse(name, 1), CommitPoint.parse(name, 3)))
                : Optional.empty();
    }

    String name() {
        return previous.name() + "-" + last.name() + ".records";
    }

    String key() {
        return BackupRepository.ARCHIVE + "/" + name();
    }

    /** Returns the checksum of the frame in {@code [start, end)}, and leaves the previous checksum in its place. */
    private static int checksum(ByteBuffer frames, int start, int end, int previous) {
        frames.putInt(start, previous);
        return Crc32c.of(frames.array(), frames.arrayOffset() + start, end - start);
    }

    /** Returns whether the file starts at, contains or ends with a CSN. */
    boolean spans(long csn) {
        return previous.csn() <= csn && csn <= last.csn();
    }

    /** A writer for a new file. Not thread-safe. */
    static final class Writer implements AutoCloseable {
        private final FileHandle file;
        private final CommitPoint previous;
        private final ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES);
        private CommitPoint last;
        private int checksum;

        Writer(FileHandle file, UUID ownerId, CommitPoint previous) {
            buffer.putLong(ownerId.getMostSignificantBits()).putLong(ownerId.getLeastSignificantBits());
            buffer.putLong(previous.csn()).putLong(previous.micros());
            this.file = file;
            this.previous = previous;
            this.last = previous;
        }

        CommitPoint last() {
            return last;
        }

        void add(long csn, JournalRecord record) {
            List<byte[]> parts = record.parts();
            for (int i = 0; i < parts.size(); i++) {
                byte[] part = parts.get(i);
                if (buffer.remaining() < HEADER_BYTES + part.length) {
                    flush();
                }
                int start = buffer.position();
                buffer.putInt(0).putInt(part.length).putLong(csn);
                buffer.put((byte) (i == parts.size() - 1 ? 1 : 0)).put(part);
                checksum = checksum(buffer, start, buffer.position(), checksum);
                buffer.putInt(start, checksum);
            }
            last = new CommitPoint(csn, CommitRecord.commitMicros(record));
        }

        private void flush() {
            file.write(file.size(), buffer.array(), 0, buffer.position());
            buffer.clear();
        }

        /** Forces the file. */
        ArchiveFile finish() {
            flush();
            file.force();
            return new ArchiveFile(previous, last);
        }

        @Override
        public void close() {
            file.close();
        }
    }

    /** A reader for a local copy of a file. Not thread-safe. */
    static final class Reader implements AutoCloseable {
        private final ArchiveFile name;
        private final FileHandle file;
        private final RecordSpool spool;
        private final ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES).limit(0);
        private long fileOffset;
        private int checksum;
        private CommitPoint point;
        private boolean former;

        Reader(ArchiveFile name, FileHandle file, SortFiles temporary) {
            this.name = name;
            this.file = file;
            this.spool = new RecordSpool(temporary);
            this.point = name.previous;
        }

        /** Reads from the start up to a CSN that the file spans, and returns whether the commit there is the given one. */
        boolean seek(UUID ownerId, CommitPoint commit) {
            FormatUpgrade upgrade = FormatUpgrade.find();
            former = upgrade != null && upgrade.isArchiveFile(file);
            if (!former) {
                // A copy of a database shares commits with it, so the name alone proves nothing.
                fill(4 * Long.BYTES);
                require(
                        new UUID(buffer.getLong(), buffer.getLong()).equals(ownerId),
                        "file belongs to another database");
                require(new CommitPoint(buffer.getLong(), buffer.getLong()).equals(point), "file has another name");
            }
            while (point.csn() < commit.csn()) {
                next();
            }
            return point.equals(commit);
        }

        /** Returns the commit of the last record that was read, or the one before the file. */
        CommitPoint point() {
            return point;
        }

        /** Returns the next record, which is valid until the next call. Throws FILE_CORRUPTED if there is none. */
        JournalRecord next() {
            spool.close();
            while (true) {
                fill(HEADER_BYTES);
                int length = buffer.getInt(buffer.position() + Integer.BYTES);
                require(length >= 0 && length <= JournalRecord.MAX_PART_BYTES, "invalid frame length");
                fill(HEADER_BYTES + length);
                int start = buffer.position();
                int stored = buffer.getInt(start);
                checksum = checksum(buffer, start, start + HEADER_BYTES + length, checksum);
                require(checksum == stored, "checksum mismatch");
                long csn = buffer.position(start + 2 * Integer.BYTES).getLong();
                boolean lastPart = buffer.get() == 1;
                byte[] part = new byte[length];
                buffer.get(part);
                boolean whole = lastPart && spool.sizeBytes() == 0;
                if (!whole) {
                    spool.add(part);
                }
                if (lastPart) {
                    JournalRecord record = whole ? JournalRecord.of(part) : spool.record();
                    point = new CommitPoint(csn, CommitRecord.commitMicros(record));
                    return former ? CommitRecord.asFormer(record) : record;
                }
            }
        }

        private void fill(int bytes) {
            if (buffer.remaining() < bytes) {
                buffer.compact();
                int count = file.read(fileOffset, buffer.array(), buffer.position(), buffer.remaining());
                fileOffset += count;
                buffer.position(buffer.position() + count).flip();
                require(buffer.remaining() >= bytes, "file is truncated");
            }
        }

        private void require(boolean condition, String problem) {
            if (!condition) {
                throw FileErrors.corruptedAt(Path.of(name.key()), fileOffset - buffer.remaining(), problem);
            }
        }

        @Override
        public void close() {
            spool.close();
            file.close();
        }
    }
}
