package org.tarndb.planner.system;

import static org.tarndb.planner.system.ViewBuilder.optional;
import static org.tarndb.planner.system.ViewBuilder.view;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.function.SessionSummary;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.IndexEntries;
import org.tarndb.storage.catalog.PublicationDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.TableEngine;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.metrics.Metrics;
import org.tarndb.storage.store.StoreStatus;
import org.tarndb.storage.type.Interval;
import org.tarndb.storage.type.TypeOids;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.NamedStore;
import org.tarndb.txn.Database;
import org.tarndb.txn.DatabaseStatus;
import org.tarndb.txn.LockStatus;
import org.tarndb.txn.SessionLocks;
import org.tarndb.txn.TransactionInfo;
import org.tarndb.txn.backup.Archiver;
import org.tarndb.txn.backup.Backups;
import org.tarndb.txn.cluster.Cluster;
import org.tarndb.txn.cluster.NodeStatus;
import org.tarndb.txn.commit.LimboEntry;
import org.tarndb.txn.history.HistoryStatus;
import org.tarndb.txn.job.JobKind;
import org.tarndb.txn.job.JobStatus;
import org.tarndb.txn.job.NodeProgress;
import org.tarndb.txn.lock.LockOwner;
import org.tarndb.txn.snapshot.PublicationStatus;
import org.tarndb.txn.snapshot.RunStatus;
import org.tarndb.txn.status.TransactionId;
import org.tarndb.txn.stream.Slots;

/**
 * The system views that show current activity: transactions, locks, unconfirmed commits, jobs and publications.
 *
 * <p>These views are not versioned. Each scan samples the live state once, so two views may be inconsistent with each
 * other.
 */
final class MonitoringViews {
    private static final long NANOS_PER_MICRO = 1000;

    /** A running transaction, or a prepared one, which has no isolation level, statement or read snapshot. */
    private record ListedTransaction(
            TransactionId id,
            String state,
            long ageNanos,
            long rows,
            @Nullable TransactionInfo running,
            @Nullable String waitsFor,
            @Nullable Long processId,
            @Nullable SessionSummary session) {}

    private record ListedLock(
            LockStatus status,
            @Nullable Long processId,
            @Nullable SessionSummary session) {}

    private record Node(
            NodeStatus status,
            List<NodeStatus> all,
            @Nullable UUID clusterId) {}

    private record Store(NamedStore named, StoreStatus status, TableEngine engine) {}

    private record JobNode(JobStatus job, NodeProgress progress) {}

    private record Publication(PublicationStatus status, PublicationDef definition, Catalog catalog) {}

    private record Overview(
            DatabaseStatus status,
            Backups backups,
            @Nullable Archiver archiver) {}

    private final @Nullable Database database;

    /**
     * Creates the views.
     *
     * @param database the database to monitor, or null to leave the views empty
     */
    MonitoringViews(@Nullable Database database) {
        this.database = database;
    }

    List<ViewBuilder<?>> all() {
        return List.of(
                jobs(),
                jobNodes(),
                publications(),
                publicationRuns(),
                slots(),
                transactions(),
                locks(),
                metrics(),
                storage(),
                limbo(),
                cluster(),
                database(),
                MigrationsView.create(database),
                indexProgress(),
                ActivityView.create());
    }

    private <T> ViewBuilder<T> monitor(String name, Function<Database, Stream<T>> source) {
        return view(name, scan -> Stream.ofNullable(database).flatMap(source));
    }

    private ViewBuilder<?> transactions() {
        return view(
                        "tarn_transactions",
                        scan -> Stream.ofNullable(database)
                                .flatMap(db ->
                                        listTransactions(db, scan.services().sessions())))
                .text("transaction_id", t -> t.id.toString())
                .text("state", ListedTransaction::state)
                .text("isolation", optional(ListedTransaction::running, info -> displayName(info.isolation())))
                .yesNo("is_read_only", t -> t.running != null && t.running.readOnly())
                .bigint("age_micros", t -> t.ageNanos / NANOS_PER_MICRO)
                .text("statement", optional(ListedTransaction::running, info -> nullIfEmpty(info.statement())))
                .bigint("changed_rows", ListedTransaction::rows)
                .bigint("snapshot_csn", optional(ListedTransaction::running, TransactionInfo::snapshotCsn))
                .text("waits_for", ListedTransaction::waitsFor)
                .bigint("pid", ListedTransaction::processId)
                .text("user_name", optional(ListedTransaction::session, SessionSummary::user))
                .text("application_name", optional(ListedTransaction::session, SessionSummary::applicationName))
                .yesNo("is_idle", t -> t.session != null && t.session.isIdle());
    }

