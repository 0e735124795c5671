package org.tarndb.planner.system;

import static org.tarndb.planner.system.InformationSchema.bigint;
import static org.tarndb.planner.system.InformationSchema.row;
import static org.tarndb.planner.system.InformationSchema.text;
import static org.tarndb.planner.system.InformationSchema.yesNo;
import static org.tarndb.storage.type.SqlType.TIMESTAMP_TZ;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.algebra.VirtualTable;
import org.tarndb.planner.algebra.VirtualTable.Column;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.IndexEntries;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.PublicationDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.TableEngine;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.metrics.Metrics;
import org.tarndb.storage.store.StoreStatus;
import org.tarndb.storage.type.DateTimes;
import org.tarndb.storage.version.NamedStore;
import org.tarndb.txn.Database;
import org.tarndb.txn.LockStatus;
import org.tarndb.txn.TransactionInfo;
import org.tarndb.txn.cluster.Cluster;
import org.tarndb.txn.cluster.NodeStatus;
import org.tarndb.txn.commit.LimboEntry;
import org.tarndb.txn.job.JobSettings;
import org.tarndb.txn.job.JobStatus;
import org.tarndb.txn.job.NodeProgress;
import org.tarndb.txn.lock.LockOwner;
import org.tarndb.txn.snapshot.PublicationStatus;
import org.tarndb.txn.snapshot.RunStatus;
import org.tarndb.txn.status.TransactionId;

/**
 * The system views that show current activity: transactions, locks, unconfirmed commits, jobs and publications.
 *
 * <p>These views are not versioned. Each scan samples the live state once, so two views may be inconsistent with each
 * other.
 */
final class MonitoringViews {
    private static final long NANOS_PER_MICRO = 1000;

    private final @Nullable Database database;

    /**
     * Creates the views.
     *
     * @param database the database to monitor, or null to leave the views empty
     */
    MonitoringViews(@Nullable Database database) {
        this.database = database;
    }

    List<VirtualTable> all() {
        return List.of(
                jobs(),
                jobNodes(),
                publications(),
                publicationRuns(),
                transactions(),
                locks(),
                metrics(),
                storage(),
                limbo(),
                cluster());
    }

    private VirtualTable transactions() {
        List<Column> columns = List.of(
                text("transaction_id"),
                text("state"),
                text("isolation"),
                text("is_read_only"),
                bigint("age_micros"),
                text("statement"),
                bigint("changed_rows"),
                bigint("snapshot_csn"),
                text("waits_for"));
        return new VirtualTable("tarn_transactions", columns, context -> {
            List<@Nullable Object[]> rows = new ArrayList<>();
            if (database != null) {
                addTransactions(database, rows);
            }
            return rows;
        });
    }

    private static void addTransactions(Database database, List<@Nullable Object[]> rows) {
        Map<LockOwner, String> waits = new HashMap<>();
        for (LockStatus lock : database.lockStatuses()) {
            if (!lock.granted()) {
                waits.put(lock.owner().group(), names(lock.waitsFor()));
            }
        }
        for (TransactionInfo info : database.transactions()) {
            Long awaitedCsn = info.awaitedCsn();
            rows.add(row(
                    info.id().toString(),
                    displayName(info.state()),
                    displayName(info.isolation()),
                    yesNo(info.readOnly()),
                    info.ageNanos() / NANOS_PER_MICRO,
                    info.statement().isEmpty() ? null : info.statement(),
                    info.changedRows(),
                    info.snapshotCsn(),
                    awaitedCsn != null
                            ? "CSN " + awaitedCsn
                            : waits.get(info.owner().group())));
        }
        for (LimboEntry prepared : database.limbo()) {
            if (prepared.transaction() != null) {
                rows.add(row(
                        prepared.transaction().toString(),
                        "PREPARED",
                        null,
                        yesNo(false),
                        prepared.ageNanos() / NANOS_PER_MICRO,
                        null,
                        prepared.rows(),
                        null,
                        displayName(prepared.waitReason())));
            }
        }
    }

