package org.tarndb.txn.index;

import java.util.Arrays;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.IndexEntries;
import org.tarndb.storage.sort.EntrySorter;
import org.tarndb.storage.sort.SortedEntries;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.store.StoreLoader;
import org.tarndb.storage.version.BuildCursor;
import org.tarndb.txn.memory.SortMemory;

/** An external sort that turns the changes to an index into a layer of runs. Not thread-safe. */
public final class EntryChangeSorter implements AutoCloseable {
    // The first byte of a sorted value.
    private static final byte ADD = 0;
    private static final byte REPLACE = 1;
    private static final byte DELETE = 2;

    private final IndexEntries index;
    private final StoreLoader layer;
    private final Runnable cancellationCheck;
    private final SortMemory memory;
    private final EntrySorter sorter;

    public EntryChangeSorter(IndexEntries index, long rows, SortSpace space, Runnable cancellationCheck) {
        this.index = index;
        this.layer = space.stores().diskSpace(index).loader(0);
        this.cancellationCheck = cancellationCheck;
        this.memory = space.reserve(index.isSorted() ? 0 : rows, 2 * space.spillBytes());
        try {
            this.sorter =
                    new EntrySorter(space.options(memory.bytes(), cancellationCheck, bytes -> {}), 2 * rows, true);
        } catch (RuntimeException | Error e) {
            memory.close();
            throw e;
        }
    }

    /** Adds a change. Rows must be added in key order. */
    public void add(byte[] rowKey, EntryChange change) {
        add(change.removedKey(), rowKey, DELETE, IndexEntries.NO_VALUE);
        add(change.writtenKey(), rowKey, change.replaces() ? REPLACE : ADD, change.value());
    }

    private void add(byte @Nullable [] key, byte[] rowKey, byte operation, byte[] value) {
        if (key != null && index.isSorted()) {
            write(index.entryOf(key, rowKey), operation, value);
        } else if (key != null) {
            byte[] entry = index.entryOf(key, rowKey);
            byte[] tagged = new byte[1 + value.length];
            tagged[0] = operation;
            System.arraycopy(value, 0, tagged, 1, value.length);
            sorter.add(entry, 0, entry.length, tagged);
        }
    }

    private void write(byte[] entry, byte operation, byte[] value) {
        switch (operation) {
            case ADD -> layer.add(entry, value);
            case REPLACE -> layer.replace(entry, value);
            default -> layer.delete(entry);
        }
    }

    /**
     * Writes the changes of the rows that the cursor covers, and returns a function that lays them over the index.
     * Changes of other rows may have been added only for a unique index whose entries end with a row key.
     *
     * @param onAdded receives all new entries in order, whether or not the cursor covers them
     */
    public UnaryOperator<SortedStore> write(BuildCursor cursor, Consumer<byte[]> onAdded) {
        SortedEntries sorted = sorter.sort();
        for (boolean more = sorted.next(); more; ) {
            cancellationCheck.run();
            byte[] entry = Arrays.copyOfRange(sorted.bytes(), sorted.start(), sorted.end());
            byte[] tagged = Objects.requireNonNull(sorted.value());
            byte operation = tagged[0];
            more = sorted.next();
            if (more && Arrays.equals(entry, 0, entry.length, sorted.bytes(), sorted.start(), sorted.end())) {
                // The entry passes from one row to another.
                tagged = operation == DELETE ? Objects.requireNonNull(sorted.value()) : tagged;
                operation = REPLACE;
                more = sorted.next();
            }
            if (operation == ADD) {
                onAdded.accept(entry);
            }
            if (cursor == BuildCursor.END || !index.endsWithRowKey() || cursor.covers(index.rowKey(entry))) {
                write(entry, operation, Arrays.copyOfRange(tagged, 1, tagged.length));
            }
        }
        return layer.buildLayer();
    }

    /** Ends the input, and returns whether two entries conflict. */
    public boolean hasDuplicateKey() {
        byte[] previous = null;
        for (SortedEntries sorted = sorter.sort(); sorted.next(); ) {
            cancellationCheck.run();
            byte[] entry = Arrays.copyOfRange(sorted.bytes(), sorted.start(), sorted.end());
            if (previous != null && index.conflict(previous, entry)) {
                return true;
            }
            previous = index.representative(previous, entry);
        }
        return false;
    }

    @Override
    public void close() {
        sorter.close();
        memory.close();
        layer.close();
    }
}
