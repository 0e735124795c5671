package org.tarndb.txn.commit;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.IndexEntries;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.journal.Durability;
import org.tarndb.storage.journal.JournalRecord;
import org.tarndb.storage.journal.RecordSpool;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.tree.Cursor;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.TableVersion;
import org.tarndb.txn.ddl.CatalogChange;
import org.tarndb.txn.index.DuplicateKeys;
import org.tarndb.txn.index.KeyHints;
import org.tarndb.txn.index.SortSpace;
import org.tarndb.txn.isolation.ReadSet;
import org.tarndb.txn.notify.NotificationQueue;
import org.tarndb.txn.status.TransactionId;
import org.tarndb.txn.view.WriteSet;

/**
 * The preparation of a transaction's changes.
 *
 * <p>A small write set is applied under the commit latch, after its reads from runs have been {@linkplain
 * PrefetchedRows made in advance}.
 * A large one is applied to the tip outside the latch and then
 * {@linkplain Rebase rebased} under it, so that it does not stall other commits. A serializable transaction's read set
 * is likewise validated outside the latch first, and under it only against the commits prepared in between.
 *
 * <p>Changes that have spilled become {@linkplain SpilledRows layers of runs} outside the latch, which are only linked
 * into the tip under it. The record of such a transaction is in a temporary file.
 */
public final class ChangesPreparation implements Preparation {
    /** The largest write set that is applied under the latch, which takes about 0.1 ms. */
    static final long SMALL_ROWS = 64;
    /** The most inverted index entries to apply under the latch (a few milliseconds). A rebase would cost as much. */
    private static final long SMALL_INVERTED_ENTRIES = 16_384;

    /** The maximum number of concurrently changed tree entries that a rebase copies under the latch. */
    private static final long REBASE_BUDGET = 256;
    /** The number of optimistic rounds after which all the work is done under the latch. */
    private static final int MAX_ROUNDS = 12;
    /** The number of rounds that rebase tables with runs only outside the latch. */
    private static final int ROUNDS_WITHOUT_READS = 8;

    /** The changes without the spilled rows. */
    private final Changes changes;

    private final WriteSet allRows;
    private final List<SpilledRows> spilled;
    private final SortSpace sorts;
    private final Cancellation cancellation;
    private final @Nullable RecordSpool spool;
    private final Durability durability;
    private final @Nullable TransactionId id;

    private final @Nullable ReadSet reads;
    private final NotificationQueue.@Nullable Batch notifications;
    /** The catalog whose foreign keys the changes were checked against, or null to ignore newly added keys. */
    private final @Nullable Catalog checkedCatalog;

    private @Nullable JournalRecord record;
    private final boolean small;

    /** The estimated number of entries that the rows on the heap write to inverted indexes. */
    private final long invertedEntries;

    private @Nullable DatabaseVersion base;
    private @Nullable DatabaseVersion applied;
    private @Nullable PrefetchedRows[] prefetched = PrefetchedRows.NONE;
    private boolean lastRound;
    private boolean mayReadRuns;

    private ChangesPreparation(
            CommitPipeline pipeline,
            Changes all,
            Durability durability,
            @Nullable ActiveTransaction transaction,
            @Nullable ReadSet reads,
            @Nullable Catalog checkedCatalog,
            boolean endsTransaction) {
        this.allRows = all.writeSet();
        this.sorts = transaction == null ? SortSpace.HEAP : transaction.sorts();
        this.cancellation = transaction == null ? Cancellation.never() : transaction.abortSignal();
        this.invertedEntries = spillForIndexes(pipeline.tip(), all);
        this.spool = allRows.isSpilled() ? sorts.newSpool() : null;
        this.changes = spool == null
                ? all
                : all.retainRows(tableId -> !allRows.writesOf(tableId).hasRuns());
        this.spilled = spool == null ? List.of() : new ArrayList<>();
        this.durability = durability;
        this.reads = reads;
        this.notifications = transaction == null || !endsTransaction ? null : transaction.notifications();
        this.checkedCatalog = checkedCatalog;
        // Catalog changes could invalidate prefetched rows.
        this.small = changes.writeSet().size() <= SMALL_ROWS
                && invertedEntries <= SMALL_INVERTED_ENTRIES
                && (changes.catalogChanges().isEmpty() || !writesRuns(pipeline.tip(), null));
        this.id = transaction == null || !endsTransaction ? null : transaction.id();

        if (spool != null) {
            collectSpilled(all, all.applyTo(pipeline.tip().catalog()));
        }
    }

