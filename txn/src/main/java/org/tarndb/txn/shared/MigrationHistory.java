package org.tarndb.txn.shared;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.RestorePoint;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.format.FileErrors;
import org.tarndb.storage.journal.Durability;
import org.tarndb.storage.run.Pin;
import org.tarndb.storage.type.DateTimes;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.capture.MigrationLog;
import org.tarndb.txn.commit.Changes;
import org.tarndb.txn.commit.PendingCommit;
import org.tarndb.txn.ddl.CatalogChange;
import org.tarndb.txn.ddl.CatalogChange.ForgetMigrations;
import org.tarndb.txn.ddl.MigrationEntry;
import org.tarndb.txn.view.ReadView;
import org.tarndb.txn.view.VersionReadView;
import org.tarndb.txn.view.WriteSet;

/** The migrations of a database: their start and end, and the reading of their entries and restore points. Thread-safe. */
public final class MigrationHistory {
    private static final int MAX_ERROR_LENGTH = 1000;

    private final DatabaseContext context;
    private final AtomicLong lastId = new AtomicLong();

    /** The migrations whose entries may be newer than the confirmed ones, by ID. */
    private final Map<Long, RunningMigration> running = new ConcurrentHashMap<>();

    MigrationHistory(DatabaseContext context) {
        this.context = context;
    }

    private long nowMicros() {
        return DateTimes.toMicros(context.env.clock().now());
    }

    /**
     * Commits the entry of a transaction's migration, so that a crash leaves a trace. If that commit rolls back, as on a
     * full disk, the migration can still continue, and its own commit adds the entry.
     */
    public RunningMigration start(MigrationEntry.Origin origin, Durability durability, Cancellation cancellation) {
        MigrationEntry entry = newEntry(origin, 0);
        RunningMigration migration = new RunningMigration(context, entry);
        List<CatalogChange> changes = startOf(entry);
        PendingCommit commit;
        try (Pin pin = context.stores.pin()) {
            commit = context.pipeline.prepare(new Changes(changes, WriteSet.EMPTY, Map.of()), durability, null);
        }
        track(migration);
        try {
            if (durability == Durability.INTERVAL) {
                context.pipeline.flush(); // Without a sync, two context switches would take longer than the write.
            }
            commit.awaitDecided(
                    context.env.waits(), context.env.clock().deadlineAfter(context.lockTimeoutNanos), cancellation);
        } catch (TarnException e) {
            migration.abort(e);
            throw e;
        }
        return migration;
    }

    /** Returns the changes with which the registration of a job starts its migration. Their commit requires a pin. */
    public List<CatalogChange> startJob(MigrationEntry.Origin origin, long jobId) {
        return startOf(newEntry(origin, jobId));
    }

    private MigrationEntry newEntry(MigrationEntry.Origin origin, long jobId) {
        try (Pin pin = context.stores.pin()) {
            long stored = MigrationLog.lastId(context.pipeline.tip());
            return MigrationEntry.running(
                    lastId.updateAndGet(last -> Math.max(last, stored) + 1), origin, jobId, nowMicros());
        }
    }

    private List<CatalogChange> startOf(MigrationEntry entry) {
        try (Pin pin = context.stores.pin()) {
            List<Long> excess = MigrationLog.excess(context.pipeline.tip());
            return withoutEntries(change(entry, null, RestorePoint.Loss.NONE), excess);
        }
    }

    /** Returns a change, followed by the removal of some entries. */
    static List<CatalogChange> withoutEntries(CatalogChange change, List<Long> ids) {
        return ids.isEmpty()
                ? List.of(change)
                : List.of(change, new ForgetMigrations(ids, ForgetMigrations.Extent.ENTRY, null));
    }

    CatalogChange change(MigrationEntry entry, @Nullable List<RestorePoint.Table> tables, RestorePoint.Loss loss) {
        boolean exists = context.pipeline.confirmed().catalog().historyId() != 0;
        return new CatalogChange.RecordMigration(entry, exists ? 0 : context.nextObjectId(), tables, loss);
    }

