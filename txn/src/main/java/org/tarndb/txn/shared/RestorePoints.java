package org.tarndb.txn.shared;

import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.DatabaseProperty;
import org.tarndb.storage.catalog.ExtensionDef;
import org.tarndb.storage.catalog.ForeignKeyDef;
import org.tarndb.storage.catalog.ForeignKeyReference;
import org.tarndb.storage.catalog.KeyLog;
import org.tarndb.storage.catalog.RestorePoint;
import org.tarndb.storage.catalog.RestorePoint.Loss;
import org.tarndb.storage.catalog.Substitutes;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.lsm.StoreManager;
import org.tarndb.storage.type.Interval;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.RetainedTables;
import org.tarndb.storage.version.TableVersion;
import org.tarndb.txn.commit.Changes;
import org.tarndb.txn.ddl.CatalogChange;
import org.tarndb.txn.view.ReadView;
import org.tarndb.txn.view.TableWrites;
import org.tarndb.txn.view.VersionReadView;
import org.tarndb.txn.view.WriteSet;

/** The rules for what restore points keep, for how long, and how they are read. All methods require a pin. */
public final class RestorePoints {
    /** The number of restore points that one user can have for each kind of {@link Loss}, except the next. */
    private static final int MAX_POINTS = 100;

    /** The number for {@link Loss#FEW_ROWS}. It is small because a loop of batches makes each dump write all of them. */
    private static final int MAX_BATCH_POINTS = 10;

    /** A batch overwrites less than one in this many rows. */
    private static final int ROWS_PER_BATCH_ROW = 10;

    private static final long DEFAULT_RETENTION_MICROS = TimeUnit.DAYS.toMicros(1);
    private static final long DEFAULT_LIMIT_BYTES = 10L << 30;

    /** The estimated heap size of a definition with its entries in the catalog. */
    private static final long OBJECT_BYTES = 2 << 10;

    /** The estimated heap size of a key log for each unit of its weight. */
    private static final long KEY_CHANGE_BYTES = 256;

    /** The restore points that count toward the same limit on their number. */
    private record Quota(long userId, Loss loss) {}

    private RestorePoints() {}

    static long retentionMicros(Catalog catalog) {
        String text = catalog.property(DatabaseProperty.RESTORE_POINT_RETENTION);
        return text == null
                ? DEFAULT_RETENTION_MICROS
                : ((Interval) SqlType.INTERVAL.parse(text, ZoneOffset.UTC)).toMicros();
    }

    /** Returns the time at which a restore point expires under a catalog's setting. */
    public static long untilMicros(RestorePoint point, Catalog catalog) {
        return point.micros() + Math.min(retentionMicros(catalog), Long.MAX_VALUE / 2);
    }

    /** Returns the restore points that have not expired at a time. */
    static List<RestorePoint> validAt(long micros, Catalog catalog) {
        long retention = retentionMicros(catalog);
        return catalog.restorePoints().stream()
                .filter(point -> retention > 0 && micros - point.micros() < retention)
                .toList();
    }