    private void collectSpilled(Changes all, Catalog catalog) {
        for (int i = 0; i < allRows.tableCount(); i++) {
            if (allRows.writes(i).hasRuns()) {
                sorts.stores()
                        .changeSpace(catalog.table(allRows.tableId(i)))
                        .flatten(allRows.changes(i), cancellation::throwIfCancelled);
                if (!ChangeApplier.isDropped(all, allRows.tableId(i))) {
                    spilled.add(new SpilledRows(
                            allRows.tableId(i),
                            allRows,
                            all.builtIndexIds(),
                            true,
                            sorts,
                            cancellation::throwIfCancelled));
                }
            }
        }
    }

    /** Spills the rows whose index entries are too large, and returns the inverted index entries of the others. */
    private long spillForIndexes(DatabaseVersion tip, Changes all) {
        Catalog catalog = allRows.bytes() > SMALL_INVERTED_ENTRIES ? all.applyTo(tip.catalog()) : tip.catalog();
        long total = 0;
        for (int i = 0; i < allRows.tableCount(); i++) {
            TableDef table = catalog.table(allRows.tableId(i));
            if (table != null && SpilledRows.mayHaveLargeEntries(table, allRows.writes(i))) {
                total += SpilledRows.spillForIndexes(
                        table, tip.table(table.id()), allRows.writes(i), sorts, cancellation::throwIfCancelled);
            }
        }
        return total;
    }

    /**
     * Prepares changes. Most of the work for a large transaction is done outside the latch.
     *
     * @param reads the read set to validate against the tip, or null
     * @param checkedCatalog the catalog whose foreign keys the changes were checked against, or null
     * @throws org.tarndb.storage.error.TarnException SERIALIZATION_FAILURE, UNIQUE_VIOLATION, SCHEMA_CHANGED, or an
     *     error of {@link CommitPipeline#prepare(Preparation, ActiveTransaction)}
     * @throws ConcurrentRegistrations.MissedException if the tip enforces additional foreign keys on the changed
     *     tables; nothing is prepared
     */
    public static PendingCommit prepare(
            CommitPipeline pipeline,
            Changes changes,
            Durability durability,
            @Nullable ActiveTransaction transaction,
            @Nullable ReadSet reads,
            @Nullable Catalog checkedCatalog,
            boolean endsTransaction) {
        ChangesPreparation preparation = new ChangesPreparation(
                pipeline, changes, durability, transaction, reads, checkedCatalog, endsTransaction);
        try {
            preparation.encode(pipeline, changes);
            ActiveTransaction committer = endsTransaction ? transaction : null;
            for (int round = 0; ; round++) {
                preparation.beginRound(pipeline, round, committer);
                try {
                    return pipeline.prepare(preparation, committer);
                } catch (TipMovedException e) {
                    // Retry from the current tip.
                    continue;
                }
            }
        } catch (RuntimeException | Error e) {
            preparation.release();
            throw e;
        }
    }

    private void encode(CommitPipeline pipeline, Changes all) {
        if (pipeline.isJournaled()) {
            JournalEntry entry =
                    new JournalEntry(id, all.durablePart(pipeline.tip().catalog()));
            record = spool == null ? CommitRecord.encode(entry) : CommitRecord.encodeTo(entry, spool);
        }
    }

    private void prepareSpilled(DatabaseVersion tip) {
        DatabaseVersion defined = ChangeApplier.apply(tip, changes.retainRows(tableId -> false));
        spilled.forEach(rows -> rows.prepare(defined));
    }

    @Override
    public void onDecided(boolean confirmed) {
        if (notifications != null) {
            notifications.decide(confirmed);
        }
    }

    @Override
    public void release() {
        if (spool != null) {
            spool.close();
        }
    }

    /** Does the work that needs no latch. */
    private void beginRound(CommitPipeline pipeline, int round, @Nullable ActiveTransaction transaction) {
        if (!spilled.isEmpty()) {
            prepareSpilled(pipeline.tip());
        }
        lastRound = round >= MAX_ROUNDS;
        mayReadRuns = round >= ROUNDS_WITHOUT_READS;
        if (reads != null) {
            reads.validate(pipeline.tip());
        }
        if (round == 0 && !pipeline.keyHints().isEmpty()) {
            checkHints(pipeline);
        }
        if (small && changes.catalogChanges().isEmpty()) {
            // Without a transaction there are no row locks that keep the old rows valid.
            prefetched = lastRound || transaction == null
                    ? PrefetchedRows.NONE
                    : PrefetchedRows.read(pipeline.tip(), changes.writeSet());
        } else if (!small && !lastRound) {
            applyOutsideLatch(pipeline);
        }
    }

    /** Returns whether a written table has runs and, if another version is specified, differs from that version. */
    private boolean writesRuns(DatabaseVersion tip, @Nullable DatabaseVersion other) {
        WriteSet writeSet = changes.writeSet();
        for (int i = 0; i < writeSet.tableCount(); i++) {
            TableVersion table = tip.table(writeSet.tableId(i));
            if (table != null && table.hasRuns() && (other == null || other.table(writeSet.tableId(i)) != table)) {
                return true;
            }
        }
        return false;
    }

