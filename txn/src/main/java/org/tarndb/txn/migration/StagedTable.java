package org.tarndb.txn.migration;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.RowConversion;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.run.Run;
import org.tarndb.storage.tree.DiffCursor;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.IndexVersion;
import org.tarndb.storage.version.TableVersion;
import org.tarndb.txn.commit.Changes;
import org.tarndb.txn.ddl.CatalogChange;
import org.tarndb.txn.lock.LockKey;
import org.tarndb.txn.shared.KeyMoves;
import org.tarndb.txn.statement.RunningStatement;
import org.tarndb.txn.statement.TransactionState;
import org.tarndb.txn.view.WriteSet;

/**
 * The staged result of one table, on its way into the transaction's commit. A small difference from
 * the committed rows goes into the write set. Otherwise, ordinary commits copy the rows to a <em>shadow table</em> while
 * writers continue, and the transaction's commit only adopts that table. Not thread-safe.
 */
final class StagedTable {
    /** The largest difference that the cut-over writes while it holds its locks. */
    private static final int MAX_DIRECT_ROWS = 2048;

    /** The limit for the size of those rows, including their new large values. */
    private static final long MAX_DIRECT_BYTES = 8 << 20;

    /** The share of the memtable that each of those rows needs, which lowers the limit if the memtable is small. */
    private static final int DIRECT_ROW_BYTES = 128;

    /** The number of rows that take about as long to copy as one large value. */
    private static final int ROWS_PER_LARGE_VALUE = 32;

    private final TableDef table;
    /** The stages that write the table, in order. */
    private final List<Stage> stages;
    /** The first of them, or null if the result shares no row with the committed table. */
    private final @Nullable Stage first;
    /** Receives the ID of each shadow table before its creation, which may fail. */
    private final LongConsumer onShadow;

    private TableVersion base = TableVersion.empty();
    private @Nullable TableVersion synced;
    /** The size of each row in which the result differs from the base, unless there is a shadow table. */
    private final Map<byte[], Long> bytesByKey = new TreeMap<>(Arrays::compareUnsigned);
    /** The base with the entries of the new indexes, which must belong to the rows that the write set applies to. */
    private TableVersion indexedBase = TableVersion.empty();

    private @Nullable TableDef shadow;

    StagedTable(Round round, TableDef table, List<Stage> stages, LongConsumer onShadow) {
        boolean sharesRows = round.version().table(table.id()) != null
                && !table.name().isTemporary()
                && stages.stream().noneMatch(Stage::replacesRows);
        this.table = table;
        this.stages = stages;
        this.first = sharesRows ? stages.get(0) : null;
        this.onShadow = onShadow;
    }

    /** Returns whether this object serves the result of some stages and a definition. */
    boolean isFor(List<Stage> current, TableDef definition) {
        return stages.equals(current) && table.hasSameDefinition(definition);
    }

    /** Follows the result of a round. */
    void sync(Round round) {
        TableVersion result = Objects.requireNonNull(stages.get(stages.size() - 1).result);
        RunningStatement statement = round.statement();
        ShadowWriter writer = new ShadowWriter(statement.transaction(), statement.cancellation(), round::countRow);
        if (shadow == null && !(trackKeys(round, result) && tryIndexBase(round, result))) {
            bytesByKey.clear();
            createShadow(round, writer, result);
        }
        if (shadow != null) {
            TableDef into = shadow;
            TableVersion before = Objects.requireNonNull(synced);
            // If this fails, the shadow holds rows of both versions.
            shadow = null;
            synced = null;
            writer.copy(into, before, result, round::throwIfCancelled);
            shadow = into;
        }
        synced = result;
    }

    /** Returns false if the difference is too large for the write set. */
    private boolean trackKeys(Round round, TableVersion result) {
        TableVersion current = first == null ? TableVersion.empty() : first.inputs.readUnstaged(round, table.id());
        TableVersion before = synced;
        synced = null; // If this fails, the keys belong to no version.
        if (before == null) {
            bytesByKey.clear();
        }
        boolean fits = before == null
                ? track(round, current, result, current, result)
                : track(round, before, result, current, result) && track(round, base, current, current, result);
        base = current;
        return fits
                && (table.name().isTemporary()
                        || bytesByKey.values().stream()
                                        .mapToLong(Long::longValue)
                                        .sum()
                                <= MAX_DIRECT_BYTES);
    }

    /** Updates {@link #indexedBase}. Returns false if a new index rejects a row that the migration has replaced. */
    private boolean tryIndexBase(Round round, TableVersion result) {
        if (first == null || table.indexes().stream().noneMatch(this::isNew)) {
            return true;
        }
        try {
            round.runUncounted(() -> {
                ScratchStore undo = new ScratchStore(round);
                for (byte[] key : bytesByKey.keySet()) {
                    undo.put(
                            key,
                            Round.attachNew(
                                    table,
                                    base,
                                    base.rows().get(key),
                                    result.rows().get(key)));
                }
                indexedBase = round.apply(table, round.fork(table, result), undo.build(), false);
            });
            return true;
        } catch (TarnException e) {
            if (RowConversion.isRowError(e) || e.code() == ErrorCode.LIMIT_EXCEEDED) {
                return false;
            }
            throw e;
        }
    }

