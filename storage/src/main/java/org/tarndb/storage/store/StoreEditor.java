package org.tarndb.storage.store;

import org.jspecify.annotations.Nullable;
import org.tarndb.storage.run.Run;
import org.tarndb.storage.tree.Tree;
import org.tarndb.storage.tree.TreeEditor;

/**
 * A mutable view for applying a batch of changes to a store. {@link #put} and {@link #remove} look up the previous
 * value. The other updates read no run, and rely on the caller to know whether the key exists. Not thread-safe.
 */
public final class StoreEditor {
    /** Copying a path for each of this many changes costs less than a tree editor. */
    private static final int MAX_SINGLE_WRITES = 2;

    /** Stands for a previous value that {@link #replace} must look up. Compared by reference. */
    public static final byte[] UNKNOWN = new byte[0];

    private final Representation base;
    /** The memtable while there is no {@link #editor}, which the first changes do not need. */
    private Tree<byte[]> tree;

    private @Nullable TreeEditor<byte[]> editor;
    private int writes;
    private long heapBytes;
    private long size;

    /** The store with the current contents, or null if there have been changes since it was built. */
    private @Nullable SortedStore built;

    StoreEditor(Representation base, long size) {
        this.base = base;
        this.tree = base.memtable().tree();
        this.heapBytes = base.memtable().heapBytes();
        this.size = size;
    }

    StoreEditor(Representation base, SortedStore original) {
        this(base, original.size());
        this.built = original;
    }

    /** Returns the estimated size of the memtable. */
    public long heapBytes() {
        return heapBytes;
    }

    public byte @Nullable [] get(byte[] key) {
        return base.resolve(key, editor == null ? tree.get(key) : editor.get(key));
    }

    /** Maps the key to the value, and returns the previous value or null. */
    public byte @Nullable [] put(byte[] key, byte[] value) {
        return replace(key, UNKNOWN, value);
    }

    /** Removes a key, and returns the previous value or null. */
    public byte @Nullable [] remove(byte[] key) {
        return replace(key, UNKNOWN, null);
    }

    /** Sets a key whose presence is known, or removes it if the value is null. */
    public void change(byte[] key, boolean present, byte @Nullable [] value) {
        replace(key, present ? SortedStore.NO_VALUE : null, value);
    }

    /** Adds a key that is known to be absent. */
    public void insert(byte[] key, byte[] value) {
        replace(key, null, value);
    }

    /** Removes a key that is known to be present. */
    public void delete(byte[] key) {
        replace(key, SortedStore.NO_VALUE, null);
    }

    /**
     * Sets a key, or removes it if the value is null, and returns the previous value or null.
     *
     * @param known the previous value, null if the key is absent, or {@link #UNKNOWN}
     */
    public byte @Nullable [] replace(byte[] key, byte @Nullable [] known, byte @Nullable [] value) {
        assert value != UNKNOWN;
        // A tombstone is written only for a key that exists.
        byte[] old = known == UNKNOWN && value == null && base.stack().layered ? get(key) : known;
        if (old == null && value == null) {
            return null;
        }
        byte[] entry = value == null && base.stack().mayContain(key) ? Run.TOMBSTONE : value;
        byte[] previous;
        if (entry != null && editor == null && writes++ < MAX_SINGLE_WRITES) {
            previous = tree.get(key);
            tree = tree.put(key, previous, entry);
        } else {
            if (editor == null) {
                editor = tree.edit();
            }
            previous = entry == null ? editor.remove(key) : editor.put(key, entry);
        }
        if (previous != entry) {
            heapBytes += Memtable.entryBytes(key.length, entry) - Memtable.entryBytes(key.length, previous);
            built = null;
        }
        if (old == UNKNOWN) {
            old = previous == null && base.stack().layered ? base.stack().get(key) : previous;
            old = old == Run.TOMBSTONE ? null : old;
        }
        size += (value == null ? 0 : 1) - (old == null ? 0 : 1);
        return old;
    }

    /** Sets a key, or removes it if the value is null, but leaves the size unchanged. */
    void write(byte[] key, byte @Nullable [] value) {
        change(key, true, value);
        size += value == null ? 1 : 0;
    }

    Representation representation() {
        return new Representation(new Memtable(editor == null ? tree : editor.build(), heapBytes), base.stack());
    }

    /** Returns the current contents, or the original store if nothing changed. Later edits do not affect the result. */
    public SortedStore build() {
        if (built == null) {
            built = new SortedStore(
                    representation(),
                    base.stack().layered ? Math.max(0, size) : editor == null ? tree.size() : editor.size());
        }
        return built;
    }
}
