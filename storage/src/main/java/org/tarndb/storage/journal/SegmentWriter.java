package org.tarndb.storage.journal;

import java.nio.file.Path;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.env.FileHandle;
import org.tarndb.storage.env.FileSystem;
import org.tarndb.storage.env.FileSystem.OpenMode;
import org.tarndb.storage.env.Sealer;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.format.BigEndian;
import org.tarndb.storage.journal.JournalEnd.SegmentInfo;

/** A writer for one segment. Not thread-safe. */
final class SegmentWriter implements AutoCloseable {
    /** The buffer size that triggers a write, which bounds memory use for large batches and records. */
    private static final int WRITE_BYTES = 1 << 20;

    /** The size below which updating the file size dominates the cost of a force. */
    private static final int SMALL_FORCE_BYTES = 8 << 10;

    /** The number of small forces that a large one cancels. An occasional large commit must not end preallocation. */
    private static final int LARGE_FORCE_PENALTY = 4;

    /** The number of recent small forces after which more of them are likely to follow. */
    private static final int FORCES_BEFORE_PREALLOCATION = 64;

    private static final int MAX_PREALLOCATED_BYTES = 128 << 10;

    private final SegmentName name;
    private final SegmentHeader header;
    private final FileHandle file;
    private final FrameBuffer buffer;

    /** The end of the data passed to the operating system. Buffered frames start here. */
    private long writtenOffset;

    /** The end of the data forced to disk. */
    private long forcedOffset;

    /** The end of the data acknowledged to the listener. */
    private long reportedOffset;

    /** Whether a failed write may have left bytes beyond {@code writtenOffset}. */
    private boolean writeFailed;

    /** The end of the zeros that were written ahead of the frames, or 0. */
    private long allocatedOffset;

    private long smallForces;
    private boolean forceFailed;
    private long lastCsn;
    private long reportedCsn;

    private SegmentWriter(FileSystem files, SegmentName name, SegmentHeader header) {
        this.name = name;
        this.header = header;
        this.buffer = new FrameBuffer(header.sealer(files));
        this.file = files.plain().open(name.path(), OpenMode.READ_WRITE);
        this.writtenOffset = JournalLayout.headerBytes(files);
        this.forcedOffset = writtenOffset;
        this.reportedOffset = writtenOffset;
        this.lastCsn = header.previousCsn();
        this.reportedCsn = lastCsn;
    }

    /**
     * Durably creates a segment. The header is forced under a temporary name first, so an invalid header always
     * indicates corruption rather than a crash.
     */
    static SegmentWriter create(FileSystem files, Path directory, SegmentHeader header) {
        SegmentName name = SegmentName.of(directory, header.sequence(), header.firstCsn());
        Path temporary = name.temporaryPath();
        if (files.exists(temporary)) {
            files.delete(temporary);
        }
        try (FileHandle file = files.plain().open(temporary, OpenMode.CREATE)) {
            byte[] bytes = header.encode(files, name);
            file.write(0, bytes, 0, bytes.length);
            file.force();
        }
        files.rename(temporary, name.path());
        files.syncDirectory(directory);
        return new SegmentWriter(files, name, header);
    }

    /** Buffers one frame for each part of the record, writing the buffer whenever it fills. */
    void append(long csn, JournalRecord record) {
        if (csn <= lastCsn) {
            throw TarnException.internal("cannot append CSN " + csn + " to the journal after CSN " + lastCsn);
        }
        int last = record.parts().size() - 1;
        for (int i = 0; i <= last; i++) {
            int flags = (i == 0 ? JournalLayout.FLAG_FIRST : 0) | (i == last ? JournalLayout.FLAG_LAST : 0);
            addFrame(csn, flags, record.parts().get(i));
        }
        lastCsn = csn;
    }

    private void addFrame(long csn, int flags, byte[] payload) {
        buffer.add(header.salt(), writtenOffset, forcedOffset, csn, flags, payload);
        if (buffer.length() >= WRITE_BYTES) {
            write();
        }
    }

    /** Writes the buffered frames without forcing them. */
    void write() {
        if (buffer.length() > 0) {
            writeFailed = true;
            file.write(writtenOffset, buffer.bytes(), 0, buffer.length());
            writeFailed = false;
            writtenOffset += buffer.length();
            buffer.clear();
        }
    }

    /** Makes all written frames durable. */
    void force() {
        if (forcedOffset < writtenOffset) {
            boolean small = writtenOffset - forcedOffset < SMALL_FORCE_BYTES;
            smallForces = small
                    ? Math.min(smallForces + 1, 2 * FORCES_BEFORE_PREALLOCATION)
                    : Math.max(smallForces - LARGE_FORCE_PENALTY, 0);
            if (small && smallForces >= FORCES_BEFORE_PREALLOCATION && writtenOffset >= allocatedOffset) {
                preallocate();
            }
            forceFailed = true;
            file.force();
            forceFailed = false;
            forcedOffset = writtenOffset;
        }
    }

