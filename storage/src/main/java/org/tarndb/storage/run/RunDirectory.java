package org.tarndb.storage.run;

import java.lang.ref.WeakReference;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.env.FileSystem;
import org.tarndb.storage.env.WorkerPool;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.format.FileErrors;
import org.tarndb.storage.sort.SortFiles;

/**
 * The run files of one database: their names, handles and lifetime. Thread-safe, but only one thread at a time may
 * sweep or close the directory.
 */
public final class RunDirectory {
    private static final System.Logger LOGGER = System.getLogger(RunDirectory.class.getName());
    private static final Pattern NAME = Pattern.compile("(\\d{10,18})\\.run");
    private static final int NAME_DIGITS = 10;

    /**
     * The first grace period waits for threads that may still install the run in a version. The second waits for the
     * readers of such a version, which may have been superseded before a sweep saw it.
     */
    private static final int GRACE_PERIODS = 2;

    final BlockCache cache;
    final HandlePool handles;
    final LongAdder cacheHits = new LongAdder();
    final LongAdder cacheMisses = new LongAdder();
    final LongAdder blockReads = new LongAdder();
    final List<BlockCounter> counters = new CopyOnWriteArrayList<>();
    final LongAdder writtenBytes = new LongAdder();
    /** The number of writers whose batches are large enough for a worker. */
    final AtomicInteger parallelWriters = new AtomicInteger();

    volatile WorkerPool workers = WorkerPool.NONE;
    volatile boolean hasReadErrors;

    private final FileSystem files;
    private final Path path;
    private final @Nullable SortFiles temporary;
    private final AtomicLong lastNumber = new AtomicLong();
    private final Map<Long, RunFile> registered = new ConcurrentHashMap<>();
    private final Epochs epochs = new Epochs(this::requestSweep);
    private volatile Runnable sweeper = () -> {};

    private volatile boolean closed;

    /**
     * Creates the directory object without accessing any file.
     *
     * @param temporary the place for new runs if they need not be durable, or null to create them in {@code path}
     */
    public RunDirectory(FileSystem files, Path path, @Nullable SortFiles temporary, BlockCache cache) {
        this.files = files;
        this.path = path;
        this.temporary = temporary;
        this.cache = cache;
        this.handles = new HandlePool(files);
    }

    public Path path() {
        return path;
    }

    public BlockCache cache() {
        return cache;
    }

    public long cacheHits() {
        return cacheHits.sum();
    }

    public long blockReads() {
        return blockReads.sum();
    }

    public long cacheMisses() {
        return cacheMisses.sum();
    }

    public long writtenBytes() {
        return writtenBytes.sum();
    }

    /** Returns whether any run, possibly an obsolete one, has had a {@link Run#readError}. */
    public boolean hasReadErrors() {
        return hasReadErrors;
    }

    /** Returns whether an existing file is a run, and if so ensures that no new run gets its name. */
    public boolean reserveName(Path file) {
        Matcher name = NAME.matcher(String.valueOf(file.getFileName()));
        if (!name.matches()) {
            return false;
        }
        reserveNumber(Long.parseLong(name.group(1)));
        return true;
    }

    /** Ensures that new runs get higher numbers. */
    public void reserveNumber(long number) {
        lastNumber.accumulateAndGet(number, Math::max);
    }

    RunFile file(long number) {
        String digits = Long.toString(number);
        return new RunFile(
                number, path.resolve("0".repeat(Math.max(0, NAME_DIGITS - digits.length())) + digits + ".run"), false);
    }

    RunFile newFile() {
        requireOpen();
        long number = lastNumber.incrementAndGet();
        return temporary == null ? file(number) : new RunFile(number, temporary.reservePath(), true);
    }

    /** Makes a run subject to sweeps. Returns the existing object if the file is already registered. */
    Run register(Run run) {
        run.file.run = new WeakReference<>(run);
        RunFile existing = registered.putIfAbsent(run.file.number, run.file);
        Run first = existing == null || existing.run == null ? null : existing.run.get();
        return first == null ? run : first;
    }

    /** Reads part of a run file. */
    byte[] read(RunFile file, int offset, int length) {
        byte[] bytes = new byte[length];
        read(file, offset, bytes, 0, length);
        return bytes;
    }

    void read(RunFile file, int offset, byte[] target, int start, int length) {
        requireAvailable(file);
        try {
            if (handles.read(file, offset, target, start, length)) {
                return;
            }
        } catch (TarnException e) {
            requireAvailable(file);
            throw files.exists(file.path) ? e : FileErrors.missing(file.path, "The file contains table data.");
        }
        throw FileErrors.corruptedAt(file.path, offset, "run is truncated");
    }

    private void requireAvailable(RunFile file) {
        requireOpen();
        if (file.closed) {
            throw new TarnException(ErrorCode.VERSION_NOT_AVAILABLE, "read snapshot is no longer available")
                    .withDetail("File \"" + file.path + "\" was deleted after a compaction.");
        }
    }

