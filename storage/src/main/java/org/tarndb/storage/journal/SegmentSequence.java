package org.tarndb.storage.journal;

import java.nio.file.Path;
import java.util.Deque;
import java.util.LinkedList;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.FileHandle;
import org.tarndb.storage.env.FileSystem;
import org.tarndb.storage.env.FileSystem.OpenMode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.journal.JournalEnd.SegmentInfo;

/** The segments of an open journal: the completed segments and at most one that is being written. Not thread-safe. */
final class SegmentSequence implements AutoCloseable {
    private static final int REWRITE_BYTES = 1 << 20;
    private static final long MAX_RELEASED_BYTES = 256 << 10;

    /** A released segment of up to this size stays open. */
    private static final long MAX_KEPT_BYTES = 64 << 10;

    /** With smaller segments, those bytes would bring the next checkpoint noticeably closer. */
    private static final long MIN_KEEPING_BYTES = 16 * MAX_KEPT_BYTES;

    private final Env env;
    private final FileSystem files;
    private final Path directory;
    private final UUID databaseId;
    private final Watermark watermark;

    /** Volatile because other threads can change it. */
    private volatile long segmentBytes;

    private volatile boolean isEnding;

    /** Completed segments, oldest first. The newest segment is kept even if released, to continue the numbering. */
    private final Deque<SegmentInfo> completed;

    private long completedBytes;

    private @Nullable SegmentWriter current;
    private long lastSequence;
    private long lastSalt;
    private long lastEnd;
    private long lastCsn;
    private long releasedCsn = Long.MIN_VALUE;

    /**
     * The first CSN in the name of the segment being created or written, or 0. After a failure, the retry reuses this
     * CSN so that it replaces the same file.
     */
    private long nextFirstCsn;

    @SuppressWarnings("JdkObsolete")
    private SegmentSequence(Env env, JournalFiles location, long segmentBytes, JournalEnd end) {
        this.env = env;
        this.files = env.files();
        this.directory = location.directory();
        this.databaseId = location.databaseId();
        this.watermark = new Watermark(files, location.watermark(), databaseId);
        this.segmentBytes = segmentBytes;
        this.completed = new LinkedList<>(end.segments()); // Unlike an ArrayDeque, it survives a failure to grow.
        for (SegmentInfo segment : completed) {
            completedBytes += segment.sizeBytes();
        }
        this.lastCsn = end.lastCsn();
        this.lastSalt = end.lastSalt();
        SegmentInfo last = completed.peekLast();
        this.lastSequence = last == null ? 0 : last.name().sequence();
        this.lastEnd = last == null ? 0 : last.sizeBytes();
    }

    /**
     * Prepares to resume writing: truncates a torn tail, makes the recovered records durable and deletes leftover
     * files. The next record starts a new segment.
     */
    static SegmentSequence open(Env env, JournalFiles location, long segmentBytes, JournalEnd end) {
        SegmentSequence sequence = new SegmentSequence(env, location, segmentBytes, end);
        sequence.makeDurable(end.forcedTo());
        sequence.deleteLeftovers();
        sequence.advanceWatermark(false);
        sequence.watermark.close(); // A journal that is never started must not hold files.
        return sequence;
    }

    /**
     * Forces the records that the previous process may not have forced, because recovery treats them as durable. They
     * are rewritten first: after a failed fsync, the page cache can hold pages that are marked clean but never reached
     * the disk.
     */
    private void makeDurable(long forcedTo) {
        SegmentInfo last = completed.peekLast();
        if (last != null) {
            try (FileHandle file = files.plain().open(last.name().path(), OpenMode.READ_WRITE)) {
                file.truncate(last.sizeBytes());
                rewrite(file, forcedTo, last.sizeBytes());
                file.force();
            }
        }
        // A segment receives its first frame only after the directory has been synced.
        if (last == null || last.sizeBytes() <= JournalLayout.headerBytes(files)) {
            files.syncDirectory(directory);
        }
    }

    private static void rewrite(FileHandle file, long from, long to) {
        byte[] buffer = new byte[(int) Math.min(REWRITE_BYTES, Math.max(0, to - from))];
        for (long offset = from; offset < to; ) {
            int length = file.read(offset, buffer, 0, (int) Math.min(buffer.length, to - offset));
            if (length == 0) {
                throw TarnException.internal("journal segment ends at offset " + offset + ", expected " + to);
            }
            file.write(offset, buffer, 0, length);
            offset += length;
        }
    }

    private void deleteLeftovers() {
        SegmentName.listTemporary(files, directory).forEach(files::delete);
        SegmentInfo first = completed.peekFirst();
        if (first != null) {
            SegmentName.list(files, directory).stream()
                    .filter(name -> name.sequence() < first.name().sequence())
                    .forEach(name -> files.delete(name.path()));
        }
    }

