package org.tarndb.txn.lock;

import com.google.errorprone.annotations.ThreadSafe;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The tables and views that LOCK TABLE holds in ACCESS EXCLUSIVE mode. Only a query that reads one of them needs to use
 * the lock table. Thread-safe.
 */
@ThreadSafe
public final class ClosedRelations {
    /** The holder of each relation's lock, by ID. */
    @SuppressWarnings("ThreadSafe") // Holders are only compared.
    private final Map<Long, LockOwner> holders = new ConcurrentHashMap<>();

    public void add(long id, LockOwner holder) {
        holders.put(id, holder);
    }

    /** Removes a relation if it was added for this holder. */
    public void remove(long id, LockOwner holder) {
        holders.remove(id, holder);
    }

    public boolean isEmpty() {
        return holders.isEmpty();
    }

    public boolean contains(long id) {
        return holders.containsKey(id);
    }
}
