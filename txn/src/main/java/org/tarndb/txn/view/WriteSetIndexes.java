package org.tarndb.txn.view;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.HashMap;
import java.util.Map;
import org.tarndb.storage.catalog.IndexEntries;
import org.tarndb.storage.codec.RowLayout;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.store.StoreEditor;
import org.tarndb.storage.tree.Cursor;
import org.tarndb.storage.tree.DiffCursor;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.tree.Tree;

/**
 * The index entries for the rows in one transaction's write set. Computed on first use and then updated incrementally.
 * Thread-safe.
 */
public final class WriteSetIndexes {
    /**
     * The entries of one index for one state of the write set.
     *
     * @param layout the layout used to decode the rows; the entries are recomputed if it changes
     * @param uncomputable the rows for which an index expression fails, by row key
     */
    private record Cached(RowLayout layout, Tree<byte[]> changes, SortedStore entries, Tree<byte[]> uncomputable) {}

    @GuardedBy("this")
    private final Map<Long, Cached> cache = new HashMap<>();

    /**
     * Returns the index entries for the inserted and updated rows.
     *
     * @throws TarnException SQLSTATE class 22 if an index expression fails for a row written before the index existed
     */
    public SortedStore entries(IndexEntries index, Tree<byte[]> changes) {
        Cached current = cached(index, changes);
        Cursor<byte[]> uncomputable = current.uncomputable.cursor(KeyRange.all());
        if (uncomputable.next()) {
            // Evaluate the expression again to throw its error.
            index.keyForWrite(uncomputable.key(), uncomputable.value());
        }
        return current.entries;
    }

    /** Returns the index entries, skipping rows for which an index expression fails. */
    public SortedStore computableEntries(IndexEntries index, Tree<byte[]> changes) {
        return cached(index, changes).entries;
    }

    private synchronized Cached cached(IndexEntries index, Tree<byte[]> changes) {
        Cached cached = cache.get(index.index().id());
        if (cached == null || cached.layout != index.layout()) {
            cached = new Cached(index.layout(), Tree.empty(), SortedStore.empty(), Tree.empty());
        }
        if (cached.changes == changes) {
            return cached;
        }
        StoreEditor entries = cached.entries.edit();
        Tree<byte[]> uncomputable = cached.uncomputable;
        DiffCursor<byte[]> diff = Tree.diff(cached.changes, changes);
        while (diff.next()) {
            byte[] key = diff.key();
            byte[] before = diff.before();
            if (before != null && before != WriteSet.DELETED) {
                remove(index, entries, key, before);
                uncomputable = uncomputable.remove(key);
            }
            byte[] after = diff.after();
            if (after != null && after != WriteSet.DELETED && !put(index, entries, key, after)) {
                uncomputable = uncomputable.put(key, after);
            }
        }
        Cached current = new Cached(index.layout(), changes, entries.build(), uncomputable);
        cache.put(index.index().id(), current);
        return current;
    }

    private static void remove(IndexEntries index, StoreEditor entries, byte[] rowKey, byte[] row) {
        byte[] key = index.keyIfComputable(row);
        if (key != null) {
            entries.remove(IndexEntries.join(key, rowKey));
        }
    }

    /** Adds the row's entry, or returns false if an index expression fails. */
    private static boolean put(IndexEntries index, StoreEditor entries, byte[] rowKey, byte[] row) {
        try {
            byte[] entry = index.entry(row, rowKey);
            if (entry != null) {
                entries.put(entry, index.value(row));
            }
            return true;
        } catch (TarnException e) {
            if (!index.isEvaluationError(e)) {
                throw e;
            }
            return false;
        }
    }
}
