package org.tarndb.storage.journal;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.env.FileSystem;
import org.tarndb.storage.format.FileErrors;
import org.tarndb.storage.journal.JournalEnd.SegmentInfo;
import org.tarndb.storage.journal.SegmentReader.Frame;

/**
 * A reader that returns journal records in CSN order. Not thread-safe. If the journal is open for writing, the
 * caller must stop at a record that was acknowledged before the reader was opened.
 *
 * <p>The reader never modifies files. It skips a torn tail and reports it through {@link #end}. Any other inconsistency
 * throws FILE_CORRUPTED: an invalid frame in forced data, or a segment that is missing, truncated or from another
 * database.
 */
public final class JournalReader implements AutoCloseable {
    private final FileSystem files;
    private final UUID databaseId;
    private final Watermark watermark;
    private final long afterCsn;

    /** The unfinished segments. The first is the currently open segment. */
    private final Deque<SegmentName> remaining;

    private final List<SegmentInfo> finished = new ArrayList<>();
    private @Nullable SegmentReader segment;

    /** The offset at which the next segment continues. */
    private long segmentEnd;

    private long offset;
    private long lastCsn;
    /** The offset up to which the current segment is known to have been forced. */
    private long forcedTo;

    private long csn;
    private JournalRecord record = JournalRecord.of(new byte[0]);
    private @Nullable JournalEnd end;

    private JournalReader(FileSystem files, JournalFiles location, long afterCsn, List<SegmentName> needed) {
        this.files = files;
        this.databaseId = location.databaseId();
        this.watermark = new Watermark(files, location.watermark(), databaseId);
        this.afterCsn = afterCsn;
        this.remaining = new ArrayDeque<>(needed);
        this.lastCsn = Long.MIN_VALUE;
    }

    /**
     * Opens a journal for reading. Its directory may be empty only if there is no checkpoint.
     *
     * @param afterCsn the checkpoint CSN, or 0 if there is none; only later records are returned
     */
    public static JournalReader open(FileSystem files, JournalFiles location, long afterCsn) {
        Path directory = location.directory();
        List<SegmentName> segments = SegmentName.list(files, directory);
        if (segments.isEmpty() && afterCsn > 0) {
            throw FileErrors.missing(
                    SegmentName.pattern(directory),
                    "A checkpoint exists at CSN " + afterCsn + ", but the journal has no segments.");
        }
        int first = firstNeeded(files, segments, location.databaseId(), afterCsn);
        JournalReader reader = new JournalReader(files, location, afterCsn, segments.subList(first, segments.size()));
        reader.openFirst();
        return reader;
    }

    /**
     * Returns the index of the first segment to read. Earlier segments were released and may have gaps, because a crash
     * can undo any of their deletions.
     */
    private static int firstNeeded(FileSystem files, List<SegmentName> segments, UUID databaseId, long afterCsn) {
        for (int i = segments.size() - 1; i >= 0; i--) {
            try (SegmentReader candidate = SegmentReader.open(files, segments.get(i), databaseId)) {
                long previousCsn = candidate.header().previousCsn();
                if (previousCsn <= afterCsn) {
                    return i;
                }
                if (i == 0 || segments.get(i - 1).sequence() != segments.get(i).sequence() - 1) {
                    throw FileErrors.missing(
                            segments.get(i).siblingPattern(-1),
                            "Recovery needs the journal records after CSN " + afterCsn + " up to " + previousCsn + ".");
                }
            }
        }
        return 0;
    }

    private void openFirst() {
        if (!remaining.isEmpty()) {
            segment = SegmentReader.open(files, remaining.getFirst(), databaseId);
            offset = JournalLayout.headerBytes(files);
            forcedTo = JournalLayout.headerBytes(files);
            lastCsn = segment.header().previousCsn();
            findSegmentEnd(segment);
        }
    }

    private void findSegmentEnd(SegmentReader current) {
        segmentEnd =
                current.endBefore(files, remaining.stream().skip(1).findFirst().orElse(null));
    }

    /** Advances to the next record. Returns false at the end of the journal. */
    public boolean next() {
        while (segment != null) {
            if (!nextInSegment(segment)) {
                nextSegment(segment);
            } else if (csn > afterCsn) {
                return true;
            }
        }
        return false;
    }

    /** Returns the CSN of the current record. */
    public long csn() {
        return csn;
    }

    /** Returns the current record, which has been verified completely and is valid until {@link #next}. */
    public JournalRecord record() {
        return record;
    }

    /** Returns the end of the journal. Valid only after {@link #next} has returned false. */
    public JournalEnd end() {
        if (end == null && segment == null) {
            end = new JournalEnd(afterCsn, List.of(), 0, 0, Optional.empty());
        }
        if (end == null) {
            throw new IllegalStateException("not all records have been read");
        }
        return end;
    }

