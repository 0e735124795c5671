package org.tarndb.txn;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.IndexEntries;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.sort.SpillQueue;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.tree.Cursor;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.IndexVersion;
import org.tarndb.storage.version.TableVersion;
import org.tarndb.txn.commit.ChangeApplier;
import org.tarndb.txn.commit.Changes;
import org.tarndb.txn.index.DuplicateKeys;
import org.tarndb.txn.index.EntryChange;
import org.tarndb.txn.index.EntryChangeSorter;
import org.tarndb.txn.index.IndexLoader;
import org.tarndb.txn.index.KeyHints;
import org.tarndb.txn.lock.LockKey;
import org.tarndb.txn.lock.LockMode;
import org.tarndb.txn.statement.ConstraintModes;
import org.tarndb.txn.statement.RunningStatement;
import org.tarndb.txn.statement.TransactionState;
import org.tarndb.txn.view.ReadView;
import org.tarndb.txn.view.TableWrites;
import org.tarndb.txn.view.WriteSet;

/**
 * The uniqueness checks that run at the end of a statement. The keys are locked, so only a prepared or confirmed row
 * can conflict; for a prepared row the check waits for the outcome. Prepare repeats the check to cover indexes
 * registered later.
 *
 * <p>A writer of a deferrable key locks it only if that needs no wait, and never locks a key that it removes. The check
 * takes the lock, and also waits for any writer of the conflicting row.
 */
final class UniqueChecks {
    private static final int MAX_SKIPPED_RANGES = 64;

    private record AddedKey(TableDef table, IndexEntries index, byte[] key, byte[] rowKey) {}

    private final TransactionState transaction;
    private final ReadView view;
    private final RunningStatement statement;
    private @Nullable SpillQueue<IndexEntries> addedKeys;
    private long addedCount;

    /** The deferrable keys in immediate mode, which are not checked before a nested statement. */
    private @Nullable SpillQueue<IndexEntries> deferrableKeys;

    UniqueChecks(ReadView view, RunningStatement statement) {
        this.transaction = statement.transaction();
        this.view = view;
        this.statement = statement;
    }

    void add(IndexEntries index, byte[] key, byte[] rowKey) {
        if (addedKeys == null) {
            addedKeys = statement.writes().newQueue();
        }
        addedKeys.add(index, key, rowKey);
        addedCount++;
    }

    void addDeferrable(IndexEntries index, byte[] key, byte[] rowKey) {
        statement.locks().tryLockKey(index.table(), lockOf(index, key), LockMode.EXCLUSIVE);
        if (!isDeferred(index, transaction.constraintModes())) {
            if (deferrableKeys == null) {
                deferrableKeys = statement.writes().newQueue();
            }
            deferrableKeys.add(index, key, rowKey);
        }
    }

    /** Returns the lock that excludes the writers of all keys that conflict with a key. */
    static LockKey lockOf(IndexEntries index, byte[] key) {
        if (!index.hasUnequalConflicts()) {
            return LockKey.uniqueKey(index.index().id(), key);
        }
        IndexEntries.Span span = index.span(key);
        return LockKey.range(index.index().id(), key, span.from(), span.to());
    }

    /** A job's copy of a key is always deferred, because SET CONSTRAINTS cannot name it. */
    static boolean isDeferred(IndexEntries index, ConstraintModes modes) {
        return index.isTask() || index.index().isReplacement() || modes.isDeferred(index.index());
    }

    /** Checks all added keys, including the deferrable ones that are not deferred. */
    void runAll() {
        run();
        if (deferrableKeys != null) {
            deferrableKeys.drain(item -> check(item.tag(), item.get(0), item.get(1)));
        }
    }

    /** Checks the keys that the whole write set adds to the selected deferrable indexes. */
    void checkWriteSet(Predicate<IndexEntries> selected) {
        WriteSet writeSet = statement.changes().writeSet();
        for (int i = 0; i < writeSet.tableCount(); i++) {
            TableDef table = statement.catalog().table(writeSet.tableId(i));
            for (IndexEntries index : table == null ? List.<IndexEntries>of() : table.deferrableKeys()) {
                if (selected.test(index)) {
                    checkRows(index, writeSet.changes(i));
                }
            }
        }
    }

