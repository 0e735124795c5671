package org.tarndb.txn.statement;

import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.StreamedTable;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.TableEngine;
import org.tarndb.storage.sort.SpillQueue;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.store.StoreEditor;
import org.tarndb.storage.store.StoreSpace;
import org.tarndb.txn.capture.ChangeLog;
import org.tarndb.txn.capture.Operation;
import org.tarndb.txn.capture.Operations;
import org.tarndb.txn.commit.Changes;
import org.tarndb.txn.index.SortSpace;
import org.tarndb.txn.view.WriteSet;

/** The path of a statement's changes into the transaction, which batches rows and spills what outgrows the heap. */
public final class WriteBuffer {
    private static final int BATCHES_PER_SPILL = 8;

    private final RunningStatement statement;
    private final TransactionState transaction;
    /** Whether the statement's changes are expected to spill. */
    private boolean isLargeStatement;

    /** Whether a batch of such a statement is ending whose rows were in order, so that later ones can go to runs. */
    private boolean spillsEarly;

    WriteBuffer(RunningStatement statement) {
        this.statement = statement;
        this.transaction = statement.transaction();
    }

    /** Announces the approximate size of the rows that the statement will write. */
    public void expectBytes(long bytes) {
        isLargeStatement = bytes > transaction.sorts().spillBytes();
    }

    /** Adds a row or {@link WriteSet#DELETED} to the write set. Fails like {@link #setWriteSet}. */
    public void putRow(TableDef table, byte[] key, byte @Nullable [] oldRow, byte[] row) {
        if (transaction.hasBatch(table.id()) || !putWithoutBatch(table, key, oldRow, row)) {
            WriteSet.Editor batch = transaction.batch(table.id());
            if (batch.maxHeapBytes() == 0) {
                batch.setMaxHeapBytes(transaction.sorts().spillBytes() / BATCHES_PER_SPILL);
            }
            if (batch.put(key, oldRow, row).heapBytes() > batch.maxHeapBytes()) {
                endFullBatch(batch);
            }
            transaction.reserveMemory(0);
        }
    }

    /** Writes one of the first rows of a table, or returns false after making way for a batch. */
    private boolean putWithoutBatch(TableDef table, byte[] key, byte @Nullable [] oldRow, byte[] row) {
        if (!transaction.hasBatch()) {
            // Only fills change rows without locking them.
            TableDef definition = table == statement.unchangedTable
                            && table.jobs().isEmpty()
                            && table.filledIndexes().isEmpty()
                    ? table
                    : null;
            Changes before = transaction.changes();
            WriteSet changed = before.writeSet().put(table.id(), key, oldRow, row, definition);
            if (changed != null) {
                transaction.setChanges(before.withWriteSet(changed));
                return true;
            }
        }
        endBatch();

        return false;
    }

    /** If ascending rows have made the write set spill, the next ones need not pass through the heap. */
    private void endFullBatch(WriteSet.Editor full) {
        boolean isSequential = full.isSequential();
        spillsEarly = isSequential && isLargeStatement;
        try {
            endBatch();
        } finally {
            spillsEarly = false;
        }
        if (isSequential
                && statement.changes().writeSet().changesOf(full.tableId()).heapBytes() == 0) {
            transaction
                    .batch(full.tableId())
                    .streamTo(spaceOf(statement.catalog().table(full.tableId())));
        }
    }

    private StoreSpace spaceOf(@Nullable TableDef table) {
        StoreSpace space = transaction.sorts().stores().changeSpace(table);
        return transaction.isInSandbox() ? space.withMaxRunBytes(Sandbox.RUN_BYTES) : space;
    }

    /** Adds the latest rows to the write set, and spills it if it is large. Fails like {@link #setWriteSet}. */
    public void endBatch() {
        boolean hadBatch = transaction.hasBatch();
        WriteSet rows = transaction.changes().writeSet();
        if (rows != statement.changesAtStart.writeSet() && (hadBatch || rows.bytes() > SortSpace.MIN_SPILL_BYTES)) {
            setWriteSet(rows);
        }
    }

    /** Replaces the write set, and spills it if it is large. Throws OUT_OF_MEMORY, DISK_FULL or IO_ERROR. */
    public void setWriteSet(WriteSet writeSet) {
        transaction.views().beforeRowChange();
        SortSpace sorts = transaction.sorts();
        boolean isLarge = sorts.stores().hasDirectory() && writeSet.bytes() > spillBytes(sorts);
        if (isLarge) {
            spillLargestTable(writeSet, sorts);
        }
        transaction.setChanges(statement.changes().withWriteSet(isLarge ? writeSet.measured() : writeSet));
    }