    /** Reads one record. If no complete record remains, returns false and leaves {@code offset} after the last one. */
    private boolean nextInSegment(SegmentReader reader) {
        if (offset == segmentEnd) {
            return false;
        }
        Frame frame = reader.frameAt(offset);
        if (frame != null && frame.has(JournalLayout.FLAG_CLOSED)) {
            forcedTo = frame.syncedTo();
            offset = frame.endOffset();
            frame = reader.frameAt(offset);
        }
        if (frame == null) {
            requireEnd(reader, offset);
            return false;
        }
        checkOrder(reader, frame);
        List<Long> offsets = new ArrayList<>();
        offsets.add(offset);
        long sizeBytes = frame.payload().length;
        Frame last = frame;
        while (!last.has(JournalLayout.FLAG_LAST)) {
            Frame continuation = reader.frameAt(last.endOffset());
            if (continuation == null) {
                requireEnd(reader, last.endOffset());
                return false;
            }
            if (continuation.has(JournalLayout.FLAG_FIRST)
                    || continuation.has(JournalLayout.FLAG_CLOSED)
                    || continuation.csn() != frame.csn()) {
                throw FileErrors.corruptedAt(reader.name().path(), last.endOffset(), "invalid continuation frame");
            }
            offsets.add(last.endOffset());
            sizeBytes += continuation.payload().length;
            last = continuation;
        }
        csn = frame.csn();
        lastCsn = csn;
        forcedTo = last.syncedTo();
        record = offsets.size() == 1
                ? JournalRecord.of(frame.payload())
                : JournalRecord.ofFile(offsets, sizeBytes, at -> payloadAt(reader, at));
        offset = last.endOffset();
        return true;
    }

    static byte[] payloadAt(SegmentReader reader, long frameOffset) {
        Frame frame = reader.frameAt(frameOffset);
        if (frame == null) {
            throw FileErrors.corruptedAt(reader.name().path(), frameOffset, "frame changed after it was verified");
        }
        return frame.payload();
    }

    private void checkOrder(SegmentReader reader, Frame frame) {
        if (!frame.has(JournalLayout.FLAG_FIRST)) {
            throw FileErrors.corruptedAt(reader.name().path(), offset, "unexpected continuation frame");
        }
        if (frame.csn() <= lastCsn) {
            throw FileErrors.corruptedAt(
                    reader.name().path(), offset, "out-of-order CSN " + frame.csn() + " after CSN " + lastCsn);
        }
    }

    /** Checks the tail of the last segment. {@link #checkLink} verifies the end of every other segment. */
    private void requireEnd(SegmentReader reader, long invalidOffset) {
        if (remaining.size() == 1) {
            requireTornTail(reader, invalidOffset);
        }
    }

    private void nextSegment(SegmentReader previous) {
        finished.add(new SegmentInfo(previous.name(), previous.header().previousCsn(), offset));
        remaining.removeFirst();
        if (remaining.isEmpty()) {
            finish(previous);
            return;
        }
        SegmentName name = remaining.getFirst();
        if (name.sequence() != previous.header().sequence() + 1) {
            throw FileErrors.missing(
                    previous.name().siblingPattern(1), "Recovery needs the journal records after CSN " + lastCsn + ".");
        }
        SegmentReader following = SegmentReader.open(files, name, databaseId);
        previous.close();
        segment = following;
        checkLink(previous, following);
        offset = JournalLayout.headerBytes(files);
        forcedTo = JournalLayout.headerBytes(files);
        lastCsn = following.header().previousCsn();
        findSegmentEnd(following);
    }

    private void checkLink(SegmentReader previous, SegmentReader following) {
        SegmentHeader header = following.header();
        if (header.previousSalt() != previous.header().salt()) {
            throw FileErrors.corruptedAt(
                    previous.name().path(), 0, "salt does not match the header of the next segment");
        }
        if (header.previousEnd() != offset) {
            throw FileErrors.corruptedAt(
                    previous.name().path(),
                    offset,
                    "invalid record before the end of the segment at byte " + header.previousEnd());
        }
        if (header.previousCsn() < lastCsn) {
            throw FileErrors.corruptedAt(
                    following.name().path(), 0, "segment overlaps the previous segment, which ends at CSN " + lastCsn);
        }
    }

    private void finish(SegmentReader last) {
        watermark.requireReached(finished.get(finished.size() - 1), Math.max(lastCsn, afterCsn));
        Optional<TornTail> torn = last.isUnusedFrom(offset)
                ? Optional.empty()
                : Optional.of(new TornTail(last.name().path(), offset, last.size() - offset));
        end = new JournalEnd(
                Math.max(lastCsn, afterCsn), finished, last.header().salt(), forcedTo, torn);
        segment = null;
        last.close();
    }

    @Override
    public void close() {
        if (segment != null) {
            segment.close();
        }
    }

    /**
     * Checks that invalid data in the last segment is a torn tail rather than corruption.
     *
     * <p>A crash can preserve any subset of the unforced bytes, so a valid frame after an invalid one proves nothing by
     * itself. However, each frame records how far the segment had been forced when it was written. If a later frame
     * shows that the invalid region had been forced, then durable data has changed and the file is corrupted. The
     * {@link Watermark} covers the case that no later frame remains.
     */
    private static void requireTornTail(SegmentReader segment, long invalidOffset) {
        long offset = invalidOffset + JournalLayout.ALIGNMENT_BYTES;
        while (offset < segment.size()) {
            Frame frame = segment.frameAt(offset);
            if (frame == null) {
                offset += JournalLayout.ALIGNMENT_BYTES;
            } else if (frame.syncedTo() > invalidOffset) {
                throw FileErrors.corruptedAt(
                                segment.name().path(), invalidOffset, "invalid frame in a synced part of the journal")
                        .withDetail("The record with CSN " + frame.csn() + " at byte " + offset
                                + " was written after this part had been forced to disk.");
            } else {
                offset = frame.endOffset();
            }
        }
    }
}
