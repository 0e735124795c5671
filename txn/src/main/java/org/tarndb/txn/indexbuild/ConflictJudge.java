package org.tarndb.txn.indexbuild;

import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.IndexEntries;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.TableVersion;
import org.tarndb.txn.commit.CommitPipeline;
import org.tarndb.txn.index.IndexLoader;
import org.tarndb.txn.index.UncomputableKeyException;
import org.tarndb.txn.indexbuild.StepTree.Conflict;

/** Decides what becomes of a build that met rows which can't be indexed as they are. Used by the build's thread. */
final class ConflictJudge {
    private final CommitPipeline pipeline;
    private final IndexDef index;
    private final BuildProgress progress;

    ConflictJudge(CommitPipeline pipeline, IndexDef index, BuildProgress progress) {
        this.pipeline = pipeline;
        this.index = index;
        this.progress = progress;
    }

    /**
     * Determines the outcome of a step that found conflicting rows in {@code state}. The build fails only if the rows
     * are confirmed and unchanged in the tip. If they are merely prepared, the build must wait for their outcome.
     */
    StepOutcome resolveConflict(BuildState state, Conflict conflict) {
        BuildState tip = BuildState.find(pipeline.tip(), index);
        if (tip == null) {
            return new StepOutcome.Dropped();
        }
        if (!containsConflict(tip.version(), state, conflict)) {
            progress.recordRestart();
            return new StepOutcome.Retry();
        }
        if (containsConflict(pipeline.confirmed(), state, conflict)) {
            return failure(state, conflict);
        }
        progress.recordRestart();
        return new StepOutcome.WaitFor(decidingCsn(state, conflict));
    }

    /** Returns the CSN of the first prepared version that contains the conflicting rows. */
    private long decidingCsn(BuildState state, Conflict conflict) {
        for (DatabaseVersion version : pipeline.openVersions()) {
            if (containsConflict(version, state, conflict)) {
                return version.csn();
            }
        }
        return pipeline.tip().csn();
    }

    private StepOutcome failure(BuildState state, Conflict conflict) {
        IndexEntries entries = state.entries();
        if (conflict instanceof Conflict.DuplicateKey duplicate) {
            byte[] first = IndexEntries.join(duplicate.key(), duplicate.otherRowKey());
            byte[] second = IndexEntries.join(duplicate.key(), duplicate.rowKey());
            return new StepOutcome.Failed(
                    index.isReplacement()
                            ? IndexLoader.corruptionError(state.table(), entries, first, second)
                            : IndexLoader.duplicateError(state.table(), entries, first, second));
        }
        Conflict.UncomputableKey uncomputable = (Conflict.UncomputableKey) conflict;
        return new StepOutcome.NoKey(
                UncomputableKeyException.buildError(entries, uncomputable.rowKey(), uncomputable.reason()));
    }

    /** Returns whether {@code version} contains the conflicting rows exactly as they are in {@code state}. */
    private boolean containsConflict(DatabaseVersion version, BuildState state, Conflict conflict) {
        if (conflict instanceof Conflict.DuplicateKey duplicate) {
            return containsRow(version, state, duplicate.rowKey())
                    && containsRow(version, state, duplicate.otherRowKey());
        }
        return containsRow(version, state, ((Conflict.UncomputableKey) conflict).rowKey());
    }

    private boolean containsRow(DatabaseVersion version, BuildState state, byte[] rowKey) {
        TableVersion table = version.table(index.tableId());
        byte[] row = state.rows().get(rowKey);
        return table != null && row != null && table.rows().get(rowKey) == row;
    }
}
