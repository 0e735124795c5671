package org.tarndb.txn.constraint;

import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.sort.SpillQueue;
import org.tarndb.txn.statement.RunningStatement;

/** The referenced key values that a statement must check. Drops recent repetitions and spills. Not thread-safe. */
final class PendingKeys {
    private static final int ENTRY_BYTES = 128;

    private record Key(long foreignKeyId, byte[] value) {
        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Key that && foreignKeyId == that.foreignKeyId && Arrays.equals(value, that.value);
        }

        @Override
        public int hashCode() {
            return Arrays.hashCode(value) + (int) foreignKeyId;
        }
    }

    private final RunningStatement statement;
    private @Nullable SpillQueue<ForeignKeyMapping> queue;
    private Set<Key> recent = Set.of();
    private long recentBytes;

    PendingKeys(RunningStatement statement) {
        this.statement = statement;
    }

    void add(ForeignKeyMapping mapping, byte[] key) {
        queue = queue == null ? statement.writes().newQueue() : queue;
        if (recentBytes == 0 || recentBytes > statement.transaction().sorts().scratchBytes()) {
            recent = new HashSet<>(2);
            recentBytes = 0;
        }
        if (recent.add(new Key(mapping.key().id(), key))) {
            recentBytes += ENTRY_BYTES + key.length;
            queue.add(mapping, key);
        }
    }

    /** Removes the keys and checks them in the order in which they were added. */
    void drain(BiConsumer<ForeignKeyMapping, byte[]> check) {
        if (queue == null) {
            return;
        }
        recent = Set.of();
        recentBytes = 0;
        queue.drain(item -> {
            statement.cancellation().throwIfCancelled();
            check.accept(item.tag(), item.get(0));
        });
    }
}
