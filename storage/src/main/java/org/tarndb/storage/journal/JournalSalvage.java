package org.tarndb.storage.journal;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.env.FileSystem;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.format.FileErrors;
import org.tarndb.storage.journal.SegmentReader.Frame;

/**
 * A reader for a journal that may be damaged anywhere. It ignores damage to records that the checkpoint includes, and
 * stops before the first other record that is lost.
 */
public final class JournalSalvage {
    /** A consumer of records in CSN order. */
    public interface Sink {
        /** Applies a record, which is valid only during the call. Returns false to reject it and all later ones. */
        boolean apply(long csn, JournalRecord record);
    }

    private static final long UNKNOWN = Long.MAX_VALUE;

    private final Sink sink;
    private long appliedCsn;
    private boolean stopped;

    /** Whether unreadable data follows the last record that was found. */
    private boolean damagedTail;

    private JournalSalvage(long afterCsn, Sink sink) {
        this.appliedCsn = afterCsn;
        this.sink = sink;
    }

    /** Reads the records after a CSN. Returns false if the journal may have had more than the sink accepted. */
    public static boolean read(FileSystem files, JournalFiles location, long afterCsn, Sink sink) {
        JournalSalvage salvage = new JournalSalvage(afterCsn, sink);
        List<SegmentName> names = SegmentName.list(files, location.directory());
        for (int i = 0; i < names.size(); i++) {
            SegmentReader segment;
            try {
                segment = SegmentReader.open(files, names.get(i), null);
            } catch (TarnException e) {
                FileErrors.requireDamage(e);
                salvage.damagedTail = true;
                continue;
            }
            try (segment) {
                long end = segment.endBefore(files, i + 1 < names.size() ? names.get(i + 1) : null);
                salvage.read(segment, JournalLayout.headerBytes(files), Math.min(end, segment.size()));
            }
        }
        try (Watermark watermark = new Watermark(files, location.watermark(), location.databaseId())) {
            long forcedCsn = watermark.storedCsn();
            return !salvage.stopped && !salvage.damagedTail && forcedCsn >= 0 && forcedCsn <= salvage.appliedCsn;
        } catch (TarnException e) {
            FileErrors.requireDamage(e);
            return false;
        }
    }

    private void read(SegmentReader segment, long firstOffset, long endOffset) {
        long previousCsn = segment.header().previousCsn();
        stopped |= previousCsn > appliedCsn;
        damagedTail = false;
        List<Long> offsets = new ArrayList<>();
        long sizeBytes = 0;
        long offset = firstOffset;
        while (!stopped && offset < endOffset) {
            Frame frame = frameAt(segment, offset);
            if (frame == null) {
                damagedTail = damagedTail || !offsets.isEmpty() || !isUnusedFrom(segment, offset);
                if (!damagedTail) {
                    return;
                }
                previousCsn = UNKNOWN;
                offsets.clear();
                offset += JournalLayout.ALIGNMENT_BYTES;
                continue;
            }
            if (frame.has(JournalLayout.FLAG_FIRST)) {
                offsets.clear();
                sizeBytes = 0;
            }
            if (frame.has(JournalLayout.FLAG_FIRST) || !offsets.isEmpty()) {
                offsets.add(offset);
                sizeBytes += frame.payload().length;
            }
            if (frame.has(JournalLayout.FLAG_LAST) && !offsets.isEmpty()) {
                accept(
                        previousCsn,
                        frame.csn(),
                        JournalRecord.ofFile(offsets, sizeBytes, at -> JournalReader.payloadAt(segment, at)));
                previousCsn = frame.csn();
                offsets.clear();
            }
            offset = frame.endOffset();
        }
        damagedTail |= !offsets.isEmpty();
    }

    private void accept(long previousCsn, long csn, JournalRecord record) {
        damagedTail = false;
        if (csn > appliedCsn) {
            // CSNs can have gaps, so a record after damage is accepted only if no CSN lies in between.
            stopped = (previousCsn > appliedCsn && csn > appliedCsn + 1) || !sink.apply(csn, record);
            appliedCsn = csn;
        }
    }

    private static @Nullable Frame frameAt(SegmentReader segment, long offset) {
        try {
            return segment.frameAt(offset);
        } catch (TarnException e) {
            FileErrors.requireDamage(e);
            return null;
        }
    }

    private static boolean isUnusedFrom(SegmentReader segment, long offset) {
        try {
            return segment.isUnusedFrom(offset);
        } catch (TarnException e) {
            FileErrors.requireDamage(e);
            return false;
        }
    }
}
