package org.tarndb.storage.store;

import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import org.tarndb.storage.run.Run;
import org.tarndb.storage.tree.KeyRange;

/**
 * The changes of representation for stores that are installed in database versions. Only one thread per database may
 * make them at a time. Readers and writers need no coordination with that thread.
 */
public final class StoreTransitions {
    private StoreTransitions() {}

    /** Moves the memtable into the stack, from where {@link StoreSpace#dumpFrozen} writes it to runs. */
    public static void freeze(SortedStore store) {
        advance(store);
        Representation current = store.representation;
        if (!current.memtable().isEmpty()) {
            store.supersede(current, current.frozen());
        }
    }

    /** Drops the part of the memtable that another version of the store has frozen. */
    public static void advance(SortedStore store) {
        store.representation = store.representation.advanced(KeyRange.all());
    }

    /** Reads all runs into the memtable. */
    public static void load(SortedStore store) {
        advance(store);
        if (store.hasRuns()) {
            store.supersede(
                    store.representation,
                    Representation.onHeap(store.detach().representation.memtable()));
        }
    }

    /** Returns a store with the same memtable and layers, which later dumps of the original do not affect. */
    public static SortedStore fork(SortedStore store) {
        Representation current = store.representation;
        LayerStack stack = new LayerStack(current.stack().layers(), current.stack().layered);
        return new SortedStore(new Representation(current.memtable(), stack), store.size());
    }

    /**
     * Lets a {@linkplain #fork fork} share the dump of a similar store, so that its memtable keeps only their difference.
     * Returns false, and changes nothing, unless that saves most of the memtable.
     *
     * @param original a fork of the other store from before its dump
     * @param dumped a store with the content of {@code original}, and no frozen memtable
     */
    public static boolean shareDump(SortedStore store, SortedStore original, SortedStore dumped) {
        Representation current = store.representation;
        Representation from = original.representation;
        if (!current.stack().layers().equals(from.stack().layers())
                || dumped.heapBytes() + store.memtableBytesNotIn(original) + original.memtableBytesNotIn(store)
                        >= store.heapBytes() / 2) {
            return false;
        }
        store.representation =
                current.movedTo(new LayerStack.Successor(from.memtable(), fork(dumped).representation), KeyRange.all());
        return true;
    }

    /** Returns the runs that reading or editing any of the stores may need. */
    public static Set<Run> reachableRuns(Collection<SortedStore> stores) {
        Set<Run> runs = new HashSet<>();
        stacksOf(stores).forEach(stack -> runs.addAll(SortedStore.runsOf(stack.layers())));
        return runs;
    }

    /** Returns the stacks of the stores and their successors, except those that have never had layers. */
    static Set<LayerStack> stacksOf(Collection<SortedStore> stores) {
        Set<LayerStack> stacks = new HashSet<>();
        for (SortedStore store : stores) {
            LayerStack stack = store.representation.stack();
            while (stack != null && (!stack.layered || stacks.add(stack))) {
                LayerStack.Successor successor = stack.successor();
                stack = successor == null ? null : successor.target().stack();
            }
        }
        return stacks;
    }
}
