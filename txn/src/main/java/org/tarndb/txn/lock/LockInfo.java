package org.tarndb.txn.lock;

import java.util.List;

/**
 * A snapshot of a held or requested lock.
 *
 * @param mode the held mode, or the mode that the owner will hold once the request is granted
 * @param waitsFor the blocking owners; empty if the lock is granted
 */
public record LockInfo(LockKey key, LockOwner owner, LockMode mode, boolean granted, List<LockOwner> waitsFor) {
    public LockInfo {
        waitsFor = List.copyOf(waitsFor);
    }
}
