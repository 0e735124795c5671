package org.tarndb.storage.store;

import org.jspecify.annotations.Nullable;
import org.tarndb.storage.tree.Tree;
import org.tarndb.storage.tree.TreeEditor;

/**
 * A memtable whose latest entries are a linked list. They enter the tree in one batch, when the list is full or the
 * memtable is read, so an append copies no node. Thread-safe; a race only builds an equal tree.
 */
final class AppendedMemtable extends Memtable {
    private static final int MAX_LISTED = 64;

    private final @Nullable AppendedMemtable previous;
    private final byte[] key;
    private final byte[] value;
    private final int listed;

    /** The tree with the listed entries, once it has been built. A tree needs no safe publication. */
    private @Nullable Tree<byte[]> complete;

    /** @param base the tree without the listed entries */
    AppendedMemtable(Tree<byte[]> base, @Nullable AppendedMemtable previous, byte[] key, byte[] value, long heapBytes) {
        super(base, heapBytes);
        this.previous = previous;
        this.key = key;
        this.value = value;
        this.listed = previous == null ? 1 : previous.listed + 1;
    }

    @Override
    Memtable append(byte[] nextKey, byte[] nextValue) {
        long bytes = heapBytes() + entryBytes(nextKey.length, nextValue);
        return listed < MAX_LISTED && complete == null
                ? new AppendedMemtable(super.tree(), this, nextKey, nextValue, bytes)
                : new AppendedMemtable(tree(), null, nextKey, nextValue, bytes);
    }

    @Override
    Tree<byte[]> tree() {
        Tree<byte[]> result = complete;
        if (result == null) {
            TreeEditor<byte[]> editor = super.tree().edit();
            addTo(editor);
            result = editor.build();
            complete = result;
        }
        return result;
    }

    private void addTo(TreeEditor<byte[]> editor) {
        if (previous != null) {
            previous.addTo(editor);
        }
        editor.put(key, value);
    }

    @Override
    boolean isEmpty() {
        return false;
    }
}
