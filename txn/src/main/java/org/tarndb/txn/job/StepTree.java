package org.tarndb.txn.job;

import java.util.Arrays;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.IndexEntries;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.index.KeyDictionary;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.store.StoreEditor;
import org.tarndb.storage.store.StoreSpace;
import org.tarndb.storage.tree.DiffCursor;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.txn.index.DuplicateKeys;

/**
 * The private index tree of a step. It holds exactly the entries for the rows up to the step's end in one version of
 * the table, and {@link #catchUp} moves it to another version. Not thread-safe.
 */
final class StepTree {
    /** Rows that prevent the index from being built. */
    sealed interface Conflict {
        /** Two conflicting entries of a unique index. */
        record DuplicateKey(byte[] entry, byte[] other) implements Conflict {}

        /** A row for which an index expression failed with {@code reason}. */
        record UncomputableKey(byte[] rowKey, TarnException reason) implements Conflict {}
    }

    private final StoreSpace space;
    private final boolean unique;
    private final KeyRange covered;

    /** The entries before any catching up. Compacting them here would let the backlog grow. */
    private final SortedStore loaded;

    private SortedStore rows;
    private SortedStore entries;

    /** Wraps {@code entries}, which must index exactly the {@code rows} within {@code covered}. */
    StepTree(StoreSpace space, boolean unique, KeyRange covered, SortedStore rows, SortedStore entries) {
        this.space = space;
        this.unique = unique;
        this.covered = covered;
        this.loaded = entries;
        this.rows = rows;
        this.entries = entries;
    }

    SortedStore entries() {
        return entries;
    }

    /** Returns whether the changes in a version can be found without comparing runs. */
    boolean isNear(SortedStore version) {
        return version.isNear(rows);
    }

    boolean isAt(SortedStore version) {
        return rows == version;
    }

    /**
     * Counts the covered rows that differ in {@code version}, stopping at {@code limit}. The limit must be small
     * because this method does not check for cancellation.
     */
    long countChanges(SortedStore version, long limit) {
        DiffCursor<byte[]> diff = version.changesSince(rows, covered);
        long count = 0;
        while (count < limit && diff.next()) {
            count++;
        }
        return count;
    }

    /**
     * Updates the tree to match another version of the table's rows.
     *
     * @param index the entry encoder of that version, which also knows row layouts added since the scan
     * @return the first conflict, or null; the tree must be discarded after a conflict
     */
    @Nullable
    Conflict catchUp(IndexEntries index, SortedStore version, Listener listener) {
        StoreEditor editor = entries.edit();
        boolean keysAdded = false;
        if (!index.endsWithRowKey()) {
            editor = removeOldEntries(index, version, editor, listener);
        }
        DiffCursor<byte[]> diff = version.changesSince(rows, covered, listener::onRowsSkipped);
        while (diff.next()) {
            try {
                keysAdded |= apply(index, diff, editor);
            } catch (TarnException e) {
                if (!index.isEvaluationError(e)) {
                    throw e;
                }
                return new Conflict.UncomputableKey(diff.key(), e);
            }
            listener.onChangeApplied();
            editor = spillIfLarge(editor, listener);
        }
        SortedStore changed = editor.build();
        Conflict conflict = unique && keysAdded ? findDuplicate(index, version, changed, listener) : null;
        entries = changed;
        rows = version;
        return conflict;
    }

    /** Vacates the entries that other rows may take over. */
    private StoreEditor removeOldEntries(
            IndexEntries index, SortedStore version, StoreEditor start, Listener listener) {
        StoreEditor editor = start;
        for (DiffCursor<byte[]> diff = version.changesSince(rows, covered, listener::onRowsSkipped); diff.next(); ) {
            index.keys(diff.before()).forEachNotIn(index.keysIfComputable(diff.after()), editor::delete);
            listener.onRowProcessed();
            editor = spillIfLarge(editor, listener);
        }
        return editor;
    }

    /** Applies the change of one row, and returns whether it added a key that may have to be unique. */
    private static boolean apply(IndexEntries index, DiffCursor<byte[]> change, StoreEditor editor) {
        byte[] before = change.before();
        byte[] after = change.after();
        if (index.isInverted()) {
            if (!index.haveSameInputs(before, after)) {
                KeyDictionary oldKeys = index.keys(before);
                KeyDictionary newKeys = index.keys(after);
                if (index.endsWithRowKey()) {
                    oldKeys.forEachNotIn(newKeys, key -> editor.delete(IndexEntries.join(key, change.key())));
                }
                newKeys.forEachNotIn(
                        oldKeys, key -> editor.insert(index.entryOf(key, change.key()), IndexEntries.NO_VALUE));
            }
            return false;
        }
        byte[] oldKey = keyOf(index, before);
        byte[] newKey = keyOf(index, after);
        boolean sameKey = Arrays.equals(oldKey, newKey);
        if (oldKey != null && !sameKey && index.endsWithRowKey()) {
            editor.delete(IndexEntries.join(oldKey, change.key()));
        }
        if (after != null
                && newKey != null
                && !(sameKey && before != null && index.haveSameValue(before, after, change.key()))) {
            editor.change(index.entryOf(newKey, change.key()), sameKey, index.value(after, change.key()));
        }
        return newKey != null && !sameKey;
    }

    private static byte @Nullable [] keyOf(IndexEntries index, byte @Nullable [] row) {
        return row == null ? null : index.key(row);
    }

    private StoreEditor spillIfLarge(StoreEditor editor, Listener listener) {
        SortedStore changed = editor.heapBytes() > space.privateHeapBytes() ? editor.build() : entries;
        if (changed == entries) {
            return editor; // The unchanged store may belong to a version.
        }
        listener.runSlowWork(check -> space.spill(changed, loaded, check));
        return changed.edit();
    }

    /** Checks the new entries for duplicates. This runs after all changes, because a key can move between rows. */
    private @Nullable Conflict findDuplicate(
            IndexEntries index, SortedStore version, SortedStore changed, Listener listener) {
        for (DiffCursor<byte[]> diff = version.changesSince(rows, covered, listener::onRowsSkipped); diff.next(); ) {
            byte[] key = keyOf(index, diff.after());
            if (key != null && index.mustBeUnique(key) && !Arrays.equals(key, keyOf(index, diff.before()))) {
                byte[] other = DuplicateKeys.findDuplicate(changed, index, key, diff.key());
                if (other != null) {
                    return new Conflict.DuplicateKey(other, IndexEntries.join(key, diff.key()));
                }
            }
            listener.onRowProcessed();
        }
        return null;
    }

    /** A callback for pacing {@link #catchUp}. An exception from it stops the work and leaves the tree unchanged. */
    interface Listener {
        /** Reports that a row was checked for a duplicate key. */
        void onRowProcessed();

        /** Reports that a changed row was applied to the tree. */
        void onChangeApplied();

        /** Reports that a batch of rows was compared and found unchanged, as happens after a compaction. */
        default void onRowsSkipped() {
            onRowProcessed();
        }

        /** Runs optional slow work, passing it a cancellation check, unless the commit latch cannot be released. */
        default void runSlowWork(Consumer<Runnable> work) {}
    }
}
