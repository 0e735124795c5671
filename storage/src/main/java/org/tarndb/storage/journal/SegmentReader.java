package org.tarndb.storage.journal;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.env.Encryption;
import org.tarndb.storage.env.FileHandle;
import org.tarndb.storage.env.FileSystem;
import org.tarndb.storage.env.FileSystem.OpenMode;
import org.tarndb.storage.env.Sealer;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.format.FileErrors;

/** A random-access reader for the frames of one segment. Not thread-safe. */
final class SegmentReader implements AutoCloseable {
    /** A frame whose checksum has been verified. */
    @SuppressWarnings("ArrayRecordComponent") // equals() is not used.
    record Frame(long csn, int flags, long syncedTo, byte[] payload, long endOffset) {
        boolean has(int flag) {
            return (flags & flag) != 0;
        }
    }

    private final SegmentName name;
    private final FileHandle file;
    private final SegmentHeader header;
    private final long size;
    private final @Nullable Sealer sealer;

    /** A read buffer that holds the file contents starting at {@code windowOffset}. */
    private final byte[] window;

    private final ByteBuffer fields;
    private long windowOffset;
    private int windowLength;

    private SegmentReader(SegmentName name, FileHandle file, SegmentHeader header, @Nullable Sealer sealer) {
        this.sealer = sealer;
        this.name = name;
        this.file = file;
        this.header = header;
        this.size = file.size();
        this.window = new byte[(int) Math.min(size, JournalLayout.MAX_FRAME_BYTES)];
        this.fields = ByteBuffer.wrap(window);
    }

    static SegmentReader open(FileSystem files, SegmentName name, @Nullable UUID databaseId) {
        FileHandle file = files.plain().open(name.path(), OpenMode.READ);
        try {
            SegmentHeader header = SegmentHeader.read(files, name, file, databaseId);
            return new SegmentReader(name, file, header, header.sealer(files));
        } catch (RuntimeException | Error e) {
            file.close();
            throw e;
        }
    }

    SegmentName name() {
        return name;
    }

    SegmentHeader header() {
        return header;
    }

    long size() {
        return size;
    }

    /**
     * Returns the offset at which a successor continues this segment, or the maximum if that is unknown. A writer that
     * has lost the directory can append after that offset.
     */
    long endBefore(FileSystem files, @Nullable SegmentName successor) {
        if (successor == null) {
            return Long.MAX_VALUE;
        }
        try (SegmentReader next = open(files, successor, header.databaseId())) {
            return next.header.previousSalt() == header.salt() ? next.header.previousEnd() : Long.MAX_VALUE;
        } catch (TarnException e) {
            FileErrors.requireDamage(e); // The caller finds the damage after the records that precede it.
            return Long.MAX_VALUE;
        }
    }

    /** Returns whether the file contains only zeros from the offset onward, as preallocated space does. */
    boolean isUnusedFrom(long offset) {
        for (long position = offset; position < size; position++) {
            int index = load(position, 1);
            if (index < 0 || window[index] != 0) {
                return false;
            }
        }
        return true;
    }

    /** Returns the frame at the offset, or null if no valid frame starts there. Throws FILE_CORRUPTED for a forgery. */
    @Nullable
    Frame frameAt(long offset) {
        int start = load(offset, JournalLayout.FRAME_HEADER_BYTES);
        if (start < 0 || fields.getInt(start + JournalLayout.MAGIC_OFFSET) != JournalLayout.FRAME_MAGIC) {
            return null;
        }
        int length = fields.getInt(start + JournalLayout.LENGTH_OFFSET);
        if (length < 0 || length > JournalLayout.MAX_PAYLOAD_BYTES + (sealer == null ? 0 : Sealer.OVERHEAD_BYTES)) {
            return null;
        }
        int frameBytes = JournalLayout.frameBytes(length);
        start = load(offset, frameBytes);
        if (start < 0
                || fields.getInt(start + JournalLayout.CHECKSUM_OFFSET)
                        != JournalLayout.frameChecksum(header.salt(), offset, window, start, frameBytes)) {
            return null;
        }
        int from = start + JournalLayout.FRAME_HEADER_BYTES;
        byte[] payload = sealer == null
                ? Arrays.copyOfRange(window, from, from + length)
                : sealer.open(JournalLayout.frameContext(offset, window, start), window, from, length);
        if (payload == null) {
            throw Encryption.notAuthentic("file \"" + name.path() + "\" is corrupted at offset " + offset);
        }
        return new Frame(
                fields.getLong(start + JournalLayout.CSN_OFFSET),
                fields.getInt(start + JournalLayout.FLAGS_OFFSET),
                fields.getLong(start + JournalLayout.SYNCED_TO_OFFSET),
                payload,
                offset + frameBytes);
    }

    /**
     * Loads a byte range into the window.
     *
     * @return the range's start in the window, or -1 if the range extends beyond the end of the file
     */
    private int load(long offset, int length) {
        if (offset + length > size) {
            return -1;
        }
        if (offset < windowOffset || offset + length > windowOffset + windowLength) {
            windowLength = file.read(offset, window, 0, window.length);
            windowOffset = offset;
        }
        return windowLength < offset - windowOffset + length ? -1 : (int) (offset - windowOffset);
    }

    @Override
    public void close() {
        file.close();
    }
}
