package org.tarndb.txn.view;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.Objects;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.IndexEntries;
import org.tarndb.storage.catalog.IndexEvaluator;
import org.tarndb.storage.error.Speculation;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.store.DeadRanges;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.store.StoreEditor;
import org.tarndb.storage.store.StoreSpace;
import org.tarndb.storage.tree.Cursor;
import org.tarndb.storage.tree.DiffCursor;
import org.tarndb.storage.tree.IdMap;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.version.LargeValues;
import org.tarndb.txn.index.SortSpace;

/**
 * The index entries for the rows in one transaction's write set, and the key ranges that the write set has emptied.
 * Computed on first use and then updated incrementally. Thread-safe.
 */
public final class WriteSetIndexes {
    /** The holder of an instance, which it may create on first use. Thread-safe. */
    public interface Source {
        WriteSetIndexes writeSetIndexes();
    }

    /**
     * The entries of one index for one state of the write set.
     *
     * @param index the source of the entries, which are recomputed if its row layout or its keys change
     * @param uncomputable the rows for which an index expression fails, by row key
     * @param late the rows that were written without the index's fill, with the fill that their entries have
     */
    private record Cached(
            IndexEntries index,
            SortedStore changes,
            LargeValues values,
            SortedStore entries,
            SortedStore uncomputable,
            SortedStore late) {
        boolean isFor(IndexEntries other) {
            return index.layout() == other.layout() && index.hasSameKeys(other);
        }
    }

    /** The committed rows or index entries that a scan reads, and the changed rows that hide some of them. */
    record ScanState(SortedStore stored, SortedStore changes) {}

    @GuardedBy("this")
    private IdMap<DeadRanges<ScanState>> deadRanges = IdMap.empty();

    /** Replaced under the lock. */
    private volatile IdMap<Cached> cache = IdMap.empty();

    private final ReentrantLock lock = new ReentrantLock();
    private final SortSpace sorts;
    private final Runnable cancellationCheck;
    private final @Nullable Supplier<IndexEvaluator> evaluators;

    /** Creates a cache that never spills. */
    public WriteSetIndexes() {
        this(SortSpace.HEAP, () -> {}, null);
    }

    /** Creates a cache that moves the entries for LSM tables to runs when they are large. */
    public WriteSetIndexes(SortSpace sorts, Runnable cancellationCheck, @Nullable Supplier<IndexEvaluator> evaluators) {
        this.evaluators = evaluators;
        this.sorts = sorts;
        this.cancellationCheck = cancellationCheck;
    }

    /**
     * Returns the index entries for the inserted and updated rows.
     *
     * @param values the large values of the rows that the changes replace
     * @throws TarnException SQLSTATE class 22 if an index expression fails for a row written before the index existed
     */
    public SortedStore entries(IndexEntries index, SortedStore changes, LargeValues values) {
        Cached current = cached(index, changes, values);
        Cursor<byte[]> uncomputable = current.uncomputable.cursor(KeyRange.all());
        if (uncomputable.next()) {
            // Evaluate the expression again to throw its error.
            index.keysForWrite(uncomputable.key(), uncomputable.value());
        }
        return current.entries;
    }

    /** Returns the index entries, skipping rows for which an index expression fails. */
    public SortedStore computableEntries(IndexEntries index, SortedStore changes, LargeValues values) {
        return cached(index, changes, values).entries;
    }

    /** Returns whether the entries of an index have been computed, for any state of the write set. */
    boolean isIndexed(IndexDef index) {
        return cache.get(index.id()) != null;
    }

    /** Returns the ranges of a table or an index in which the write set hides all committed rows. */
    synchronized DeadRanges<ScanState> deadRanges(long objectId) {
        DeadRanges<ScanState> ranges = deadRanges.get(objectId);
        if (ranges == null) {
            ranges = new DeadRanges<>();
            deadRanges = deadRanges.with(objectId, ranges);
        }
        return ranges;
    }

