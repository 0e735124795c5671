package org.tarndb.planner.system;

import static org.tarndb.planner.system.ViewBuilder.optional;
import static org.tarndb.planner.system.ViewBuilder.view;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.catalog.PgExpressions;
import org.tarndb.planner.catalog.PgObjects;
import org.tarndb.planner.catalog.PgPublishedTable;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.function.ClientConnection;
import org.tarndb.storage.catalog.LogicalPublication;
import org.tarndb.storage.catalog.LogicalPublication.Action;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.UserDef;
import org.tarndb.storage.type.DateTimes;
import org.tarndb.storage.type.Inet;
import org.tarndb.storage.type.Interval;
import org.tarndb.storage.type.SystemType;
import org.tarndb.storage.type.TypeOids;
import org.tarndb.txn.stream.SlotReader;
import org.tarndb.txn.stream.Slots;

/** The views of publications and replication slots. */
final class ReplicationViews {
    private ReplicationViews() {}

    static List<ViewBuilder<?>> inPgCatalog() {
        return List.of(publications(), members(), schemas(), tables(), slots(), senders());
    }

    private static Stream<LogicalPublication> publicationsOf(ViewBuilder.Scan scan) {
        return scan.catalog().streams().visiblePublications().values().stream();
    }

    /** Returns a number for the pair of a publication and one of its objects. */
    private static long oidOf(LogicalPublication publication, long objectId) {
        return Integer.toUnsignedLong(Long.hashCode(publication.id() << 20 ^ objectId) | Integer.MIN_VALUE);
    }

    private static ViewBuilder<?> publications() {
        return view("pg_publication", scan -> scan.catalog().streams().visiblePublications().entrySet().stream())
                .column("oid", p -> TypeOids.ofObject(p.getValue().id()))
                .column("pubname", p -> p.getKey())
                .column(
                        "pubowner",
                        (p, scan) -> PgObjects.userOid(
                                scan.catalog().access().user(p.getValue().ownerId()) == null
                                        ? UserDef.BUILT_IN.id()
                                        : p.getValue().ownerId()))
                .column("puballtables", p -> p.getValue().allTables())
                .column("pubinsert", p -> p.getValue().actions().contains(Action.INSERT))
                .column("pubupdate", p -> p.getValue().actions().contains(Action.UPDATE))
                .column("pubdelete", p -> p.getValue().actions().contains(Action.DELETE))
                .column("pubtruncate", p -> p.getValue().actions().contains(Action.TRUNCATE))
                .column("pubviaroot", p -> p.getValue().viaRoot())
                .column("pubgencols", p -> p.getValue().generatedColumns() ? 's' : 'n');
    }

    private static ViewBuilder<?> members() {
        record Row(LogicalPublication publication, LogicalPublication.Member member) {}
        return view(
                        "pg_publication_rel",
                        scan -> publicationsOf(scan)
                                .flatMap(p ->
                                        p.membersIn(scan.catalog()).stream().map(member -> new Row(p, member))))
                .column("oid", row -> oidOf(row.publication, row.member.tableId()))
                .column("prpubid", row -> TypeOids.ofObject(row.publication.id()))
                .column("prrelid", row -> TypeOids.ofObject(row.member.tableId()))
                .column("prqual", (row, scan) -> {
                    TableDef table = Objects.requireNonNull(scan.catalog().table(row.member.tableId()));
                    return PgExpressions.tree(
                            table,
                            Stream.ofNullable(row.member.filterIn(scan.catalog(), table))
                                    .toList());
                })
                .column(
                        "prattrs",
                        row -> row.member.columnNumbers().isEmpty()
                                ? null
                                : Lists.map(row.member.columnNumbers(), Integer::longValue));
    }

    private static ViewBuilder<?> schemas() {
        record Row(LogicalPublication publication, String schema) {}
        return view(
                        "pg_publication_namespace",
                        scan -> publicationsOf(scan)
                                .flatMap(p ->
                                        p.schemasIn(scan.catalog()).stream().map(schema -> new Row(p, schema))))
                .column(
                        "oid",
                        (row, scan) -> oidOf(row.publication, scan.catalog().schemaId(row.schema)))
                .column("pnpubid", row -> TypeOids.ofObject(row.publication.id()))
                .column("pnnspid", (row, scan) -> scan.objects().schemas().get(row.schema));
    }