    private void requireOpen() {
        if (closed) {
            throw new TarnException(ErrorCode.DATABASE_CLOSED, "database is closed");
        }
    }

    /** Throws DISK_FULL if the volume of the durable runs has less free space than specified. */
    public void requireFreeSpace(long bytes) {
        if (freeBytes() < bytes) {
            throw new TarnException(ErrorCode.DISK_FULL, "less than " + bytes + " bytes are free in \"" + path + "\"")
                    .withHint("Free some disk space and retry.");
        }
    }

    /** Returns the free space on the volume, which is unknown for temporary runs. */
    public long freeBytes() {
        return temporary == null ? files.usableBytes(path) : Long.MAX_VALUE;
    }

    public Pin pin() {
        return epochs.pin();
    }

    public DiskReserve reserve() {
        return new DiskReserve(files, path);
    }

    /** Records the heap size of memtables that have just been dumped. Only the sweeping thread may call this. */
    public void onDump(long heapBytes) {
        if (heapBytes > 0) {
            epochs.endDumpInterval(heapBytes);
        }
    }

    /** Estimates the heap size of the dumped memtables that the holders of pins retain, as of the last sweep. */
    public long retainedHeapBytes() {
        return epochs.retainedHeapBytes();
    }

    /** Sets the callback that reports that a sweep may make progress. It must not block. */
    public void onSweepDue(Runnable callback) {
        sweeper = callback;
    }

    /** Lets the writers of runs use workers. */
    public void setWorkers(WorkerPool pool) {
        workers = pool;
    }

    /** Reports that some runs may have become obsolete. Does not wait for their deletion. */
    public void requestSweep() {
        sweeper.run();
    }

    /**
     * Deletes the runs that no root refers to, as soon as no pin covers them or the garbage collector has found them
     * unreachable. The second condition limits the space that a long-lived pin holds.
     *
     * @param roots returns the runs of all versions that a new reader can obtain, and of the checkpoint
     */
    public void sweep(Supplier<Set<Run>> roots) {
        for (boolean again = !registered.isEmpty() || retainedHeapBytes() > 0; again; ) {
            // In this order, a run that is installed concurrently is either pinned or found among the roots.
            long oldestEpoch = epochs.oldest();
            Set<RunFile> unreferenced = new LinkedHashSet<>(registered.values());
            Set<Run> referenced = roots.get();
            markReferenced(referenced);
            referenced.forEach(run -> unreferenced.remove(run.file));
            again = retire(unreferenced, oldestEpoch);
        }
    }

    /** Returns whether the runs include all that a sweep could delete. */
    public boolean hasOnly(Set<Run> runs) {
        Set<RunFile> others = new HashSet<>(registered.values());
        runs.forEach(run -> others.remove(run.file));
        return others.isEmpty();
    }

    /**
     * Restarts the grace periods of runs that a root refers to. The sweeping thread must call this before it removes runs
     * from the roots: a build may have put them back since the last sweep, and its next step may do so again.
     */
    public void markReferenced(Collection<Run> runs) {
        runs.forEach(run -> run.file.gracePeriods = 0);
    }

    /** Deletes files or moves them to their next grace period. Returns whether a grace period has begun. */
    private boolean retire(Set<RunFile> unreferenced, long oldestEpoch) {
        boolean begun = false;
        boolean deleted = false;
        for (RunFile file : unreferenced) {
            boolean elapsed = file.gracePeriods == 0 || file.graceEpoch < oldestEpoch;
            if (file.isUnreachable() || (elapsed && file.gracePeriods == GRACE_PERIODS)) {
                delete(file);
                deleted = true;
            } else if (elapsed) {
                file.gracePeriods++;
                file.graceEpoch = epochs.current();
                begun = true;
            }
        }
        if (deleted) {
            cache.evictClosedFiles();
        }
        if (begun) {
            epochs.advance();
        }
        return begun;
    }

    /** Deletes a file. After a failure, the next sweep tries again. */
    void delete(RunFile file) {
        try {
            handles.close(file);
            if (file.temporary && temporary != null) {
                temporary.delete(file.path);
            } else if (temporary == null && !closed && files.exists(file.path)) {
                files.delete(file.path);
            }
            registered.remove(file.number);
        } catch (TarnException e) {
            registered.put(file.number, file);
            LOGGER.log(System.Logger.Level.DEBUG, "Could not delete an obsolete run", e);
        }
    }

    /** Deletes all runs except the specified ones, and closes all files. Later reads fail with DATABASE_CLOSED. */
    public void close(Collection<Run> kept) {
        Set<RunFile> obsolete = new LinkedHashSet<>(registered.values());
        kept.forEach(run -> obsolete.remove(run.file));
        obsolete.forEach(this::delete);
        closed = true;
        registered.values().forEach(handles::close);
        cache.evictClosedFiles();
    }
}
