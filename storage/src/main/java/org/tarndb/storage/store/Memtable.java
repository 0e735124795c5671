package org.tarndb.storage.store;

import org.jspecify.annotations.Nullable;
import org.tarndb.storage.tree.Cursor;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.tree.Tree;

/** A layer on the heap, with its estimated size. */
sealed class Memtable implements Layer permits AppendedMemtable {
    static final Memtable EMPTY = new Memtable(Tree.empty(), 0);

    /** The key's array header and a share of tree nodes that are two-thirds full. */
    private static final int ENTRY_BYTES = 44;

    private static final int VALUE_BYTES = 20;

    private final Tree<byte[]> tree;
    private final long heapBytes;

    Memtable(Tree<byte[]> tree, long heapBytes) {
        this.tree = tree;
        this.heapBytes = heapBytes;
    }

    Tree<byte[]> tree() {
        return tree;
    }

    final long heapBytes() {
        return heapBytes;
    }

    /** Returns a memtable with another entry, whose key this one lacks. */
    Memtable append(byte[] key, byte[] value) {
        return new AppendedMemtable(tree, null, key, value, heapBytes + entryBytes(key.length, value));
    }

    /** Returns the estimated heap size of an entry, or 0 if the value is null. */
    static long entryBytes(int keyLength, byte @Nullable [] value) {
        return value == null
                ? 0
                : (long) ENTRY_BYTES + keyLength + (value.length == 0 ? 0 : VALUE_BYTES + value.length);
    }

    static long estimateBytes(long entries, long contentBytes) {
        return entries * (ENTRY_BYTES + VALUE_BYTES) + contentBytes;
    }

    boolean isEmpty() {
        return tree.isEmpty();
    }

    @Override
    public byte @Nullable [] get(byte[] key) {
        return tree().get(key);
    }

    @Override
    public boolean mayContain(byte[] key) {
        return get(key) != null;
    }

    @Override
    public Cursor<byte[]> cursor(KeyRange range, boolean descending) {
        return tree().cursor(range, descending);
    }

    @Override
    public long count(KeyRange range) {
        return tree().count(range);
    }

    @Override
    public byte @Nullable [] lastKey() {
        Cursor<byte[]> last = cursor(KeyRange.all(), true);
        return last.next() ? last.key() : null;
    }
}
