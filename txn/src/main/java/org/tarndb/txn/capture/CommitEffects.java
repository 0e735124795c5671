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
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ChangeStreams;
import org.tarndb.storage.catalog.LogicalPublication;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.StreamedTable;
import org.tarndb.storage.catalog.StreamedTable.Route;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.capture.BulkChange.Effect;
import org.tarndb.txn.capture.Operations.Fact;
import org.tarndb.txn.ddl.CatalogChange;

/**
 * The rules that decide for which tables and publications a commit's operations do not suffice, so that readers compare
 * versions instead. They depend only on catalogs, so a transaction can apply them before it commits.
 */
public final class CommitEffects {
    private final Catalog old;
    private final Catalog catalog;
    private final VacatedNames vacated;

    /** Whether the commit has the {@linkplain StreamRules#REVISED revised rules}. */
    private final boolean isRevised;

    final Set<Long> written = new HashSet<>();
    private final Set<Long> truncated = new HashSet<>();
    final Set<Long> staged = new HashSet<>();

    /** The tables whose values a rewrite has converted. */
    private final Set<Long> converted = new HashSet<>();

    /** The tables that have been attached or detached, and the siblings of one that has returned to its root. */
    final Set<Long> moved = new HashSet<>();

    /** The tables that have been detached, and all partitions of a root to which one has returned. */
    private final Set<Long> displaced = new HashSet<>();

    final Set<Long> rewritten = new HashSet<>();

    /** The definitions in the middle of the commit that alone can read some rows, by table. */
    private final Map<Long, List<StreamedTable>> ended = new HashMap<>();

    final SortedSet<Long> changedIds;

    CommitEffects(
            Catalog old,
            Catalog catalog,
            List<CatalogChange> ddl,
            Operations.Header header,
            VacatedNames vacated,
            StreamRules rules) {
        this.old = old;
        this.catalog = catalog;
        this.vacated = vacated;
        this.isRevised = rules == StreamRules.REVISED;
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
        this.changedIds = findChangedIds();
    }

    /** Throws FEATURE_NOT_SUPPORTED if a stream could lack a row that a transaction has inserted. Requires a pin. */
    public static void requireStreamable(DatabaseVersion tip, List<CatalogChange> ddl, Operations operations) {
        String reason = findHiddenInsertion(tip, ddl, operations);
        if (reason != null) {
            throw new TarnException(
                            ErrorCode.FEATURE_NOT_SUPPORTED,
                            "cannot stream rows that are inserted and removed in the transaction of a bulk change")
                    .withDetail(reason)
                    .withHint("Commit the insertions or the DDL in a separate transaction.");
        }
    }

    /** Returns why a comparison could omit a row that a transaction has inserted, or null. Requires a pin. */
    public static @Nullable String findHiddenInsertion(
            DatabaseVersion tip, List<CatalogChange> ddl, Operations operations) {
        if (operations.isEmpty()
                || (ddl.isEmpty() && !operations.truncates())
                || !tip.catalog().streams().capturing()) {
            return null;
        }
        Catalog changed = tip.catalog();
        for (CatalogChange change : ddl) {
            changed = changed.after(change);
        }
        CommitEffects commit = new CommitEffects(
                tip.catalog(),
                changed,
                ddl,
                operations.summary(),
                ChangeLog.of(tip).vacatedNames(),
                StreamRules.REVISED);
        for (long id : commit.changedIds) {
            Route route = operations.has(id, Fact.INSERTED) ? commit.routeThatLacksInsertion(id, operations) : null;
            if (route != null) {
                return "The transaction may have removed rows that it has inserted into table \"" + route.name()
                        + "\", of which a change stream would receive only the net difference.";
            }
        }
        return null;
    }

    private @Nullable Route routeThatLacksInsertion(long id, Operations operations) {
        if (staged.contains(id) && catalog.object(id) == null) { // Neither operations nor a version has the rows.
            return routes(old, id).findFirst().orElse(null);
        }
        for (Effect effect : isCompared(id) ? effectsOn(id) : List.<Effect>of()) {
            Route route = Stream.concat(routes(catalog, id), routes(old, id))
                    .filter(each -> each.publication().equals(effect.publication()))
                    .findFirst()
                    .orElseThrow();
            if (route.actions().contains(LogicalPublication.Action.INSERT)
                    && ((!effect.hasNew() && (route.height() > 0 || staged.contains(id)))
                            || operations.has(id, Fact.UNTRACED_REMOVAL)
                            || (operations.has(id, Fact.INSERTED_BEFORE_ATTACH)
                                    && operations.has(id, Fact.TRANSIENT)
                                    && joinsRoot(id, route))
                            || (displaced.contains(id) && operations.has(id, Fact.TRANSIENT_IN_PARTITION)))) {
                return route;
            }
        }
        return null;
    }

    /** Returns whether a table that has been published under its own name now appears under that of a root. */
    private boolean joinsRoot(long id, Route now) {
        return now.height() > 0
                && routes(old, id).anyMatch(was -> was.publication().equals(now.publication()) && was.height() == 0);
    }