    private static Stream<ListedTransaction> listTransactions(Database database, Map<Long, SessionSummary> sessions) {
        Map<LockOwner, String> waits = new HashMap<>();
        for (LockStatus lock : database.lockStatuses()) {
            if (!lock.granted()) {
                waits.put(lock.owner().group(), names(lock.waitsFor()));
            }
        }
        List<ListedTransaction> all = new ArrayList<>();
        for (TransactionInfo info : database.transactions()) {
            String waitsFor = info.awaitedCsn() != null
                    ? "CSN " + info.awaitedCsn()
                    : waits.get(info.owner().group());
            Long processId = SessionLocks.sessionOf(info.owner());
            all.add(new ListedTransaction(
                    info.id(),
                    displayName(info.state()),
                    info.ageNanos(),
                    info.changedRows(),
                    info,
                    waitsFor,
                    processId,
                    processId == null ? null : sessions.get(processId)));
        }
        for (LimboEntry entry : database.limbo()) {
            if (entry.transaction() != null) {
                all.add(new ListedTransaction(
                        entry.transaction(),
                        "PREPARED",
                        entry.ageNanos(),
                        entry.rows(),
                        null,
                        displayName(entry.waitReason()),
                        null,
                        null));
            }
        }
        return all.stream();
    }

    private ViewBuilder<?> locks() {
        return view(
                        "tarn_locks",
                        scan -> Stream.ofNullable(database)
                                .flatMap(db -> listLocks(db, scan.services().sessions())))
                .text("object", lock -> lock.status.object())
                .text("kind", lock -> displayName(lock.status.kind()))
                .text("mode", lock -> displayName(lock.status.mode()))
                .yesNo("is_granted", lock -> lock.status.granted())
                .text("owner_id", lock -> lock.status.owner().name())
                .text("owner", lock -> lock.status.owner().describe())
                .text("waits_for", lock -> lock.status.granted() ? null : names(lock.status.waitsFor()))
                .bigint("pid", ListedLock::processId)
                .text("user_name", optional(ListedLock::session, SessionSummary::user))
                .text("application_name", optional(ListedLock::session, SessionSummary::applicationName))
                .yesNo("is_idle", lock -> lock.session != null && lock.session.isIdle());
    }

    private static Stream<ListedLock> listLocks(Database database, Map<Long, SessionSummary> sessions) {
        return database.lockStatuses().stream().map(lock -> {
            Long processId = SessionLocks.sessionOf(lock.owner());
            return new ListedLock(lock, processId, processId == null ? null : sessions.get(processId));
        });
    }

    private ViewBuilder<?> metrics() {
        return monitor("tarn_metrics", db -> db.metrics().all().stream())
                .text("name", Metrics.Metric::name)
                .text("kind", metric -> metric.kind().name())
                .bigint("value", metric -> metric.value().getAsLong())
                .text("unit", Metrics.Metric::unit)
                .text("description", Metrics.Metric::description);
    }

    private ViewBuilder<?> cluster() {
        return monitor("tarn_cluster", db -> db.isReplicated() ? listNodes(db.cluster()) : Stream.<Node>empty())
                .text("node", n -> n.status.name())
                .text("address", n -> n.status.address())
                .text("client_address", n -> nullIfEmpty(n.status.clientAddress()))
                .yesNo("is_local", n -> n.status == n.all.get(0))
                .text("role", n -> displayName(n.status.role()))
                .bigint("term", n -> nullIfNegative(n.status.term()))
                .bigint("log_term", n -> nullIfNegative(n.status.logTerm()))
                .bigint("log_index", n -> nullIfNegative(n.status.logIndex()))
                .bigint("applied_index", n -> nullIfNegative(n.status.appliedIndex()))
                .bigint("csn", n -> nullIfNegative(n.status.csn()))
                .bigint("lag_entries", n -> n.status.appliedIndex() < 0 ? null : n.status.lagEntries(n.all))
                .text("error", n -> nullIfEmpty(n.status.error()))
                .text("cluster_id", optional(Node::clusterId, UUID::toString));
    }