    /**
     * Checks each selected index in full if the transaction has built it after changing rows that conflicted. The
     * commit's checks of deferrable keys and exclusion constraints assume that committed rows do not conflict. They
     * would therefore accept a row that returns to its committed key.
     */
    void checkRepaired(Predicate<IndexEntries> selected) {
        Changes changes = statement.changes();
        WriteSet writeSet = changes.writeSet();
        for (int i = 0; i < writeSet.tableCount(); i++) {
            TableDef table = statement.catalog().table(writeSet.tableId(i));
            // A truncation makes the built entries obsolete.
            if (table == null || writeSet.writes(i).isEmpty() || writeSet.isTruncated(table.id())) {
                continue;
            }
            for (IndexEntries index : table.entries()) {
                IndexDef def = index.index();
                SortedStore built = changes.builtIndexes().get(def.id());
                if (built != null
                        && (def.deferral().isDeferrable() || def.shape().hasUnequalConflicts())
                        && selected.test(index)
                        && IndexLoader.findDuplicate(index, built, statement::throwIfCancelled) != null) {
                    checkAllEntries(index);
                }
            }
        }
    }

    private void checkAllEntries(IndexEntries index) {
        DatabaseVersion tip = statement.tip();
        TableVersion data = ChangeApplier.preview(
                tip.withCatalog(transaction.views().withOwnChanges(tip.catalog())),
                statement.changes(),
                index.table().id(),
                false,
                transaction.sorts(),
                statement::throwIfCancelled);
        SortedStore entries =
                Objects.requireNonNull(data.index(index.index().id())).entries();
        IndexLoader.Duplicate found = IndexLoader.findDuplicate(index, entries, statement::throwIfCancelled);
        if (found != null) {
            throw DuplicateKeys.violation(index, found.next(), found.entry());
        }
    }

    private void checkRows(IndexEntries index, SortedStore written) {
        for (Cursor<byte[]> rows = written.cursor(KeyRange.all()); rows.next(); ) {
            statement.throwIfCancelled();
            byte[] key = keyOf(index, rows.value());
            if (key != null
                    && index.mustBeUnique(key)
                    && !Arrays.equals(key, keyOf(index, statement.rowIn(statement.tip(), index.table(), rows.key())))) {
                check(index, key, rows.key());
            }
        }
    }

    private byte @Nullable [] keyOf(IndexEntries index, byte @Nullable [] row) {
        return row == null || row == WriteSet.DELETED
                ? null
                : index.keyIfComputable(statement.values().attach(index, row));
    }

    /** Checks all added keys. Throws UNIQUE_VIOLATION. */
    void run() {
        if (addedKeys == null) {
            return;
        }
        long count = addedCount;
        addedCount = 0;
        Map<IndexEntries, Boolean> distinct = new HashMap<>();
        addedKeys.drain(item -> {
            AddedKey added = new AddedKey(item.tag().table(), item.tag(), item.get(0), item.get(1));
            TableWrites own = transaction.changes().writeSet().writesOf(added.table.id());
            // One sort is cheaper than indexing a spilled write set and searching it for most of its keys.
            if (own.hasRuns()
                    && count > own.size() / 2
                    && distinct.computeIfAbsent(added.index, index -> hasDistinctKeys(index, own))) {
                statement.throwIfCancelled();
                DatabaseVersion tip = statement.tip();
                if (findConflict(tip, added, own) == null) {
                    advanceIfFreed(tip, added, own);
                    return;
                }
            }
            check(added, own);
        });
    }

