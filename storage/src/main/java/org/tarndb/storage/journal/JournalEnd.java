package org.tarndb.storage.journal;

import java.util.List;
import java.util.Optional;

/** The end of a journal as found by {@link JournalReader}, from which {@link FileJournal} resumes writing. */
public final class JournalEnd {
    private final long lastCsn;
    private final List<SegmentInfo> segments;
    private final long lastSalt;
    private final long forcedTo;
    private final Optional<TornTail> tornTail;

    /**
     * Creates an end position.
     *
     * @param segments the segments still needed, with sizes that exclude a torn tail
     * @param lastSalt the salt of the last segment, or 0 if there is none
     * @param forcedTo the offset up to which the last segment is known to have been forced
     */
    JournalEnd(long lastCsn, List<SegmentInfo> segments, long lastSalt, long forcedTo, Optional<TornTail> tornTail) {
        this.lastCsn = lastCsn;
        this.segments = List.copyOf(segments);
        this.lastSalt = lastSalt;
        this.forcedTo = forcedTo;
        this.tornTail = tornTail;
    }

    /** Returns the CSN of the last record, or the checkpoint CSN if that is greater. */
    public long lastCsn() {
        return lastCsn;
    }

    /** Returns the incomplete write, if any, that will be truncated when writing resumes. */
    public Optional<TornTail> tornTail() {
        return tornTail;
    }

    List<SegmentInfo> segments() {
        return segments;
    }

    long lastSalt() {
        return lastSalt;
    }

    long forcedTo() {
        return forcedTo;
    }

    /**
     * A segment that is no longer written to.
     *
     * @param previousCsn the last CSN covered by earlier segments
     * @param sizeBytes the end offset of the last valid frame
     */
    record SegmentInfo(SegmentName name, long previousCsn, long sizeBytes) {}
}
