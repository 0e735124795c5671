package org.tarndb.txn.index;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.IndexEntries;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.codec.KeyWriter;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.sort.EntrySorter;
import org.tarndb.storage.sort.SortOptions;
import org.tarndb.storage.sort.SortedEntries;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.store.StoreEditor;
import org.tarndb.storage.store.StoreLoader;
import org.tarndb.storage.store.StoreSpace;
import org.tarndb.storage.tree.Cursor;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.tree.Tree;
import org.tarndb.txn.memory.SortMemory;

/**
 * A bulk loader that derives index entries from rows, sorts them, and builds a tree. Holds sort memory and temporary
 * files until closed. Not thread-safe.
 */
public final class IndexLoader implements AutoCloseable {
    /** Up to this many entries are inserted individually if the tree is {@link #MIN_SIZE_RATIO} times larger. */
    private static final int MAX_POINT_INSERTS = 1024;

    private static final int MIN_SIZE_RATIO = 8;

    /** Two entries with the same unique key, in ascending order. */
    public record Duplicate(byte[] entry, byte[] next) {}

    private final IndexEntries index;
    private final boolean withValues;
    private final Runnable cancellationCheck;
    /** The rows that are replaced before the index becomes visible. Expression errors in them are ignored. */
    private final Tree<byte[]> changed;

    private final SortMemory memory;
    private final EntrySorter sorter;
    private long rowsRead;
    private long entriesRead;
    private @Nullable Duplicate duplicate;

    private IndexLoader(
            IndexEntries index,
            Tree<byte[]> changed,
            SortSpace space,
            long rows,
            long sortBytes,
            RowGate gate,
            Runnable cancellationCheck) {
        this.index = index;
        this.changed = changed;
        this.withValues = index.includedLayout() != null;
        this.cancellationCheck = cancellationCheck;
        this.memory = space.reserve(rows, sortBytes);
        try {
            this.sorter = new EntrySorter(
                    new SortOptions(memory.bytes(), space.files(), cancellationCheck, gate::onSpill), rows, withValues);
        } catch (RuntimeException | Error e) {
            memory.close();
            throw e;
        }
    }

    /**
     * Reads rows and feeds their entries to the sorter, leaving the cursor on the last row read.
     *
     * @param maxRows the maximum number of rows to read
     * @param sortBytes the memory budget of the sort
     * @param gate paces the scan, may stop it early, and is notified of spills
     * @param cancellationCheck called about every {@link RowGate#CHECK_ROWS} entries while sorting and loading; throws
     *     to cancel
     * @throws UncomputableKeyException if an index expression fails for a row
     * @throws TarnException DISK_FULL, IO_ERROR, or an error from a callback
     */
    public static IndexLoader read(
            IndexEntries index,
            Cursor<byte[]> cursor,
            long maxRows,
            SortSpace space,
            long sortBytes,
            RowGate gate,
            Runnable cancellationCheck) {
        return read(
                new IndexLoader(index, Tree.empty(), space, maxRows, sortBytes, gate, cancellationCheck),
                cursor,
                maxRows,
                gate);
    }

    private static IndexLoader read(IndexLoader load, Cursor<byte[]> cursor, long maxRows, RowGate gate) {
        try {
            load.read(cursor, maxRows, gate);
            return load;
        } catch (RuntimeException | Error e) {
            load.close();
            throw e;
        }
    }

    /**
     * Builds the entries for all rows without checking uniqueness.
     *
     * @param changed the rows changed by the same transaction; such a row is skipped if an index expression fails for
     *     it
     * @param sortBytes the memory budget of the sort
     * @param cancellationCheck called periodically; throws to cancel
     * @throws TarnException SQLSTATE class 22 if an index expression fails for a row, DISK_FULL or IO_ERROR
     */
    public static SortedStore entries(
            IndexEntries index,
            SortedStore rows,
            Tree<byte[]> changed,
            SortSpace space,
            long sortBytes,
            Runnable cancellationCheck) {
        Cursor<byte[]> cursor = rows.cursor(KeyRange.all());
        RowGate gate = RowGate.reporting(read -> cancellationCheck.run());
        IndexLoader loader = new IndexLoader(index, changed, space, rows.size(), sortBytes, gate, cancellationCheck);
        try (IndexLoader load = read(loader, cursor, rows.size(), gate)) {
            return load.build();
        } catch (UncomputableKeyException e) {
            throw UncomputableKeyException.buildError(index, e.rowKey(), e.reason());
        }
    }

