package org.tarndb.storage.journal;

import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.FileHandle;
import org.tarndb.storage.env.FileSystem;
import org.tarndb.storage.env.FileSystem.OpenMode;
import org.tarndb.storage.env.Threads;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.format.FileErrors;

/**
 * A {@link Journal} that is stored as a write-ahead log in local segment files.
 *
 * <p>One thread at a time writes all queued records as a batch and forces them once (group commit). A committer that
 * finds the journal idle does this itself, which saves two context switches; otherwise the journal thread does. After a
 * failure, the journal truncates and rejects the unacknowledged records. It accepts further records only if the cause
 * was a lack of disk space, file descriptors or memory, and no force has failed.
 */
public final class FileJournal implements Journal {
    private final Env env;
    private final String name;
    private final AppendQueue queue = new AppendQueue();
    private final JournalWorker worker;
    private volatile @Nullable Listener listener;

    private volatile Threads.@Nullable Handle thread;

    private FileJournal(Env env, String name, JournalWorker worker) {
        this.env = env;
        this.name = name;
        this.worker = worker;
    }

    /**
     * Opens a journal for writing after recovery has read it. Truncates a torn tail and makes all recovered records
     * durable, including those that a killed process never forced.
     *
     * @param end the result of {@link JournalReader#end}
     */
    public static FileJournal open(Env env, JournalFiles location, JournalOptions options, JournalEnd end) {
        SegmentSequence segments = SegmentSequence.open(env, location, options.segmentBytes(), end);
        return new FileJournal(
                env,
                "tarn journal " + location.directory(),
                new JournalWorker(env, options.policy(), segments, end.lastCsn()));
    }

    @Override
    public synchronized void start(Listener listener) {
        if (thread != null) {
            throw TarnException.internal("journal is already started");
        }
        this.listener = listener;
        thread = env.threads().start(name, () -> worker.run(queue, listener));
    }

    @Override
    public void append(long csn, JournalRecord record, Durability durability) {
        queue.add(csn, record, durability);
        queue.wake();
    }

    @Override
    public void appendDeferred(long csn, JournalRecord record, Durability durability) {
        queue.add(csn, record, durability);
    }

    @Override
    public void flush() {
        if (Objects.requireNonNull(thread).isSuspended()) {
            queue.wake();
        } else {
            worker.tryWrite(queue, Objects.requireNonNull(listener));
        }
    }

    @Override
    public void discardQueued() {
        queue.discard();
    }

    @Override
    public long queuedBytes() {
        return queue.bytes();
    }

    @Override
    public void releaseUpTo(long csn) {
        queue.release(csn);
    }

    @Override
    public void startNewFile() {
        worker.endSegment();
    }

    @Override
    public long sizeBytes() {
        return worker.sizeBytes();
    }

    @Override
    public void expectCheckpointAt(long bytes) {
        worker.setSegmentBytes(JournalOptions.segmentBytes(bytes));
    }

    @Override
    public JournalStatistics statistics() {
        return worker.statistics();
    }

    @Override
    public void close() {
        Threads.Handle running = thread;
        queue.close();
        if (running != null) {
            env.waits().awaitUninterruptibly(running.ended());
            worker.throwCloseFailure();
        }
    }

    /**
     * Durably creates a journal with one empty segment, deleting any files left by an interrupted creation.
     *
     * @param directory an existing directory
     * @param csn the CSN of the initial checkpoint, or 0 for an empty database
     */
    public static void create(Env env, Path directory, UUID databaseId, long csn) {
        FileSystem files = env.files();
        files.list(directory).forEach(files::delete);
        SegmentHeader header =
                new SegmentHeader(databaseId, 1, csn + 1, env.entropy().nextLong(), 0, 0, csn);
        SegmentWriter.create(files, directory, header).close();
    }

    /** Behaves like {@link #create}, and also writes the watermark, without which salvage suspects a lost tail. */
    public static void createForCopy(Env env, JournalFiles location, long csn) {
        create(env, location.directory(), location.databaseId(), csn);
        try (Watermark watermark = new Watermark(env.files(), location.watermark(), location.databaseId())) {
            watermark.advance(1, csn, true);
        }
    }

    /** Throws FILE_CORRUPTED if the directory has no segment. A journal always keeps at least one. */
    public static void requireSegment(FileSystem files, Path directory) {
        if (SegmentName.list(files, directory).isEmpty()) {
            throw FileErrors.missing(
                    SegmentName.pattern(directory), "Every database has at least one journal segment.");
        }
    }

    /** Returns whether the directory contains only files that a complete or interrupted {@link #create} leaves. */
    public static boolean isUnused(FileSystem files, Path directory) {
        List<SegmentName> segments = SegmentName.list(files, directory);
        int temporary = SegmentName.listTemporary(files, directory).size();
        return segments.size() + temporary == files.list(directory).size()
                && segments.stream().allMatch(segment -> isEmpty(files, segment.path()));
    }

    private static boolean isEmpty(FileSystem files, Path segment) {
        try (FileHandle file = files.plain().open(segment, OpenMode.READ)) {
            // The interrupted call may have had no key.
            return file.size() == JournalLayout.HEADER_BYTES || file.size() == JournalLayout.headerBytes(files);
        }
    }
}