    private static Stream<Node> listNodes(Cluster cluster) {
        List<NodeStatus> nodes = cluster.nodes();
        UUID id = cluster.id();
        return nodes.stream().map(node -> new Node(node, nodes, id));
    }

    private ViewBuilder<?> storage() {
        return monitor("tarn_storage", MonitoringViews::listStores)
                .text("table_schema", s -> s.named.table().name().schema())
                .text("table_name", s -> s.named.table().name().name())
                .text(
                        "index_name",
                        optional(
                                s -> s.named.index(),
                                (IndexEntries index) -> index.index().name()))
                .text("column_name", optional(s -> s.named.column(), ColumnDef::name))
                .text("engine", s -> s.engine.sqlName())
                .bigint("entries", s -> s.named.store().size())
                .bigint("memory_bytes", s -> s.status.heapBytes())
                .bigint("disk_bytes", s -> s.status.diskBytes())
                .bigint("layers", s -> s.status.layers())
                .bigint("runs", s -> s.status.runs())
                .bigint("damaged_runs", s -> s.status.damagedRuns())
                .bigint("tombstones", s -> s.status.tombstones())
                .bigint("compaction_debt_bytes", s -> s.status.compactionDebtBytes());
    }

    private static Stream<Store> listStores(Database database) {
        DatabaseVersion version = database.confirmedVersion();
        return NamedStore.allOf(version).stream()
                .filter(named -> !named.isWrittenKeys() && !version.catalog().isOfMigrations(named.table()))
                .map(named -> new Store(
                        named, StoreStatus.of(named.store()), database.stores().engineOf(named.table())));
    }

    private ViewBuilder<?> limbo() {
        return monitor("tarn_limbo", db -> db.limbo().stream())
                .bigint("csn", LimboEntry::csn)
                .text("transaction_id", optional(LimboEntry::transaction, TransactionId::toString))
                .text("kind", entry -> entry.transaction() != null ? "TRANSACTION" : entry.local() ? "LOCAL" : "INDEX")
                .bigint("age_micros", entry -> entry.ageNanos() / NANOS_PER_MICRO)
                .bigint("changed_rows", LimboEntry::rows)
                .text("waits_for", entry -> displayName(entry.waitReason()));
    }

    /** Creates the view of running and recently finished jobs. */
    private ViewBuilder<?> jobs() {
        return view("tarn_jobs", this::listJobs)
                .bigint("id", JobStatus::indexId)
                .text("table_schema", job -> job.table().schema())
                .text("table_name", job -> job.table().name())
                .text("name", JobStatus::name)
                .text("kind", job -> displayName(job.kind()))
                .yesNo("is_unique", JobStatus::unique)
                .text("phase", job -> displayName(job.phase()))
                .bigint("rows_done", job -> job.metrics().rowsDone())
                .bigint("rows_total", job -> job.metrics().rowsTotal())
                .bigint("rows_per_second", job -> nullIfZero(job.metrics().rowsPerSecond()))
                .bigint("max_rows_per_second", job -> nullIfZero(job.settings().maxRowsPerSecond()))
                .bigint("memory_bytes", job -> nullIfZero(job.settings().memoryBytes()))
                .timestamp("started", job -> job.metrics().started())
                .timestamp("estimated_end", job -> job.metrics().estimatedEnd())
                .timestamp("ended", job -> job.metrics().ended())
                .text("wait_reason", optional(JobStatus::waitReason, MonitoringViews::displayName))
                .text("waits_for", job -> nullIfEmpty(String.join(", ", job.blockers())))
                .bigint("restarts", job -> job.metrics().restarts())
                .bigint("spilled_bytes", job -> job.metrics().spilledBytes())
                .bigint("catch_up_rounds", job -> job.metrics().rounds())
                .bigint("latch_share_percent", job -> job.metrics().latchSharePercent())
                .bigint("latch_holds", job -> job.metrics().latchHolds())
                .bigint("latch_p99_micros", job -> job.metrics().latchP99Nanos() / NANOS_PER_MICRO)
                .bigint("longest_latch_micros", job -> job.metrics().longestLatchNanos() / NANOS_PER_MICRO)
                .error(
                        JobStatus::failure,
                        (job, scan) -> job.showsErrorTo(scan.services().authorizer()));
    }

