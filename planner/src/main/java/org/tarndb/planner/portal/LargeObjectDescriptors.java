package org.tarndb.planner.portal;

import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.run.Pin;
import org.tarndb.txn.view.ReadView;

/** The large objects that a transaction has open. They end with it, or with their savepoint. Not thread-safe. */
public final class LargeObjectDescriptors {
    private static final long MAX_OPEN = Runtime.getRuntime().maxMemory() / 8 / 512;

    /** An open object. */
    public static final class Descriptor {
        public final long oid;

        /** The data that a read-only descriptor reads, or null if the descriptor can write. */
        public final @Nullable ReadView snapshot;

        private final Pin pin;

        /** The place of the descriptor in the order of the session's portals. */
        private final long portalNumber;

        public long position;

        public Descriptor(long oid, @Nullable ReadView snapshot, Pin pin, long portalNumber) {
            this.oid = oid;
            this.snapshot = snapshot;
            this.pin = pin;
            this.portalNumber = portalNumber;
        }
    }

    private final Map<Integer, Descriptor> open = new HashMap<>();
    private final BitSet numbers = new BitSet();

    /** Whether the transaction has changed a large object. */
    public boolean hasWritten;

    /** Takes ownership of a descriptor, and returns its number, which is the lowest unused one. */
    public int add(Descriptor descriptor) {
        if (open.size() >= MAX_OPEN) {
            throw new TarnException(ErrorCode.LIMIT_EXCEEDED, "too many open large objects")
                    .withHint("Release some with lo_close.");
        }
        int number = numbers.nextClearBit(0);
        open.put(number, descriptor);
        numbers.set(number);
        return number;
    }

    public Descriptor get(int number) {
        Descriptor descriptor = open.get(number);
        if (descriptor == null) {
            throw new TarnException(ErrorCode.UNDEFINED_OBJECT, "invalid large-object descriptor: " + number);
        }
        return descriptor;
    }

    public void close(int number) {
        get(number).pin.close();
        open.remove(number);
        numbers.clear(number);
    }

    public void closeIf(Predicate<Descriptor> test) {
        for (int number = numbers.nextSetBit(0); number >= 0; number = numbers.nextSetBit(number + 1)) {
            if (test.test(get(number))) {
                close(number);
            }
        }
    }

    void closeAfter(long portalNumber) {
        if (!open.isEmpty()) {
            closeIf(descriptor -> descriptor.portalNumber > portalNumber);
        }
    }

    void endTransaction() {
        hasWritten = false;
        closeAfter(0);
    }
}