    /** Returns the unfinished migration of a job, or null if it has none. */
    public @Nullable RunningMigration ofJob(long jobId) {
        try (Pin pin = context.stores.pin()) {
            return MigrationLog.entries(context.pipeline.confirmed()).stream()
                    .filter(entry -> entry.isRunning() && entry.jobId() == jobId)
                    .map(entry -> new RunningMigration(context, entry))
                    .findFirst()
                    .orElse(null);
        }
    }

    void track(RunningMigration migration) {
        running.put(migration.entry().id(), migration);
    }

    void forget(RunningMigration migration) {
        running.remove(migration.entry().id(), migration);
    }

    MigrationEntry aborted(MigrationEntry entry, @Nullable TarnException error) {
        if (error == null) {
            return entry.aborted("", "", nowMicros());
        }
        String message = entry.origin().hasSecrets() ? "<redacted>" : error.primaryMessage();
        return entry.aborted(
                error.sqlState(),
                message.length() > MAX_ERROR_LENGTH
                        ? message.substring(0, message.offsetByCodePoints(0, MAX_ERROR_LENGTH / 2))
                        : message,
                nowMicros());
    }

    /**
     * Records the failure of the migrations that a shutdown, a crash or an election has ended, without waiting. Jobs that
     * are still in the catalog continue. Call this before the first write.
     */
    public void failInterrupted() {
        running.clear();
        DatabaseVersion tip = context.pipeline.tip();
        List<CatalogChange> changes = new ArrayList<>();
        try (Pin pin = context.stores.pin()) {
            for (MigrationEntry entry : MigrationLog.entries(tip)) {
                if (entry.isRunning() && !hasJob(tip.catalog(), entry.jobId())) {
                    String message = "migration was interrupted by a shutdown, a crash or a change of the leader";
                    CatalogChange failure = new CatalogChange.RecordMigration(
                            entry.aborted(ErrorCode.ADMIN_SHUTDOWN.sqlState(), message, nowMicros()));
                    changes.add(failure);
                    // The commit can roll back, as on a full disk.
                    context.abandonedObjects.add(
                            version -> isRunning(version, entry.id()) ? List.of(failure) : List.of());
                }
            }
            if (!changes.isEmpty()) {
                context.pipeline.prepare(new Changes(changes, WriteSet.EMPTY, Map.of()), Durability.DEFAULT, null);
            }
        } catch (TarnException e) {
            FileErrors.requireDamage(e); // A damaged history must not keep the tables from being read.
        }
    }

    private boolean isRunning(DatabaseVersion version, long id) {
        try (Pin pin = context.stores.pin()) {
            MigrationEntry stored = MigrationLog.find(version, id);
            return stored != null && stored.isRunning();
        } catch (TarnException e) {
            return false; // An unreadable history must not fail the transactions that repeat a record.
        }
    }

    private static boolean hasJob(Catalog catalog, long id) {
        return id != 0
                && (catalog.containerOf(id) != null
                        || catalog.tables().stream().anyMatch(table -> table.index(id) != null) // A REINDEX
                        || catalog.tablesWithJobs().stream()
                                .map(TableDef::jobs)
                                .anyMatch(jobs -> jobs.find(id) != null
                                        || Stream.ofNullable(jobs.statement()).anyMatch(job -> job.id() == id)));
    }

    /** Returns the confirmed entries in ID order. Those of this node's migrations have their latest statements. */
    public List<MigrationEntry> entries() {
        Map<Long, RunningMigration> local = new HashMap<>(running); // An entry leaves it only once it is confirmed.
        try (Pin pin = context.stores.pin()) {
            List<MigrationEntry> entries = MigrationLog.entries(context.pipeline.confirmed());
            entries.replaceAll(entry -> {
                RunningMigration own = entry.isRunning() ? local.get(entry.id()) : null;
                return own != null && own.isCurrent() ? own.entry() : entry;
            });
            return entries;
        }
    }

    /** Returns the migration whose commit has most recently changed something, or null. */
    public @Nullable MigrationEntry lastCommitted() {
        return entries().stream()
                .filter(entry -> entry.csn() != 0 && !entry.isEmpty())
                .max(Comparator.comparingLong(MigrationEntry::csn))
                .orElse(null);
    }

