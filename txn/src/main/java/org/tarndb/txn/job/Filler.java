package org.tarndb.txn.job;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.JobDef;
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
import org.tarndb.txn.statement.TransactionContext;
import org.tarndb.txn.view.WriteSet;

/**
 * One pass of the leader over a table, which journals the values of a job's volatile defaults for the existing rows.
 * Writers fill their own rows, so the pass takes no locks and skips every row that has changed. Not thread-safe.
 */
final class Filler {
    /** The limits of one commit, which is applied under the commit latch. */
    private static final int BATCH_ROWS = 64;

    private static final int BATCH_BYTES = 256 << 10;
    private static final int MAX_PENDING_COMMITS = 32;

    @SuppressWarnings("ArrayRecordComponent") // equals() is not used.
    private record FilledRow(byte[] key, byte[] before, byte[] after) {}

    private final TransactionContext context;
    private final JobDef job;
    private final long tableId;
    private final JobPacer pacer;
    private final Deque<PendingCommit> pending = new ArrayDeque<>();
    private List<FilledRow> batch = new ArrayList<>();
    private long batchBytes;
    private byte @Nullable [] lastKey;
    private long rowsDone;

    /** Whether a commit has been rolled back, or the job has been removed. */
    private boolean interrupted;

    Filler(TransactionContext context, JobDef job, JobPacer pacer) {
        this.context = context;
        this.job = job;
        this.tableId = job.target().id();
        this.pacer = pacer;
    }

    /** Returns true once every row is filled in the confirmed version, or false if another pass must follow. */
    boolean run() {
        boolean atEnd = false;
        while (!atEnd && !interrupted) {
            pacer.awaitResume();
            try (Pin pin = context.stores.pin()) {
                DatabaseVersion version = context.pipeline.confirmed();
                TableDef table = version.catalog().table(tableId);
                if (table == null) {
                    return false;
                }
                atEnd = scan(
                        table, Objects.requireNonNull(version.table(tableId)).rows());
            }
        }
        awaitCommits(0);
        return !interrupted;
    }

    /** Continues on a confirmed version until the pacer ends the step. Returns whether no rows remain. */
    private boolean scan(TableDef table, SortedStore rows) {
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
            add(table, lastKey, cursor.value());
        }
        commit();
        pacer.endScan(read);
        rowsDone += read;
        return atEnd;
    }

    private void add(TableDef table, byte[] key, byte[] row) {
        byte[] filled;
        try {
            filled = context.fill(job.conversion(), row, null, pacer.cancellation());
        } catch (TarnException e) {
            // A sequence position was rolled back, or its outcome is not known yet.
            if (e.code().sqlState().startsWith("40")
                    || e.code() == ErrorCode.OUTCOME_UNKNOWN
                    || e.code() == ErrorCode.LOCK_TIMEOUT) {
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
            if (table == null || data == null || table.job(job.id()) == null) {
                interrupted = true;
                return tip;
            }
            WriteSet.Editor unchanged = WriteSet.EMPTY.edit(tableId);
            for (FilledRow row : rows) {
                byte[] stored = data.rows().get(row.key);
                if (stored != null
                        && Arrays.equals(
                                table.layout().trim(stored), table.layout().trim(row.before))) {
                    unchanged.put(row.key, stored, row.after);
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
        public WriteSet writeSet() {
            return changes.writeSet();
        }
    }
}
