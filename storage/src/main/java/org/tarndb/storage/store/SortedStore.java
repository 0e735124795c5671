package org.tarndb.storage.store;

import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.run.Run;
import org.tarndb.storage.tree.Cursor;
import org.tarndb.storage.tree.DiffCursor;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.tree.Tree;
import org.tarndb.storage.tree.TreeBuilder;
import org.tarndb.storage.tree.TreeCheck;

/**
 * An immutable sorted map of byte strings: the rows of a table or the entries of an index, on either engine. An update
 * returns a new store. Dumps and compactions change only how a store holds its content, so two references to the same
 * store always denote the same content.
 *
 * <p>Reading a store that has runs requires a {@link org.tarndb.storage.run.Pin}, and can fail with FILE_CORRUPTED or
 * IO_ERROR. Keys and values must not be modified. Thread-safe.
 */
public final class SortedStore {
    /** An empty value that keeps its identity when it is written to a run and read back. */
    public static final byte[] NO_VALUE = Run.NO_VALUE;

    private static final SortedStore EMPTY = new SortedStore(Representation.onHeap(Memtable.EMPTY), 0);

    /** Smaller estimates are not worth a search for the first and last live entry. */
    private static final int MAX_UNVERIFIED_ESTIMATE = 256;

    private final long size;

    /** Not volatile: every value is immutable and equivalent, and taking a pin makes earlier replacements visible. */
    Representation representation;

    /** The size of the memtable that this store gave up in a dump, which its predecessors may still retain. */
    private long releasedBytes;

    /** The last result of {@link #memtableBytesNotIn}, which is often repeated for the stores of restore points. */
    private @Nullable Unshared unshared;

    private record Unshared(WeakReference<Memtable> own, WeakReference<Memtable> other, long bytes) {}

    /** The function that the values of a {@linkplain #mapped view} pass through. */
    private final @Nullable UnaryOperator<byte[]> mapper;

    SortedStore(Representation representation, long size) {
        this(representation, size, null);
    }

    private SortedStore(Representation representation, long size, @Nullable UnaryOperator<byte[]> mapper) {
        this.representation = representation;
        this.size = size;
        this.mapper = mapper;
    }

    /**
     * Returns a view in which {@link #get}, cursors and differences pass each value through a function. The view must not
     * be edited or stored. Like a cursor, it retains the current memtable.
     */
    public SortedStore mapped(UnaryOperator<byte[]> function) {
        return new SortedStore(representation, size, function);
    }

    byte @Nullable [] map(byte @Nullable [] value) {
        return mapper == null || value == null ? value : mapper.apply(value);
    }

    private Cursor<byte[]> map(Cursor<byte[]> cursor) {
        return mapper == null ? cursor : new MappedCursor(cursor, mapper);
    }

    public static SortedStore empty() {
        return EMPTY;
    }

    /** Returns what an entry adds to {@link #heapBytes}, or 0 if the value is null. */
    public static long entryBytes(byte[] key, byte @Nullable [] value) {
        return Memtable.entryBytes(key.length, value);
    }

    /** Returns the exact number of entries. */
    public long size() {
        return size;
    }

    public boolean isEmpty() {
        return size == 0;
    }

    public byte @Nullable [] get(byte[] key) {
        return map(representation.get(key));
    }

    /** Returns an ascending cursor over the range. */
    public Cursor<byte[]> cursor(KeyRange range) {
        return cursor(range, false);
    }

    public Cursor<byte[]> cursor(KeyRange range, boolean descending) {
        return map(representation.cursor(range, descending, null));
    }

    /** Returns an ascending cursor that bypasses the block cache, for a long scan that is not repeated. */
    public Cursor<byte[]> uncachedCursor(KeyRange range) {
        return uncachedCursor(range, false);
    }

    public Cursor<byte[]> uncachedCursor(KeyRange range, boolean descending) {
        return map(representation.uncachedCursor(range, descending));
    }

    /**
     * Returns a cursor for each layer. Together they return every key in a range, and also overwritten and deleted
     * ones. Reading them is faster than merging them. Their values must not be used.
     */
    public List<Cursor<byte[]>> layerCursors(KeyRange range) {
        List<Cursor<byte[]>> cursors = new ArrayList<>();
        representation.layers().forEach(layer -> cursors.add(layer.cursor(range, false)));
        return cursors;
    }

    /** Returns the index entries with a key, using Bloom filters. The key must include all key columns of the index. */
    public Cursor<byte[]> lookup(byte[] indexKey) {
        return representation.cursor(KeyRange.prefix(indexKey), false, indexKey);
    }