    private void read(Cursor<byte[]> cursor, long maxRows, RowGate gate) {
        KeyWriter writer = new KeyWriter();
        long admitted = 0;
        while (rowsRead < maxRows) {
            if (rowsRead == admitted) {
                admitted += gate.admit(rowsRead);
            }
            if (rowsRead == admitted || !cursor.next()) {
                break;
            }
            rowsRead++;
            byte[] row = cursor.value();
            if (write(writer, cursor)) {
                sorter.add(writer.buffer(), 0, writer.length(), withValues ? index.value(row) : null);
                entriesRead++;
            }
        }
    }

    private boolean write(KeyWriter writer, Cursor<byte[]> row) {
        try {
            return index.write(writer, row.value(), row.key());
        } catch (TarnException e) {
            if (!index.isEvaluationError(e)) {
                throw e;
            }
            byte[] key = row.key();
            if (changed.get(key) != null) {
                return false;
            }
            throw new UncomputableKeyException(key, e);
        }
    }

    /** Returns the number of rows read, including rows that have no entry. */
    public long rowsRead() {
        return rowsRead;
    }

    /**
     * Builds a tree of the entries without checking uniqueness. Call either this method or {@link #mergeInto}, once.
     *
     * @throws TarnException DISK_FULL, IO_ERROR, or the cancellation error
     */
    public SortedStore build() {
        return load(sorter.sort(), false);
    }

    /**
     * Merges the entries into an existing tree.
     *
     * @param existing a tree that contains none of the new entries
     * @return the merged tree, or null if uniqueness is violated; see {@link #duplicate}
     * @throws TarnException DISK_FULL, IO_ERROR, or the cancellation error
     */
    public @Nullable SortedStore mergeInto(SortedStore existing) {
        SortedEntries sorted = sorter.sort();
        boolean unique = index.index().unique();
        SortedStore tree;
        if (existing.isEmpty()) {
            tree = load(sorted, unique);
        } else if (entriesRead <= MAX_POINT_INSERTS && entriesRead < existing.size() / MIN_SIZE_RATIO) {
            tree = putOneByOne(sorted, existing, unique);
        } else {
            tree = merge(sorted, existing, unique);
        }
        return duplicate == null ? tree : null;
    }

    /** Returns the duplicate that {@link #mergeInto} found, or null. */
    public @Nullable Duplicate duplicate() {
        return duplicate;
    }

    private SortedStore load(SortedEntries sorted, boolean unique) {
        SortedAppender appender = new SortedAppender(unique);
        while (duplicate == null && sorted.next()) {
            appender.add(sorted.bytes(), sorted.start(), sorted.end(), value(sorted));
        }
        return appender.builder.build();
    }

    private SortedStore merge(SortedEntries sorted, SortedStore existing, boolean unique) {
        SortedAppender appender = new SortedAppender(unique);
        Cursor<byte[]> old = existing.cursor(KeyRange.all());
        boolean hasOld = old.next();
        boolean hasNew = sorted.next();
        while (duplicate == null && (hasOld || hasNew)) {
            if (hasOld && (!hasNew || compare(old, sorted) < 0)) {
                appender.add(old.keyBytes(), old.keyStart(), old.keyEnd(), old.value());
                hasOld = old.next();
            } else {
                appender.add(sorted.bytes(), sorted.start(), sorted.end(), value(sorted));
                hasNew = sorted.next();
            }
        }
        return appender.builder.build();
    }

    private static int compare(Cursor<byte[]> old, SortedEntries sorted) {
        return Arrays.compareUnsigned(
                old.keyBytes(), old.keyStart(), old.keyEnd(), sorted.bytes(), sorted.start(), sorted.end());
    }

    private SortedStore putOneByOne(SortedEntries sorted, SortedStore existing, boolean unique) {
        List<byte[]> added = new ArrayList<>();
        StoreEditor editor = existing.edit();
        while (sorted.next()) {
            pollCancellation(added.size());
            byte[] entry = Arrays.copyOfRange(sorted.bytes(), sorted.start(), sorted.end());
            editor.put(entry, value(sorted));
            added.add(entry);
        }
        SortedStore tree = editor.build();
        for (int i = 0; unique && duplicate == null && i < added.size(); i++) {
            pollCancellation(i);
            findDuplicate(tree, added.get(i));
        }
        return tree;
    }