    private VirtualTable locks() {
        List<Column> columns = List.of(
                text("object"),
                text("kind"),
                text("mode"),
                text("is_granted"),
                text("owner_id"),
                text("owner"),
                text("waits_for"));
        return new VirtualTable("tarn_locks", columns, context -> {
            List<@Nullable Object[]> rows = new ArrayList<>();
            if (database != null) {
                for (LockStatus lock : database.lockStatuses()) {
                    rows.add(row(
                            lock.object(),
                            displayName(lock.kind()),
                            displayName(lock.mode()),
                            yesNo(lock.granted()),
                            lock.owner().name(),
                            lock.owner().describe(),
                            lock.granted() ? null : names(lock.waitsFor())));
                }
            }
            return rows;
        });
    }

    private VirtualTable metrics() {
        List<Column> columns = List.of(text("name"), text("kind"), bigint("value"), text("unit"), text("description"));
        return new VirtualTable("tarn_metrics", columns, context -> {
            List<@Nullable Object[]> rows = new ArrayList<>();
            if (database != null) {
                for (Metrics.Metric metric : database.metrics().all()) {
                    rows.add(row(
                            metric.name(),
                            metric.kind().name(),
                            metric.value().getAsLong(),
                            metric.unit(),
                            metric.description()));
                }
            }
            return rows;
        });
    }

    private VirtualTable cluster() {
        List<Column> columns = List.of(
                text("node"),
                text("address"),
                text("client_address"),
                text("is_local"),
                text("role"),
                bigint("term"),
                bigint("applied_index"),
                bigint("csn"),
                bigint("lag_entries"),
                text("error"),
                text("cluster_id"));
        return new VirtualTable(
                "tarn_cluster",
                columns,
                context -> database != null && database.isReplicated() ? clusterRows(database.cluster()) : List.of());
    }

    private static List<@Nullable Object[]> clusterRows(Cluster cluster) {
        List<@Nullable Object[]> rows = new ArrayList<>();
        List<NodeStatus> nodes = cluster.nodes();
        UUID id = cluster.id();
        for (NodeStatus node : nodes) {
            rows.add(row(
                    node.name(),
                    node.address(),
                    node.clientAddress().isEmpty() ? null : node.clientAddress(),
                    yesNo(rows.isEmpty()),
                    displayName(node.role()),
                    node.term() < 0 ? null : node.term(),
                    node.appliedIndex() < 0 ? null : node.appliedIndex(),
                    node.csn() < 0 ? null : node.csn(),
                    node.appliedIndex() < 0 ? null : node.lagEntries(nodes),
                    node.error().isEmpty() ? null : node.error(),
                    id == null ? null : id.toString()));
        }
        return rows;
    }

    private VirtualTable storage() {
        List<Column> columns = List.of(
                text("table_schema"),
                text("table_name"),
                text("index_name"),
                text("engine"),
                bigint("entries"),
                bigint("memory_bytes"),
                bigint("disk_bytes"),
                bigint("layers"),
                bigint("runs"),
                bigint("damaged_runs"),
                bigint("tombstones"),
                bigint("compaction_debt_bytes"));
        return new VirtualTable("tarn_storage", columns, context -> {
            List<@Nullable Object[]> rows = new ArrayList<>();
            if (database != null) {
                for (NamedStore named : NamedStore.allOf(database.confirmedVersion())) {
                    if (!named.isWrittenKeys()) {
                        rows.add(storageRow(named, database.stores().engineOf(named.table())));
                    }
                }
            }
            return rows;
        });
    }

    private static @Nullable Object[] storageRow(NamedStore named, TableEngine engine) {
        StoreStatus status = StoreStatus.of(named.store());
        IndexEntries index = named.index();
        return new @Nullable Object[] {
            named.table().name().schema(),
            named.table().name().name(),
            index == null ? null : index.index().name(),
            engine.sqlName(),
            named.store().size(),
            status.heapBytes(),
            status.diskBytes(),
            (long) status.layers(),
            (long) status.runs(),
            (long) status.damagedRuns(),
            status.tombstones(),
            status.compactionDebtBytes()
        };
    }

