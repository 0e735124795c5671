package org.tarndb.planner.prepare;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.IdentityHashMap;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/**
 * The memory limit for the prepared statements, portals, savepoints and settings of all sessions of a database.
 * Sizes are estimates. Thread-safe.
 */
public final class RetainedMemory {
    private static final long MAX_NAMED_BYTES = Runtime.getRuntime().maxMemory() / 8;

    private static final long ENTRY_BYTES = 1024;

    /** Smaller unnamed objects are not counted, so ordinary queries do not contend for the shared counter. */
    private static final long MIN_UNNAMED_BYTES = 64 << 10;

    private final long limitBytes;

    /** The size up to which a session is exempt, so that large sessions cannot starve small ones. */
    private final long allowanceBytes;

    /** The number of reservations for each object that sessions may share. */
    @GuardedBy("this")
    private final IdentityHashMap<Object, Integer> references = new IdentityHashMap<>();

    @GuardedBy("this")
    private long usedBytes;

    public RetainedMemory(long limitBytes) {
        this.limitBytes = limitBytes;
        this.allowanceBytes = limitBytes / 1024;
    }

    public Account newAccount() {
        return new Account();
    }

    /** An estimate in bytes. The size of {@code shared} counts once, however many sessions hold that object. */
    public record Footprint(long ownBytes, @Nullable Object shared, long sharedBytes) {
        public long totalBytes() {
            return ownBytes + sharedBytes;
        }

        public Footprint plus(long bytes) {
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
    public final class Account {
        private long heldBytes;
        private long namedBytes;
        private final IdentityHashMap<Object, Footprint> reservations = new IdentityHashMap<>();

        public void reserve(Footprint size) {
            add(size, heldBytes + size.totalBytes() <= allowanceBytes);
            heldBytes += size.totalBytes();
        }

        public void release(Footprint size) {
            remove(size);
            heldBytes -= size.totalBytes();
        }

        /** Reserves memory for a prepared statement or a portal, whose name may be empty. */
        public void reserve(String name, Object object, Footprint content) {
            if (name.isEmpty() && content.totalBytes() < MIN_UNNAMED_BYTES) {
                return;
            }
            Footprint size = content.plus(ENTRY_BYTES + name.length());
            long total = namedBytes + (name.isEmpty() ? 0 : size.totalBytes());
            if (total > MAX_NAMED_BYTES) {
                throw new TarnException(
                                ErrorCode.LIMIT_EXCEEDED,
                                "prepared statements and cursors of this session use too much memory")
                        .withHint("Release some with DEALLOCATE or CLOSE.");
            }
            reserve(size);
            reservations.put(object, size);
            namedBytes = total;
        }

        public void release(String name, Object object) {

            Footprint size = reservations.remove(object);
            if (size != null) {
                release(size);
                namedBytes -= name.isEmpty() ? 0 : size.totalBytes();
            }
        }

        /** Acts like {@link #resize}, but returns false if that exceeds the limit. */
        public boolean tryResize(long fromBytes, long toBytes) {
            try {
                resize(fromBytes, toBytes);
                return true;
            } catch (TarnException e) {
                return false;
            }
        }

        /** Changes the size of an unshared reservation. */
        public void resize(long fromBytes, long toBytes) {
            if (toBytes > fromBytes) {
                reserve(new Footprint(toBytes - fromBytes, null, 0));
            } else if (toBytes < fromBytes) {
                release(new Footprint(fromBytes - toBytes, null, 0));
            }
        }
    }
}