    private boolean track(Round round, TableVersion from, TableVersion to, TableVersion current, TableVersion result) {
        long maxRows = Math.min(MAX_DIRECT_ROWS, round.sorts().stores().memtableBytes() / DIRECT_ROW_BYTES);
        DiffCursor<byte[]> change = to.rows().changesSince(from.rows(), KeyRange.all(), round::throwIfCancelled);
        while (change.next()) {
            round.countRow();
            byte[] key = change.key();
            byte[] replaced = current.rows().get(key);
            byte[] row = result.rows().get(key);
            if (Arrays.equals(replaced, row)) {
                bytesByKey.remove(key);
            } else if (bytesByKey.put(key, Round.bytesToWrite(table, row, replaced)) == null
                    && bytesByKey.size() > maxRows
                    && !table.name().isTemporary()) {
                return false;
            }
        }
        return true;
    }

    private void createShadow(Round round, ShadowWriter writer, TableVersion result) {
        TableDef created =
                table.rowsOnly(round.statement().transaction().context().nextObjectId());
        onShadow.accept(created.id());
        synced = null;
        Stage.SavedResult saved = first == null ? null : first.savedResult();
        long sourceId = saved != null ? saved.shadowId() : mayClone(round) ? table.id() : CatalogChange.NO_TABLE;
        DatabaseVersion version = writer.commit(Changes.ofCatalog(new CatalogChange.CreateShadow(created, sourceId)));
        TableVersion same = saved == null ? null : saved.rows();
        if (sourceId == CatalogChange.NO_TABLE) {
            List<Run> written =
                    stages.stream().flatMap(stage -> stage.writtenRuns.stream()).toList();
            same = TableVersion.empty().withRows(writer.share(created, result.rows(), written));
        }
        synced = same != null ? same : Objects.requireNonNull(version.table(created.id()));
        shadow = created;
    }

    private long writtenRows() {
        return stages.stream().mapToLong(stage -> stage.writtenRows).sum();
    }

    private List<Integer> updatedColumns() {
        return stages.stream().anyMatch(stage -> stage.updatedColumns().isEmpty())
                ? List.of()
                : stages.stream()
                        .flatMap(stage -> stage.updatedColumns().stream())
                        .distinct()
                        .toList();
    }

    /** Returns whether the result shares most of its rows or large values with the committed table. */
    private boolean mayClone(Round round) {
        if (first == null
                || !round.statement()
                        .transaction()
                        .deferred()
                        .rewritesOf(table.id())
                        .isEmpty()) {
            return false;
        }
        TableVersion committed = Objects.requireNonNull(round.version().table(table.id()));
        long rows = committed.rows().size();
        return writtenRows() < rows / 2
                || committed.largeValues().stores().stream()
                        .anyMatch(values -> values.size() > rows / ROWS_PER_LARGE_VALUE);
    }

    /** Adds the result to the transaction's changes. The table must be locked, and the result current. */
    void adopt(Round round) {
        RunningStatement statement = round.statement();
        TransactionState transaction = statement.transaction();
        TableVersion result = round.fork(table, Objects.requireNonNull(synced));
        transaction.views().beforeRowChange();
        transaction.keyMoves().add(Map.of(LockKey.table(table.id()), KeyMoves.DELETED));
        if (!stages.stream().allMatch(SchemaStage.class::isInstance)) { // The catalog changes describe those.
            statement.writes().recordStages(table);
        }
        Changes changes = transaction.changes();
        if (shadow != null) {
            changes = changes.with(
                            new CatalogChange.AdoptRows(table.id(), shadow.id(), writtenRows(), updatedColumns()))
                    .with(new CatalogChange.DropTable(shadow.id()))
                    .withWriteSet(changes.writeSet().withBase(table.id(), result));
            transaction.setChanges(withEntries(changes, result, index -> true));
            return;
        }
        if (first == null) {
            changes = changes.withWriteSet(changes.writeSet().truncate(table.id()));
        } else {
            changes = withEntries(changes, indexedBase, this::isNew);
        }
        WriteSet.Editor rows = changes.writeSet().edit(table.id());
        for (byte[] key : bytesByKey.keySet()) {
            byte[] replaced = base.rows().get(key);
            byte[] row = Round.attachNew(table, result, result.rows().get(key), replaced);
            rows.put(key, replaced, row == null ? WriteSet.DELETED : row);
        }
        transaction.setChanges(bytesByKey.isEmpty() ? changes : changes.withWriteSet(rows.build()));
    }

    private boolean isNew(IndexDef index) {
        IndexVersion entries = base.index(index.id());
        return entries == null || !entries.isComplete();
    }

    private Changes withEntries(Changes changes, TableVersion data, Predicate<IndexDef> selected) {
        Changes changed = changes;
        for (IndexDef index : table.indexes()) {
            if (selected.test(index)) {
                changed = changed.withEntries(
                        index.id(),
                        Objects.requireNonNull(data.index(index.id())).entries());
            }
        }
        return changed;
    }
}
