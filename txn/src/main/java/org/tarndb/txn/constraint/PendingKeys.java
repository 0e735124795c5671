package org.tarndb.txn.constraint;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import java.util.function.BiConsumer;
import org.tarndb.storage.sort.SpillQueue;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.store.StoreEditor;
import org.tarndb.storage.tree.Cursor;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.txn.statement.ConstraintModes;
import org.tarndb.txn.statement.RunningStatement;

/** The referenced key values that a statement must check. Drops recent repetitions and spills. Not thread-safe. */
final class PendingKeys {
    private static final int ENTRY_BYTES = 128;

    private record Key(long foreignKeyId, ByteBuffer value) {}

    private final RunningStatement statement;
    private final boolean removed;
    private final SpillQueue<ForeignKeyMapping> queue;
    private final Set<Key> recent = new HashSet<>(4);
    private long recentBytes;

    /** @param removed whether the keys are removed from referenced rows, rather than added to referencing rows */
    PendingKeys(RunningStatement statement, boolean removed) {
        this.removed = removed;
        this.statement = statement;
        this.queue = statement.newQueue();
    }

    /** Returns whether the check of a key is deferred, and if necessary lists it in the transaction. */
    boolean defer(ForeignKeyMapping mapping, byte[] key) {
        ConstraintModes modes = statement.transaction().constraintModes();
        if (modes.isDeferred(mapping.key()) && modes.listsChecksOf(mapping.key())) {
            // The write set cannot tell new violations from old ones, so the transaction keeps the key.
            StoreEditor keys = statement.changes().deferredKeys().edit();
            keys.put(
                    ByteBuffer.allocate(Long.BYTES + key.length)
                            .put(prefix(mapping))
                            .put(key)
                            .array(),
                    SortedStore.NO_VALUE);
            statement.setDeferredKeys(mapping.referencing(), keys);
        }
        return modes.isDeferred(mapping.key());
    }

    /** Moves the listed keys of a foreign key from the transaction to this queue. */
    void addDeferred(ForeignKeyMapping mapping) {
        byte[] prefix = prefix(mapping);
        SortedStore deferred = statement.changes().deferredKeys();
        StoreEditor remaining = deferred.edit();
        for (Cursor<byte[]> keys = deferred.cursor(KeyRange.prefix(prefix)); keys.next(); ) {
            byte[] key = keys.key();
            add(mapping, Arrays.copyOfRange(key, prefix.length, key.length));
            remaining.remove(key);
            remaining = statement.spillIfLarge(mapping.referencing(), remaining);
        }
        statement.setDeferredKeys(mapping.referencing(), remaining);
    }

    private byte[] prefix(ForeignKeyMapping mapping) {
        return ByteBuffer.allocate(Long.BYTES)
                .putLong(removed ? ~mapping.key().id() : mapping.key().id())
                .array();
    }

    void add(ForeignKeyMapping mapping, byte[] key) {
        if (recentBytes > statement.transaction().sorts().scratchBytes()) {
            forgetRecent();
        }
        if (recent.add(new Key(mapping.key().id(), ByteBuffer.wrap(key)))) {
            recentBytes += ENTRY_BYTES + key.length;
            queue.add(mapping, key);
        }
    }

    private void forgetRecent() {
        recent.clear();
        recentBytes = 0;
    }

    /** Removes the keys and checks them in the order in which they were added. */
    void drain(BiConsumer<ForeignKeyMapping, byte[]> check) {
        forgetRecent();
        queue.drain(item -> {
            statement.cancellation().throwIfCancelled();
            check.accept(item.tag(), item.get(0));
        });
    }
}
