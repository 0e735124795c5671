package org.tarndb.txn.job;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.ForeignKeyDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.lsm.StoreManager;
import org.tarndb.storage.run.Pin;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.TableVersion;
import org.tarndb.txn.commit.CommitPipeline;
import org.tarndb.txn.constraint.ReferenceScan;
import org.tarndb.txn.ddl.CatalogChange;

/**
 * The operations that validate and activate a foreign key that is added online. Each is a single attempt that
 * blocks only for pacing. Not thread-safe.
 *
 * <p>Validation scans one confirmed version in which the key is already enforced, without locks or the commit latch. A
 * missing referenced key is rechecked in newer versions until it is either repaired or known to be a violation.
 * {@link ReferenceScan} explains why one scan is sufficient.
 */
final class ForeignKeyValidator {
    private final CommitPipeline pipeline;
    private final StoreManager stores;
    private final Target target;
    private final JobPacer pacer;
    private @Nullable ReferenceScan scan;
    /** Keeps the files of the scanned version. */
    private @Nullable Pin pin;

    private long rowsRead;
    private long rowsTotal;
    /** Whether the scan stopped at an orphan row that must be rechecked. */
    private boolean needsRecheck;

    ForeignKeyValidator(CommitPipeline pipeline, StoreManager stores, Target target, JobPacer pacer) {
        this.stores = stores;
        this.pipeline = pipeline;
        this.target = target;
        this.pacer = pacer;
    }

    /** Releases the version being scanned. The next attempt starts over with the newest confirmed version. */
    void reset() {
        if (pin != null) {
            pin.close();
        }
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
            reset();
            pin = stores.pin();
            DatabaseVersion version = pipeline.confirmed();
            TableVersion table = version.table(target.tableId());
            rowsTotal = table == null ? 0 : table.rows().size();
            current = ReferenceScan.of(version, target.tableId(), target.keyId());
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
        pacer.startScan(rowsRead, rowsTotal);
        long read = 0;
        long admitted = 0;
        StepOutcome outcome = null;
        while (outcome == null) {
            if (read == admitted) {
                admitted += pacer.admit(read);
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
        pacer.endScan(read);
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
                ? new StepOutcome.Failed(current.violation(confirmed))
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

    /** Prepares the commit that activates the foreign key, with further changes. */
    StepOutcome activate(List<CatalogChange> outcomeChanges) {
        return CatalogCommit.prepareIf(
                pipeline,
                tip -> target.existsIn(tip)
                        ? Stream.concat(
                                        Stream.of(
                                                new CatalogChange.ActivateForeignKey(target.tableId(), target.keyId())),
                                        outcomeChanges.stream())
                                .toList()
                        : null);
    }

    /** The IDs of the foreign key being added and of its referencing table. */
    record Target(long tableId, long keyId) {
        /** Returns the key's definition in {@code version}, or null if it does not exist there. */
        @Nullable
        ForeignKeyDef find(DatabaseVersion version) {
            TableDef table = version.catalog().table(tableId);
            return table == null ? null : table.foreignKey(keyId);
        }

        boolean existsIn(DatabaseVersion version) {
            return find(version) != null;
        }
    }
}
