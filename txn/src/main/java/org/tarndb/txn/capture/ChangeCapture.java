package org.tarndb.txn.capture;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.IndexEntries;
import org.tarndb.storage.catalog.LogicalPublication;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.StreamedTable;
import org.tarndb.storage.catalog.StreamedTable.Route;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.type.Collation;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.TableVersion;
import org.tarndb.txn.capture.BulkChange.Effect;
import org.tarndb.txn.capture.CapturedCommit.Section;
import org.tarndb.txn.ddl.CatalogChange;

/**
 * The derivation of the change log. It enforces the invariant of change streams: in every version, the log leads from
 * the position of each slot to the version's published rows, or the slot is marked as lost.
 *
 * <p>The result depends only on a commit's record and on the version before it, so the leader, recovery and followers
 * agree. It reads no row, and its cost does not depend on the size of a table.
 */
public final class ChangeCapture {
    private final DatabaseVersion before;
    private final DatabaseVersion after;
    private final Catalog old;
    private final Catalog catalog;
    private final ChangeLog.Editor log;

    private final Set<Long> written = new HashSet<>();
    private final Set<Long> truncated = new HashSet<>();
    private final Set<Long> staged = new HashSet<>();

    /** The tables whose values a rewrite has converted. */
    private final Set<Long> converted = new HashSet<>();

    /** The tables that have been attached or detached, and the siblings of one that has returned to its root. */
    private final Set<Long> moved = new HashSet<>();

    /** For each rewritten table, the definitions that the rewrites have ended. */
    private final Map<Long, List<StreamedTable>> rewritten = new HashMap<>();

    private ChangeCapture(DatabaseVersion before, DatabaseVersion after, ChangeLog.Editor log) {
        this.before = before;
        this.after = after;
        this.old = before.catalog();
        this.catalog = after.catalog();
        this.log = log;
    }

    /**
     * Returns the version after a commit with its change log. Requires a pin.
     *
     * @param operations the {@linkplain Operations#header header} of the commit's operations, or null
     * @param entries the {@link Operations#entries}
     */
    public static DatabaseVersion apply(
            DatabaseVersion before,
            DatabaseVersion after,
            List<CatalogChange> ddl,
            byte @Nullable [] operations,
            SortedStore entries,
            long csn,
            long micros) {
        if (!after.catalog().streams().hasLog()) {
            return before.catalog().streams().hasLog() ? ChangeLog.withoutSlots(after) : after;
        }
        if (operations == null && ddl.isEmpty()) {
            return after;
        }
        ChangeLog.Editor log = ChangeLog.of(after).edit(after, csn, micros);
        if (before.catalog().streams().capturing()) {
            byte[] encoded = Objects.requireNonNullElse(operations, Operations.Header.EMPTY);
            Operations.Header header = Operations.Header.read(ChangeLog.reader(encoded));
            List<Section> sections = before.catalog() == after.catalog() && hasOnlyRowOperations(header)
                    ? describeWrites(after.catalog(), header, log)
                    : new ChangeCapture(before, after, log).describeAll(ddl, header);
            if (header.bytes() > 0 || !sections.isEmpty()) {
                log.append(sections, header, encoded, entries);
            }
        }
        for (int i = 0; i < ddl.size(); i++) {
            if (ddl.get(i) instanceof CatalogChange.ChangeSlot change) {
                log.apply(change);
            }
        }
        return log.build();
    }

    private static boolean hasOnlyRowOperations(Operations.Header header) {
        for (int i = 0; i < header.tableCount(); i++) {
            if (header.isTruncated(i) || header.isStaged(i)) {
                return false;
            }
        }
        return true;
    }

    private static List<Section> describeWrites(Catalog catalog, Operations.Header header, ChangeLog.Editor log) {
        List<Section> sections = new ArrayList<>(header.tableCount());
        for (int i = 0; i < header.tableCount(); i++) {
            long hash = log.define(catalog.published(header.tableId(i)));
            if (hash != 0) {
                sections.add(new Section(header.tableId(i), hash, hash, null));
            }
        }
        return sections;
    }

    private List<Section> describeAll(List<CatalogChange> ddl, Operations.Header header) {
        for (int i = 0; i < header.tableCount(); i++) {
            written.add(header.tableId(i));
            if (header.isStaged(i)) {
                staged.add(header.tableId(i));
            }
            if (header.isTruncated(i)) {
                truncated.add(header.tableId(i));
            }
        }
        followDefinitions(ddl);
        List<Section> sections = new ArrayList<>();
        for (long id : changedIds()) {
            StreamedTable from = old.published(id);
            StreamedTable to = catalog.published(id);
            BulkChange bulk = describeBulk(id, from, to);
            if (bulk != null
                    || (written.contains(id) && (from != null || to != null))
                    || (from != null && to != null && from.hash() != to.hash())) {
                Section section = new Section(id, log.define(from), log.define(to), bulk);
                sections.add(section);
                if (section.before() != section.after()) {
                    Stream.of(from, to).filter(Objects::nonNull).forEach(log::charge);
                }
            }
        }
        return sections;
    }

