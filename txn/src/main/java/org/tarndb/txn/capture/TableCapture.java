package org.tarndb.txn.capture;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.IndexEntries;
import org.tarndb.storage.catalog.StreamedTable;
import org.tarndb.storage.catalog.StreamedTable.Route;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.codec.RowLayout;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.tree.Cursor;
import org.tarndb.storage.tree.DiffCursor;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.tree.Keys;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.IndexVersion;
import org.tarndb.storage.version.TableVersion;
import org.tarndb.txn.ddl.CatalogChange;
import org.tarndb.txn.index.DuplicateKeys;
import org.tarndb.txn.view.TableWrites;
import org.tarndb.txn.view.WriteSet;

/**
 * The rows that a commit must capture for one table, so that every reader can follow the table across the commit.
 *
 * @param before the table before the commit, or null if it was not published
 * @param truncated whether TRUNCATE has emptied the table
 */
record TableCapture(
        long tableId,
        @Nullable StreamedTable before,
        @Nullable StreamedTable after,
        Scope scope,
        boolean truncated) {
    /** The size of the largest pair of rows. Capturing and decoding copy it several times outside the memory pool. */
    private static final long MAX_ROW_BYTES = 16 << 20;

    /** The captured rows. */
    enum Scope {
        /** None: the table is no longer published. */
        NONE,
        /** Those in the write set. */
        WRITTEN,
        /** Those that differ between the two versions. */
        DIFFERENT,
        /** All rows after the commit. */
        NEW,
        /** All rows before and after the commit. */
        ALL
    }

    /** Returns the tables that a commit changes for some reader, in the order of their first write. */
    static List<TableCapture> plan(
            DatabaseVersion before, DatabaseVersion after, List<CatalogChange> ddl, WriteSet writes) {
        Catalog old = before.catalog();
        Catalog catalog = after.catalog();
        List<TableCapture> tables = new ArrayList<>(2);
        if (ddl.isEmpty() && !writes.hasTruncations()) {
            for (int i = 0; i < writes.tableCount(); i++) {
                StreamedTable table = catalog.published(writes.tableId(i));
                if (table != null) {
                    tables.add(new TableCapture(writes.tableId(i), table, table, Scope.WRITTEN, false));
                }
            }
            return tables;
        }
        Set<Long> ids = new LinkedHashSet<>();
        for (int i = 0; i < writes.tableCount(); i++) {
            ids.add(writes.tableId(i));
        }
        SortedSet<Long> others = new TreeSet<>(ids);
        ddl.forEach(change -> others.add(change.tableId()));
        others.addAll(catalog.idsNotSharedWith(old));
        others.addAll(old.idsNotSharedWith(catalog));
        for (Catalog each : List.of(old, catalog)) {
            Catalog other = each == old ? catalog : old;
            each.streams().publications().forEach((name, publication) -> {
                if (!publication.equals(other.streams().publications().get(name))) {
                    each.tables().stream()
                            .filter(table -> publication.includes(each, table))
                            .forEach(table -> others.add(table.id()));
                }
            });
            for (long id : List.copyOf(others)) {
                if (id != CatalogChange.NO_TABLE && each.object(id) instanceof TableDef table) {
                    each.withAncestors(table).forEach(ancestor -> others.add(ancestor.id()));
                    each.withPartitions(table).forEach(partition -> others.add(partition.id()));
                }
            }
        }
        others.remove(CatalogChange.NO_TABLE);
        ids.addAll(others);
        for (long id : ids) {
            StreamedTable from = old.published(id);
            StreamedTable to = catalog.published(id);
            if (from != null || to != null) {
                boolean truncated = from != null && to != null && isTruncated(catalog, id, ddl, writes);
                Scope scope = scope(before, after, id, ddl, writes);
                if (scope != Scope.WRITTEN || truncated || writes.contains(id) || hash(from) != hash(to)) {
                    tables.add(new TableCapture(id, from, to, scope, truncated));
                }
            }
        }
        return tables;
    }

    static long hash(@Nullable StreamedTable table) {
        return table == null ? 0 : table.hash();
    }

    /** A rewrite also truncates the write set, but keeps the rows. A partitioned table follows its partitions. */
    private static boolean isTruncated(Catalog catalog, long id, List<CatalogChange> ddl, WriteSet writes) {
        TableDef table = catalog.table(id);
        if (table != null && table.isPartitioned()) {
            List<TableDef> partitions = catalog.partitionsOf(table);
            return !partitions.isEmpty()
                    && partitions.stream().allMatch(part -> isTruncated(catalog, part.id(), ddl, writes));
        }
        return writes.isTruncated(id) && ddl.stream().noneMatch(change -> change.tableId() == id);
    }

    private static Scope scope(
            DatabaseVersion before, DatabaseVersion after, long id, List<CatalogChange> ddl, WriteSet writes) {
        Catalog catalog = after.catalog();
        StreamedTable from = before.catalog().published(id);
        StreamedTable to = catalog.published(id);
        List<Route> earlier = from == null ? List.of() : from.routes();
        List<Route> routes = to == null ? List.of() : to.routes();
        boolean all = before.table(id) == null || writes.isTruncated(id) || after.isRewrittenSince(before, id);
        for (Route route : routes) {
            Route old = from == null ? null : from.route(route.publication());
            // A new publication has no readers yet, so its creation need not copy the database into the log.
            all |= old == null
                    ? before.catalog().streams().publications().containsKey(route.publication())
                    : !Objects.requireNonNull(to).hasSameRows(route, Objects.requireNonNull(from), old);
        }
        boolean leavesAncestor = false;
        for (Route old : earlier) {
            if ((to == null || to.route(old.publication()) == null)
                    && catalog.streams().publications().containsKey(old.publication())) {
                StreamedTable target = catalog.published(old.targetId());
                leavesAncestor |= old.targetId() != id && target != null && target.route(old.publication()) != null;
                // The reader of several publications may now depend on a narrower one.
                all |= routes.stream().anyMatch(route -> !route.filter().isEmpty() || !route.hasSameTarget(old));
            }
        }
        if (to == null) {
            return leavesAncestor ? Scope.ALL : Scope.NONE;
        }
        boolean adopts = false;
        for (CatalogChange change : ddl) {
            if (change.tableId() == id) {
                adopts |= change instanceof CatalogChange.AdoptRows;
                all |= (change instanceof CatalogChange.AlterTable alter && alter.isRewrite())
                        || (change instanceof CatalogChange.CutOver cutOver
                                && cutOver.lastJobIn(Objects.requireNonNull(
                                                before.catalog().table(id)))
                                        .stores()
                                        .containsKey(id));
            }
        }
        if (all || leavesAncestor) {
            return earlier.stream().allMatch(old -> isTruncated(catalog, old.targetId(), ddl, writes))
                    ? Scope.NEW
                    : Scope.ALL;
        }
        return adopts ? Scope.DIFFERENT : Scope.WRITTEN;
    }

    /** Returns whether readers must learn of the commit even if no row is captured. */
    boolean changesTable() {
        return truncated || hash(before) != hash(after);
    }

    /** Returns whether another plan captures the same rows in the same form. */
    boolean isSameAs(TableCapture other) {
        return tableId == other.tableId
                && scope == other.scope
                && truncated == other.truncated
                && hash(before) == hash(other.before)
                && hash(after) == hash(other.after);
    }

    /** Returns the names, each with its publication, under which the table itself is published. */
    static Set<String> namesOf(@Nullable StreamedTable table) {
        Set<String> names = new HashSet<>();
        for (Route route : table == null ? List.<Route>of() : table.routes()) {
            if (route.height() == 0) {
                names.add(route.publication() + "\0" + route.name().schema() + "\0"
                        + route.name().name());
            }
        }
        return names;
    }

    /**
     * Passes the rows to a consumer, until it returns false. A row that is too large for the heap is passed as null.
     *
     * @param hasTransients whether the transaction has inserted and deleted a row, which may have held any unique key
     */
    void read(
            int section,
            DatabaseVersion from,
            DatabaseVersion to,
            WriteSet writes,
            boolean hasTransients,
            Predicate<@Nullable CapturedItem> sink) {
        TableDef old = before == null ? null : from.catalog().table(tableId);
        TableDef table = after == null ? null : to.catalog().table(tableId);
        TableVersion oldData = Objects.requireNonNullElse(from.table(tableId), TableVersion.empty());
        TableVersion data = Objects.requireNonNullElse(to.table(tableId), TableVersion.empty());
        TableWrites written = writes.writesOf(tableId);
        CapturedItem.Kind kind = scope == Scope.WRITTEN ? CapturedItem.Kind.WRITTEN : CapturedItem.Kind.COMPARED;
        PairSink pairs = (key, oldRow, row) -> {
            if (scope == Scope.WRITTEN && table != null && table.layout().sameVersion(oldRow, row)) {
                return true; // Fills change no value.
            }
            // The reader finds an unchanged large value in the new row.
            IntPredicate changed = i -> row == null
                    || hash(before) != hash(after)
                    || !Objects.requireNonNull(old).layout().sameValue(Objects.requireNonNull(oldRow), row, i);
            if (sizeBytes(old, oldRow, changed) + sizeBytes(table, row, i -> true) > MAX_ROW_BYTES) {
                return sink.test(null);
            }
            byte[] left =
                    old == null || oldRow == null ? null : oldData.largeValues().attach(old, oldRow, changed);
            byte[] right =
                    table == null || row == null ? null : data.largeValues().attach(table, row, i -> true);
            boolean displaces = old != null
                    && left != null
                    && right != null
                    && (scope != Scope.WRITTEN || written.size() > 1)
                    && takesUniqueKey(old, oldData, key, left, right, hasTransients ? null : written);
            return (left == null && right == null)
                    || sink.test(
                            new CapturedItem(displaces ? CapturedItem.Kind.DISPLACING : kind, section, left, right));
        };
        switch (scope) {
            case NONE -> {}
            case WRITTEN -> readWritten(written, old, oldData.rows(), pairs);
            case DIFFERENT -> readDifferent(Objects.requireNonNull(table).layout(), oldData.rows(), data.rows(), pairs);
            case NEW -> readAll(SortedStore.empty(), data.rows(), pairs);
            case ALL -> readAll(oldData.rows(), data.rows(), pairs);
        }
    }

    private static long sizeBytes(@Nullable TableDef table, byte @Nullable [] row, IntPredicate columns) {
        return table == null || row == null ? 0 : table.layout().largeValueBytes(row, columns);
    }

    /** A receiver of the two versions of a row, which returns whether to continue. */
    private interface PairSink {
        boolean accept(byte[] key, byte @Nullable [] before, byte @Nullable [] after);
    }

    private static void readWritten(TableWrites written, @Nullable TableDef old, SortedStore rows, PairSink sink) {
        boolean known = old != null && written.knowsOldRows(old);
        byte[] upperBound = known ? null : rows.upperBound();
        Cursor<byte[]> cursor = written.cursor();
        boolean continues = true;
        for (int i = 0; continues && cursor.next(); i++) {
            byte[] key = cursor.key();
            byte[] oldRow = known
                    ? written.oldRow(i)
                    : upperBound == null || Keys.compare(key, upperBound) > 0 ? null : rows.get(key);
            continues = sink.accept(key, oldRow, cursor.value() == WriteSet.DELETED ? null : cursor.value());
        }
    }

    private static void readDifferent(RowLayout layout, SortedStore before, SortedStore after, PairSink sink) {
        boolean continues = true;
        for (DiffCursor<byte[]> diff = after.changesSince(before); continues && diff.next(); ) {
            continues = layout.sameValues(diff.before(), diff.after())
                    || sink.accept(diff.key(), diff.before(), diff.after());
        }
    }

    private static void readAll(SortedStore before, SortedStore after, PairSink sink) {
        Cursor<byte[]> left = before.uncachedCursor(KeyRange.all());
        Cursor<byte[]> right = after.uncachedCursor(KeyRange.all());
        boolean hasLeft = left.next();
        boolean hasRight = right.next();
        while (hasLeft || hasRight) {
            int order = !hasRight ? -1 : !hasLeft ? 1 : Keys.compare(left.key(), right.key());
            if (!sink.accept(
                    order <= 0 ? left.key() : right.key(),
                    order <= 0 ? left.value() : null,
                    order >= 0 ? right.value() : null)) {
                return;
            }
            hasLeft = order <= 0 ? left.next() : hasLeft;
            hasRight = order >= 0 ? right.next() : hasRight;
        }
    }

    /**
     * Returns whether an updated row has a unique key that a row which is not deleted had before the commit.
     *
     * @param written the write set, or null to assume this of every changed key
     */
    private static boolean takesUniqueKey(
            TableDef old,
            TableVersion data,
            byte[] rowKey,
            byte[] before,
            byte[] after,
            @Nullable TableWrites written) {
        for (IndexEntries index : old.entries()) {
            IndexVersion entries = data.index(index.index().id());
            if (entries != null
                    && index.index().unique()
                    && !index.isTask()
                    && old.layout().canRead(after)
                    && !index.haveSameInputs(before, after)) {
                byte[] key = index.keyIfComputable(after);
                byte[] holder = key == null || !index.mustBeUnique(key)
                        ? null
                        : DuplicateKeys.findDuplicate(entries.entries(), index, key, rowKey);
                if (written == null || (holder != null && written.get(index.rowKey(holder)) != WriteSet.DELETED)) {
                    return true;
                }
            }
        }
        return false;
    }
}