    /**
     * Selects the tables that a commit creates, drops, writes or substitutes for another, or in which it drops, retypes
     * or replaces a column, together with the other partitions of their root. If a referenced key may pass to another
     * row, it also selects both tables of the foreign key, so that an undo can tell the newer references.
     *
     * @param after the catalog after the commit
     * @param reassigned the tables in which the commit may give the primary key of one row to another
     * @param renumbered those in which it may pass a unique value to a row with another primary key
     * @param ids the source of IDs for the shadow tables
     */
    static List<RestorePoint.Table> tablesOf(
            Changes changes,
            Catalog before,
            Catalog after,
            Set<Long> reassigned,
            Set<Long> renumbered,
            LongSupplier ids) {
        Set<Long> written = new HashSet<>();
        for (int i = 0; i < changes.writeSet().tableCount(); i++) {
            written.add(changes.writeSet().tableId(i));
        }
        Map<Long, List<Integer>> updated = new HashMap<>();
        for (CatalogChange change : changes.catalogChanges()) {
            if (change instanceof CatalogChange.AdoptRows
                    || change instanceof CatalogChange.CreateTable
                    || change instanceof CatalogChange.DropTable
                    || (change instanceof CatalogChange.AlterTable alter && alter.isRewrite())) {
                written.add(change.tableId());
                TableWrites writes = changes.writeSet().writesOf(change.tableId());
                updated.merge(
                        change.tableId(),
                        change instanceof CatalogChange.AdoptRows adopt && writes.isEmpty() && !writes.isTruncated()
                                ? adopt.updatedColumns()
                                : List.of(),
                        (first, second) -> List.of());
            }
        }
        Set<Long> affected = new HashSet<>(written);
        affected.addAll(new Substitutes(before, after).ownerIds());
        for (long id : changes.tableIds()) {
            if (before.object(id) instanceof TableDef old
                    && after.object(id) instanceof TableDef table
                    && !RestorePoint.keepsColumns(old, table)) {
                affected.add(id);
            }
        }
        for (ForeignKeyReference key : keysOfChangedTables(written, before, after)) {
            TableDef parent = before.requireTable(key.key().referencedTableId());
            boolean isPrimary = key.key().referencedIndexId() == ForeignKeyDef.PRIMARY_KEY;
            // A foreign key that is dropped meanwhile reports nothing.
            Set<Long> passing = isPrimary ? Set.of() : key.existsIn(after) ? renumbered : written;
            if (before.withPartitions(parent).stream()
                            .anyMatch(member -> reassigned.contains(member.id()) || passing.contains(member.id()))
                    || exchangesPartitions(parent, written, before, after)) {
                affected.addAll(List.of(key.table().id(), parent.id()));
            } else if (!key.keepsTarget(before, after, false)) { // A table with new values is kept anyway.
                affected.add(key.table().id());
            }
        }
        Set<Long> kept = new TreeSet<>();
        for (Catalog catalog : List.of(before, after)) {
            Set<Long> roots = new HashSet<>();
            for (long id : affected) {
                if (catalog.object(id) instanceof TableDef table
                        && !table.name().isTemporary()) {
                    TableDef root = catalog.rootOf(table);
                    if (roots.add(root.id())) {
                        catalog.withPartitions(root).forEach(member -> kept.add(member.id()));
                    }
                }
            }
        }
        List<RestorePoint.Table> tables = new ArrayList<>();
        for (long id : kept) {
            long beforeId = ids.getAsLong();
            tables.add(new RestorePoint.Table(
                    id,
                    beforeId,
                    written.contains(id) ? ids.getAsLong() : beforeId,
                    List.of(),
                    !reassigned.contains(id),
                    updated.getOrDefault(id, List.of())));
        }
        return tables;
    }

    /** Returns the foreign keys from and to the changed tables and their ancestors, without the copies in partitions. */
    private static List<ForeignKeyReference> keysOfChangedTables(Set<Long> written, Catalog before, Catalog after) {
        return Stream.concat(written.stream(), after.idsNotSharedWith(before).stream())
                .flatMap(id -> Stream.of(before, after)
                        .flatMap(catalog -> catalog.object(id) instanceof TableDef table
                                ? catalog.withAncestors(table).stream()
                                : Stream.empty()))
                .map(TableDef::id)
                .distinct()
                .flatMap(id -> before.object(id) instanceof TableDef table
                        ? Stream.concat(
                                table.foreignKeys().stream().map(key -> new ForeignKeyReference(table, key)),
                                before.referencesTo(id).stream())
                        : Stream.empty())
                .filter(key -> key.table().parentPart(key.key().id()) == null)
                .distinct()
                .toList();
    }

    /** Returns whether a table has other partitions than before, so that one may have got the keys of another. */
    private static boolean exchangesPartitions(TableDef table, Set<Long> written, Catalog before, Catalog after) {
        Set<Long> earlier = leafIds(before, table.id());
        Set<Long> later = leafIds(after, table.id());
        return !earlier.equals(later)
                && earlier.stream().anyMatch(id -> written.contains(id) || !later.contains(id))
                && later.stream().anyMatch(id -> written.contains(id) || !earlier.contains(id));
    }

    private static Set<Long> leafIds(Catalog catalog, long id) {
        return catalog.object(id) instanceof TableDef table
                ? catalog.leavesOf(table).stream().map(TableDef::id).collect(Collectors.toSet())
                : Set.of();
    }

    /** Classifies a commit, given the version before it, the catalog after it, and the result of {@link #tablesOf}. */
    static Loss lossOf(Changes changes, DatabaseVersion before, Catalog after, List<RestorePoint.Table> tables) {
        Map<Long, Long> adoptedRows = new HashMap<>();
        boolean hasDdl = false;
        for (CatalogChange change : changes.catalogChanges()) {
            if (change instanceof CatalogChange.AdoptRows adopt) {
                adoptedRows.merge(adopt.tableId(), adopt.writtenRows(), Long::sum);
            } else if (change instanceof CatalogChange.AlterTable alter && alter.isRewrite()) {
                adoptedRows.merge(alter.tableId(), rowCount(before, alter.tableId()), Long::sum);
                hasDdl = true;
            } else if (change instanceof CatalogChange.DropTable) {
                hasDdl |= before.catalog().object(change.tableId()) != null; // A stage drops its shadow table.
            } else {
                hasDdl |= !(change instanceof CatalogChange.Backfill
                        || change instanceof CatalogChange.CompleteStatementJob);
            }
        }
        long rows = 0;
        long lostRows = 0;
        for (RestorePoint.Table kept : tables) {
            long count = rowCount(before, kept.id());
            TableWrites writes = changes.writeSet().writesOf(kept.id());
            boolean keepsValues = keepsColumns(before.catalog(), after, kept.id()) && !writes.isTruncated();
            rows += count;
            lostRows += keepsValues
                    ? Math.min(count, adoptedRows.getOrDefault(kept.id(), 0L) + writes.maxReplacedRows())
                    : count;
        }
        return lostRows == 0 ? Loss.NONE : !hasDdl && lostRows * ROWS_PER_BATCH_ROW < rows ? Loss.FEW_ROWS : Loss.DATA;
    }

