package org.tarndb.storage.store;

import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.run.Run;
import org.tarndb.storage.run.RunWriter;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.tree.Tree;
import org.tarndb.storage.tree.TreeBuilder;

/**
 * A bulk loader for entries or changes in strictly ascending key order. It builds a tree and, in a space on disk,
 * switches to writing runs once the tree is large. Methods throw DISK_FULL or IO_ERROR. Not thread-safe.
 */
public final class StoreLoader implements AutoCloseable {
    private final StoreSpace space;
    private final long maxHeapBytes;
    private TreeBuilder<byte[]> tree = Tree.builder();
    private @Nullable RunWriter writer;
    private @Nullable List<? extends Layer> result;
    private long heapBytes;
    private long size;

    StoreLoader(StoreSpace space, long maxHeapBytes) {
        this.space = space;
        this.maxHeapBytes = maxHeapBytes;
    }

    /** Adds a new key. */
    public void add(byte[] key, byte[] value) {
        add(key, 0, key.length, value);
    }

    /** Adds the new key {@code bytes[start, end)}, copying the key but not the value. */
    public void add(byte[] bytes, int start, int end, byte[] value) {
        write(bytes, start, end, value);
        size++;
    }

    /** Changes a key that exists in the store passed to {@link #buildOver}. */
    public void replace(byte[] key, byte[] value) {
        write(key, 0, key.length, value);
    }

    /** Removes a key that exists in the store passed to {@link #buildOver}. */
    public void delete(byte[] key) {
        write(key, 0, key.length, Run.TOMBSTONE);
        size--;
    }

    /** Returns the number of added keys minus the number of deleted keys. */
    public long size() {
        return size;
    }

    private void write(byte[] bytes, int start, int end, byte[] value) {
        heapBytes += Memtable.entryBytes(end - start, value);
        if (writer == null && heapBytes > maxHeapBytes) {
            writer = space.writer(() -> heapBytes / StoreSpace.HEAP_BYTES_PER_DISK_BYTE);
            StoreSpace.write(tree.build().cursor(KeyRange.all()), writer, () -> {});
            tree = Tree.builder();
        }
        if (writer == null) {
            tree.add(bytes, start, end, value);
        } else {
            writer.add(bytes, start, end, value);
        }
    }

    /** Ends the input and returns a store with the added entries. */
    public SortedStore build() {
        List<? extends Layer> layers = finish();
        return !layers.isEmpty() && layers.get(0) instanceof Memtable memtable
                ? new SortedStore(Representation.onHeap(memtable), size)
                : buildOver(SortedStore.empty());
    }

    /** Ends the input and returns a store with the changes applied. May be called for several stores. */
    public SortedStore buildOver(SortedStore lower) {
        return lower.with(finish(), size);
    }

    /**
     * Ends the input and returns a function like {@link #buildOver}. If the loader has switched to runs, the function
     * accesses no file and its cost does not depend on the number of changes.
     */
    public UnaryOperator<SortedStore> buildLayer() {
        return SortedStore.layer(finish(), size);
    }

    private List<? extends Layer> finish() {
        if (result == null && writer != null) {
            result = RunLayer.of(writer.finish(), space.deletion);
        } else if (result == null) {
            result = tree.size() == 0 ? List.of() : List.of(new Memtable(tree.build(), heapBytes));
        }
        return result;
    }

    /** Deletes the files unless a store was built. */
    @Override
    public void close() {
        if (writer != null) {
            writer.close();
        }
    }
}
