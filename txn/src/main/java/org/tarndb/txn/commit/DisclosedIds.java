package org.tarndb.txn.commit;

import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.type.TransactionSnapshot;

/**
 * The {@linkplain org.tarndb.txn.status.TransactionId#xid numeric IDs} that running transactions have disclosed, from
 * which each version's {@link TransactionSnapshot} is derived. Guarded by the commit latch.
 *
 * <p>Invariant I13: an ID that has ended according to a version never commits in a later one. An ID is therefore added
 * only if it is at least the tip's {@code xmax}, and removed only once its transaction has prepared or rolled back.
 */
final class DisclosedIds {
    private final NavigableSet<Long> running = new TreeSet<>();

    void add(long xid) {
        running.add(xid);
    }

    void remove(long xid) {
        running.remove(xid);
    }

    void clear() {
        running.clear();
    }

    /**
     * Returns the snapshot that follows the tip's. It omits the IDs that have been removed meanwhile.
     *
     * @param ended the ID of the transaction that ends with the new version, or 0
     */
    @Nullable
    TransactionSnapshot next(@Nullable TransactionSnapshot tip, long ended) {
        if (tip == null) {
            return null;
        }
        long xmax = Math.max(tip.xmax(), ended + 1);
        // A prepared transaction stays in the set for a moment, but has already ended in the tip.
        List<Long> open = running.subSet(tip.xmin(), xmax).stream()
                .filter(xid -> xid != ended && !tip.hasEnded(xid))
                .toList();
        return new TransactionSnapshot(open.isEmpty() ? xmax : open.get(0), xmax, open);
    }
}