    private static ViewBuilder<?> tables() {
        return view(
                        "pg_publication_tables",
                        scan -> scan.catalog().streams().visiblePublications().keySet().stream()
                                .flatMap(name -> PgPublishedTable.of(scan.catalog(), List.of(name))))
                .column("pubname", row -> row.route().publication())
                .column("schemaname", row -> row.route().name().schema())
                .column("tablename", row -> row.route().name().name())
                .column("attnames", row -> row.route().columns())
                .column(
                        "rowfilter",
                        (row, scan) -> row.route().filter().isEmpty()
                                ? null
                                : scan.definitions().expression(row.route().filter(), row.table(), null, false));
    }

    private static ViewBuilder<?> slots() {
        return view("pg_replication_slots", scan -> scan.services().database().slots().list().stream())
                .column("slot_name", s -> s.slot().name())
                .column("plugin", s -> "pgoutput")
                .column("slot_type", s -> "logical")
                .column(
                        "datoid",
                        (s, scan) -> scan.catalog().access().database().oid())
                .catalogName("database", s -> true)
                .column("temporary", s -> s.slot().temporary())
                .column("active", s -> s.reader() != null)
                .column("active_pid", optional(Slots.Status::reader, SlotReader::processId))
                .column(
                        "restart_lsn",
                        s -> s.slot().lost()
                                ? null
                                : SystemType.formatLsn(s.slot().confirmed()))
                .column(
                        "confirmed_flush_lsn",
                        s -> SystemType.formatLsn(s.slot().confirmed()))
                .column("wal_status", s -> s.slot().lost() ? "lost" : "reserved")
                .column("safe_wal_size", s -> s.slot().lost() ? null : s.limitBytes() - s.retainedBytes())
                .column("two_phase", s -> false)
                .column("conflicting", s -> false)
                .column("invalidation_reason", s -> s.slot().lost() ? "wal_removed" : null)
                .column("failover", s -> !s.slot().temporary())
                .column("synced", s -> false);
    }

    private static ViewBuilder<?> senders() {
        record Row(Slots.Status status, SlotReader reader, ClientConnection client) {
            String confirmed() {
                return SystemType.formatLsn(status.slot().confirmed());
            }

            @Nullable
            Interval lag(ViewBuilder.Scan scan) {
                Long oldest = status.oldestMicros();
                long now = DateTimes.toMicros(
                        scan.services().database().env().clock().now());
                return oldest == null ? null : Interval.ofMicros(Math.max(0, now - oldest));
            }
        }
        return view(
                        "pg_stat_replication",
                        scan -> scan.services().database().slots().list().stream()
                                .flatMap(status -> scan.services().connections().stream()
                                        .filter(client -> status.reader() != null
                                                && client.processId()
                                                        == status.reader().processId())
                                        .filter(client ->
                                                scan.services().authorizer().inherits(client.userId()))
                                        .map(client ->
                                                new Row(status, Objects.requireNonNull(status.reader()), client))))
                .column("pid", row -> row.client.processId())
                .column("usesysid", row -> PgObjects.userOid(row.client.userId()))
                .column("usename", row -> row.client.user())
                .column("application_name", row -> row.client.activity().applicationName())
                .column(
                        "client_addr",
                        row -> Inet.of(row.client.activity().client().getAddress()))
                .column("client_port", row -> row.client.activity().client().getPort())
                .column("backend_start", row -> row.client.activity().connected())
                .column("state", row -> "streaming")
                .column("sent_lsn", row -> SystemType.formatLsn(row.reader.position()))
                .column("write_lsn", Row::confirmed)
                .column("flush_lsn", Row::confirmed)
                .column("replay_lsn", Row::confirmed)
                .column("write_lag", Row::lag)
                .column("flush_lag", Row::lag)
                .column("replay_lag", Row::lag)
                .column("sync_priority", row -> 0)
                .column("sync_state", row -> "async");
    }
}
