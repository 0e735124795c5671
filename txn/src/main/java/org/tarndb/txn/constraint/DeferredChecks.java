package org.tarndb.txn.constraint;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.sort.SpillQueue;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.store.StoreEditor;
import org.tarndb.storage.tree.Cursor;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.txn.commit.Changes;
import org.tarndb.txn.statement.RunningStatement;

/**
 * A statement's access to the transaction's deferred foreign key checks of one kind. The checks are listed in {@link
 * Changes#deferredKeys}, so they count against the memory pool, spill, and follow savepoints. An added reference is
 * listed by its row, because only the row's last version is checked. Not thread-safe.
 */
final class DeferredChecks {
    private final RunningStatement statement;
    private final boolean removed;
    /** The checks that the statement has deferred. They are listed at its end, when their rows have been written. */
    private @Nullable SpillQueue<ForeignKeyMapping> queue;

    /** @param removed whether the keys are removed from referenced rows, rather than added to referencing rows */
    DeferredChecks(RunningStatement statement, boolean removed) {
        this.statement = statement;
        this.removed = removed;
    }

    /** @param rowKey the row that has received the reference, or null if a referenced row has lost the key */
    void add(ForeignKeyMapping mapping, byte[] key, byte @Nullable [] rowKey) {
        queue = queue == null ? statement.writes().newQueue() : queue;
        queue.add(mapping, key, rowKey);
    }

    /** Lists the statement's checks, apart from those of a foreign key that a nested statement has made immediate. */
    void flush(BiConsumer<ForeignKeyMapping, byte[]> immediate) {
        if (queue == null || queue.isEmpty()) {
            return;
        }
        StoreEditor[] listed = {statement.changes().deferredKeys().edit()};
        queue.drain(item -> {
            statement.throwIfCancelled();
            ForeignKeyMapping mapping = item.tag();
            if (statement.transaction().constraintModes().isDeferred(mapping.key())) {
                listed[0].put(entry(mapping, item.get(removed ? 0 : 1)), SortedStore.NO_VALUE);
                listed[0] = statement.writes().spillIfLarge(changedTable(mapping), listed[0]);
            } else {
                immediate.accept(mapping, item.get(0));
            }
        });
        statement.transaction().setChanges(statement.changes().withDeferredKeys(listed[0].build()));
    }

    /** Removes the listed check of a referencing row, if it has one. */
    void cancel(ForeignKeyMapping mapping, byte[] rowKey) {
        StoreEditor remaining = statement.changes().deferredKeys().edit();
        remaining.remove(entry(mapping, rowKey));
        statement.writes().setDeferredKeys(mapping.referencing(), remaining);
    }

    /**
     * Passes on the removed keys or the keys of referencing rows that are listed for a foreign key. A statement also
     * removes them from the list.
     */
    void drain(ForeignKeyMapping mapping, Consumer<byte[]> action) {
        SortedStore listed = statement.changes().deferredKeys();
        StoreEditor remaining = listed.edit();
        boolean commits = statement.transaction().frame() == null; // A commit discards the whole list.
        for (Cursor<byte[]> keys = listed.cursor(KeyRange.prefix(entry(mapping, new byte[0]))); keys.next(); ) {
            statement.throwIfCancelled();
            byte[] key = keys.key();
            action.accept(Arrays.copyOfRange(key, Long.BYTES, key.length));
            if (!commits) {
                remaining.remove(key);
                remaining = statement.writes().spillIfLarge(changedTable(mapping), remaining);
            }
        }
        SortedStore rest = remaining.build();
        // Later scans would otherwise pass the deletion markers in the runs.
        statement
                .transaction()
                .setChanges(statement.changes().withDeferredKeys(rest.isEmpty() ? SortedStore.empty() : rest));
    }

    /** Returns whether rows of a table are listed. Their keys must not change until they have been checked. */
    static boolean listsRowsOf(Changes changes, TableDef table) {
        return !changes.deferredKeys().isEmpty()
                && table.foreignKeys().stream()
                        .anyMatch(key -> changes.deferredKeys()
                                .cursor(KeyRange.prefix(entry(key.id(), new byte[0])))
                                .next());
    }

    private TableDef changedTable(ForeignKeyMapping mapping) {
        return removed ? mapping.referenced() : mapping.referencing();
    }

    private byte[] entry(ForeignKeyMapping mapping, byte[] key) {
        return entry(removed ? ~mapping.key().id() : mapping.key().id(), key);
    }

    private static byte[] entry(long prefix, byte[] key) {
        return ByteBuffer.allocate(Long.BYTES + key.length)
                .putLong(prefix)
                .put(key)
                .array();
    }
}
