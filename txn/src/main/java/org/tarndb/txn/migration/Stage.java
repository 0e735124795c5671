package org.tarndb.txn.migration;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.run.Run;
import org.tarndb.storage.version.TableVersion;
import org.tarndb.txn.statement.DeferredStage;

/**
 * One step of a migration, with a private result that follows the committed tables.
 *
 * <p>After {@link #advance}, the result is the one that the step would have if the migration had started at the
 * round's version. If that method throws, the stage stays at its earlier version. Not thread-safe.
 */
abstract sealed class Stage implements DeferredStage
        permits DataStage, PartitionStage, SchemaStage, ReferenceStage, TruncateStage {
    /**
     * A shadow table that has most rows of the result.
     *
     * @param rows the stage's first result if the shadow table has exactly its rows, and otherwise null
     */
    record SavedResult(long shadowId, @Nullable TableVersion rows) {}

    final Inputs inputs;
    private final long tableId;

    /** The written table after the stage. Null before the first round, and if the stage only checks rows. */
    @Nullable
    TableVersion result;

    /** The number of rows that the stage has written in its last complete run and in the repairs since. */
    long writtenRows;

    /** The runs of the first result that the stage has written, unless it has met large values. */
    List<Run> writtenRuns = List.of();

    /** The committed table at the last call of {@link #reportReassignedKeys}. */
    private @Nullable TableVersion lastCommitted;

    Stage(Inputs inputs, long tableId) {
        this.inputs = inputs;
        this.tableId = tableId;
    }

    @Override
    public long tableId() {
        return tableId;
    }

    @Override
    public @Nullable TableVersion result() {
        return result;
    }

    /** Computes the result, or repairs the rows that the changes since the previous round may affect. */
    abstract void advance(Round round);

    @Override
    public boolean sees(long objectId) {
        return inputs.catalog().object(objectId) != null;
    }

    /** Builds the structures that a repair needs, so that the round under the locks depends only on its changes. */
    void prepareRepair(Round round) {}

    /** Returns the values that the stage has drawn from sequences, or null if it evaluates no expressions. */
    @Nullable
    Numbering numbering() {
        return null;
    }

    /** Returns true, or throws AssertionError if the result differs from that of a complete run. */
    boolean verify(Round round) {
        return true;
    }

    /** Returns the numbers of the columns that may differ from the input if the keys cannot, and otherwise none. */
    List<Integer> updatedColumns() {
        return List.of();
    }

    /** Returns whether the result can have keys that the input lacks. */
    boolean insertsRows() {
        return false;
    }

    /**
     * Reports whether the stage has inserted the key of a writer's new row, which an earlier stage removes. The
     * insertion could not report that, because it may have come first and needs no repair.
     */
    final void reportReassignedKeys(Round round, TableVersion input) {
        TableDef table = inputs.table(tableId);
        TableVersion committed = round.version().table(tableId);
        if (lastCommitted != null && committed != null && table.hasPrimaryKey()) {
            round.forEachChange(lastCommitted, committed, change -> {
                if (change.before() == null
                        && input.rows().get(change.key()) == null
                        && Objects.requireNonNull(result).rows().get(change.key()) != null) {
                    round.statement().transaction().changedKeys().onReassigned(table, true);
                }
            });
        }
        lastCommitted = committed;
    }

    /** Returns whether the result shares no row with the input. */
    boolean replacesRows() {
        return false;
    }

    /** Returns the result that the stage has stored as its job's progress, or null. */
    @Nullable
    SavedResult savedResult() {
        return null;
    }
}