    private static Stream<Route> routes(Catalog in, long id) {
        return Stream.ofNullable(in.published(id)).flatMap(table -> table.routes().stream());
    }

    /** Returns whether any reader follows the effects. It may combine publications, one of which must have updates. */
    boolean isCompared(long id) {
        return Stream.concat(routes(old, id), routes(catalog, id))
                .anyMatch(route -> route.actions().contains(LogicalPublication.Action.UPDATE));
    }

    /** Returns the effects on the publications for whose readers the operations of a table do not suffice. */
    List<Effect> effectsOn(long id) {
        StreamedTable from = old.published(id);
        StreamedTable to = catalog.published(id);
        List<Effect> effects = new ArrayList<>();
        if (from != null || to != null) {
            catalog.streams().publications().forEach((name, publication) -> {
                Effect effect = old.streams().publications().containsKey(name)
                        ? effectOn(name, publication, id, from, to)
                        : null;
                Stream.ofNullable(effect).forEach(effects::add);
            });
        }
        return effects;
    }

    /** Returns the definitions that the operations of a table need besides those before and after the commit. */
    List<StreamedTable> endedDefinitions(long id) {
        return written.contains(id) ? ended.getOrDefault(id, List.of()) : List.of();
    }

    /** Returns the names that are vacated after the commit. */
    VacatedNames vacatedNamesAfter() {
        if (!isRevised) {
            return vacated;
        }
        VacatedNames names = vacated;
        for (long id : changedIds) {
            for (Route was : routes(old, id).toList()) {
                names = was.height() == 0 && !hasName(catalog, was) ? names.with(was) : names;
            }
        }
        for (long id : changedIds) {
            for (Route now : routes(catalog, id).toList()) {
                names = now.height() == 0 ? names.without(now) : names;
            }
        }
        return names.retainPublicationsOf(catalog);
    }

    /** Returns whether a catalog publishes the target of a route under the same name. */
    private static boolean hasName(Catalog in, Route route) {
        return routes(in, route.targetId())
                .anyMatch(other -> other.publication().equals(route.publication()) && other.hasSameTarget(route));
    }

    /**
     * Returns whether a table gets a name under which a consumer may have other rows, or is a detached partition, whose
     * rows the consumer loses.
     */
    private boolean takesName(Route now) {
        if (!isRevised) {
            return now.height() == 0
                    && old.object(now.targetId()) == null
                    && hasOtherTable(old, now.publication(), now);
        }
        return !ChangeStreams.isPublicationOfSlot(now.publication())
                && !hasName(old, now)
                && (vacated.mayContain(now)
                        || hasOtherTable(old, now.publication(), now)
                        || routes(old, now.targetId())
                                .anyMatch(was -> was.publication().equals(now.publication())
                                        && !isBelow(catalog, now.targetId(), was.targetId())));
    }