    /** Extends the file with zeros, so that the next forces need not write the file's metadata. */
    private void preallocate() {
        byte[] zeros = new byte[(int) Math.min(MAX_PREALLOCATED_BYTES, writtenOffset / 2)];
        allocatedOffset = writtenOffset + zeros.length;
        try {
            file.write(writtenOffset, zeros, 0, zeros.length);
        } catch (TarnException e) {
            // The frames are already written, so a full disk is no reason to reject them.
            if (!e.code().isResourceShortage()) {
                throw e;
            }
        }
    }

    boolean hasFailedForce() {
        return forceFailed;
    }

    boolean isForced() {
        return forcedOffset == writtenOffset;
    }

    boolean hasUnreportedWrites() {
        return writeFailed || writtenOffset > reportedOffset;
    }

    /** Marks all written frames as acknowledged. */
    void markReported() {
        reportedOffset = writtenOffset;
        reportedCsn = lastCsn;
    }

    /**
     * Durably truncates unacknowledged data after a failure.
     *
     * @throws TarnException if truncation fails, in which case recovery may still find the records
     */
    void truncateToReported() {
        if (hasUnreportedWrites()) {
            file.truncate(reportedOffset);
            file.force();
            forcedOffset = reportedOffset;
        }
        writtenOffset = reportedOffset;
        lastCsn = reportedCsn;
        buffer.clear();
    }

    /**
     * Durably appends the close marker, which lets recovery distinguish corruption of the last record from a torn
     * write.
     */
    void writeCloseMarker() {
        smallForces = 0;
        write();
        force();
        if (allocatedOffset > writtenOffset) {
            file.truncate(writtenOffset);
        }
        addFrame(lastCsn, JournalLayout.FLAG_CLOSED, new byte[0]);
        write();
        force();
    }

    long size() {
        return writtenOffset + buffer.length();
    }

    long lastCsn() {
        return lastCsn;
    }

    SegmentHeader header() {
        return header;
    }

    SegmentInfo info() {
        return new SegmentInfo(name, header.previousCsn(), writtenOffset);
    }

    /** Closes the file without writing or forcing anything. */
    @Override
    public void close() {
        file.close();
    }

    /** A buffer that encodes frames so that several can be written in one call. */
    private static final class FrameBuffer {
        private final @Nullable Sealer sealer;
        private byte[] bytes = new byte[64 * 1024];
        private int length;

        FrameBuffer(@Nullable Sealer sealer) {
            this.sealer = sealer;
        }

        /** Appends a frame. {@code bufferOffset} is the file offset at which the buffer will be written. */
        void add(long salt, long bufferOffset, long syncedTo, long csn, int flags, byte[] payload) {
            int storedBytes = payload.length + (sealer == null ? 0 : Sealer.OVERHEAD_BYTES);
            int frameBytes = JournalLayout.frameBytes(storedBytes);
            int start = length;
            reserve(frameBytes);
            BigEndian.putInt(bytes, start + JournalLayout.MAGIC_OFFSET, JournalLayout.FRAME_MAGIC);
            BigEndian.putInt(bytes, start + JournalLayout.LENGTH_OFFSET, storedBytes);
            BigEndian.putInt(bytes, start + JournalLayout.FLAGS_OFFSET, flags);
            BigEndian.putLong(bytes, start + JournalLayout.CSN_OFFSET, csn);
            BigEndian.putLong(bytes, start + JournalLayout.SYNCED_TO_OFFSET, syncedTo);
            int payloadStart = start + JournalLayout.FRAME_HEADER_BYTES;
            if (sealer == null) {
                System.arraycopy(payload, 0, bytes, payloadStart, payload.length);
            } else {
                byte[] context = JournalLayout.frameContext(bufferOffset + start, bytes, start);
                sealer.seal(context, payload, 0, payload.length, bytes, payloadStart);
            }
            Arrays.fill(bytes, payloadStart + storedBytes, start + frameBytes, (byte) 0);
            int checksum = JournalLayout.frameChecksum(salt, bufferOffset + start, bytes, start, frameBytes);
            BigEndian.putInt(bytes, start + JournalLayout.CHECKSUM_OFFSET, checksum);
            length += frameBytes;
        }

        private void reserve(int extraBytes) {
            int needed = Math.addExact(length, extraBytes);
            if (needed > bytes.length) {
                bytes = Arrays.copyOf(
                        bytes, (int) Math.min(Math.max(needed, 2L * bytes.length), Integer.MAX_VALUE - 8));
            }
        }

        byte[] bytes() {
            return bytes;
        }

        int length() {
            return length;
        }

        void clear() {
            length = 0;
        }
    }
}