    /** Estimates the number of entries in a range. The result is exact unless layers override each other. */
    public long estimate(KeyRange range) {
        List<Layer> layers = representation.layers();
        long total = count(layers, KeyRange.all());
        long inRange = count(layers, range);
        if (inRange == total || total == size) {
            return Math.min(inRange, size);
        }
        if (inRange > MAX_UNVERIFIED_ESTIMATE) {
            // The finished jobs of a queue leave their deleted entries at one end of a range.
            Cursor<byte[]> first = cursor(range, false);
            Cursor<byte[]> last = cursor(range, true);
            inRange =
                    first.next() && last.next() ? count(layers, new KeyRange(first.key(), true, last.key(), true)) : 0;
        }
        return (long) Math.ceil((double) inRange / total * size);
    }

    private static long count(List<Layer> layers, KeyRange range) {
        long count = 0;
        for (Layer layer : layers) {
            count += layer.count(range);
        }
        return count;
    }

    /** Returns a present or deleted key that no key exceeds, or null if there is none. Reads no file. */
    public byte @Nullable [] upperBound() {
        byte[] bound = null;
        for (Layer layer : representation.layers()) {
            byte[] last = layer.lastKey();
            bound = Arrays.compareUnsigned(last, bound) > 0 ? last : bound;
        }
        return bound;
    }

    public DiffCursor<byte[]> changesSince(SortedStore older) {
        return changesSince(older, KeyRange.all());
    }

    public DiffCursor<byte[]> changesSince(SortedStore older, KeyRange range) {
        return changesSince(older, range, () -> {});
    }

    /**
     * Returns the keys in a range whose values differ from those in another store, and possibly keys that were
     * rewritten with equal bytes. The cost is proportional to the changes if the stores are {@linkplain #isNear near},
     * and otherwise to their memtables and the runs that they do not share.
     *
     * @param cancellationCheck called periodically while unchanged entries are skipped; throws to cancel
     */
    public DiffCursor<byte[]> changesSince(SortedStore older, KeyRange range, Runnable cancellationCheck) {
        DiffCursor<byte[]> changes = StoreDiff.between(older.representation, representation, range, cancellationCheck);
        return mapper == null && older.mapper == null ? changes : new MappedCursor.Diff(changes, older, this);
    }

    /** Returns true if another version certainly has the same entry for a key, and otherwise false. Reads no run. */
    public boolean sharesEntry(SortedStore other, byte[] key) {
        Representation left = representation;
        Representation right = other.representation;
        return this == other
                || (left.stack() == right.stack()
                        && left.memtable().get(key) == right.memtable().get(key));
    }

    /** Returns whether two versions of a store are at most one dump apart. */
    public boolean isNear(SortedStore other) {
        Representation left = representation;
        Representation right = other.representation;
        return left.stack() == right.stack()
                || !(left.stack().layered || right.stack().layered)
                || left.precedes(right)
                || right.precedes(left);
    }

    public SortedStore put(byte[] key, byte[] value) {

        StoreEditor editor = edit();
        editor.put(key, value);
        return editor.build();
    }

    public SortedStore remove(byte[] key) {
        StoreEditor editor = edit();
        editor.remove(key);
        return editor.build();
    }

    /** Adds a key that the store has never had. Takes constant time while nobody reads the results. */
    public SortedStore append(byte[] key, byte[] value) {
        Representation base = writable();
        return new SortedStore(new Representation(base.memtable().append(key, value), base.stack()), size + 1);
    }

    public StoreEditor edit() {
        return new StoreEditor(writable(), this);
    }

    private Representation writable() {
        // A stack identifies the versions of one store, so unrelated stores must not share that of the empty store.
        return this == EMPTY ? Representation.onHeap(Memtable.EMPTY) : representation.advanced(KeyRange.all());
    }

    /** Returns this store with changes applied. The layers are ordered newest first. */
    SortedStore with(List<? extends Layer> changes, long addedEntries) {
        if (changes.isEmpty()) {
            return this;
        }
        if (changes.size() == 1 && changes.get(0) instanceof Memtable memtable) {
            StoreEditor editor = edit();
            for (Cursor<byte[]> cursor = memtable.cursor(KeyRange.all(), false); cursor.next(); ) {
                editor.write(cursor.key(), cursor.value() == Run.TOMBSTONE ? null : cursor.value());
            }
            return new SortedStore(editor.representation(), size + addedEntries);
        }
        List<Layer> layers = new ArrayList<>(changes);
        layers.addAll(representation.advanced(KeyRange.all()).layers());
        return new SortedStore(new Representation(Memtable.EMPTY, new LayerStack(layers)), size + addedEntries);
    }

    static UnaryOperator<SortedStore> layer(List<? extends Layer> changes, long addedEntries) {
        return lower -> lower.size + addedEntries == 0 ? EMPTY : lower.with(changes, addedEntries);
    }