    private void applyOutsideLatch(CommitPipeline pipeline) {
        DatabaseVersion from = base;
        DatabaseVersion computed = applied;
        DatabaseVersion tip = pipeline.tip();
        DatabaseVersion rebased = from == null || computed == null
                ? null
                : Rebase.onto(
                        from,
                        computed,
                        tip,
                        changes,
                        Math.max(REBASE_BUDGET, changes.writeSet().size() + invertedEntries));
        applied = rebased != null ? rebased : ChangeApplier.apply(tip, changes);
        base = tip;
    }

    /** Rejects the duplicates that hints lead to. Statements have checked only the hints that existed at the time. */
    private void checkHints(CommitPipeline pipeline) {
        pipeline.keyHints().forEach((indexId, hints) -> {
            DatabaseVersion tip = pipeline.tip();
            Catalog catalog = changes.applyTo(tip.catalog());
            for (int i = 0; i < allRows.tableCount(); i++) {
                TableDef table = catalog.table(allRows.tableId(i));
                IndexDef index = table == null ? null : table.index(indexId);
                if (table != null && index != null) {
                    IndexEntries entries = table.entries(index);
                    TableVersion data = allRows.baseIn(tip, table.id());
                    checkHints(
                            hints,
                            entries,
                            data.rows(entries),
                            data.largeValues().attach(table, allRows.changes(i), entries::reads));
                }
            }
        });
    }

    private void checkHints(KeyHints hints, IndexEntries index, SortedStore rows, SortedStore written) {
        for (Cursor<byte[]> row = written.cursor(KeyRange.all()); row.next(); ) {
            cancellation.throwIfCancelled();
            byte[] key = keyOf(index, row.value());
            if (key == null || !index.mustBeUnique(key) || Arrays.equals(key, keyOf(index, rows.get(row.key())))) {
                continue;
            }
            byte[] holder = hints.findHolder(index, rows, key, rowKey -> {
                byte[] changed = written.get(rowKey);
                return changed != null && !Arrays.equals(key, keyOf(index, changed));
            });
            if (holder != null) {
                throw DuplicateKeys.violation(index, key, key);
            }
        }
    }

    private static byte @Nullable [] keyOf(IndexEntries index, byte @Nullable [] row) {
        return row == null || row == WriteSet.DELETED ? null : index.expectedKey(row);
    }

    @Override
    public DatabaseVersion applyTo(DatabaseVersion tip) {
        if (checkedCatalog != null
                && checkedCatalog != tip.catalog()
                && !ConcurrentRegistrations.between(checkedCatalog, tip.catalog(), allRows)
                        .isEmpty()) {
            throw new ConcurrentRegistrations.MissedException();
        }
        if (reads != null) {
            validate(reads, tip);
        }
        for (PrefetchedRows rows : prefetched) {
            if (rows != null && !rows.appliesTo(tip)) {
                throw new TipMovedException();
            }
        }
        DatabaseVersion version = small || lastRound || base == null || applied == null
                ? new ChangeApplier(changes, false, SortSpace.HEAP).applyTo(tip, prefetched)
                : rebase(base, applied, tip);
        return spool == null ? version : linkSpilled(version);
    }

    private DatabaseVersion linkSpilled(DatabaseVersion base) {
        DatabaseVersion version = base;
        for (int i = 0; i < spilled.size(); i++) {
            version = spilled.get(i).applyTo(version, !lastRound);
            if (version == null) {
                throw new TipMovedException();
            }
        }
        return version;
    }

    private DatabaseVersion rebase(DatabaseVersion from, DatabaseVersion computed, DatabaseVersion tip) {
        if (!mayReadRuns && writesRuns(tip, from)) {
            throw new TipMovedException();
        }
        DatabaseVersion rebased = Rebase.onto(
                from, computed, tip, changes, REBASE_BUDGET + Math.min(invertedEntries, SMALL_INVERTED_ENTRIES));
        if (rebased == null) {
            throw new TipMovedException();
        }
        return rebased;
    }

    private void validate(ReadSet reads, DatabaseVersion tip) {
        if (lastRound) {
            reads.validate(tip);
        } else if (!reads.tryValidate(tip)) {
            throw new TipMovedException();
        }
    }

    @Override
    public @Nullable JournalRecord record() {
        return record;
    }

    @Override
    public @Nullable TransactionId transactionId() {
        return id;
    }

    @Override
    public Durability durability() {
        return durability;
    }

    @Override
    public List<CatalogChange> catalogChanges() {
        return changes.catalogChanges();
    }

    @Override
    public Changes changes() {
        return changes.withWriteSet(allRows);
    }

    /** Signals that the tip changed too much since the work done outside the latch. */
    private static final class TipMovedException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        TipMovedException() {
            super(null, null, false, false);
        }
    }
}