    private static long rowCount(DatabaseVersion version, long tableId) {
        TableVersion table = version.table(tableId);
        return table == null ? 0 : table.rows().size();
    }

    /** Returns whether two catalogs have a table, and the later one has all its columns with the same types. */
    private static boolean keepsColumns(Catalog before, Catalog after, long tableId) {
        return before.object(tableId) instanceof TableDef old
                && after.object(tableId) instanceof TableDef table
                && RestorePoint.keepsColumns(old, table);
    }

    /** Throws FILE_FORMAT_UNKNOWN if a catalog of a restore point has an extension that the class path lacks. */
    public static void requireProviders(Catalog catalog) {
        for (ExtensionDef extension : catalog.extensions()) {
            try {
                extension.requireProvider();
            } catch (TarnException e) {
                throw new TarnException(
                                e.code(),
                                "the restore point needs " + extension.describe() + ", which is not on the class path",
                                e)
                        .withHint("Add the jar that provides it.");
            }
        }
    }

    /** Returns a view of what some restore points of a version keep for a CSN, or null if they keep nothing. */
    static @Nullable ReadView viewAt(long csn, List<RestorePoint> points, DatabaseVersion source) {
        Catalog catalog = null;
        Map<Long, Long> shadowIds = new HashMap<>();
        for (RestorePoint point : points) {
            if (csn == point.csn() || csn == point.csn() - 1) {
                catalog = csn == point.csn() ? point.after() : catalog != null ? catalog : point.before();
                point.tables()
                        .forEach(table ->
                                shadowIds.put(table.id(), csn == point.csn() ? table.afterId() : table.beforeId()));
            }
        }
        if (catalog == null) {
            return null;
        }
        requireProviders(catalog);
        catalog = catalog.withUnusableIndexes(shadowIds.keySet());
        DatabaseVersion version = DatabaseVersion.empty().withCatalog(catalog);
        for (Map.Entry<Long, Long> kept : shadowIds.entrySet()) {
            version = version.withTable(
                    kept.getKey(), Objects.requireNonNullElse(source.table(kept.getValue()), TableVersion.empty()));
        }
        VersionReadView.Guard guard = (table, read) -> {
            if (!shadowIds.containsKey(table.id())) {
                throw new TarnException(
                                ErrorCode.VERSION_NOT_AVAILABLE,
                                "version of " + table.describe() + " as of CSN " + csn + " is not available")
                        .withDetail("A restore point keeps only the tables whose data its migration has affected.");
            }
            return read;
        };
        return new VersionReadView(
                version.withCsn(csn), catalog, WriteSet.EMPTY, VersionReadView.NO_INDEXES, null, Set.of(), null, guard);
    }

    /** Returns the space that each restore point adds on this node to the tables and the newer points, by migration ID. */
    public static Map<Long, Long> sizes(DatabaseVersion version) {
        Map<Long, Long> sizes = new HashMap<>();
        List<RestorePoint> points = new ArrayList<>(version.catalog().restorePoints());
        Collections.reverse(points);
        measure(version, points).forEach(size -> sizes.put(size.point.migrationId(), size.bytes));
        return sizes;
    }