    /**
     * Returns a function that applies this {@linkplain StoreSpace#forChanges store of changes} to another store, which
     * then shares its runs. Neither reads a file.
     *
     * @param addedEntries the number of keys that the changes add, minus those that they delete
     */
    public UnaryOperator<SortedStore> asLayer(long addedEntries) {
        List<Layer> layers = new ArrayList<>();
        for (Layer layer : representation.layers()) {
            if (layer instanceof Memtable memtable) {
                TreeBuilder<byte[]> tree = Tree.builder();
                for (Cursor<byte[]> cursor = memtable.cursor(KeyRange.all(), false); cursor.next(); ) {
                    byte[] value = cursor.value() == NO_VALUE ? Run.TOMBSTONE : cursor.value();
                    tree.add(cursor.keyBytes(), cursor.keyStart(), cursor.keyEnd(), value);
                }
                layers.add(new Memtable(tree.build(), memtable.heapBytes()));
            } else if (layer instanceof RunLayer stored && stored.deletion == NO_VALUE) {
                layers.addAll(RunLayer.of(stored.runs));
            } else {
                throw TarnException.internal("changes were spilled without tombstones");
            }
        }
        return layer(layers, addedEntries);
    }

    /** Returns a copy on the heap that another database may own. Takes constant time if there are no runs. */
    public SortedStore detach() {
        Representation current = representation;
        if (!current.stack().layered) {
            return new SortedStore(Representation.onHeap(current.memtable()), size);
        }
        return StoreSpace.HEAP.copy(this, () -> {});
    }

    /** Returns whether the store has been dumped, so that reading it may access files. */
    public boolean hasRuns() {
        return representation.stack().layered;
    }

    /** Returns whether a memtable is waiting for its dump. */
    public boolean isFrozen() {
        return heapBytes() > representation.memtable().heapBytes();
    }

    /** Returns the runs that currently hold the content. */
    public List<Run> runs() {
        return runsOf(representation.stack().layers());
    }

    static List<Run> runsOf(List<? extends Layer> layers) {
        if (layers.size() <= 1) {
            return !layers.isEmpty() && layers.get(0) instanceof RunLayer only ? only.runs : List.of();
        }
        List<Run> runs = new ArrayList<>();
        for (Layer layer : layers) {
            if (layer instanceof RunLayer stored) {
                runs.addAll(stored.runs);
            }
        }
        return runs;
    }

    /** Returns the mean uncompressed size of an entry in the runs, or 0 if there are none. Reads no file. */
    public long meanRunEntryBytes() {
        long bytes = 0;
        long entries = 0;
        for (Run run : runs()) {
            bytes += run.contentBytes();
            entries += run.entries();
        }
        return bytes / Math.max(1, entries);
    }

    /** Returns the estimated size of the memtables, including those that are being dumped. */
    public long heapBytes() {
        Representation current = representation;
        long bytes = current.memtable().heapBytes();
        List<Layer> layers = current.stack().layers();
        for (int i = 0; i < layers.size(); i++) {
            bytes += layers.get(i) instanceof Memtable frozen ? frozen.heapBytes() : 0;
        }
        return bytes;
    }

    /** Estimates the heap bytes that this store and its predecessors retain beyond those of its successor. */
    public long bytesNotIn(SortedStore newer) {
        Representation own = representation;
        Representation other = newer.representation;
        if (this == newer) {
            return 0;
        }
        return own.stack() != other.stack() && other.stack().layered
                ? releasedBytes + own.memtable().heapBytes()
                : releasedBytes
                        + own.memtable().tree().bytesNotIn(other.memtable().tree());
    }

    /** Estimates the heap bytes of the memtable that this store does not share with another, such as its original. */
    public long memtableBytesNotIn(SortedStore other) {
        Memtable own = representation.memtable();
        Memtable theirs = other.representation.memtable();
        Unshared known = unshared;
        if (known == null || !known.own.refersTo(own) || !known.other.refersTo(theirs)) {
            known = new Unshared(
                    new WeakReference<>(own),
                    new WeakReference<>(theirs),
                    own.tree().bytesNotIn(theirs.tree()));
            unshared = known;
        }
        return known.bytes;
    }

    /** Replaces the representation with an equivalent one, and directs the other versions of this store to it. */
    void supersede(Representation current, Representation replacement) {
        current.stack().setSuccessor(current.memtable(), replacement);
        releasedBytes = current.memtable().heapBytes();
        representation = replacement;
    }

    /** Returns a description of the first violated invariant of the memtable, or null. */
    public @Nullable String firstProblem() {
        return TreeCheck.firstProblem(representation.memtable().tree());
    }
}
