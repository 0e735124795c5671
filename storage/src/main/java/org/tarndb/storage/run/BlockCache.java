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
 */
public final class BlockCache {
    private record Entry(RunFile file, Page page, @Nullable Page[] slots, int slot) {}

    private final long capacityBytes;

    /** A linked list, because an OutOfMemoryError while an ArrayDeque grows would corrupt the queue. */
    @GuardedBy("this")
    @SuppressWarnings("JdkObsolete")
    private final Queue<Entry> clock = new LinkedList<>();

    @GuardedBy("this")
    private long sizeBytes;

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
        for (int chances = clock.size(); sizeBytes + page.heapBytes() > capacityBytes; chances--) {
            Entry oldest = clock.element();
            if (oldest.page.referenced && chances > 0) {
                oldest.page.referenced = false;
                clock.add(oldest);
            } else {
                release(oldest);
            }
            clock.remove();
        }
        clock.add(new Entry(file, page, slots, slot));
        sizeBytes += page.heapBytes();
        slots[slot] = page;
    }

    /** Evicts the pages of deleted runs and closed databases. */
    synchronized void evictClosedFiles() {
        for (Iterator<Entry> entries = clock.iterator(); entries.hasNext(); ) {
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
    }
}