    private boolean hasDistinctKeys(IndexEntries index, TableWrites own) {
        try (EntryChangeSorter sorter =
                new EntryChangeSorter(index, own.size(), transaction.sorts(), statement::throwIfCancelled)) {
            for (Cursor<byte[]> rows = own.rows().uncachedCursor(KeyRange.all()); rows.next(); ) {
                statement.throwIfCancelled();
                byte[] key = keyOf(index, rows.value());
                if (key != null && index.mustBeUnique(key)) {
                    sorter.add(rows.key(), new EntryChange(null, key, IndexEntries.NO_VALUE, false));
                }
            }
            return !sorter.hasDuplicateKey();
        }
    }

    /** Checks a key that a row has received. Throws UNIQUE_VIOLATION. */
    void check(IndexEntries index, byte[] key, byte[] rowKey) {
        check(
                new AddedKey(index.table(), index, key, rowKey),
                transaction.changes().writeSet().writesOf(index.table().id()));
    }

    private void check(AddedKey added, TableWrites own) {
        statement.cancellation().throwIfCancelled();
        byte[] row = own.get(added.rowKey);
        // The statement may have changed the row again.
        if (Arrays.equals(keyOf(added.index, row), added.key)) {
            checkOwn(added, own);
            if (added.index.index().deferral().isDeferrable()) {
                statement.locks().lockKey(added.table, lockOf(added.index, added.key), LockMode.EXCLUSIVE);
                awaitWriterOfHolder(added, own);
            }
            checkOthers(added, own);
        }
    }

    /** Returns the key of the row that has a unique key in the write set or in the tip, or null. Does not wait. */
    byte @Nullable [] findHolder(TableDef table, IndexEntries index, byte[] key) {
        byte[] noRow = {};
        TableWrites own = transaction.changes().writeSet().writesOf(table.id());
        byte[] holder = own.isEmpty() ? null : DuplicateKeys.findDuplicate(ownEntries(index, own), index, key, noRow);
        return holder != null
                ? index.rowKey(holder)
                : findConflict(statement.tip(), new AddedKey(table, index, key, noRow), own);
    }

    /**
     * Returns whether another row has had a row's unique key since the statement started. Does not end the batch.
     *
     * @param start the table's changes at the start of the statement
     */
    boolean isStillHeld(IndexEntries index, byte[] rowKey, byte[] row, TableWrites start) {
        byte[] key = keyOf(index, row);
        if (key == null || !index.mustBeUnique(key)) {
            return false;
        }
        byte[] entry =
                start.isEmpty() ? null : DuplicateKeys.findDuplicate(ownEntries(index, start), index, key, rowKey);
        byte[] holder = entry != null
                ? index.rowKey(entry)
                : findConflict(statement.tip(), new AddedKey(index.table(), index, key, rowKey), start);
        if (holder == null) {
            return false;
        }
        byte[] changed = transaction.ownRow(index.table().id(), holder);
        return changed == null || index.hasUnequalConflicts() || Arrays.equals(keyOf(index, changed), key);
    }

    private SortedStore ownEntries(IndexEntries index, TableWrites own) {
        return transaction
                .writeSetIndexes()
                .computableEntries(index, own.rows(), statement.values().in(statement.tip(), index.table()));
    }

    private void checkOwn(AddedKey added, TableWrites own) {
        if (own.size() > 1) {
            SortedStore entries = ownEntries(added.index, own);
            byte[] holder = DuplicateKeys.findDuplicate(entries, added.index, added.key, added.rowKey);
            if (holder != null) {
                throw DuplicateKeys.violation(added.index, added.key, holder);
            }
        }
    }

    /** Waits until the first conflicting row stays the same. A range can overlap several rows being deleted. */
    private void awaitWriterOfHolder(AddedKey added, TableWrites own) {
        byte[] awaited = null;
        for (byte[] holder;
                (holder = findConflict(statement.tip(), added, own)) != null && !Arrays.equals(holder, awaited);
                awaited = holder) {
            int lockCount = transaction.owner().heldCount();
            statement.locks().lock(LockKey.row(added.table.id(), holder), LockMode.KEY_CHECK);
            transaction.owner().releaseLocksAfter(lockCount);
        }
    }

