package org.tarndb.storage.run;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.Iterator;
import java.util.LinkedList;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * A cache of decoded blocks and filters, bounded in bytes. Thread-safe.
 *
 * <p>A cached page is stored in a slot of its parent, so a hit needs no hash lookup and no lock (pointer swizzling; V.
 * Leis et al., "LeanStore", ICDE 2018). Eviction uses the CLOCK algorithm and only clears the slot, so a reader can keep
 * using an evicted page.
 *
 * <p>Pages that hold one large value have their own clock, and are evicted first while they fill more than a quarter of
 * the cache. Reading many such values therefore does not evict the working set.
 */
public final class BlockCache {
    private record Entry(RunFile file, Page page, @Nullable Page[] slots, int slot) {}

    private static final int LARGE_SHARE_DIVISOR = 4;

    private final long capacityBytes;

    /** A linked list, because an OutOfMemoryError while an ArrayDeque grows would corrupt the queue. */
    @GuardedBy("this")
    @SuppressWarnings("JdkObsolete")
    private final Queue<Entry> clock = new LinkedList<>();

    @GuardedBy("this")
    @SuppressWarnings("JdkObsolete")
    private final Queue<Entry> largeClock = new LinkedList<>();

    @GuardedBy("this")
    private long sizeBytes;

    @GuardedBy("this")
    private long largeBytes;

    public BlockCache(long capacityBytes) {
        this.capacityBytes = capacityBytes;
    }

    public long capacityBytes() {
        return capacityBytes;
    }

    public synchronized long sizeBytes() {
        return sizeBytes;
    }

    synchronized void add(RunFile file, Page page, @Nullable Page[] slots, int slot) {
        if (slots[slot] != null || page.heapBytes() > capacityBytes / 2) {
            return;
        }
        long addedLargeBytes = page.isLargeValue() ? page.heapBytes() : 0;
        for (int chances = clock.size() + largeClock.size(); sizeBytes + page.heapBytes() > capacityBytes; chances--) {
            boolean evictsLarge = clock.isEmpty()
                    || (!largeClock.isEmpty() && largeBytes + addedLargeBytes > capacityBytes / LARGE_SHARE_DIVISOR);
            Queue<Entry> queue = evictsLarge ? largeClock : clock;
            Entry oldest = queue.element();
            if (oldest.page.referenced && chances > 0) {
                oldest.page.referenced = false;
                queue.add(oldest);
            } else {
                release(oldest);
            }
            queue.remove();
        }
        (page.isLargeValue() ? largeClock : clock).add(new Entry(file, page, slots, slot));
        largeBytes += addedLargeBytes;
        sizeBytes += page.heapBytes();
        slots[slot] = page;
    }

    /** Evicts the pages of deleted runs and closed databases. */
    synchronized void evictClosedFiles() {
        evictClosedFiles(clock);
        evictClosedFiles(largeClock);
    }

    @GuardedBy("this")
    private void evictClosedFiles(Queue<Entry> queue) {
        for (Iterator<Entry> entries = queue.iterator(); entries.hasNext(); ) {
            Entry entry = entries.next();
            if (entry.file.closed) {
                release(entry);
                entries.remove();
            }
        }
    }

    @GuardedBy("this")
    private void release(Entry entry) {
        entry.slots[entry.slot] = null;
        sizeBytes -= entry.page.heapBytes();
        largeBytes -= entry.page.isLargeValue() ? entry.page.heapBytes() : 0;
    }
}