    private Cached cached(IndexEntries index, SortedStore changes, LargeValues values) {
        Cached known = cache.get(index.index().id());
        if (known != null && known.changes == changes && known.isFor(index)) {
            return known;
        }
        Speculation.forbid(); // Computing entries can spill, and call the application's functions.
        lock.lock();
        try (IndexEvaluator evaluator = index.fillId() == 0 || evaluators == null ? null : evaluators.get()) {
            Cached cached = cache.get(index.index().id());
            if (cached == null || !cached.isFor(index) || changes.size() < cached.changes.size() / 2) {
                SortedStore none = SortedStore.empty();
                cached = new Cached(index, none, values, none, none, none);
            }
            if (cached.changes == changes) {
                return cached;
            }
            StoreEditor entries = cached.entries.edit();
            StoreEditor uncomputable = cached.uncomputable.edit();
            StoreEditor late = evaluator == null ? null : cached.late.edit();
            StoreSpace space = sorts.stores().space(index);
            DiffCursor<byte[]> diff = changes.changesSince(cached.changes, KeyRange.all(), cancellationCheck);
            while (diff.next()) {
                byte[] key = diff.key();
                byte[] before = diff.before();
                if (index.isInverted()
                        && before != WriteSet.DELETED
                        && diff.after() != WriteSet.DELETED
                        && index.haveSameInputs(before, diff.after())
                        && !index.lacksFill(Objects.requireNonNull(before))) {
                    continue;
                }
                if (before != null && before != WriteSet.DELETED) {
                    byte[] filled = late == null ? null : late.remove(key);
                    remove(index, entries, key, cached.values.attach(index, filled == null ? before : filled));
                    uncomputable.remove(key);
                }
                byte[] after = values.attachIfPresent(index, diff.after());
                if (evaluator != null
                        && late != null
                        && after != null
                        && after != WriteSet.DELETED
                        && !index.isTask()
                        && index.lacksFill(after)) {
                    byte[] row = after;
                    after = index.fill(row, null, inputs -> values.attach(index.table(), row, inputs), evaluator);
                    late.put(key, after);
                    late = sorts.spillIfLarge(late, sorts.stores().space(index.table()), cancellationCheck);
                }
                if (after != null && after != WriteSet.DELETED && !put(index, entries, key, after)) {
                    uncomputable.put(key, after);
                    uncomputable =
                            sorts.spillIfLarge(uncomputable, sorts.stores().space(index.table()), cancellationCheck);
                }
                entries = sorts.spillIfLarge(entries, space, cancellationCheck);
            }
            Cached current = new Cached(
                    index,
                    changes,
                    values,
                    entries.build(),
                    uncomputable.build(),
                    late == null ? cached.late : late.build());
            cache = cache.with(index.index().id(), current);
            return current;
        } finally {
            lock.unlock();
        }
    }

    private static void remove(IndexEntries index, StoreEditor entries, byte[] rowKey, byte[] row) {
        if (index.isInverted()) {
            index.keysIfComputable(row).forEach(key -> entries.delete(IndexEntries.join(key, rowKey)));
            return;
        }
        byte[] key = index.keyIfComputable(row);
        if (key != null) {
            entries.delete(IndexEntries.join(key, rowKey));
        }
    }

    /** Adds the row's entries, or returns false if an index expression fails. */
    private static boolean put(IndexEntries index, StoreEditor entries, byte[] rowKey, byte[] row) {
        try {
            if (index.isInverted()) {
                index.keys(row).forEach(key -> entries.insert(IndexEntries.join(key, rowKey), IndexEntries.NO_VALUE));
                return true;
            }
            byte[] entry = index.entry(row, rowKey);
            if (entry != null) {
                entries.insert(entry, index.value(row, rowKey));
            }
            return true;
        } catch (TarnException e) {
            if (!index.isEvaluationError(e)) {
                throw e;
            }
            return false;
        }
    }
}