    /**
     * Returns the IDs of the migrations whose restore points have expired at a time, or exceed a limit. Their release
     * can add the space that they shared to older ones, so the caller must then measure again.
     *
     * @param measuresSpace whether to also apply the limits on space
     */
    static List<Long> excess(DatabaseVersion version, long micros, StoreManager stores, boolean measuresSpace) {
        Catalog catalog = version.catalog();
        List<RestorePoint> points = new ArrayList<>(validAt(micros, catalog));
        Collections.reverse(points);
        Map<Quota, Integer> counts = new HashMap<>();
        List<RestorePoint> counted = new ArrayList<>();
        for (RestorePoint point : points) {
            if (counts.merge(new Quota(point.userId(), point.loss()), 1, Integer::sum)
                    <= (point.loss() == Loss.FEW_ROWS ? MAX_BATCH_POINTS : MAX_POINTS)) {
                counted.add(point);
            }
        }
        String text = catalog.property(DatabaseProperty.MAX_RESTORE_POINT_SIZE);
        long heapBytes = Runtime.getRuntime().maxMemory() / 8;
        // On a full disk, dropping a table must free its space.
        long availableBytes = stores.hasDirectory() ? stores.directory().freeBytes() : heapBytes;
        long freeBytes = Math.min(text == null ? DEFAULT_LIMIT_BYTES : Long.parseLong(text), availableBytes);
        List<Size> sizes = measuresSpace
                ? measure(version, counted)
                : new ArrayList<>(
                        counted.stream().map(point -> new Size(point, 0, 0)).toList());
        sizes.sort(Comparator.comparing(size -> size.point.loss()));
        Set<Long> kept = allot(sizes, freeBytes, heapBytes);
        return catalog.restorePoints().stream()
                .map(RestorePoint::migrationId)
                .filter(id -> !kept.contains(id))
                .toList();
    }

    /**
     * Returns the migration IDs of the restore points that get space. Each user's get it in the order of the list, and
     * the user who then has the least goes next, so that each keeps an equal share (max-min fairness).
     */
    private static Set<Long> allot(List<Size> sizes, long limitBytes, long heapBytes) {
        Map<Long, Deque<Size>> queues = new TreeMap<>();
        sizes.forEach(size -> queues.computeIfAbsent(size.point.userId(), id -> new ArrayDeque<>())
                .add(size));
        Map<Long, Double> shares = new HashMap<>();
        ToDoubleFunction<Size> shareWith = size -> shares.getOrDefault(size.point.userId(), 0.0)
                + Math.max(size.bytes / (limitBytes + 1.0), (double) size.definitionBytes / heapBytes);
        Comparator<Size> order = Comparator.comparing((Size size) -> size.point.loss() == Loss.NONE)
                .thenComparingDouble(shareWith);
        Set<Long> kept = new HashSet<>();
        long freeBytes = limitBytes;
        long freeHeapBytes = heapBytes;
        while (true) {
            Deque<Size> next = null;
            for (Deque<Size> queue : queues.values()) {
                while (!queue.isEmpty()
                        && (queue.element().bytes > freeBytes || queue.element().definitionBytes > freeHeapBytes)) {
                    queue.remove(); // One that is too large displaces no other.
                }
                if (!queue.isEmpty() && (next == null || order.compare(queue.element(), next.element()) < 0)) {
                    next = queue;
                }
            }
            if (next == null) {
                return kept;
            }
            Size size = next.remove();
            shares.put(size.point.userId(), shareWith.applyAsDouble(size));
            freeBytes -= size.bytes;
            freeHeapBytes -= size.definitionBytes;
            kept.add(size.point.migrationId());
        }
    }

    /** The space of a restore point, and the part of it that its definitions and key logs take on the heap. */
    private record Size(RestorePoint point, long bytes, long definitionBytes) {}

    /** Measures what each restore point adds to the version and to those that precede it in the list. */
    private static List<Size> measure(DatabaseVersion version, List<RestorePoint> newestFirst) {
        List<Size> sizes = new ArrayList<>();
        Map<Long, Long> successorIds = new HashMap<>();
        Catalog newer = version.catalog();
        for (RestorePoint point : newestFirst) {
            long definitions = definitionBytes(point.after(), newer) + definitionBytes(point.before(), point.after());
            for (KeyLog log : point.keyLogs().values()) {
                definitions += KEY_CHANGE_BYTES * log.weight();
            }
            long bytes = definitions;
            for (RestorePoint.Table table : point.tables()) {
                TableVersion after = version.table(table.afterId());
                bytes += RetainedTables.bytesNotIn(
                        after, version.table(successorIds.getOrDefault(table.id(), table.id())));
                bytes += RetainedTables.bytesNotIn(version.table(table.beforeId()), after);
                successorIds.put(table.id(), table.beforeId());
            }
            newer = point.before();
            sizes.add(new Size(point, bytes, definitions));
        }
        return sizes;
    }

    /** Estimates the heap size of the definitions that a catalog does not share with a newer one. */
    private static long definitionBytes(Catalog catalog, Catalog newer) {
        long bytes = 0;
        for (long id : catalog.idsNotSharedWith(newer)) {
            bytes += OBJECT_BYTES + (catalog.object(id) instanceof TableDef table ? table.columnHeapBytes() : 0);
        }
        return bytes;
    }
}
