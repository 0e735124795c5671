package org.tarndb.planner.system;

import static org.tarndb.planner.system.ViewBuilder.view;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.catalog.PgRelation;
import org.tarndb.planner.system.ViewBuilder.Key;
import org.tarndb.planner.system.ViewBuilder.Scan;
import org.tarndb.storage.catalog.DatabaseDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.type.TypeOids;
import org.tarndb.txn.Database;
import org.tarndb.txn.activity.Counter;
import org.tarndb.txn.activity.Counters;
import org.tarndb.txn.activity.DatabaseActivity;

/** The views of {@code pg_catalog} that show the activity counters of databases, tables and indexes. */
final class StatisticsViews {
    private static final double MICROS_PER_MILLI = 1000;

    private static final Map<String, Counter> TABLE_COLUMNS = Map.of(
            "seq_scan", Counter.SEQUENTIAL_SCANS,
            "seq_tup_read", Counter.SEQUENTIAL_ROWS,
            "idx_scan", Counter.INDEX_SCANS,
            "idx_tup_fetch", Counter.INDEX_ROWS,
            "n_tup_ins", Counter.ROWS_INSERTED,
            "n_tup_upd", Counter.ROWS_UPDATED,
            "n_tup_del", Counter.ROWS_DELETED);

    /**
     * A row of {@code pg_stat_database}.
     *
     * @param definition null in the row that PostgreSQL has for shared objects
     * @param activity null unless the database is open
     */
    private record DatabaseRow(
            @Nullable DatabaseDef definition, @Nullable DatabaseActivity activity) {
        long oid() {
            return definition == null ? 0 : definition.oid();
        }

        long total(Counter counter) {
            return activity == null ? 0 : activity.total(counter);
        }

        long metric(String name) {
            return activity == null ? 0 : activity.metric(name);
        }
    }

    private interface TableCounter {
        long get(TableDef table, Counter counter, Scan scan);
    }

    private StatisticsViews() {}

    static List<ViewBuilder<?>> all() {
        return List.of(
                databases(),
                indexes(),
                tables(
                        "pg_stat_xact_all_tables",
                        (table, counter, scan) -> scan.context().activity().inTransaction(table, counter)),
                tables(
                                "pg_stat_all_tables",
                                (table, counter, scan) ->
                                        activity(scan).ofTable(table).get(counter)
                                                + ofIndexes(table, scan)
                                                        .mapToLong(index -> index.get(counter))
                                                        .sum())
                        .column(
                                "last_seq_scan",
                                (r, scan) -> r.isStored()
                                        ? activity(scan).ofTable(r.table()).lastScan()
                                        : null)
                        .column(
                                "last_idx_scan",
                                (r, scan) -> r.isStored()
                                        ? ofIndexes(r.table(), scan)
                                                .flatMap(index -> Stream.ofNullable(index.lastScan()))
                                                .max(Comparator.naturalOrder())
                                                .orElse(null)
                                        : null)
                        .column(
                                "n_live_tup",
                                (r, scan) -> r.isStored()
                                        ? scan.context()
                                                .view()
                                                .statistics(r.table())
                                                .estimate(KeyRange.all())
                                        : 0));
    }

    private static DatabaseActivity activity(Scan scan) {
        return scan.services().database().activity();
    }

    private static Stream<Counters> ofIndexes(TableDef table, Scan scan) {
        DatabaseActivity activity = activity(scan);
        return Stream.concat(
                Stream.of(activity.ofIndex(table, null)),
                table.indexes().stream().map(index -> activity.ofIndex(table, index)));
    }

    private static ViewBuilder<PgRelation> tables(String name, TableCounter source) {
        ViewBuilder<PgRelation> view = view(
                        name, scan -> scan.selected().relations().filter(r -> r.kind() == 'r' || r.kind() == 'm'))
                .column("relid", PgRelation::oid)
                .column("schemaname", r -> r.name().schema())
                .column("relname", r -> r.name().name())
                .key(Key.OID, "relid")
                .key(Key.NAME, "relname");
        TABLE_COLUMNS.forEach((column, counter) -> view.column(column, (r, scan) -> {
            if (column.startsWith("idx_") && !PgRelationViews.hasIndex(r)) {
                return null;
            }
            return r.isStored() ? source.get(r.table(), counter, scan) : 0;
        }));
        return view;
    }