    private void checkOthers(AddedKey added, TableWrites own) {
        byte[] awaited = null;
        while (true) {
            DatabaseVersion tip = statement.tip();
            byte[] holder = findConflict(tip, added, own);
            if (holder == null) {
                advanceIfFreed(tip, added, own);
                return;
            }
            byte[] row = statement.rowIn(tip, added.table, holder);
            // One wait is enough for a confirmed conflict. Later updates of its row might never end.
            boolean persists = Arrays.equals(holder, awaited)
                    && Arrays.equals(holder, findConflict(statement.confirmed(), added, own));
            if (row != null
                    && (persists || isConfirmed(added, holder, row))
                    && statement.recordViolation(added.table, tip)) {
                RowWriter.requireVisible(transaction, view, added.table, holder, row);
                byte[] existing = added.index.expectedKey(
                        statement.values().in(tip, added.table).attach(added.index, row));
                throw DuplicateKeys.violation(added.index, added.key, existing == null ? added.key : existing);
            }
            statement.waits().awaitDecided(tip);
            awaited = holder;
        }
    }

    /** If an unconfirmed commit freed the key, makes later statements read that commit too. */
    private void advanceIfFreed(DatabaseVersion tip, AddedKey added, TableWrites own) {
        DatabaseVersion confirmed = statement.confirmed();
        if (confirmed.csn() < tip.csn() && findConflict(confirmed, added, own) != null) {
            transaction.views().advanceReadVersion(tip);
        }
    }

    private boolean isConfirmed(AddedKey added, byte[] holder, byte[] row) {
        return added.table.layout().sameVersion(statement.rowIn(statement.confirmed(), added.table, holder), row);
    }

    /** Returns the row key of another row with a conflicting key, ignoring rows in the write set, or null. */
    private byte @Nullable [] findConflict(DatabaseVersion database, AddedKey added, TableWrites own) {
        if (own.isTruncated()) {
            return null; // All rows are in the write set.
        }
        long indexId = added.index.index().id();
        TableVersion data = transaction.baseIn(database, added.table.id());
        IndexVersion index = data.index(indexId);
        if (index == null) {
            return findInBuilt(
                    transaction.recentChanges().builtIndexes().getOrDefault(indexId, SortedStore.empty()), added, own);
        }

        byte[] holder = findIn(index.entries(), added, own);
        if (holder != null || index.isComplete()) {
            return holder;
        }
        holder = findIn(index.writtenKeys(), added, own);
        KeyHints hints = transaction.context().pipeline.keyHints().get(indexId);
        if (holder != null || hints == null) {
            return holder;
        }
        // The rows may use a newer layout than the statement's table definition.
        TableDef table = Objects.requireNonNull(database.catalog().table(added.table.id()));
        IndexEntries entries = table.entries(Objects.requireNonNull(table.index(indexId)));
        return hints.findHolder(entries, data.rows(entries), added.key, rowKey -> own.get(rowKey) != null);
    }

    /**
     * Searches an index that the transaction has built, which includes the rows that it had already replaced. After
     * {@link #MAX_SKIPPED_RANGES} replaced entries, the search stops and only the commit checks for conflicts.
     */
    private static byte @Nullable [] findInBuilt(SortedStore store, AddedKey added, TableWrites own) {
        int[] skipped = {0};
        Predicate<byte[]> skips =
                entry -> own.get(added.index.rowKey(entry)) != null && skipped[0]++ < MAX_SKIPPED_RANGES;
        return firstHolder(added.index.candidates(store, added.key, skips), added, own);
    }

    private static byte @Nullable [] findIn(SortedStore store, AddedKey added, TableWrites own) {
        return firstHolder(added.index.candidates(store, added.key), added, own);
    }

    private static byte @Nullable [] firstHolder(Cursor<byte[]> entries, AddedKey added, TableWrites own) {
        while (added.index.nextConflict(entries, added.key)) {
            byte[] holder = added.index.rowKey(entries);
            if (!Arrays.equals(holder, added.rowKey) && own.get(holder) == null) {
                return holder;
            }
        }
        return null;
    }
}
