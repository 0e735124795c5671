package org.tarndb.txn;

import java.util.Arrays;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.store.StoreEditor;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.txn.lock.LockMode;
import org.tarndb.txn.lock.LockWait;
import org.tarndb.txn.statement.RunningStatement;
import org.tarndb.txn.view.RowCursor;
import org.tarndb.txn.view.TableView;

/**
 * The replacement of all rows of a materialized view that writes only the differences. A unique index matches the new
 * rows with the old ones. The view's other writers must be excluded. Not thread-safe.
 */
public final class RowReplacement {
    private final RowWriter writer;
    private final RunningStatement statement;
    private final TableDef table;
    private final Upsert upsert;

    /** The old rows, or null if they have been removed already. */
    private final @Nullable TableView oldRows;

    /** The keys of the old rows that equal a new one. */
    private StoreEditor kept = SortedStore.empty().edit();

    RowReplacement(RowWriter writer, RunningStatement statement, TableView view, IndexDef key) {
        this.writer = writer;
        this.statement = statement;
        this.table = view.table();
        boolean stale = statement.isStale(table, statement.tip());
        if (stale) { // The read snapshot lacks another transaction's refresh.
            statement.writes().setWriteSet(statement.changes().writeSet().truncate(table.id()));
        }
        this.oldRows = stale ? null : view;
        this.upsert = writer.upsert(table, new Upsert.Arbiters(false, Set.of(key.id())), null);
    }

    /** Adds a new row. Throws MORE_THAN_ONE_ROW if it is repeated, and UNIQUE_VIOLATION if only its key is. */
    public void add(byte[] row) {
        Upsert.Conflict match = upsert.insert(row);
        if (match == null) {
            return;
        }
        @Nullable
        Object[] values = IntStream.range(0, table.columns().size())
                .mapToObj(ordinal -> writer.read(table, match.row(), ordinal))
                .toArray();
        boolean same = Arrays.equals(table.layout().encode(values), row);
        if (kept.get(match.key()) != null || writer.isModified(table, match.key())) {
            if (same && !Arrays.asList(values).contains(null)) {
                throw new TarnException(
                        ErrorCode.MORE_THAN_ONE_ROW, "new data for " + table.describe() + " contains duplicate rows");
            }
            writer.insert(table, row); // The statement's unique check reports it.
        } else if (same) {
            kept.put(match.key(), SortedStore.NO_VALUE);
            kept = statement.writes().spillIfLarge(table, kept);
        } else {
            writer.lockRow(table, match.key(), match.row(), LockMode.KEY_WRITE, LockWait.DEFAULT);
            writer.update(table, match.key(), match.row(), row);
        }
    }

    /** Deletes the old rows that no new row has matched. */
    public void finish(Cancellation cancellation) {
        for (RowCursor rows = oldRows == null ? null : oldRows.scan(KeyRange.all(), false);
                rows != null && rows.next(); ) {
            cancellation.throwIfCancelled();
            if (kept.get(rows.key()) == null && !writer.isModified(table, rows.key())) {
                writer.lockRow(table, rows.key(), rows.row(), LockMode.KEY_WRITE, LockWait.DEFAULT);
                writer.delete(table, rows.key(), rows.row());
            }
        }
    }
}
