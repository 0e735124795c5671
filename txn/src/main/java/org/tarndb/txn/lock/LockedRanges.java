package org.tarndb.txn.lock;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.tree.Keys;

/**
 * The intervals of the {@linkplain LockKey#range range keys} that are locked. No two groups hold overlapping ones.
 *
 * <p>A key is recorded only for the pieces of its interval that its group does not hold yet. This suffices because
 * locks are released newest first. The pieces are thus disjoint, and a sorted map finds the overlaps. Thread-safe.
 */
final class LockedRanges {
    @SuppressWarnings("ArrayRecordComponent")
    private record Piece(byte[] to, LockKey key, LockOwner group) {}

    @GuardedBy("this")
    private final TreeMap<byte[], Piece> byStart = new TreeMap<>(Arrays::compareUnsigned);

    /** Locks a key in its stripe and returns null, or returns the key whose holder the owner must wait for. */
    synchronized @Nullable LockKey acquire(LockOwner owner, LockKey key, LockStripe stripe) {
        LockKey.Range range = (LockKey.Range) key;
        Map.Entry<byte[], Piece> earlier = byStart.lowerEntry(range.from);
        byte[] first =
                earlier != null && Keys.compare(earlier.getValue().to, range.from) > 0 ? earlier.getKey() : range.from;
        List<Map.Entry<byte[], Piece>> gaps = new ArrayList<>();
        byte[] from = range.from;
        for (Map.Entry<byte[], Piece> held : byStart.subMap(first, range.to).entrySet()) {
            if (held.getValue().group != owner.group()) {
                return held.getValue().key;
            }
            if (Keys.compare(from, held.getKey()) < 0) {
                gaps.add(Map.entry(from, new Piece(held.getKey(), key, owner.group())));
            }
            from = held.getValue().to;
        }
        if (Keys.compare(from, range.to) < 0) {
            gaps.add(Map.entry(from, new Piece(range.to, key, owner.group())));
        }
        if (!stripe.tryAcquire(owner, key, LockMode.EXCLUSIVE)) {
            return key;
        }
        gaps.forEach(gap -> byStart.put(gap.getKey(), gap.getValue()));
        return null;
    }

    /** Removes the pieces of a key. Must precede the release of its lock. */
    synchronized void release(LockKey key) {
        LockKey.Range range = (LockKey.Range) key;
        byStart.subMap(range.from, range.to).values().removeIf(piece -> piece.key.equals(key));
    }
}