    private static ViewBuilder<?> indexes() {
        return view("pg_stat_all_indexes", scan -> scan.selected().relations().filter(r -> r.relkind() == 'i'))
                .column("relid", r -> TypeOids.ofObject(r.table().id()))
                .column("indexrelid", PgRelation::oid)
                .column("schemaname", r -> r.name().schema())
                .column("relname", r -> r.table().name().name())
                .column("indexrelname", r -> r.name().name())
                .column("idx_scan", ofIndex(index -> index.get(Counter.INDEX_SCANS)))
                .column("last_idx_scan", ofIndex(Counters::lastScan))
                .column(
                        "idx_tup_read",
                        ofIndex(index -> index.get(Counter.INDEX_ONLY_ENTRIES) + index.get(Counter.INDEX_ROWS)))
                .column("idx_tup_fetch", ofIndex(index -> index.get(Counter.INDEX_ROWS)))
                .key(Key.OID, "indexrelid", "relid")
                .key(Key.NAME, "indexrelname", "relname");
    }

    private static ViewBuilder.ScanProperty<PgRelation> ofIndex(ViewBuilder.Property<Counters> property) {
        return (r, scan) -> property.of(activity(scan).ofIndex(r.table(), r.index()));
    }

    private static ViewBuilder<?> databases() {
        ViewBuilder<DatabaseRow> view = view("pg_stat_database", StatisticsViews::listDatabases)
                .column("datid", DatabaseRow::oid)
                .column("datname", ViewBuilder.optional(DatabaseRow::definition, DatabaseDef::name))
                .column(
                        "numbackends",
                        (row, scan) -> scan.services().connections().stream()
                                .filter(connection -> connection.database().oid() == row.oid())
                                .count())
                .column(
                        "tup_returned",
                        row -> row.total(Counter.SEQUENTIAL_ROWS)
                                + row.total(Counter.INDEX_ONLY_ENTRIES)
                                + row.total(Counter.INDEX_ROWS))
                .column("temp_files", row -> row.metric("spill.files"))
                .column("temp_bytes", row -> row.metric("spill.written"))
                .column("deadlocks", row -> row.metric("locks.deadlocks"))
                .column("stats_reset", ViewBuilder.optional(DatabaseRow::activity, DatabaseActivity::resetTime));
        Map.of(
                        "xact_commit", Counter.COMMITS,
                        "xact_rollback", Counter.ROLLBACKS,
                        "tup_fetched", Counter.INDEX_ROWS,
                        "tup_inserted", Counter.ROWS_INSERTED,
                        "tup_updated", Counter.ROWS_UPDATED,
                        "tup_deleted", Counter.ROWS_DELETED,
                        "sessions", Counter.SESSIONS,
                        "sessions_abandoned", Counter.SESSIONS_ABANDONED,
                        "sessions_fatal", Counter.SESSIONS_FATAL,
                        "sessions_killed", Counter.SESSIONS_KILLED)
                .forEach((column, counter) -> view.column(column, row -> row.total(counter)));
        Map.of(
                        "session_time", Counter.SESSION_MICROS,
                        "active_time", Counter.ACTIVE_MICROS,
                        "idle_in_transaction_time", Counter.IDLE_IN_TRANSACTION_MICROS)
                .forEach((column, counter) -> view.column(column, row -> row.total(counter) / MICROS_PER_MILLI));
        return view;
    }

    private static Stream<DatabaseRow> listDatabases(Scan scan) {
        Map<Long, Database> open = scan.services().openDatabases();
        return Stream.concat(
                Stream.of(new DatabaseRow(null, null)),
                PgCatalog.databases(scan).map(definition -> {
                    Database database = open.get(definition.oid());
                    return new DatabaseRow(definition, database == null ? null : database.activity());
                }));
    }
}
