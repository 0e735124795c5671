package org.tarndb.txn;

import java.util.List;
import org.tarndb.txn.lock.LockKey;
import org.tarndb.txn.lock.LockMode;
import org.tarndb.txn.lock.LockOwner;

/**
 * A monitoring snapshot of a held or requested lock.
 *
 * @param object a readable description of the locked object
 * @param waitsFor the blocking owners; empty if the lock is granted
 */
public record LockStatus(
        String object, LockKey key, LockMode mode, LockOwner owner, boolean granted, List<LockOwner> waitsFor) {
    public LockStatus {
        waitsFor = List.copyOf(waitsFor);
    }

    public LockKey.Kind kind() {
        return key.kind();
    }
}