    private ViewBuilder<?> indexProgress() {
        return view(
                        "pg_stat_progress_create_index",
                        scan -> listJobs(scan)
                                .filter(job -> !job.isEnded()
                                        && Set.of(JobKind.INDEX, JobKind.REINDEX, JobKind.UNIQUE_CONSTRAINT)
                                                .contains(job.kind())))
                .column(
                        "datid",
                        (job, scan) -> scan.catalog().access().database().oid())
                .catalogName("datname", job -> true)
                .column("relid", job -> TypeOids.ofObject(job.tableId()))
                .column("index_relid", job -> TypeOids.ofObject(job.indexId()))
                .column(
                        "command",
                        job -> (job.kind() == JobKind.REINDEX ? "REINDEX" : "CREATE INDEX") + " CONCURRENTLY")
                .column("phase", job -> displayName(job.phase()).toLowerCase(Locale.ROOT))
                .column("tuples_total", JobStatus::rowsTotal)
                .column("tuples_done", JobStatus::rowsDone);
    }

    /** Returns the jobs that the user may control. */
    private Stream<JobStatus> listJobs(ViewBuilder.Scan scan) {
        return Stream.ofNullable(database)
                .flatMap(db -> db.jobs().statuses().stream())
                .filter(job -> job.kind().isControlledBy(scan.services().authorizer(), job.tableId()));
    }

    /** Creates the view of each node's progress with the jobs that this node knows. */
    private ViewBuilder<?> jobNodes() {
        return view("tarn_job_nodes", this::listJobNodes)
                .bigint("id", n -> n.progress.indexId())
                .text("name", n -> n.job.name())
                .text("node", n -> nullIfEmpty(n.progress.node()))
                .text("phase", n -> displayName(n.progress.phase()))
                .bigint("rows_done", n -> n.progress.rowsDone())
                .bigint("rows_total", n -> n.progress.rowsTotal())
                .yesNo("is_built", n -> n.progress.built());
    }

    private Stream<JobNode> listJobNodes(ViewBuilder.Scan scan) {
        List<NodeProgress> nodes =
                database == null ? List.of() : database.jobs().nodeProgress();
        return listJobs(scan)
                .flatMap(job -> nodes.stream()
                        .filter(node -> node.indexId() == job.indexId())
                        .map(node -> new JobNode(job, node)));
    }

    private ViewBuilder<?> slots() {
        return monitor("tarn_replication_slots", db -> db.slots().list().stream())
                .text("slot_name", s -> s.slot().name())
                .text("state", s -> s.slot().lost() ? "LOST" : s.reader() == null ? "IDLE" : "ACTIVE")
                .bigint("retained_bytes", Slots.Status::retainedBytes)
                .bigint("limit_bytes", Slots.Status::limitBytes)
                .timestamp("oldest_commit", Slots.Status::oldestMicros);
    }

    /** Creates the view of scheduled publications and their latest results. */
    private ViewBuilder<?> publications() {
        Function<Publication, PublicationStatus.@Nullable LastRun> last = p -> p.status.last();
        return monitor("tarn_publications", MonitoringViews::listPublications)
                .text("publication_name", p -> p.definition.name())
                .text("tables", p -> tableNames(p.definition, p.catalog))
                .text("location", p -> p.definition.location())
                .bigint("every_millis", p -> p.definition.everyMillis())
                .bigint("retain_versions", p -> nullIfZero(p.definition.keepVersions()))
                .bigint("retain_millis", p -> nullIfZero(p.definition.keepMillis()))
                .text("state", p -> p.status.state().name())
                .timestamp("due", p -> p.status.due())
                .timestamp("last_published", optional(last, run -> run.time()))
                .bigint("last_csn", optional(last, run -> run.csn()))
                .bigint("last_files", optional(last, run -> run.files()))
                .bigint("last_rows", optional(last, run -> run.rows()))
                .bigint("last_bytes", optional(last, run -> run.bytes()))
                .bigint("failures", p -> p.status.failures())
                .error(p -> p.status.error())
                .bigint("warnings", p -> p.status.warnings())
                .text("last_warning", p -> p.status.lastWarning());
    }