    private VirtualTable limbo() {
        List<Column> columns = List.of(
                bigint("csn"),
                text("transaction_id"),
                text("kind"),
                bigint("age_micros"),
                bigint("changed_rows"),
                text("waits_for"));
        return new VirtualTable("tarn_limbo", columns, context -> {
            List<@Nullable Object[]> rows = new ArrayList<>();
            if (database != null) {
                for (LimboEntry entry : database.limbo()) {
                    TransactionId transaction = entry.transaction();
                    rows.add(row(
                            entry.csn(),
                            transaction == null ? null : transaction.toString(),
                            transaction != null ? "TRANSACTION" : entry.local() ? "LOCAL" : "INDEX",
                            entry.ageNanos() / NANOS_PER_MICRO,
                            entry.rows(),
                            displayName(entry.waitReason())));
                }
            }
            return rows;
        });
    }

    private static String names(List<LockOwner> owners) {
        return owners.stream().map(LockOwner::name).distinct().collect(Collectors.joining(", "));
    }

    private static String displayName(Enum<?> value) {
        return value.name().replace('_', ' ');
    }

    /** Creates the view of running and recently finished jobs. */
    private VirtualTable jobs() {
        List<Column> columns = List.of(
                bigint("id"),
                text("table_schema"),
                text("table_name"),
                text("name"),
                text("kind"),
                text("is_unique"),
                text("phase"),
                bigint("rows_done"),
                bigint("rows_total"),
                bigint("rows_per_second"),
                bigint("max_rows_per_second"),
                bigint("memory_bytes"),
                timestamp("started"),
                timestamp("estimated_end"),
                timestamp("ended"),
                text("wait_reason"),
                text("waits_for"),
                bigint("restarts"),
                bigint("spilled_bytes"),
                bigint("catch_up_rounds"),
                bigint("latch_share_percent"),
                bigint("latch_holds"),
                bigint("latch_p99_micros"),
                bigint("longest_latch_micros"),
                bigint("error_code"),
                text("sql_state"),
                text("error"));
        return new VirtualTable("tarn_jobs", columns, context -> {
            List<@Nullable Object[]> rows = new ArrayList<>();
            if (database != null) {
                database.jobs().statuses().stream()
                        .filter(status ->
                                InformationSchema.authorizer(context).owns(ObjectAddress.table(status.tableId())))
                        .forEach(status -> rows.add(jobRow(status)));
            }
            return rows;
        });
    }

    /** Creates the view of each node's progress with the jobs that this node knows. */
    private VirtualTable jobNodes() {
        List<Column> columns = List.of(
                bigint("id"),
                text("name"),
                text("node"),
                text("phase"),
                bigint("rows_done"),
                bigint("rows_total"),
                text("is_built"));
        return new VirtualTable("tarn_job_nodes", columns, context -> {
            List<@Nullable Object[]> rows = new ArrayList<>();
            if (database != null) {
                List<NodeProgress> nodes = database.jobs().nodeProgress();
                for (JobStatus build : database.jobs().statuses()) {
                    if (InformationSchema.authorizer(context).owns(ObjectAddress.table(build.tableId()))) {
                        nodes.stream()
                                .filter(node -> node.indexId() == build.indexId())
                                .forEach(node -> rows.add(nodeRow(build, node)));
                    }
                }
            }
            return rows;
        });
    }

    private static @Nullable Object[] nodeRow(JobStatus build, NodeProgress node) {
        return row(
                node.indexId(),
                build.indexName(),
                node.node().isEmpty() ? null : node.node(),
                displayName(node.phase()),
                node.rowsDone(),
                node.rowsTotal(),
                yesNo(node.built()));
    }

    private static @Nullable Object[] jobRow(JobStatus status) {
        JobStatus.Metrics progress = status.metrics();
        JobSettings settings = status.settings();
        TarnException failure = status.failure();
        return new @Nullable Object[] {
            status.indexId(),
            status.table().schema(),
            status.table().name(),
            status.indexName(),
            displayName(status.kind()),
            yesNo(status.unique()),
            displayName(status.phase()),
            progress.rowsDone(),
            progress.rowsTotal(),
            nullIfZero(progress.rowsPerSecond()),
            nullIfZero(settings.maxRowsPerSecond()),
            nullIfZero(settings.memoryBytes()),
            time(progress.started()),
            time(progress.estimatedEnd()),
            time(progress.ended()),
            status.waitReason() == null ? null : displayName(status.waitReason()),
            status.blockers().isEmpty() ? null : String.join(", ", status.blockers()),
            (long) progress.restarts(),
            progress.spilledBytes(),
            (long) progress.rounds(),
            (long) progress.latchSharePercent(),
            progress.latchHolds(),
            progress.latchP99Nanos() / NANOS_PER_MICRO,
            progress.longestLatchNanos() / NANOS_PER_MICRO,
            failure == null ? null : (long) failure.code().number(),
            failure == null ? null : failure.code().sqlState(),
            failure == null ? null : failure.getMessage()
        };
    }

