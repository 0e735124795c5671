package org.tarndb.txn.indexbuild;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.ForeignKeyDef;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.journal.JournalRecord;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.commit.ChangeApplier;
import org.tarndb.txn.commit.Changes;
import org.tarndb.txn.commit.CommitPipeline;
import org.tarndb.txn.commit.CommitRecord;
import org.tarndb.txn.commit.KeyGuard;
import org.tarndb.txn.commit.Preparation;
import org.tarndb.txn.constraint.ReferenceScan;
import org.tarndb.txn.constraint.SupportingIndex;
import org.tarndb.txn.ddl.CatalogChange;
import org.tarndb.txn.index.RowGate;

/**
 * The operations that validate, activate or remove a foreign key that is added online. Each is a single attempt that
 * blocks only for pacing. Not thread-safe.
 *
 * <p>Validation scans one confirmed version in which the key is already enforced, without locks or the commit latch. A
 * missing referenced key is rechecked in newer versions until it is either repaired or known to be a violation.
 * {@link ReferenceScan} explains why one scan is sufficient.
 */
final class ForeignKeyValidator {
    private final CommitPipeline pipeline;
    private final ForeignKeyTarget target;
    private final StepControl control;
    private @Nullable ReferenceScan scan;
    private long rowsRead;
    /** Whether the scan stopped at an orphan row that must be rechecked. */
    private boolean needsRecheck;

    ForeignKeyValidator(CommitPipeline pipeline, ForeignKeyTarget target, StepControl control) {
        this.pipeline = pipeline;
        this.target = target;
        this.control = control;
    }

    /** Releases the version being scanned. The next attempt starts over with the newest confirmed version. */
    void reset() {
        scan = null;
        rowsRead = 0;
        needsRecheck = false;
    }

    /** Continues the scan. Returns {@link StepOutcome.Complete} when all rows are valid. */
    StepOutcome validate() {
        if (!target.existsIn(pipeline.tip())) {
            return new StepOutcome.Dropped();
        }
        ReferenceScan current = scan;
        if (current == null) {
            current = ReferenceScan.of(pipeline.confirmed(), target.tableId(), target.keyId());
            scan = current;
        }
        if (current == null) {
            return new StepOutcome.Dropped();
        }
        if (needsRecheck) {
            StepOutcome outcome = recheck(current);
            if (outcome != null) {
                return outcome;
            }
            needsRecheck = false;
        }
        return scanRows(current);
    }

    private StepOutcome scanRows(ReferenceScan current) {
        RowGate gate = control.reading(rowsRead);
        long read = 0;
        long admitted = 0;
        StepOutcome outcome = null;
        while (outcome == null) {
            if (read == admitted) {
                admitted += gate.admit(read);
            }
            if (read == admitted) {
                outcome = new StepOutcome.Retry();
            } else if (!current.next()) {
                outcome = new StepOutcome.Complete();
            } else {
                read++;
                outcome = current.isMissing() ? recheck(current) : null;
                needsRecheck = outcome != null;
            }
        }
        rowsRead += read;
        return outcome;
    }

    /** Rechecks the missing key at the scan's position. Returns null if a confirmed commit has repaired it. */
    private @Nullable StepOutcome recheck(ReferenceScan current) {
        DatabaseVersion confirmed = pipeline.confirmed();
        DatabaseVersion tip = pipeline.tip();
        if (!target.existsIn(tip)) {
            return new StepOutcome.Dropped();
        }
        if (!current.isMissingIn(confirmed)) {
            return null;
        }
        return current.isMissingIn(tip)
                ? new StepOutcome.Violation(current.violation(confirmed))
                : new StepOutcome.WaitFor(decidingCsn(current));
    }

    /** Returns the CSN of the first prepared version in which the key is no longer missing. */
    private long decidingCsn(ReferenceScan current) {
        for (DatabaseVersion version : pipeline.openVersions()) {
            if (!current.isMissingIn(version)) {
                return version.csn();
            }
        }
        return pipeline.tip().csn();
    }

    /** Prepares the commit that makes the foreign key public. */
    StepOutcome activate() {
        return prepare(new KeyChange() {
            @Override
            List<CatalogChange> changes(TableDef table, ForeignKeyDef key) {
                return List.of(new CatalogChange.ActivateForeignKey(table.id(), key.id()));
            }
        });
    }

    /** Prepares the commit that removes the foreign key and any index created for it. */
    StepOutcome abort() {
        return prepare(new KeyChange() {
            @Override
            List<CatalogChange> changes(TableDef table, ForeignKeyDef key) {
                List<CatalogChange> changes = new ArrayList<>();
                changes.add(new CatalogChange.DropForeignKey(table.id(), key.id()));
                IndexDef index = table.index(key.supportingIndexId());
                if (index != null && SupportingIndex.isOwnedByForeignKey(index)) {
                    changes.add(new CatalogChange.DropIndex(index));
                }
                return changes;
            }
        });
    }

    private StepOutcome prepare(KeyChange change) {
        try {
            return new StepOutcome.Prepared(pipeline.prepare(change, null));
        } catch (StepCommit.AbandonedException e) {
            return new StepOutcome.Dropped();
        }
    }

    private abstract class KeyChange implements Preparation {
        private Changes changes = Changes.NONE;

        abstract List<CatalogChange> changes(TableDef table, ForeignKeyDef key);

        @Override
        public DatabaseVersion applyTo(DatabaseVersion tip, KeyGuard guard) {
            TableDef table = tip.catalog().table(target.tableId());
            ForeignKeyDef key = target.find(tip);
            if (table == null || key == null) {
                throw new StepCommit.AbandonedException(new StepCommit.Cause.Stale());
            }
            changes = Changes.NONE;
            for (CatalogChange each : changes(table, key)) {
                changes = changes.with(each);
            }
            return ChangeApplier.apply(tip, changes, guard);
        }

        @Override
        public JournalRecord record() {
            if (changes.isEmpty()) {
                throw TarnException.internal("a change of a foreign key is recorded before it is made");
            }
            return CommitRecord.encode(changes);
        }
    }
}
