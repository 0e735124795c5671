package org.tarndb.planner.session;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.IdentityHashMap;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/**
 * The memory limit for the prepared statements, portals, savepoints and settings of all sessions of a database.
 * Sizes are estimates. Thread-safe.
 */
final class RetainedMemory {
    private final long limitBytes;

    /** The size up to which a session is exempt, so that large sessions cannot starve small ones. */
    private final long allowanceBytes;

    /** The number of reservations for each object that sessions may share. */
    @GuardedBy("this")
    private final IdentityHashMap<Object, Integer> references = new IdentityHashMap<>();

    @GuardedBy("this")
    private long usedBytes;

    RetainedMemory(long limitBytes) {
        this.limitBytes = limitBytes;
        this.allowanceBytes = limitBytes / 1024;
    }

    Account newAccount() {
        return new Account();
    }

    /** An estimate in bytes. The size of {@code shared} counts once, however many sessions hold that object. */
    record Footprint(long ownBytes, @Nullable Object shared, long sharedBytes) {
        long totalBytes() {
            return ownBytes + sharedBytes;
        }

        Footprint plus(long bytes) {
            return new Footprint(ownBytes + bytes, shared, sharedBytes);
        }
    }

    private synchronized void add(Footprint size, boolean exempt) {
        long bytes = references.containsKey(size.shared) ? size.ownBytes : size.totalBytes();
        if (!exempt && usedBytes + bytes > limitBytes) {
            throw new TarnException(ErrorCode.OUT_OF_MEMORY, "out of memory for session state")
                    .withDetail("The prepared statements, cursors, savepoints and settings of all sessions may use "
                            + limitBytes + " bytes.")
                    .withHint("Release some of them, close connections, or increase the maximum heap size.");
        }
        if (size.shared != null) {
            references.merge(size.shared, 1, Integer::sum);
        }
        usedBytes += bytes;
    }

    private synchronized void remove(Footprint size) {
        references.computeIfPresent(size.shared, (object, count) -> count == 1 ? null : count - 1);
        usedBytes -= references.containsKey(size.shared) ? size.ownBytes : size.totalBytes();
    }

    /** The reservations of one session. Growth beyond the limit fails with OUT_OF_MEMORY. Not thread-safe. */
    final class Account {
        private long heldBytes;

        void reserve(Footprint size) {
            add(size, heldBytes + size.totalBytes() <= allowanceBytes);
            heldBytes += size.totalBytes();
        }

        void release(Footprint size) {
            remove(size);
            heldBytes -= size.totalBytes();
        }

        /** Changes the size of an unshared reservation. */
        void resize(long fromBytes, long toBytes) {
            if (toBytes > fromBytes) {
                reserve(new Footprint(toBytes - fromBytes, null, 0));
            } else if (toBytes < fromBytes) {
                release(new Footprint(fromBytes - toBytes, null, 0));
            }
        }
    }
}
