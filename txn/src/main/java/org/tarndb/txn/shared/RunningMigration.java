package org.tarndb.txn.shared;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ForeignKeyDef;
import org.tarndb.storage.catalog.KeyLog;
import org.tarndb.storage.catalog.ReferencedColumns;
import org.tarndb.storage.catalog.RestorePoint;
import org.tarndb.storage.catalog.SequenceDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.run.Pin;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.SequencePosition;
import org.tarndb.storage.version.TableVersion;
import org.tarndb.txn.capture.MigrationLog;
import org.tarndb.txn.commit.Changes;
import org.tarndb.txn.ddl.CatalogChange;
import org.tarndb.txn.ddl.CatalogChange.RecordChangedKeys;
import org.tarndb.txn.ddl.MigrationEntry;
import org.tarndb.txn.lock.LockOwner;

/** A migration that this node has started, until its outcome is in the history. Other threads may only read its entry. */
public final class RunningMigration {
    private final DatabaseContext context;
    private final long epoch;

    /** The entry that this node shows until the history has an outcome. */
    private volatile MigrationEntry entry;

    RunningMigration(DatabaseContext context, MigrationEntry entry) {
        this.context = context;
        this.epoch = context.pipeline.epoch();
        this.entry = entry;
    }

    MigrationEntry entry() {
        return entry;
    }

    /** Returns false if another period of leadership has begun, whose leader records the outcome. */
    boolean isCurrent() {
        return epoch == context.pipeline.epoch();
    }

    public void setOrigin(MigrationEntry.Origin origin) {
        entry = entry.with(origin, entry.waitedMicros(), entry.undoneId());
    }

    public void setUndoneId(long id) {
        entry = entry.with(entry.origin(), entry.waitedMicros(), id);
    }

    /** Records the longest wait of another transaction for the locks of an owner, which is about to release them. */
    public void measureWaits(LockOwner holder) {
        long micros = TimeUnit.NANOSECONDS.toMicros(holder.longestAbandonedWaitNanos());
        if (context.locks.waitingCount() > 0) {
            micros = Math.max(micros, context.locks.longestWaitFor(holder).toNanos() / 1000);
        }
        entry = entry.with(entry.origin(), Math.max(micros, entry.waitedMicros()), entry.undoneId());
    }

    /**
     * Returns the changes of the migration's commit with its outcome and its restore point. May wait for object IDs.
     * The commit requires a pin.
     *
     * @param reassigned the tables in which it may give the primary key of one row to another
     * @param renumbered those in which it may pass a unique value to a row with another primary key
     * @param holder the owner of the migration's locks, or null
     */
    public Changes complete(Changes changes, Set<Long> reassigned, Set<Long> renumbered, @Nullable LockOwner holder) {
        if (holder != null) {
            measureWaits(holder);
        }
        DatabaseVersion tip = context.pipeline.tip();
        Catalog before = tip.catalog();
        Catalog after = changes.applyTo(before);
        // An undo returns rows to their keys with updates of the other columns.
        Set<Long> all = new HashSet<>(reassigned);
        before.restorePoints().stream()
                .filter(point -> point.migrationId() == entry.undoneId())
                .forEach(point -> all.addAll(point.reassignedTableIds()));
        List<RestorePoint.Table> tables =
                RestorePoints.tablesOf(changes, before, after, all, renumbered, context::nextObjectId);
        // The refresh of a materialized view loses nothing that its query could not compute.
        boolean isEmpty = changes.catalogChanges().isEmpty()
                && tables.stream()
                        .allMatch(table -> before.requireTable(table.id()).query() != null);
        Map<Long, SequencePosition> positions = new TreeMap<>();
        for (long id : before.idsNotSharedWith(after)) {
            if (before.object(id) instanceof SequenceDef sequence && context.sequences.exists(sequence)) {
                positions.put(id, context.sequences.position(sequence));
            }
        }
        boolean hasPoint = !isEmpty && RestorePoints.retentionMicros(after) != 0;
        RestorePoint.Loss loss = RestorePoints.lossOf(changes, tip, after, tables);
        Changes completed = changes.with(
                context.migrations.change(entry.committing(isEmpty, positions), hasPoint ? tables : null, loss));
        List<RecordChangedKeys.Row> ceilings = hasPoint && loss != RestorePoint.Loss.NONE
                ? ceilings(tip, RestorePoint.parentsOf(before, after, tables))
                : List.of();
        return ceilings.isEmpty() ? completed : completed.with(new RecordChangedKeys(ceilings));
    }

    /** Returns the bounds of referenced primary keys, which keep the deletions of newer serial keys out of the logs. */
    private List<RecordChangedKeys.Row> ceilings(DatabaseVersion tip, List<ReferencedColumns> parents) {
        List<RecordChangedKeys.Row> rows = new ArrayList<>();
        for (ReferencedColumns parent : parents) {
            String bound = "";
            for (TableDef leaf : tip.catalog().leavesOf(tip.catalog().requireTable(parent.tableId()))) {
                TableVersion data = tip.table(leaf.id());
                byte[] last = data == null ? null : data.rows().upperBound();
                bound = last == null ? bound : Collections.max(List.of(bound, KeyLog.encode(last)));
            }
            KeyLog.Change ceiling = new KeyLog.Change(parent.logId(), KeyLog.Kind.CEILING, bound, "", 0);
            if (parent.indexId() == ForeignKeyDef.PRIMARY_KEY && ceiling.weight() == 0) {
                rows.add(new RecordChangedKeys.Row(entry.id(), 0, "", ceiling));
            }
        }
        return rows;
    }

    /**
     * Returns the outcome and the restore point for the commit that activates an index or a foreign key.
     *
     * @param isRebuild whether it replaces an index, and so changes no definition
     */
    public CatalogChange completeBuild(boolean isRebuild) {
        boolean keeps = !isRebuild
                && RestorePoints.retentionMicros(context.pipeline.tip().catalog()) != 0;
        return context.migrations.change(
                entry.committing(isRebuild, Map.of()), keeps ? List.of() : null, RestorePoint.Loss.NONE);
    }

    /** Reports that the commit is confirmed. */
    public void onCommitted() {
        context.migrations.forget(this);
    }

    /**
     * Records an end without a confirmed commit, and does not wait. It has no effect if a commit with an unknown outcome
     * is confirmed after all.
     *
     * @param error the cause, or null for a rollback
     */
    public void abort(@Nullable TarnException error) {
        MigrationEntry ended = context.migrations.aborted(entry, error);
        boolean isKnown = error == null || error.code() != ErrorCode.OUTCOME_UNKNOWN;
        context.migrations.track(this);
        context.abandonedObjects.add(version -> {
            try (Pin pin = context.stores.pin()) {
                MigrationEntry stored = isCurrent() ? MigrationLog.find(version, ended.id()) : null;
                if (stored != null && stored.isRunning()) {
                    if (isKnown && version == context.pipeline.tip()) { // No commit of the migration is prepared.
                        entry = ended;
                    }
                    return MigrationHistory.withoutEntries(
                            new CatalogChange.RecordMigration(ended),
                            error == null ? MigrationLog.excessRolledBack(version) : List.of());
                }
            } catch (TarnException e) {
                return List.of(); // An unreadable history must not fail the transactions that repeat this.
            }
            if (version == context.pipeline.confirmed()) {
                context.migrations.forget(this);
            }
            return List.of();
        });
        context.abandonedObjects.drop();
    }
}