    private static Stream<Publication> listPublications(Database database) {
        Catalog catalog = database.confirmedVersion().catalog();
        return database.publications().statuses().stream()
                .map(status -> new Publication(status, status.definition(), catalog));
    }

    private static String tableNames(PublicationDef publication, Catalog catalog) {
        return publication.tableIds().stream()
                .map(catalog::table)
                .filter(Objects::nonNull)
                .map(TableDef::name)
                .map(Object::toString)
                .collect(Collectors.joining(", "));
    }

    /** Creates the view of running and recently finished publication runs, with one row per table. */
    private ViewBuilder<?> publicationRuns() {
        return monitor("tarn_publication_runs", db -> db.publications().runs().stream())
                .bigint("id", RunStatus::runId)
                .text("publication_name", RunStatus::publication)
                .text("table_schema", run -> run.table().schema())
                .text("table_name", run -> run.table().name())
                .text("location", RunStatus::location)
                .text("phase", run -> run.phase().name())
                .bigint("rows_done", RunStatus::rowsDone)
                .bigint("rows_total", run -> run.rowsTotal() == RunStatus.UNKNOWN ? null : run.rowsTotal())
                .bigint("rows_per_second", run -> nullIfZero(run.rowsPerSecond()))
                .bigint("bytes_written", RunStatus::bytesWritten)
                .timestamp("started", RunStatus::started)
                .timestamp("estimated_end", RunStatus::estimatedEnd)
                .timestamp("ended", RunStatus::ended)
                .bigint("restarts", RunStatus::restarts)
                .error(RunStatus::failure);
    }

    private ViewBuilder<?> database() {
        Function<Overview, @Nullable HistoryStatus> history =
                d -> d.status.history().versions() == 0 ? null : d.status.history();
        return monitor(
                        "tarn_database",
                        db -> Stream.of(new Overview(
                                db.status(), db.backups(), db.backups().archiver())))
                .text("name", d -> d.status.name())
                .text("directory", d -> Objects.toString(d.status.directory(), null))
                .bigint("tip_csn", d -> d.status.tipCsn())
                .bigint("confirmed_csn", d -> d.status.confirmedCsn())
                .bigint("prepared_commits", d -> d.status.prepared())
                .column(
                        "retention interval",
                        d -> Interval.ofMicros(d.status.history().retentionMicros()))
                .bigint("history_versions", d -> d.status.history().versions())
                .bigint("history_oldest_csn", optional(history, HistoryStatus::oldestCsn))
                .timestamp("history_oldest_time", optional(history, HistoryStatus::oldestMicros))
                .bigint("history_bytes", d -> d.status.history().bytes())
                .bigint("transaction_bytes", d -> d.status.transactionBytes())
                .bigint("memory_limit_bytes", d -> d.status.memoryLimitBytes())
                .bigint("journal_bytes", d -> d.status.journalBytes())
                .bigint("journal_records", d -> d.status.journal().records())
                .bigint("journal_forces", d -> d.status.journal().forces())
                .text("checkpoint_error", d -> message(d.status.checkpointError()))
                .bigint("backup_bytes_done", d -> d.backups.doneBytes())
                .bigint("backup_bytes_total", d -> d.backups.totalBytes())
                .bigint("archived_csn", optional(Overview::archiver, Archiver::archivedCsn))
                .bigint("archive_pending_bytes", d -> d.archiver == null ? 0L : d.archiver.pendingBytes())
                .text("archive_error", optional(Overview::archiver, archiver -> message(archiver.lastError())));
    }

    private static @Nullable String message(@Nullable TarnException error) {
        return error == null ? null : error.primaryMessage();
    }

    private static String names(List<LockOwner> owners) {
        return owners.stream().map(LockOwner::name).distinct().collect(Collectors.joining(", "));
    }

    private static String displayName(Enum<?> value) {
        return value.name().replace('_', ' ');
    }

    private static @Nullable Long nullIfZero(long value) {
        return value == 0 ? null : value;
    }

    private static @Nullable Long nullIfNegative(long value) {
        return value < 0 ? null : value;
    }

    private static @Nullable String nullIfEmpty(String text) {
        return text.isEmpty() ? null : text;
    }
}
