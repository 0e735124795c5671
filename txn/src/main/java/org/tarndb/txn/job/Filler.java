package org.tarndb.txn.job;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.IndexEntries;
import org.tarndb.storage.catalog.IndexEvaluator;
import org.tarndb.storage.catalog.RowConversion;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.env.Waits;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.journal.JournalRecord;
import org.tarndb.storage.run.Pin;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.tree.Cursor;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.TableVersion;
import org.tarndb.txn.commit.ChangeApplier;
import org.tarndb.txn.commit.Changes;
import org.tarndb.txn.commit.CommitRecord;
import org.tarndb.txn.commit.PendingCommit;
import org.tarndb.txn.commit.Preparation;
import org.tarndb.txn.shared.DatabaseContext;
import org.tarndb.txn.view.WriteSet;

/**
 * One pass of the leader over a table, which journals the values of a job's volatile defaults and indexed functions
 * for the existing rows. Writers fill their own rows, so the pass takes no locks and skips every row that has changed.
 * Not thread-safe.
 */
final class Filler {
    /** The limits of one commit, which is applied under the commit latch. */
    private static final int BATCH_ROWS = 64;

    private static final int BATCH_BYTES = 256 << 10;
    private static final int MAX_PENDING_COMMITS = 32;

    @SuppressWarnings("ArrayRecordComponent") // equals() is not used.
    private record FilledRow(byte[] key, byte[] before, byte[] after) {}

    private final DatabaseContext context;
    private final JobTarget target;
    private final @Nullable RowConversion defaults;
    private final long tableId;
    private final JobPacer pacer;
    private final Deque<PendingCommit> pending = new ArrayDeque<>();
    private List<FilledRow> batch = new ArrayList<>();
    private long batchBytes;
    private byte @Nullable [] lastKey;
    private long rowsDone;

    /** Whether a commit has been rolled back, or the job has been removed. */
    private boolean interrupted;

    Filler(DatabaseContext context, TableDef table, JobTarget target, JobPacer pacer) {
        this.context = context;
        this.target = target;
        this.defaults =
                target instanceof JobTarget.Alteration change ? change.job().conversion() : null;
        this.tableId = table.id();
        this.pacer = pacer;
    }

    /** Returns true once every row is filled in the confirmed version, or false if another pass must follow. */
    boolean run() {
        boolean atEnd = false;
        while (!atEnd && !interrupted) {
            pacer.awaitResume();
            try (Pin pin = context.stores.pin();
                    IndexEvaluator evaluator = context.openIndexEvaluator(null, List.of(pacer.cancellation()))) {
                DatabaseVersion version = context.pipeline.confirmed();
                TableDef table = version.catalog().table(tableId);
                if (table == null || !target.existsIn(table)) {
                    return false;
                }
                atEnd = scan(table, Objects.requireNonNull(version.table(tableId)), evaluator);
            }
        }
        awaitCommits(0);
        return !interrupted;
    }

    /** Continues on a confirmed version until the pacer ends the step. Returns whether no rows remain. */
    private boolean scan(TableDef table, TableVersion data, IndexEvaluator evaluator) {
        SortedStore rows = data.rows();
        List<IndexEntries> indexes =
                target.indexesIn(table).stream().map(table::entries).toList();
        pacer.startScan(Math.min(rowsDone, rows.size()), rows.size());
        Cursor<byte[]> cursor = rows.cursor(new KeyRange(lastKey, false, null, false));
        boolean atEnd = false;
        long read = 0;
        for (long admitted = 0; !interrupted; read++) {
            if (read == admitted) {
                commit();
                admitted += pacer.admit(read);
            }
            if (read == admitted) {
                break;
            }
            atEnd = !cursor.next();
            if (atEnd) {
                break;
            }
            lastKey = cursor.key();
            add(table, lastKey, cursor.value(), row -> {
                byte[] filled = defaults == null ? row : context.fill(defaults, row, null, pacer.cancellation());
                for (IndexEntries index : indexes) {
                    byte[] input = filled;
                    filled = index.fill(
                            input, null, columns -> data.largeValues().attach(table, input, columns), evaluator);
                }
                return filled;
            });
        }
        commit();
        pacer.endScan(read);
        rowsDone += read;
        return atEnd;
    }

    private void add(TableDef table, byte[] key, byte[] row, UnaryOperator<byte[]> fill) {
        byte[] filled;
        try {
            filled = fill.apply(row);
        } catch (TarnException e) {
            TableVersion newest = context.pipeline.tip().table(tableId);
            // A sequence position was rolled back or is undecided, the SQL layer is missing, or the row has changed.
            if (e.code().isTransactionRollback()
                    || e.code() == ErrorCode.OUTCOME_UNKNOWN
                    || e.code() == ErrorCode.LOCK_TIMEOUT
                    || e.code() == ErrorCode.DATABASE_CLOSED
                    || newest == null
                    || !table.layout().sameVersion(newest.rows().get(key), row)) {
                interrupted = true;
                return;
            }
            throw RowConversion.isRowError(e) ? RowConversion.inRow(e, table, key) : e;
        }
        if (filled != row) {
            batch.add(new FilledRow(key, row, filled));
            batchBytes += filled.length;
        }
        if (batch.size() == BATCH_ROWS || batchBytes >= BATCH_BYTES) {
            commit();
        }
    }

    /** Commits the batch even if all of its rows have changed, because that detects a rollback of those changes. */
    private void commit() {
        if (batch.isEmpty()) {
            return;
        }
        FillCommit commit = new FillCommit(batch);
        batch = new ArrayList<>();
        context.pipeline.awaitCapacity(context.env.waits());
        context.awaitWriteCapacity(pacer.cancellation());
        pending.add(context.pipeline.prepare(commit, null));
        context.afterCommit(batchBytes);
        batchBytes = 0;
        awaitCommits(MAX_PENDING_COMMITS);
    }

    private void awaitCommits(int remaining) {
        while (pending.size() > remaining) {
            PendingCommit oldest = pending.remove();
            oldest.awaitDecided(context.env.waits(), Waits.NO_DEADLINE, pacer.cancellation());
            interrupted |= !oldest.isConfirmed();
        }
    }

    private final class FillCommit implements Preparation {
        private final List<FilledRow> rows;
        private Changes changes = Changes.NONE;

        FillCommit(List<FilledRow> rows) {
            this.rows = rows;
        }

        @Override
        public DatabaseVersion applyTo(DatabaseVersion tip) {
            TableDef table = tip.catalog().table(tableId);
            TableVersion data = tip.table(tableId);
            if (table == null || data == null || !target.existsIn(table)) {
                interrupted = true;
                return tip;
            }
            WriteSet.Editor unchanged = WriteSet.EMPTY.edit(tableId);
            for (FilledRow row : rows) {
                byte[] stored = data.rows().get(row.key);
                if (stored != null && table.layout().sameVersion(stored, row.before)) {
                    // Another job may have added a fill since the scan.
                    Map<Long, byte[]> fills = table.layout().fills(row.after);
                    fills.putAll(table.layout().fills(stored));
                    unchanged.put(
                            row.key,
                            stored,
                            table.jobs().fills() == null
                                    ? table.withIndexFills(stored, fills)
                                    : table.layout().withFills(stored, fills));
                }
            }
            changes = Changes.ofRows(unchanged.build());
            return ChangeApplier.apply(tip, changes);
        }

        @Override
        public JournalRecord record() {
            return CommitRecord.encode(changes);
        }

        @Override
        public Changes changes() {
            return changes;
        }
    }
}
