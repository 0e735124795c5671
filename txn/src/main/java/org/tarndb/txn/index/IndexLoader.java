package org.tarndb.txn.index;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.IndexEntries;
import org.tarndb.storage.catalog.RowText;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.sort.EntrySorter;
import org.tarndb.storage.sort.PostingSorter;
import org.tarndb.storage.sort.SortedEntries;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.store.StoreLoader;
import org.tarndb.storage.store.StoreSpace;
import org.tarndb.storage.tree.Cursor;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.version.BuildCursor;
import org.tarndb.storage.version.IndexVersion;
import org.tarndb.txn.memory.SortMemory;

/**
 * A bulk loader that derives index entries from rows, sorts them, and builds a store. Holds sort memory and temporary
 * files until closed. Not thread-safe.
 */
public final class IndexLoader implements AutoCloseable {
    /** Up to this many entries are inserted individually if the tree is {@link #MIN_SIZE_RATIO} times larger. */
    private static final int MAX_POINT_INSERTS = 1024;

    private static final int MIN_SIZE_RATIO = 8;
    /** The number of existing entries between two new ones after which seeking is cheaper than scanning. */
    private static final int MAX_SCANNED_GAP = 64;

    /** This many entries go directly to runs. A tree of them would only lengthen garbage collection pauses. */
    private static final int MIN_STREAMED_ENTRIES = 100_000;

    /** A loop that is called for each chunk is compiled much earlier than one that is called once. */
    private static final int CHUNK_ENTRIES = 64;

    /** Two conflicting entries, in ascending order. */
    public record Duplicate(byte[] entry, byte[] next) {}

    /** One pass over rows that feeds the loaders of several indexes. Closing it closes them. */
    public static final class Scan implements AutoCloseable {
        private final List<IndexLoader> loaders = new ArrayList<>();
        private byte @Nullable [] lastRowKey;
        private long rowsRead;
        private boolean exhausted;

        private Scan() {}

        private void read(
                DerivedEntries.Rules rules,
                SortedStore rows,
                KeyRange range,
                long maxRows,
                SortSpace space,
                RowGate gate) {
            IndexLoader[] targets = loaders.toArray(new IndexLoader[0]);
            try (EntryScan entries = new EntryScan(rules, rows, range, gate.allowsReadAhead() ? maxRows : 0, space)) {
                for (long admitted = 0; rowsRead < maxRows; ) {
                    if (rowsRead == admitted) {
                        admitted += gate.admit(rowsRead);
                    }
                    if (rowsRead == admitted) {
                        break;
                    }
                    long wanted = Math.min(admitted, maxRows) - rowsRead;
                    DerivedEntries derived = entries.next(wanted);
                    if (derived == null) {
                        exhausted = true;
                        return;
                    }
                    add(targets, derived, (int) Math.min(Math.min(wanted, CHUNK_ENTRIES), derived.available()));
                }
            }
            KeyRange rest =
                    lastRowKey == null ? range : new KeyRange(lastRowKey, false, range.to(), range.toInclusive());
            exhausted = !rows.uncachedCursor(rest).next();
        }

        private void add(IndexLoader[] targets, DerivedEntries derived, int count) {
            int keyStart = 0;
            int keyEnd = 0;
            for (int row = 0; row < count; row++) {
                derived.nextRow();
                keyStart = derived.start();
                keyEnd = derived.end();
                for (IndexLoader loader : targets) {
                    loader.add(derived, keyStart, keyEnd);
                }
            }
            rowsRead += count;
            lastRowKey = Arrays.copyOfRange(derived.bytes(), keyStart, keyEnd);
        }

        /** Returns the loaders, in the order of their indexes. */
        public List<IndexLoader> loaders() {
            return loaders;
        }

        /** Returns the number of rows read, including rows that have no entry. */
        public long rowsRead() {
            return rowsRead;
        }

        /** Returns the position up to which rows were read, or null if the gate stopped the scan before the first. */
        public @Nullable BuildCursor end() {
            return exhausted ? BuildCursor.END : lastRowKey == null ? null : BuildCursor.at(lastRowKey);
        }

        @Override
        public void close() {
            loaders.forEach(IndexLoader::close);
        }
    }

    private final IndexEntries index;
    private final boolean withValues;
    private final Runnable cancellationCheck;

    private final SortMemory memory;
    private final EntrySorter sorter;
    private final StoreSpace target;

    /** Replaces the sorter if the entries arrive in order. */
    private final @Nullable StoreLoader presorted;

    /** Precedes the sorter for an inverted index. */
    private final @Nullable PostingSorter postings;

    private long entriesRead;
    private int maxRowKeyLength;