    /** Returns the restore points of a confirmed catalog that have not expired. */
    public List<RestorePoint> restorePoints(Catalog catalog) {
        return RestorePoints.validAt(nowMicros(), catalog);
    }

    /** Returns the restore point of a migration, or null if it has none. */
    public @Nullable RestorePoint restorePoint(long migrationId) {
        return restorePoints(context.pipeline.confirmed().catalog()).stream()
                .filter(point -> point.migrationId() == migrationId)
                .findFirst()
                .orElse(null);
    }

    /**
     * Returns the database as of a CSN, from the versions for time travel or else from a restore point. Requires a pin.
     *
     * @throws TarnException VERSION_NOT_AVAILABLE
     */
    public ReadView viewAt(long csn) {
        try {
            return VersionReadView.of(context.history.atCsn(csn));
        } catch (TarnException e) {
            DatabaseVersion confirmed = context.pipeline.confirmed();
            ReadView view = RestorePoints.viewAt(csn, restorePoints(confirmed.catalog()), confirmed);
            if (view == null) {
                boolean hadPoint = entries().stream()
                        .anyMatch(entry -> entry.csn() != 0
                                && !entry.isEmpty()
                                && (csn == entry.csn() || csn == entry.csnBefore()));
                throw hadPoint
                        ? new TarnException(
                                        ErrorCode.VERSION_NOT_AVAILABLE,
                                        "migration at CSN " + csn + " has no restore point")
                                .withDetail(
                                        "It has expired, was purged or exceeded a limit, or restore points were off.")
                        : e;
            }
            return view;
        }
    }

    /**
     * Releases the restore point of a migration, or all of them for null, and waits for the commit.
     *
     * @param erasesText whether to also remove the statements and error messages of those that have ended
     * @param rewrite rewrites the files of the selected tables on this node
     * @return the number of restore points that existed
     */
    public int purge(@Nullable Long migrationId, boolean erasesText, Consumer<Predicate<TableDef>> rewrite) {
        PendingCommit commit;
        ForgetMigrations change;
        List<RestorePoint> points;
        try (Pin pin = context.stores.pin()) {
            DatabaseVersion tip = context.pipeline.tip();
            List<Long> ids = MigrationLog.entries(tip).stream()
                    .filter(entry -> !entry.isRunning() && (migrationId == null || entry.id() == migrationId))
                    .map(MigrationEntry::id)
                    .toList();
            if (migrationId != null && ids.isEmpty()) {
                throw new TarnException(
                        ErrorCode.UNDEFINED_OBJECT, "migration " + migrationId + " does not exist or has not ended");
            }
            points = tip.catalog().restorePoints().stream()
                    .filter(point -> ids.contains(point.migrationId()))
                    .toList();
            List<Long> tableIds = new ArrayList<>();
            if (migrationId != null && !points.isEmpty()) { // Without a restore point, the affected tables are unknown.
                tableIds.add(tip.catalog().historyId());
                tableIds.addAll(points.get(0).tableIds());
            }
            change = new ForgetMigrations(
                    ids, erasesText ? ForgetMigrations.Extent.TEXT : ForgetMigrations.Extent.RESTORE_POINT, tableIds);
            long csn = migrationId == null
                    ? 0
                    : Objects.requireNonNull(MigrationLog.find(tip, migrationId))
                            .csn();
            // The files of an earlier batch can hold later rows, which it hides.
            List<Long> batches = tip.catalog().restorePoints().stream()
                    .filter(point -> point.loss() == RestorePoint.Loss.FEW_ROWS
                            && point.csn() < csn
                            && (tableIds.isEmpty() || !Collections.disjoint(point.tableIds(), tableIds)))
                    .map(RestorePoint::migrationId)
                    .toList();
            commit = context.pipeline.prepare(
                    Changes.ofCatalog(change)
                            .with(new ForgetMigrations(batches, ForgetMigrations.Extent.RESTORE_POINT, null)),
                    Durability.SYNC,
                    null);
        }
        commit.awaitConfirmed(context.env.waits());
        context.pipeline.underLatch(() -> context.history.restartAt(context.pipeline.confirmed()));
        rewrite.accept(change::purges);
        return points.size();
    }
}
