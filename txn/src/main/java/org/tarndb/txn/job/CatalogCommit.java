package org.tarndb.txn.job;

import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.journal.Durability;
import org.tarndb.storage.journal.JournalRecord;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.commit.ChangeApplier;
import org.tarndb.txn.commit.Changes;
import org.tarndb.txn.commit.CommitPipeline;
import org.tarndb.txn.commit.CommitRecord;
import org.tarndb.txn.commit.Preparation;
import org.tarndb.txn.ddl.CatalogChange;

/** A journaled commit of catalog changes that are computed from the tip under the commit latch. */
public final class CatalogCommit implements Preparation {
    private final Function<DatabaseVersion, List<CatalogChange>> changesForTip;
    private final Durability durability;
    private Changes changes = Changes.NONE;

    /** Creates a commit. If the function throws, nothing is prepared. */
    CatalogCommit(Function<DatabaseVersion, List<CatalogChange>> changesForTip) {
        this(changesForTip, Durability.DEFAULT);
    }

    public CatalogCommit(Function<DatabaseVersion, List<CatalogChange>> changesForTip, Durability durability) {
        this.changesForTip = changesForTip;
        this.durability = durability;
    }

    /** Prepares a commit, or returns {@link StepOutcome.Dropped} if the function returns null for the tip. */
    static StepOutcome prepareIf(
            CommitPipeline pipeline, Function<DatabaseVersion, @Nullable List<CatalogChange>> changesForTip) {
        CatalogCommit commit = new CatalogCommit(tip -> {
            List<CatalogChange> changes = changesForTip.apply(tip);
            if (changes == null) {
                throw new StepCommit.AbandonedException(new StepCommit.Cause.Stale());
            }
            return changes;
        });
        try {
            return new StepOutcome.Prepared(pipeline.prepare(commit, null));
        } catch (StepCommit.AbandonedException e) {
            return new StepOutcome.Dropped();
        }
    }

    @Override
    public DatabaseVersion applyTo(DatabaseVersion tip) {
        changes = Changes.NONE;
        for (CatalogChange change : changesForTip.apply(tip)) {
            changes = changes.with(change);
        }
        return ChangeApplier.apply(tip, changes);
    }

    @Override
    public Changes changes() {
        return changes;
    }

    @Override
    public Durability durability() {
        return durability;
    }

    @Override
    public JournalRecord record() {
        return CommitRecord.encode(changes);
    }
}