    /** Throws DATABASE_IN_USE if another process has taken over the database. */
    void requireLock() {
        files.requireLock(directory);
    }

    void setSegmentBytes(long bytes) {
        segmentBytes = bytes;
    }

    /** Makes the current segment count as full. Thread-safe. */
    void endSegment() {
        isEnding = true;
    }

    /** Returns whether the current segment has reached its size limit. */
    boolean isFull() {
        return current != null
                && (current.size() >= segmentBytes || (isEnding && current.size() > JournalLayout.headerBytes(files)));
    }

    /** Returns the current segment, creating one if necessary. */
    SegmentWriter forAppend(long csn) {
        if (current == null) {
            isEnding = false;
            nextFirstCsn = nextFirstCsn == 0 ? csn : nextFirstCsn;
            SegmentHeader header = new SegmentHeader(
                    databaseId, lastSequence + 1, nextFirstCsn, env.entropy().nextLong(), lastSalt, lastEnd, lastCsn);
            current = SegmentWriter.create(files, directory, header);
            advanceWatermark(true);
            deleteReleased();
        }
        return current;
    }

    @Nullable
    SegmentWriter current() {
        return current;
    }

    /** Closes the current segment. All its records must already be forced and acknowledged. */
    void completeCurrent(SegmentWriter segment) {
        SegmentInfo info = segment.info();
        completed.addLast(info);
        completedBytes += info.sizeBytes();
        lastSequence = segment.header().sequence();
        nextFirstCsn = 0;
        lastSalt = segment.header().salt();
        lastEnd = info.sizeBytes();
        lastCsn = segment.lastCsn();
        current = null;
        closeFile(segment);
    }

    /**
     * Stops writing to a segment that has been truncated. If it grew again, a crash could expose the truncated frames,
     * whose checksums would be valid. An empty segment is replaced, so that repeated failures do not accumulate files.
     */
    void abandonCurrent() {
        SegmentWriter segment = current;
        if (segment == null) {
            return;
        }
        advanceWatermark(false);
        if (segment.size() > JournalLayout.headerBytes(files)) {
            completeCurrent(segment);
        } else {
            current = null;
            closeFile(segment);
        }
    }

    /** Records the end of the journal if it has been forced. No written record may be rejected afterward. */
    void advanceWatermark(boolean force) {
        if (current == null) {
            watermark.advance(lastSequence, lastCsn, force);
        } else if (current.isForced()) {
            watermark.advance(current.header().sequence(), current.lastCsn(), force);
        }
    }

    /** Closes a segment and ignores errors, because its contents are already forced or abandoned. */
    private static void closeFile(SegmentWriter segment) {
        try {
            segment.close();
        } catch (TarnException e) {
            return;
        }
    }

    /** Returns the total size of the segments, excluding a last segment that is fully released. */
    long sizeBytes() {
        if (current != null) {
            return completedBytes + current.size();
        }
        SegmentInfo last = completed.peekLast();
        return last != null && lastCsn <= releasedCsn ? completedBytes - last.sizeBytes() : completedBytes;
    }

    /** Records the checkpoint CSN and deletes the segments that are no longer needed. */
    void releaseUpTo(long csn) {
        releasedCsn = Math.max(releasedCsn, csn);
        deleteReleased();
        if (current == null && lastCsn <= releasedCsn && lastEnd > MAX_RELEASED_BYTES) {
            replaceLast();
        }
    }

    /** Starts the next segment early, so that a large released one is deleted. The next append retries after an error. */
    private void replaceLast() {
        try {
            forAppend(lastCsn + 1);
        } catch (TarnException e) {
            return;
        }
    }

    /** Returns whether the open segment has no record after {@code csn}, and is worth the syncs that replace it. */
    boolean isWorthReplacing(long csn) {
        return current != null
                && current.lastCsn() <= csn
                && (segmentBytes < MIN_KEEPING_BYTES || current.size() > MAX_KEPT_BYTES);
    }

    /**
     * Deletes segments whose records are all released. Errors are ignored, because the next release, segment switch or
     * startup retries the deletion.
     */
    private void deleteReleased() {
        try {
            tryDeleteReleased();
        } catch (TarnException e) {
            return;
        }
    }

    private void tryDeleteReleased() {
        while (completed.size() > (current == null ? 1 : 0)) {
            SegmentInfo oldest = completed.getFirst();
            if (previousCsnOfSecond() > releasedCsn) {
                return;
            }
            files.delete(oldest.name().path());
            completedBytes -= completed.removeFirst().sizeBytes();
        }
    }

    private long previousCsnOfSecond() {
        if (completed.size() > 1) {
            return completed.stream().skip(1).findFirst().orElseThrow().previousCsn();
        }
        return current == null ? Long.MAX_VALUE : current.header().previousCsn();
    }

    @Override
    public void close() {
        watermark.close();
        if (current != null) {
            closeFile(current);
            current = null;
        }
    }
}
