package org.tarndb.replication;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.RaftLogIndex;

/**
 * The limit on log entries in the heap: only the segment cache of Ratis retains the content of a written entry, and it
 * holds only a few segments. Ratis 3.3 ensures neither, and has no API for them, hence the reflection. Thread-safe.
 */
final class LogCache {
    private static final long BYTES_PER_TRIM = 256 << 10;

    private final RaftLog log;
    private final Map<?, ?> contexts;
    private final AtomicLong untrimmedBytes = new AtomicLong();
    private volatile Future<?> eviction = CompletableFuture.completedFuture(true);

    /** Takes control of the cache. The log must not have changed since it was opened. */
    LogCache(RaftServer.Division division) {
        this.log = division.getRaftLog();
        this.contexts = (Map<?, ?>) field(field(division, "transactionManager"), "contexts");
        // Ratis would evict no segment after the checkpoint until it has closed a new one.
        long closedIndex = (Long) call(field(log, "cache"), "getLastIndexInClosedSegments");
        ((RaftLogIndex) field(field(log, "fileLogWorker"), "safeCacheEvictIndex"))
                .updateToMax(closedIndex, change -> {});
    }

    /** Releases entries that Ratis can read from the disk. Called for each entry that is received or applied. */
    void trim(LogEntryProto entry) {
        if (untrimmedBytes.addAndGet(entry.getSerializedSize()) < BYTES_PER_TRIM) {
            return;
        }
        untrimmedBytes.set(0);
        // A context retains its entry until that is applied. Ratis creates a missing context again.
        contexts.clear();
        // The eviction thread misses requests while it is busy, and may evict only one segment per request.
        call(log, "checkAndEvictCache");
    }

    /** Requests an eviction without waiting, for the segments that an idle leader loads for its followers. */
    void tick(Executor executor) {
        // Waking the eviction thread of Ratis could deadlock with closing the log.
        if (eviction.isDone()) {
            eviction = CompletableFuture.runAsync(() -> call(log, "checkAndEvictCache"), executor);
        }
    }

    static Object field(Object target, String name) {
        try {
            Field field = target.getClass().getDeclaredField(name);
            field.setAccessible(true);
            return field.get(target);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("could not read field " + name + " of Ratis", e);
        }
    }

    private static Object call(Object target, String name) {
        try {
            Method method = target.getClass().getDeclaredMethod(name);
            method.setAccessible(true);
            return method.invoke(target);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("could not call method " + name + " of Ratis", e);
        }
    }
}
