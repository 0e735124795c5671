package org.tarndb.storage.store;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.run.Run;
import org.tarndb.storage.tree.Cursor;
import org.tarndb.storage.tree.DiffCursor;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.tree.Tree;

/** One way to hold the content of a store: a memtable over a stack of older layers. */
record Representation(Memtable memtable, LayerStack stack) {
    static Representation onHeap(Memtable memtable) {
        return new Representation(memtable, new LayerStack(List.of()));
    }

    /** Returns the key's value, or null if it is absent or deleted. */
    byte @Nullable [] get(byte[] key) {
        return resolve(key, memtable.get(key));
    }

    /** Returns the key's value or null, given its entry in a memtable over this stack. */
    byte @Nullable [] resolve(byte[] key, byte @Nullable [] entry) {
        byte[] value = entry == null && stack.layered ? stack.get(key) : entry;
        return value == Run.TOMBSTONE ? null : value;
    }

    /** Returns a new list of all non-empty layers, newest first. */
    List<Layer> layers() {
        List<Layer> all = new ArrayList<>();
        if (!memtable.isEmpty()) {
            all.add(memtable);
        }
        all.addAll(stack.layers());
        return all;
    }

    /** Returns a cursor over the live entries. If an index key is specified, layers without it are left out. */
    Cursor<byte[]> cursor(KeyRange range, boolean descending, byte @Nullable [] indexKey) {
        if (!stack.layered) {
            return memtable.cursor(range, descending);
        }
        List<Layer> lower = stack.layers();
        List<Cursor<byte[]>> inputs = new ArrayList<>(lower.size() + 1);
        if (!memtable.isEmpty()) {
            inputs.add(memtable.cursor(range, descending));
        }
        for (Layer layer : lower) {
            if (indexKey == null || !(layer instanceof RunLayer runs) || runs.mayContainIndexKey(indexKey)) {
                inputs.add(layer.cursor(range, descending));
            }
        }
        return new MergeCursor(inputs, descending, this);
    }

    Cursor<byte[]> uncachedCursor(KeyRange range, boolean descending) {
        if (!stack.layered) {
            return memtable.cursor(range, descending);
        }
        List<Cursor<byte[]>> inputs = new ArrayList<>();
        for (Layer layer : layers()) {
            inputs.add(
                    layer instanceof RunLayer runs
                            ? runs.uncachedCursor(range, descending)
                            : layer.cursor(range, descending));
        }
        return new MergeCursor(inputs, descending, this);
    }

    /** Returns the same content with the memtable moved into a new stack. */
    Representation frozen() {
        return new Representation(Memtable.EMPTY, new LayerStack(layers()));
    }

    /** Returns whether the other representation uses the successor of this stack. */
    boolean precedes(Representation other) {
        LayerStack.Successor successor = stack.successor();
        return successor != null && successor.target().stack == other.stack;
    }

    /**
     * Returns a representation on the successor of the stack, or this one if there is none. Takes time proportional to
     * the difference from the version that was frozen, which may be older or newer.
     *
     * @param range the keys for which the result must be correct
     */
    Representation advanced(KeyRange range) {
        LayerStack.Successor successor = stack.successor();
        return successor == null ? this : movedTo(successor, range);
    }

    /** Returns the same content on the target of a successor, which must be valid for the layers of this stack. */
    Representation movedTo(LayerStack.Successor successor, KeyRange range) {
        StoreEditor editor = new StoreEditor(successor.target(), 0);
        for (DiffCursor<byte[]> diff = Tree.diff(successor.memtable().tree(), memtable.tree(), range); diff.next(); ) {
            editor.write(diff.key(), resolve(diff.key(), diff.after()));
        }
        return editor.representation();
    }
}