    private @Nullable KeyHints hints;
    private @Nullable Duplicate duplicate;

    private IndexLoader(
            IndexEntries index, SortSpace space, long rows, long sortBytes, RowGate gate, Runnable cancellationCheck) {
        this.index = index;

        this.target = space.stores().space(index);
        this.withValues = index.hasValues();
        this.cancellationCheck = cancellationCheck;
        this.presorted = index.isSorted() ? newLoader(rows) : null;
        this.memory = space.reserve(index.isSorted() ? 0 : rows, sortBytes);
        boolean groups = index.isInverted() && index.endsWithRowKey();
        long recordBytes = groups ? memory.bytes() / 4 + 1 : memory.bytes();
        try {
            this.sorter = new EntrySorter(
                    space.options(recordBytes, cancellationCheck, gate::onSpill), rows, withValues || groups);
            this.postings = groups ? new PostingSorter(sorter, memory.bytes() - recordBytes, cancellationCheck) : null;
        } catch (RuntimeException | Error e) {
            memory.close();
            throw e;
        }
    }

    private StoreLoader newLoader(long entries) {
        return entries >= MIN_STREAMED_ENTRIES ? target.loader(0) : target.loader();
    }

    /**
     * Reads rows once and feeds their entries to a loader for each index.
     *
     * @param hints the tables that also receive the keys, by index ID
     * @param maxRows the maximum number of rows to read
     * @param sortBytes the memory budget, which the sorts share equally
     * @param gate paces the scan, may stop it early, and is notified of spills
     * @param cancellationCheck called about every {@link RowGate#CHECK_ROWS} entries while sorting and loading; throws
     *     to cancel
     * @throws UncomputableKeyException if an index expression fails for a row
     * @throws TarnException DISK_FULL, IO_ERROR, or an error from a callback
     */
    public static Scan read(
            List<IndexEntries> indexes,
            Map<Long, KeyHints> hints,
            SortedStore rows,
            KeyRange range,
            long maxRows,
            SortSpace space,
            long sortBytes,
            RowGate gate,
            Runnable cancellationCheck) {
        long share = sortBytes
                / Math.max(
                        1, indexes.stream().filter(index -> !index.isSorted()).count());
        Scan scan = new Scan();
        try {
            for (IndexEntries index : indexes) {
                IndexLoader loader = new IndexLoader(index, space, maxRows, share, gate, cancellationCheck);
                loader.hints = hints.get(index.index().id());
                scan.loaders.add(loader);
            }
            scan.read(new DerivedEntries.Rules(indexes, SortedStore.empty(), true), rows, range, maxRows, space, gate);
            return scan;
        } catch (RuntimeException | Error e) {
            scan.close();
            throw e;
        }
    }

    /**
     * Builds the entries for all rows without checking uniqueness.
     *
     * @param changed the rows changed by the same transaction; such a row is skipped if an index expression fails for
     *     it
     * @param limitsKeys whether to reject overlong keys; false when replaying a committed build
     * @param sortBytes the memory budget of the sort
     * @param cancellationCheck called periodically; throws to cancel
     * @throws TarnException SQLSTATE class 22 if an index expression fails for a row, DISK_FULL or IO_ERROR
     */
    public static SortedStore entries(
            IndexEntries index,
            SortedStore rows,
            SortedStore changed,
            boolean limitsKeys,
            SortSpace space,
            long sortBytes,
            Runnable cancellationCheck) {
        return complete(
                index,
                IndexVersion.startBuild(index.index().id()),
                rows,
                changed,
                limitsKeys,
                space,
                sortBytes,
                cancellationCheck);
    }

    /** Behaves like {@link #entries}, but reads only the rows that an unfinished build has not reached. */
    public static SortedStore complete(
            IndexEntries index,
            IndexVersion built,
            SortedStore rows,
            SortedStore changed,
            boolean limitsKeys,
            SortSpace space,
            long sortBytes,
            Runnable cancellationCheck) {
        KeyRange range = new KeyRange(built.cursor().key(), false, null, false);
        RowGate gate = RowGate.reporting(read -> cancellationCheck.run());
        IndexLoader loader = new IndexLoader(index, space, rows.size(), sortBytes, gate, cancellationCheck);

        try (Scan scan = new Scan()) {
            scan.loaders.add(loader);
            scan.read(
                    new DerivedEntries.Rules(List.of(index), changed, limitsKeys),
                    rows,
                    range,
                    rows.size(),
                    space,
                    gate);
            return Objects.requireNonNull(loader.mergeInto(built.entries(), false));
        } catch (UncomputableKeyException e) {
            throw UncomputableKeyException.buildError(index, e.rowKey(), e.reason());
        }
    }

