package org.tarndb.txn.memory;

import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.tarndb.storage.run.Pin;
import org.tarndb.storage.sort.SortFiles;

/**
 * A session's access to the memory pool and to temporary files. It reclaims both from results that the application
 * never closes. Not thread-safe.
 */
public final class SessionMemory implements AutoCloseable {
    private final MemoryAccount account;
    private final SortFiles files;
    private final Set<Usage> active = ConcurrentHashMap.newKeySet();
    private final ReferenceQueue<QueryMemory> abandoned = new ReferenceQueue<>();
    private long operatorLimitBytes;

    public SessionMemory(MemoryAccount account, SortFiles files) {
        this.account = account;
        this.files = files;
    }
    /** Returns the size above which an operator spills even if the pool has room, or 0 if there is none. */
    public long operatorLimitBytes() {
        return operatorLimitBytes;
    }

    public void setOperatorLimitBytes(long bytes) {
        operatorLimitBytes = bytes;
    }
    /** Starts accounting for a statement or a stored result. */
    public QueryMemory newQuery() {
        return new QueryMemory(this, account, operatorLimitBytes == 0 ? Long.MAX_VALUE : operatorLimitBytes);
    }

    Usage register(QueryMemory query) {
        while (abandoned.poll() instanceof Usage lost) {
            lost.release();
        }
        Usage usage = new Usage(query);
        active.add(usage);
        return usage;
    }
    /** Releases the memory and files of all statements. */
    @Override
    public void close() {
        for (Usage usage : List.copyOf(active)) {
            usage.release();
        }
    }
    /** The resources of one statement. */
    final class Usage extends WeakReference<QueryMemory> {
        final SortFiles group = files.newGroup(this::onSpill);
        long bytes;
        long peakBytes;

        /** The part of {@link #bytes} that belongs to morsels. */
        long morselBytes;

        private long readAheadBytes;
        Pin pin = Pin.NONE;
        long spilledBytes;
        private boolean released;

        private Usage(QueryMemory query) {
            super(query, abandoned);
        }

        /** Thread-safe, for the workers of the statement. */
        synchronized void addReadAhead(long change) {
            if (!released) {
                account.addReadAheadBytes(change);
                readAheadBytes += change;
            }
        }

        synchronized void add(long change) {
            if (!released) {
                account.addQueryBytes(change);
                bytes += change;
                peakBytes = Math.max(peakBytes, bytes);
            }
        }

        private void onSpill(long written) {
            account.recordSpill(written, group.takeNewFileCount(), spilledBytes == 0);
            spilledBytes += written;
        }

        void release() {
            synchronized (this) {
                add(-bytes);
                addReadAhead(-readAheadBytes);
                released = true;
            }
            pin.close();
            group.deleteAll();
            active.remove(this);
        }
    }
}
