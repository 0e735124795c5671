package org.tarndb.storage.store;

import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The part of a store below its memtable, shared by all versions of the store between two dumps. Its content never
 * changes, but dumps and compactions replace its layers with equivalent ones. Thread-safe.
 */
final class LayerStack {
    /** Records that {@code memtable} over this stack has the same content as {@code target}. */
    record Successor(Memtable memtable, Representation target) {}

    /** False if the stack has never had layers, in which case the memtables above it contain no tombstones. */
    final boolean layered;

    final DeadRanges<Representation> deadRanges = new DeadRanges<>();

    /** Newest first. */
    private volatile List<Layer> layers;

    private volatile @Nullable Successor successor;
    private volatile @Nullable WeakReference<LayerStack> predecessor;

    LayerStack(List<? extends Layer> layers) {
        this(layers, !layers.isEmpty());
    }

    LayerStack(List<? extends Layer> layers, boolean layered) {
        this.layers = List.copyOf(layers);
        this.layered = layered;
    }

    List<Layer> layers() {
        return layers;
    }

    @Nullable
    Successor successor() {
        return successor;
    }

    /** Sets the successor and unlinks the predecessor, so that an old version cannot retain a chain of stacks. */
    void setSuccessor(Memtable memtable, Representation target) {
        target.stack().predecessor = new WeakReference<>(this);
        successor = new Successor(memtable, target);
        WeakReference<LayerStack> reference = predecessor;
        LayerStack previous = reference == null ? null : reference.get();
        if (previous != null) {
            previous.successor = null;
        }
    }

    /** Returns the newest value or tombstone for the key, or null. */
    byte @Nullable [] get(byte[] key) {

        List<Layer> current = layers;
        for (int i = 0; i < current.size(); i++) {
            byte[] value = current.get(i).get(key);
            if (value != null) {
                return value;
            }
        }
        return null;
    }

    boolean mayContain(byte[] key) {
        List<Layer> current = layers;
        for (int i = 0; i < current.size(); i++) {
            if (current.get(i).mayContain(key)) {
                return true;
            }
        }
        return false;
    }

    /** Returns the position of consecutive layers, or -1 if they are absent or not at the bottom as required. */
    int indexOf(List<? extends Layer> wanted, boolean atBottom) {
        List<Layer> current = layers;
        int index = Collections.indexOfSubList(current, wanted);
        return atBottom && index + wanted.size() != current.size() ? -1 : index;
    }

    /**
     * Replaces consecutive layers, if they are present, with equivalent ones.
     *
     * @param atBottom whether the replacement lacks tombstones, so that no layer may lie below it
     */
    synchronized void replace(List<? extends Layer> old, List<? extends Layer> replacement, boolean atBottom) {
        int index = indexOf(old, atBottom);
        if (index >= 0) {
            List<Layer> changed = new ArrayList<>(layers);
            changed.subList(index, index + old.size()).clear();
            changed.addAll(index, replacement);
            layers = List.copyOf(changed);
        }
    }
}