    /** Takes this index's items of the current row, whose key is at the specified positions of the queue's bytes. */
    private void add(DerivedEntries derived, int keyStart, int keyEnd) {
        byte[] bytes = derived.bytes();
        maxRowKeyLength = Math.max(maxRowKeyLength, keyEnd - keyStart);
        if (postings != null) {
            while (derived.nextItem()) {
                postings.addKey(bytes, derived.start(), derived.end());
            }
            postings.endRow(Arrays.copyOfRange(bytes, keyStart, keyEnd));
            entriesRead = postings.size();
            return;
        }
        boolean hasEntry = derived.nextItem();
        if (hints != null) {
            hints.addScanned(
                    Arrays.copyOfRange(bytes, keyStart, keyEnd),
                    hasEntry ? bytes : null,
                    derived.start(),
                    derived.end() - (index.endsWithRowKey() ? keyEnd - keyStart : 0));
        }
        for (; hasEntry; hasEntry = derived.nextItem()) {
            byte[] value = withValues ? derived.takeValue() : IndexEntries.NO_VALUE;
            if (presorted != null) {
                presorted.add(bytes, derived.start(), derived.end(), value);
            } else {
                sorter.add(bytes, derived.start(), derived.end(), withValues ? value : null);
            }
            entriesRead++;
        }
    }

    /**
     * Adds the entries to an existing store. A tree is rebuilt, whereas runs are kept and new ones are added. Call once.
     *
     * @param existing a tree that contains none of the new entries
     * @return the merged tree, or null if uniqueness is violated; see {@link #duplicate}
     * @throws TarnException DISK_FULL, IO_ERROR, or the cancellation error
     */
    public @Nullable SortedStore mergeInto(SortedStore existing, boolean unique) {
        if (presorted != null) {
            return existing == SortedStore.empty() ? presorted.build() : presorted.buildOver(existing);
        }
        SortedEntries sorted = postings == null ? sorter.sort() : postings.sort(index::keyLength);
        boolean copy = !existing.hasRuns()
                && (entriesRead > MAX_POINT_INSERTS || entriesRead >= existing.size() / MIN_SIZE_RATIO);
        try (StoreLoader output = newLoader(entriesRead)) {
            Cursor<byte[]> old = (copy || unique ? existing : SortedStore.empty()).cursor(KeyRange.all());
            duplicate = merge(sorted, old, copy, output, new EntrySequence(index, unique, cancellationCheck));
            return duplicate != null ? null : copy ? output.build() : output.buildOver(existing);
        }
    }

    /** Returns the duplicate that {@link #mergeInto} found, or null. */
    public @Nullable Duplicate duplicate() {
        return duplicate;
    }

    /** Writes the new entries and, if {@code copy} is set, the old ones. Returns the first duplicate among both. */
    private @Nullable Duplicate merge(
            SortedEntries sorted, Cursor<byte[]> old, boolean copy, StoreLoader output, EntrySequence sequence) {
        boolean hasOld = old.next();
        boolean hasNew = sorted.next();
        long gap = 0;
        while (sequence.duplicate == null && (hasNew || (hasOld && (copy || gap == 0 || index.admitsOverlaps())))) {
            if (hasOld && (!hasNew || compare(old, sorted) < 0)) {
                sequence.add(old.keyBytes(), old.keyStart(), old.keyEnd(), 0);
                if (copy) {
                    output.add(old.keyBytes(), old.keyStart(), old.keyEnd(), old.value());
                } else if (++gap == MAX_SCANNED_GAP && !index.hasUnequalConflicts()) {
                    skipToKeyOf(sorted, old);
                }
                hasOld = old.next();
            } else {
                hasNew = append(sorted, hasOld ? 1 : CHUNK_ENTRIES, output, sequence);
                gap = 0;
            }
        }
        return sequence.duplicate;
    }

    /** Writes up to {@code max} new entries, and returns whether there are more. */
    private boolean append(SortedEntries sorted, int max, StoreLoader output, EntrySequence sequence) {
        int maxSuffix = index.endsWithRowKey() ? maxRowKeyLength : Integer.MAX_VALUE;
        boolean hasNext = true;
        for (int i = 0; i < max && hasNext && sequence.duplicate == null; i++) {
            byte[] bytes = sorted.bytes();
            int start = sorted.start();
            int end = sorted.end();
            sequence.add(bytes, start, end, end - start - maxSuffix);
            output.add(bytes, start, end, withValues ? value(sorted) : IndexEntries.NO_VALUE);
            hasNext = sorted.next();
        }
        return hasNext;
    }