    private long spillBytes(SortSpace sorts) {
        return sorts.spillBytes() / (spillsEarly ? 2 * BATCHES_PER_SPILL : 1);
    }

    private void spillLargestTable(WriteSet writeSet, SortSpace sorts) {
        Catalog catalog = statement.catalog();
        SortedStore largest = SortedStore.empty();
        TableDef largestTable = null;
        long spillableBytes = 0;
        for (int i = 0; i < writeSet.tableCount(); i++) {
            TableDef table = catalog.table(writeSet.tableId(i));
            SortedStore rows = writeSet.changes(i);
            if (table == null || sorts.stores().engineOf(table) == TableEngine.LSM) {
                spillableBytes += rows.heapBytes();
                if (rows.heapBytes() > largest.heapBytes()) {
                    largest = rows;
                    largestTable = table;
                }
            }
        }
        if (spillableBytes > spillBytes(sorts)) {
            spaceOf(largestTable).spill(largest, statement::throwIfCancelled);
        }
    }

    /** Returns whether a replication slot needs the changes that the statement is making. */
    public boolean isCapturing() {
        transaction.setHasWrittenRows();
        return statement.tip().catalog().streams().capturing() && !transaction.isInSandbox();
    }

    /** Returns a table as it is published before or after the transaction's DDL, or null if no slot needs its rows. */
    public @Nullable StreamedTable published(TableDef table) {
        if (!isCapturing()) {
            return null;
        }
        StreamedTable committed = statement.tip().catalog().published(table.id());
        StreamedTable own = statement.catalog().published(table.id());
        return own == null || (committed != null && committed.needsOldValues()) ? committed : own;
    }

    /** Appends an operation for the change streams. Fails like {@link #setWriteSet}. */
    public void record(Operation operation) {
        Operations before = transaction.operations();
        Operations after = before.with(operation, transaction.startId());
        if (after.entries() != before.entries()) {
            SortSpace sorts = transaction.sorts();
            if (after.sizeBytes()
                    > Math.min(
                            ChangeLog.limitBytes(statement.catalog()),
                            ChangeLog.maxBytes(sorts.stores().hasDirectory()))) {
                after = Operations.tooLarge();
            } else if (sorts.stores().hasDirectory() && after.heapBytes() > sorts.spillBytes()) {
                sorts.stores().changeSpace().spill(after.entries(), statement::throwIfCancelled);
            }
        }
        transaction.setOperations(after);
    }

    /** Notes a fact about the rows of a table, which a slot may need now or later in the transaction. */
    public void record(TableDef table, Operations.Fact fact) {
        transaction.setOperations(transaction.operations().with(table.id(), fact));
    }

    /** Adds a key to {@link Operations#reinserted}. Fails like {@link #setWriteSet}. */
    public void recordReinsertion(TableDef table, byte[] key) {
        Operations before = transaction.operations();
        SortedStore keys = before.reinserted().put(key, SortedStore.NO_VALUE);
        transaction.setOperations(
                before.withReinserted(spillIfLarge(table, keys.edit()).build()));
    }

    /** Tells the change streams that a table has changes for which there are no operations. */
    public void recordStages(TableDef table) {
        if (isCapturing()) {
            transaction.setOperations(transaction.operations().withStagedTable(table.id()));
        }
    }

    /** Creates a queue for work that is due at the end of the statement. */
    public <T> SpillQueue<T> newQueue() {
        return new SpillQueue<>(transaction::statementFiles, transaction.sorts().scratchBytes());
    }

    /** Replaces {@link Changes#deferredKeys} after a change that concerns a table. */
    public void setDeferredKeys(TableDef table, StoreEditor keys) {
        transaction.setChanges(
                statement.changes().withDeferredKeys(spillIfLarge(table, keys).build()));
    }

    /** Spills an auxiliary store about a table's rows if it is large, and returns the editor to continue with. */
    public StoreEditor spillIfLarge(TableDef table, StoreEditor editor) {
        return transaction
                .sorts()
                .spillIfLarge(editor, transaction.context().stores.space(table), statement::throwIfCancelled);
    }
}