    private void findDuplicate(SortedStore tree, byte[] entry) {
        byte[] key = Arrays.copyOf(entry, index.keyLength(entry));
        byte[] holder =
                index.mustBeUnique(entry) ? DuplicateKeys.findDuplicate(tree, index, key, index.rowKey(entry)) : null;
        if (holder != null) {
            byte[] other = IndexEntries.join(key, holder);
            boolean isNext = Arrays.compareUnsigned(entry, other) < 0;
            duplicate = new Duplicate(isNext ? entry : other, isNext ? other : entry);
        }
    }

    private void pollCancellation(long done) {
        if (done % RowGate.CHECK_ROWS == 0) {
            cancellationCheck.run();
        }
    }

    private byte[] value(SortedEntries entry) {
        byte[] value = withValues ? entry.value() : null;
        return value == null ? IndexEntries.NO_VALUE : value;
    }

    /** Releases the sort memory and temporary files. Never throws. */
    @Override
    public void close() {
        sorter.close();
        memory.close();
    }

    /** A tree builder that takes sorted entries and, for a unique index, detects adjacent duplicates. */
    private final class SortedAppender {
        private final StoreLoader builder = StoreSpace.HEAP.loader();
        private final boolean unique;
        private byte[] last = new byte[64];
        private int lastLength = -1;

        SortedAppender(boolean unique) {
            this.unique = unique;
        }

        void add(byte[] bytes, int start, int end, byte[] value) {
            if (unique) {
                if (lastLength >= 0 && hasKeyOfLast(bytes, start, end)) {
                    duplicate = new Duplicate(Arrays.copyOf(last, lastLength), Arrays.copyOfRange(bytes, start, end));
                    return;
                }
                keepLast(bytes, start, end);
            }
            pollCancellation(builder.size());
            builder.add(bytes, start, end, value);
        }

        private boolean hasKeyOfLast(byte[] bytes, int start, int end) {
            int mismatch = Arrays.mismatch(last, 0, lastLength, bytes, start, end);
            if (mismatch >= 0 && mismatch < index.keyLength(last)) {
                return false;
            }
            return haveSameKey(index, Arrays.copyOf(last, lastLength), Arrays.copyOfRange(bytes, start, end));
        }

        private void keepLast(byte[] bytes, int start, int end) {
            lastLength = end - start;
            if (last.length < lastLength) {
                last = new byte[2 * lastLength];
            }
            System.arraycopy(bytes, start, last, 0, lastLength);
        }
    }

    /** Creates the error for a duplicate found while creating a unique index. */
    public static TarnException duplicateError(TableDef table, IndexEntries index, byte[] entry, byte[] other) {
        String kind = index.index().constraint() ? "constraint" : "index";
        return new TarnException(ErrorCode.UNIQUE_VIOLATION, "could not create unique " + kind + " \"" + index + "\"")
                .withDetail("Key " + index.describe(entry) + " is duplicated in rows "
                        + table.describeKey(index.rowKey(entry)) + " and " + table.describeKey(index.rowKey(other))
                        + " of table \"" + table.name() + "\".");
    }

    /** Creates the error for a duplicate that REINDEX finds in an existing unique index. */
    public static TarnException corruptionError(TableDef table, IndexEntries index, byte[] entry, byte[] other) {
        return new TarnException(ErrorCode.INDEX_CORRUPTED, "unique index \"" + index + "\" is corrupted")
                .withDetail("Key " + index.describe(entry) + " is duplicated in rows "
                        + table.describeKey(index.rowKey(entry)) + " and " + table.describeKey(index.rowKey(other))
                        + " of table \"" + table.name() + "\".")
                .withHint("Delete or update one of the rows and run REINDEX again.");
    }

    /** Returns whether two entries have the same index key and that key is subject to uniqueness. */
    public static boolean haveSameKey(IndexEntries index, byte[] a, byte[] b) {
        int mismatch = Arrays.mismatch(a, b);
        if (mismatch < 0) {
            return true;
        }
        int keyLength = index.keyLength(a);
        return mismatch >= keyLength && index.keyLength(b) == keyLength && index.mustBeUnique(a);
    }
}