    private void skipToKeyOf(SortedEntries entry, Cursor<byte[]> old) {
        byte[] key =
                Arrays.copyOfRange(entry.bytes(), entry.start(), index.codec().end(entry.bytes(), entry.start()));
        if (Arrays.compareUnsigned(key, old.key()) > 0) {
            old.seek(key);
        }
    }

    private static int compare(Cursor<byte[]> old, SortedEntries sorted) {
        return Arrays.compareUnsigned(
                old.keyBytes(), old.keyStart(), old.keyEnd(), sorted.bytes(), sorted.start(), sorted.end());
    }

    /** Scans the entries of a unique index and returns the first duplicate, or null. */
    public static @Nullable Duplicate findDuplicate(
            IndexEntries index, SortedStore entries, Runnable cancellationCheck) {
        EntrySequence sequence = new EntrySequence(index, true, cancellationCheck);
        for (Cursor<byte[]> cursor = entries.cursor(KeyRange.all()); sequence.duplicate == null && cursor.next(); ) {
            sequence.add(cursor.keyBytes(), cursor.keyStart(), cursor.keyEnd(), 0);
        }
        return sequence.duplicate;
    }

    private static byte[] value(SortedEntries entry) {
        byte[] value = entry.value();
        return value == null ? IndexEntries.NO_VALUE : value;
    }

    /** Releases the sort memory and temporary files. Never throws, and may be called again. */
    @Override
    public void close() {
        sorter.close();
        memory.close();
        if (presorted != null) {
            presorted.close();
        }
    }

    /** An observer of sorted entries that polls for cancellation and detects duplicates. */
    private static final class EntrySequence {
        private final IndexEntries index;
        private final Runnable cancellationCheck;
        private final boolean unique;
        private byte[] last = new byte[64];
        private int lastLength = -1;

        private long count;
        private @Nullable Duplicate duplicate;

        EntrySequence(IndexEntries index, boolean unique, Runnable cancellationCheck) {
            this.index = index;
            this.cancellationCheck = cancellationCheck;
            this.unique = unique;
        }

        /** @param minKeyLength a lower bound of the length of the index key, which saves parsing most entries */
        void add(byte[] bytes, int start, int end, int minKeyLength) {
            if (unique) {
                if (lastLength >= 0 && conflictsWithLast(bytes, start, end, minKeyLength)) {
                    duplicate = new Duplicate(Arrays.copyOf(last, lastLength), Arrays.copyOfRange(bytes, start, end));
                    return;
                }
                if (lastLength >= 0 && index.admitsOverlaps()) {
                    byte[] kept = index.representative(
                            Arrays.copyOf(last, lastLength), Arrays.copyOfRange(bytes, start, end));
                    keepLast(kept, 0, kept.length);
                } else {
                    keepLast(bytes, start, end);
                }
            }
            if (count++ % RowGate.CHECK_ROWS == 0) {
                cancellationCheck.run();
            }
        }

        private boolean conflictsWithLast(byte[] bytes, int start, int end, int minKeyLength) {
            int mismatch = Arrays.mismatch(last, 0, lastLength, bytes, start, end);
            if (!index.hasUnequalConflicts()
                    && mismatch >= 0
                    && (mismatch < minKeyLength || mismatch < index.keyLength(last))) {
                return false;
            }
            return index.conflict(Arrays.copyOf(last, lastLength), Arrays.copyOfRange(bytes, start, end));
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
        if (index.index().shape().isExclusion()) {
            return new TarnException(
                            ErrorCode.EXCLUSION_VIOLATION, "could not create exclusion constraint \"" + index + "\"")
                    .withSubject(table.name().constraintSubject(index.index().name()))
                    .withDetail("Key " + index.describe(entry) + " conflicts with key " + index.describe(other) + ".");
        }
        return new TarnException(ErrorCode.UNIQUE_VIOLATION, "could not create unique index \"" + index + "\"")
                .withDetail("Key " + index.describe(entry) + " is duplicated. It occurs in rows "
                        + RowText.key(table, index.rowKey(entry)) + " and " + RowText.key(table, index.rowKey(other))
                        + " of table \"" + table.name() + "\".");
    }

    /** Creates the error for a duplicate that REINDEX finds in an existing unique index. */
    public static TarnException corruptionError(TableDef table, IndexEntries index, byte[] entry, byte[] other) {
        return new TarnException(ErrorCode.INDEX_CORRUPTED, "unique index \"" + index + "\" is corrupted")
                .withDetail("Key " + index.describe(entry) + " is duplicated in rows "
                        + RowText.key(table, index.rowKey(entry)) + " and " + RowText.key(table, index.rowKey(other))
                        + " of table \"" + table.name() + "\".")
                .withHint("Delete or update one of the rows and run REINDEX again.");
    }
}