    /** Finds the rewrites and moves, which the definitions before and after the commit need not show. */
    private void followDefinitions(List<CatalogChange> ddl) {
        if (written.isEmpty() && ddl.stream().noneMatch(ChangeCapture::isRewrite)) {
            return;
        }
        Catalog current = old;
        for (CatalogChange change : ddl) {
            Catalog next = current.after(change);
            if (isRewrite(change)) {
                long id = change.tableId();
                List<StreamedTable> ended = rewritten.computeIfAbsent(id, same -> new ArrayList<>());
                Stream.ofNullable(current.published(id)).forEach(ended::add);
                // A rewrite either converts a column or changes the primary key.
                if (Objects.requireNonNull(current.table(id))
                        .primaryKey()
                        .equals(Objects.requireNonNull(next.table(id)).primaryKey())) {
                    converted.add(id);
                }
            }
            for (long id : next.idsNotSharedWith(current)) {
                if (current.object(id) instanceof TableDef was
                        && next.object(id) instanceof TableDef table
                        && parentId(was) != parentId(table)) {
                    next.withPartitions(table).forEach(partition -> moved.add(partition.id()));
                }
            }
            current = next;
        }
        Set<Long> rootIds = new HashSet<>();
        for (long id : List.copyOf(moved)) {
            for (TableDef above :
                    old.object(id) instanceof TableDef was ? old.withAncestors(was) : List.<TableDef>of()) {
                if (above.id() != id && isBelow(catalog, id, above.id()) && rootIds.add(above.id())) {
                    old.withPartitions(above).forEach(partition -> moved.add(partition.id()));
                }
            }
        }
    }

    private static boolean isRewrite(CatalogChange change) {
        return change instanceof CatalogChange.AlterTable alter && alter.isRewrite();
    }

    /** Returns the objects whose rows, definition or place under a partitioned table may have changed. */
    private SortedSet<Long> changedIds() {
        SortedSet<Long> ids = new TreeSet<>(written);
        ids.addAll(catalog.idsNotSharedWith(old));
        ids.addAll(old.idsNotSharedWith(catalog));
        for (long id : List.copyOf(ids)) {
            if (old.object(id) instanceof TableDef was
                    && catalog.object(id) instanceof TableDef table
                    && (truncated.contains(id)
                            || !was.name().equals(table.name())
                            || parentId(was) != parentId(table))) {
                catalog.withPartitions(table).forEach(partition -> ids.add(partition.id()));
            }
        }
        return ids;
    }

    private static long parentId(TableDef table) {
        return table.partitionBound() == null ? 0 : table.partitionBound().parentId();
    }

    private @Nullable BulkChange describeBulk(long id, @Nullable StreamedTable from, @Nullable StreamedTable to) {
        List<Effect> effects = new ArrayList<>();
        if (from != null || to != null) {
            catalog.streams().publications().forEach((name, publication) -> {
                Effect effect = old.streams().publications().containsKey(name)
                        ? effectOn(name, publication, id, from, to)
                        : null;
                Stream.ofNullable(effect).forEach(effects::add);
            });
        }
        List<StreamedTable> ended = written.contains(id) ? rewritten.getOrDefault(id, List.of()) : List.of();
        if (effects.isEmpty() && ended.isEmpty()) {
            return null;
        }
        // A reader may combine publications, and compares the versions if any of them has updates.
        boolean isCompared = Stream.of(from, to)
                .filter(Objects::nonNull)
                .flatMap(table -> table.routes().stream())
                .anyMatch(route -> route.actions().contains(LogicalPublication.Action.UPDATE));
        boolean hasOld = isCompared && effects.stream().anyMatch(Effect::hasOld);
        boolean hasNew = isCompared && effects.stream().anyMatch(Effect::hasNew);
        ended.forEach(log::charge);
        return new BulkChange(
                effects,
                hasOld ? retain(before, id) : 0,
                hasNew ? retain(after, id) : 0,
                rewritten.containsKey(id),
                staged.contains(id),
                ended.stream().map(log::define).toList(),
                hasOld && hasNew ? uniqueKeys(id) : List.of(),
                moved.contains(id));
    }

    private long retain(DatabaseVersion version, long id) {
        TableVersion data = version.table(id);
        return data == null || data.rows().isEmpty() ? 0 : log.retain(version, id);
    }