    /** Finds the rewrites and moves, which the definitions before and after the commit need not show. */
    private void followDefinitions(List<CatalogChange> ddl) {
        if (written.isEmpty() && ddl.stream().noneMatch(CommitEffects::isRewrite)) {
            return;
        }
        Catalog current = old;
        for (CatalogChange change : ddl) {
            Catalog next = current.after(change);
            if (isRewrite(change) || (isRevised && leavesWithNewLayout(change.tableId(), current, next))) {
                Stream.ofNullable(current.published(change.tableId()))
                        .forEach(ended.computeIfAbsent(change.tableId(), same -> new ArrayList<>())::add);
            }
            if (isRewrite(change)) {
                long id = change.tableId();
                rewritten.add(id);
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
                    addWithPartitions(next, table, moved);
                    if (parentId(was) != 0) {
                        addWithPartitions(next, table, displaced);
                    }
                }
            }
            current = next;
        }
        Set<Long> rootIds = new HashSet<>();
        for (long id : List.copyOf(moved)) {
            for (TableDef above :
                    old.object(id) instanceof TableDef was ? old.withAncestors(was) : List.<TableDef>of()) {
                if (above.id() != id && isBelow(catalog, id, above.id()) && rootIds.add(above.id())) {
                    addWithPartitions(old, above, moved);
                    addWithPartitions(catalog, catalog.requireTable(above.id()), displaced);
                }
            }
        }
    }

    private static void addWithPartitions(Catalog in, TableDef table, Set<Long> ids) {
        in.withPartitions(table).forEach(partition -> ids.add(partition.id()));
    }

    /** Returns whether a table leaves a publication with rows that its committed definition may be unable to read. */
    private boolean leavesWithNewLayout(long id, Catalog current, Catalog next) {
        return written.contains(id)
                && old.published(id) != null
                && routes(next, id).count() < routes(current, id).count()
                && !old.requireTable(id)
                        .layout()
                        .canRead(current.requireTable(id).layout().schemaId());
    }

    private static boolean isRewrite(CatalogChange change) {
        return change instanceof CatalogChange.AlterTable alter && alter.isRewrite();
    }

    /** Returns the objects whose rows, definition or place under a partitioned table may have changed. */
    private SortedSet<Long> findChangedIds() {
        SortedSet<Long> ids = new TreeSet<>(written);
        ids.addAll(catalog.idsNotSharedWith(old));
        ids.addAll(old.idsNotSharedWith(catalog));
        for (TableDef table : !isRevised
                        || old.streams().publications().equals(catalog.streams().publications())
                ? List.<TableDef>of()
                : catalog.tables()) {
            if (routes(catalog, table.id()).anyMatch(this::takesName)
                    || routes(old, table.id()).anyMatch(was -> !hasName(catalog, was))) {
                ids.add(table.id());
            }
        }
        for (long id : List.copyOf(ids)) {
            if (old.object(id) instanceof TableDef was
                    && catalog.object(id) instanceof TableDef table
                    && (truncated.contains(id)
                            || !was.name().equals(table.name())
                            || parentId(was) != parentId(table))) {
                addWithPartitions(catalog, table, ids);
            }
        }
        return ids;
    }

    private static long parentId(TableDef table) {
        return table.partitionBound() == null ? 0 : table.partitionBound().parentId();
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
        boolean takesName = now != null && takesName(now);
        if (was != null
                && now != null
                && !takesName
                && (followsNames ? now.hasSameTarget(was) : now.targetId() == was.targetId())) {
            boolean isEmptied = truncated.contains(now.targetId());
            return changesValues(id, Objects.requireNonNull(from), was, Objects.requireNonNull(to), now)
                            || (now.height() > 0
                                    && (isEmptied
                                            || truncated.contains(id)
                                            || (moved.contains(id) && written.contains(id))))
                    ? new Effect(name, !isEmptied, true, false, false, false)
                    : null;
        }
        // A table that only enters or leaves a publication sends nothing, but the rows under a name must stay correct.
        boolean isDetached = was != null
                && was.height() > 0
                && !isBelow(catalog, id, was.targetId())
                && keepsTarget(name, was, followsNames);
        boolean isAttached = now != null && now.height() > 0 && !isBelow(old, id, now.targetId());
        boolean isDisplaced = was != null && now == null && hasOtherTable(catalog, name, was);
        boolean isReplaced = was != null
                && isDisplaced
                && (isRevised
                        || old.object(Objects.requireNonNull(catalog.table(was.name()))
                                        .id())
                                == null);
        boolean hasOld = (was != null && isDetached && !truncated.contains(was.targetId()))
                || (!followsNames
                        && (isReplaced || (isAttached && was != null && !truncated.contains(was.targetId()))));
        boolean hasNew = now != null
                && (followsNames
                        || isAttached
                        || takesName
                        || (old.object(id) == null && (staged.contains(id) || rewritten.contains(id))));
        boolean vacates = isDisplaced || (followsNames && was != null) || (isDetached && isRevised);
        if (!hasOld && !hasNew && !vacates) {
            return null;
        }
        SchemaObject successor = followsNames && was != null ? catalog.object(was.name()) : null;
        return new Effect(
                name,
                hasOld,
                hasNew,
                followsNames && was != null && was.height() == 0,
                successor != null && !LogicalPublication.isPublishable(successor),
                isRevised && takesName && !replacesRemovedTable(Objects.requireNonNull(now)));
    }

    /** Returns whether the previous table with a name leaves in this commit, which sends the deletions of its rows. */
    private boolean replacesRemovedTable(Route now) {
        return hasOtherTable(old, now.publication(), now)
                && routes(catalog, Objects.requireNonNull(old.table(now.name())).id())
                        .noneMatch(route -> route.publication().equals(now.publication()));
    }

    private boolean changesValues(long id, StreamedTable from, Route was, StreamedTable to, Route now) {
        return staged.contains(id)
                || converted.contains(id)
                || !to.hasSameValues(now, from, was, isRevised ? now::isSameType : StreamedTable::hasSameMeaning)
                // A new primary key keeps the values, but it hides the format of earlier rows and new defaults.
                || (rewritten.contains(id)
                        && (written.contains(id)
                                || to.table().lastColumnId() != from.table().lastColumnId()));
    }

    private static boolean isBelow(Catalog in, long id, long ancestorId) {
        return in.object(id) instanceof TableDef table
                && in.withAncestors(table).stream().anyMatch(ancestor -> ancestor.id() == ancestorId);
    }

    /** Returns whether the consumer still follows the target of an earlier route. */
    private boolean keepsTarget(String publication, Route was, boolean followsNames) {
        StreamedTable target = catalog.published(was.targetId());
        Route route = target == null ? null : target.route(publication);
        return route != null && (!followsNames || route.hasSameTarget(was));
    }

    /** Returns whether a catalog publishes another table under the name of a route. */
    private static boolean hasOtherTable(Catalog in, String publication, Route route) {
        TableDef table = in.table(route.name());
        StreamedTable other = table == null || table.id() == route.targetId() ? null : in.published(table.id());
        return other != null && other.route(publication) != null;
    }
}
