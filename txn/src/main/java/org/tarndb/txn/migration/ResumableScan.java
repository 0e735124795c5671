package org.tarndb.txn.migration;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.tree.Cursor;
import org.tarndb.storage.tree.DiffCursor;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.TableVersion;
import org.tarndb.txn.commit.Changes;
import org.tarndb.txn.ddl.CatalogChange;
import org.tarndb.txn.job.SavedProgress;
import org.tarndb.txn.job.SavedProgress.Position;
import org.tarndb.txn.job.StatementJob;
import org.tarndb.txn.statement.ScanGate;
import org.tarndb.txn.statement.TransactionState;

/**
 * The first run of a job's statement that {@linkplain DataStatement#isOneScan is one scan}. It continues the job's
 * {@link SavedProgress}, and adds to it whenever the job asks. Not thread-safe.
 */
final class ResumableScan implements ScanGate {
    private final StatementJob job;
    private final TransactionState transaction;
    private final TableDef table;
    private final boolean deletes;
    private final ShadowWriter writer;

    /** The round, which retains a whole version. Null unless the statement is running. */
    private @Nullable Round running;

    private TableVersion input = TableVersion.empty();
    private byte @Nullable [] cursor;
    private long rows;
    /** All changes of the statement. Null while it runs. */
    private @Nullable SortedStore finalChanges;

    private @Nullable TableVersion result;
    private @Nullable SavedProgress shadows;
    private @Nullable Position saved;
    private long copiedRows;

    ResumableScan(StatementJob job, TransactionState transaction, TableDef table) {
        this.job = job;
        this.transaction = transaction;
        this.table = table;
        this.deletes = job.request().deletes();
        this.writer = new ShadowWriter(transaction, job.cancellation(), () -> {
            if (++copiedRows % Round.ROWS_PER_CHECK == 0) {
                job.check();
            }
        });
    }

    /** Returns the rows that the statement must read: those of an earlier attempt, or else the current ones. */
    TableVersion open(Round round, TableVersion current) {
        shadows = SavedProgress.find(round.version().catalog(), job.id(), table.id());
        saved = shadows == null ? null : shadows.positionIn(round.version());
        input = current;
        if (shadows != null && saved != null) {
            job.resume(saved, table);
            cursor = saved.cursor();
            rows = saved.rows();
            // Undoing the later writes is cheaper than building the indexes of the shadow table.
            SortedStore undo = difference(round, current, shadows.input(), KeyRange.all(), true);
            input = round.apply(table, round.fork(table, current), undo, false);
        }
        return input;
    }

    /** Returns the changes to the rows up to the cursor. The statement must start next. */
    SortedStore start(Round round) {
        SortedStore changes = shadows == null || cursor == null
                ? SortedStore.empty()
                : difference(
                        round,
                        dataOf(round.version(), shadows.input()),
                        shadows.result(),
                        new KeyRange(null, true, cursor, true),
                        deletes);
        running = round;
        job.addScan(this::save);
        return changes;
    }

    /** Returns the changes that turn a version of the table into a shadow table. */
    private SortedStore difference(
            Round round, TableVersion from, TableDef shadow, KeyRange range, boolean withDeletions) {
        TableVersion to = dataOf(round.version(), shadow);
        ScratchStore changes = new ScratchStore(round);
        DiffCursor<byte[]> change = to.rows().changesSince(from.rows(), range, round::throwIfCancelled);
        while (change.next()) {
            // Compactions trim each table at another time.
            if ((withDeletions || change.after() != null)
                    && !table.layout().sameVersion(change.before(), change.after())) {
                changes.put(change.key(), Round.attach(table, to, change.after()));
            }
        }
        return changes.build();
    }

    private static TableVersion dataOf(DatabaseVersion version, TableDef shadow) {
        return Objects.requireNonNull(version.table(shadow.id()));
    }

    @Override
    public byte @Nullable [] cursor() {
        return cursor;
    }

    @Override
    public Cursor<byte[]> sortKeys(Consumer<Consumer<byte[]>> source) {
        ScratchStore keys = new ScratchStore(Objects.requireNonNull(running));
        source.accept(keys::add);
        return keys.build().uncachedCursor(new KeyRange(cursor, false, null, true));
    }

    @Override
    public int beforeBlock(int maxRows) {
        return job.admit(maxRows);
    }

    @Override
    public void afterBlock(byte[] lastKey, int blockRows) {
        cursor = lastKey;
        rows += blockRows;
        job.afterAdmittedRead(blockRows);
    }

    /** Receives all changes of the statement, which has ended. */
    void end(SortedStore changes) {
        running = null;
        finalChanges = changes;
        job.endScan();
    }

    /** Receives the result of the statement, and runs the repair that brings it up to date. */
    void catchUp(TableVersion firstResult, Runnable repair) {
        result = firstResult;
        job.catchUp(repair);
    }

    Stage.@Nullable SavedResult savedResult() {
        if (shadows == null || result == null || !isSaved()) {
            return null;
        }
        long stored = dataOf(transaction.context().pipeline.confirmed(), shadows.result())
                .rows()
                .size();
        return stored < result.rows().size() / 2
                ? null
                : new Stage.SavedResult(
                        shadows.result().id(), stored == result.rows().size() ? result : null);
    }

    private boolean isSaved() {
        return saved != null && Arrays.equals(saved.cursor(), cursor);
    }

    /** Commits the changes after the saved cursor. Each commit moves that cursor to its last row. */
    private void save() {
        if (cursor == null || isSaved()) {
            return;
        }
        SortedStore changes = finalChanges != null
                ? finalChanges
                : transaction.changes().writeSet().changesOf(table.id());
        // Old rows that will mostly be replaced would only cost lookups and compactions.
        SavedProgress into =
                shadows != null && saved != null ? shadows : createShadows(deletes || changes.size() < rows / 2);
        String fingerprint = job.fingerprint(table);
        long[] done = {saved == null ? 0 : saved.rows()};
        try (ShadowWriter.Rows out =
                writer.open(into.result(), key -> into.write(new Position(key, done[0], fingerprint)))) {
            KeyRange unsaved = new KeyRange(saved == null ? null : saved.cursor(), false, null, true);
            for (Cursor<byte[]> row = changes.uncachedCursor(unsaved); row.next(); ) {
                byte[] value = row.value();
                done[0]++;
                out.put(row.key(), input.largeValues().attach(table, value, ordinal -> true));
            }
            out.flush();
        }
        Position position = new Position(cursor, rows, fingerprint);
        writer.commit(Changes.ofRows(into.write(position)));
        shadows = into;
        saved = position;
    }

    private SavedProgress createShadows(boolean keepsUnchangedRows) {
        SavedProgress created = SavedProgress.define(job.id(), table, transaction.context()::nextObjectId);
        Changes changes = Changes.ofCatalog(new CatalogChange.CreateShadow(created.input(), table.id()))
                .with(new CatalogChange.CreateShadow(
                        created.result(), keepsUnchangedRows ? table.id() : CatalogChange.NO_TABLE))
                .with(new CatalogChange.CreateShadow(created.positions(), CatalogChange.NO_TABLE));
        if (shadows != null) { // An earlier attempt has ended before it stored a position.
            for (TableDef old : List.of(shadows.input(), shadows.result(), shadows.positions())) {
                changes = changes.with(new CatalogChange.DropTable(old.id()));
            }
        }
        job.beforeCopy(table);
        TableVersion copy = dataOf(writer.commit(changes), created.input());
        writer.copy(created.input(), copy, input, job::check);
        if (keepsUnchangedRows) {
            writer.copy(created.result(), copy, input, job::check);
        }
        return created;
    }
}