    /** Returns null if the table's operations suffice for the readers of a publication. */
    private @Nullable Effect effectOn(
            String name,
            LogicalPublication publication,
            long id,
            @Nullable StreamedTable from,
            @Nullable StreamedTable to) {
        Route was = from == null ? null : from.route(name);
        Route now = to == null ? null : to.route(name);
        boolean followsNames = publication.isHidden();
        if (was != null && now != null && (followsNames ? now.hasSameTarget(was) : now.targetId() == was.targetId())) {
            boolean isEmptied = truncated.contains(now.targetId());
            return changesValues(id, Objects.requireNonNull(from), was, Objects.requireNonNull(to), now)
                            || (now.height() > 0
                                    && (isEmptied
                                            || truncated.contains(id)
                                            || (moved.contains(id) && written.contains(id))))
                    ? new Effect(name, !isEmptied, true, false, false)
                    : null;
        }
        // A table that only enters or leaves a publication sends nothing, but the rows under a name must stay correct.
        boolean isDetached = was != null
                && was.height() > 0
                && !isBelow(catalog, id, was.targetId())
                && keepsRows(name, was, followsNames);
        boolean isAttached = now != null && now.height() > 0 && !isBelow(old, id, now.targetId());
        boolean isCreated = old.object(id) == null;
        boolean replaces = now != null && isCreated && now.height() == 0 && hasOtherTable(old, name, now);
        boolean isDisplaced = was != null && now == null && hasOtherTable(catalog, name, was);
        boolean isReplaced = was != null
                && isDisplaced
                && old.object(Objects.requireNonNull(catalog.table(was.name())).id()) == null;
        boolean hasOld = isDetached
                || (!followsNames
                        && (isReplaced || (isAttached && was != null && !truncated.contains(was.targetId()))));
        boolean hasNew = now != null
                && (followsNames
                        || isAttached
                        || replaces
                        || (isCreated && (staged.contains(id) || rewritten.containsKey(id))));
        boolean vacates = isDisplaced || (followsNames && was != null);
        if (!hasOld && !hasNew && !vacates) {
            return null;
        }
        SchemaObject successor = followsNames && was != null ? catalog.object(was.name()) : null;
        return new Effect(
                name,
                hasOld,
                hasNew,
                followsNames && was != null && was.height() == 0,
                successor != null && !LogicalPublication.isPublishable(successor));
    }

    private boolean changesValues(long id, StreamedTable from, Route was, StreamedTable to, Route now) {
        return staged.contains(id)
                || converted.contains(id)
                || !to.hasSameValues(now, from, was)
                // A new primary key keeps the values, but it hides the format of earlier rows and new defaults.
                || (rewritten.containsKey(id)
                        && (written.contains(id)
                                || to.table().lastColumnId() != from.table().lastColumnId()));
    }

    private static boolean isBelow(Catalog in, long id, long ancestorId) {
        return in.object(id) instanceof TableDef table
                && in.withAncestors(table).stream().anyMatch(ancestor -> ancestor.id() == ancestorId);
    }

    /** Returns whether the consumer still has the rows that it has received for the target of an earlier route. */
    private boolean keepsRows(String publication, Route was, boolean followsNames) {
        StreamedTable target = catalog.published(was.targetId());
        Route route = target == null ? null : target.route(publication);
        return route != null && !truncated.contains(was.targetId()) && (!followsNames || route.hasSameTarget(was));
    }

    /** Returns whether a catalog publishes another table under the name of a route. */
    private static boolean hasOtherTable(Catalog in, String publication, Route route) {
        TableDef table = in.table(route.name());
        StreamedTable other = table == null || table.id() == route.targetId() ? null : in.published(table.id());
        return other != null && other.route(publication) != null;
    }

    /** Returns the keys of both definitions, because a consumer may or may not have applied the same DDL. */
    private List<BulkChange.UniqueKey> uniqueKeys(long id) {
        return Stream.of(old, catalog)
                .flatMap(each -> Objects.requireNonNull(each.table(id)).entries().stream())
                .filter(index -> index.index().unique() && index.index().isActive() && !index.isTask())
                .map(ChangeCapture::uniqueKey)
                .distinct()
                .toList();
    }

    private static BulkChange.UniqueKey uniqueKey(IndexEntries index) {
        TableDef table = index.table();
        return new BulkChange.UniqueKey(
                IntStream.range(0, table.columns().size())
                        .filter(index::usesColumn)
                        .mapToObj(table::columnNumber)
                        .toList(),
                !index.isComputed()
                        && !index.hasUnequalConflicts()
                        && !index.hasValues()
                        && IntStream.range(0, table.columns().size())
                                .filter(index::usesColumn)
                                .allMatch(i ->
                                        hasUniqueText(table.columns().get(i).type())));
    }

    /** Returns whether equal values of a type have the same text. */
    private static boolean hasUniqueText(SqlType type) {
        return switch (type.kind()) {
            case SMALLINT, INTEGER, BIGINT, BOOLEAN, UUID, DATE, TIMESTAMP, TIMESTAMP_WITH_TIME_ZONE, BYTEA -> true;
            case TEXT, VARCHAR -> Collation.of(type).hasEqualityOf(Collation.of(SqlType.TEXT));
            default -> false;
        };
    }
}