    private static @Nullable Long nullIfZero(long value) {
        return value == 0 ? null : value;
    }

    /** Creates the view of scheduled publications and their latest results. */
    private VirtualTable publications() {
        List<Column> columns = List.of(
                text("publication_name"),
                text("tables"),
                text("location"),
                bigint("every_millis"),
                bigint("retain_versions"),
                bigint("retain_millis"),
                text("state"),
                timestamp("due"),
                timestamp("last_published"),
                bigint("last_csn"),
                bigint("last_files"),
                bigint("last_rows"),
                bigint("last_bytes"),
                bigint("failures"),
                bigint("error_code"),
                text("sql_state"),
                text("error"),
                bigint("warnings"),
                text("last_warning"));
        return new VirtualTable("tarn_publications", columns, context -> {
            List<@Nullable Object[]> rows = new ArrayList<>();
            if (database != null) {
                Catalog catalog = database.confirmedVersion().catalog();
                database.publications().statuses().forEach(status -> rows.add(publicationRow(status, catalog)));
            }
            return rows;
        });
    }

    private static @Nullable Object[] publicationRow(PublicationStatus status, Catalog catalog) {
        PublicationDef publication = status.definition();
        PublicationStatus.LastRun last = status.last();
        TarnException error = status.error();
        return new @Nullable Object[] {
            publication.name(),
            tableNames(publication, catalog),
            publication.location(),
            publication.everyMillis(),
            publication.keepVersions() == 0 ? null : (long) publication.keepVersions(),
            publication.keepMillis() == 0 ? null : publication.keepMillis(),
            status.state().name(),
            time(status.due()),
            last == null ? null : time(last.time()),
            last == null ? null : last.csn(),
            last == null ? null : last.files(),
            last == null ? null : last.rows(),
            last == null ? null : last.bytes(),
            (long) status.failures(),
            error == null ? null : (long) error.code().number(),
            error == null ? null : error.code().sqlState(),
            error == null ? null : error.getMessage(),
            status.warnings(),
            status.lastWarning()
        };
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
    private VirtualTable publicationRuns() {
        List<Column> columns = List.of(
                bigint("id"),
                text("publication_name"),
                text("table_schema"),
                text("table_name"),
                text("location"),
                text("phase"),
                bigint("rows_done"),
                bigint("rows_total"),
                bigint("rows_per_second"),
                bigint("bytes_written"),
                timestamp("started"),
                timestamp("estimated_end"),
                timestamp("ended"),
                bigint("restarts"),
                bigint("error_code"),
                text("sql_state"),
                text("error"));
        return new VirtualTable("tarn_publication_runs", columns, context -> {
            List<@Nullable Object[]> rows = new ArrayList<>();
            if (database != null) {
                database.publications().runs().forEach(status -> rows.add(publicationRunRow(status)));
            }
            return rows;
        });
    }

    private static @Nullable Object[] publicationRunRow(RunStatus status) {
        TarnException failure = status.failure();
        return new @Nullable Object[] {
            status.runId(),
            status.publication(),
            status.table().schema(),
            status.table().name(),
            status.location(),
            status.phase().name(),
            status.rowsDone(),
            status.rowsTotal() == RunStatus.UNKNOWN ? null : status.rowsTotal(),
            nullIfZero(status.rowsPerSecond()),
            status.bytesWritten(),
            time(status.started()),
            time(status.estimatedEnd()),
            time(status.ended()),
            (long) status.restarts(),
            failure == null ? null : (long) failure.code().number(),
            failure == null ? null : failure.code().sqlState(),
            failure == null ? null : failure.getMessage()
        };
    }

    static @Nullable Long time(@Nullable Instant instant) {
        return instant == null ? null : DateTimes.toMicros(instant);
    }

    static Column timestamp(String name) {
        return new Column(name, TIMESTAMP_TZ);
    }
}
