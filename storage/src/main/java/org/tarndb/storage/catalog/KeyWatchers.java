package org.tarndb.storage.catalog;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.codec.KeyCodec;

/**
 * An index from tables to the {@linkplain KeyLog key logs} to which their writers report. All catalogs with the same
 * restore points share it, whatever their logs contain, so that a write compares no definitions. Thread-safe.
 */
public final class KeyWatchers {
    /**
     * The log of a table whose rows a restore point keeps.
     *
     * @param point the position in {@link Catalog#restorePoints}
     * @param keepsColumns see {@link RestorePoint#keepsColumns(TableDef, TableDef)}
     * @param hasReferences see {@link RestorePoint#comparesReferences}
     */
    public record Kept(int point, long logId, RestorePoint.Table table, boolean keepsColumns, boolean hasReferences) {}

    /**
     * A key whose references an undo may restore.
     *
     * @param ordinals see {@link ReferencedColumns#ordinalsIn}
     * @param points the positions of the restore points that log it
     */
    public record Parent(
            ReferencedColumns columns,
            KeyCodec codec,
            @Nullable List<Integer> ordinals,
            List<Integer> points) {}

    /** The logs for one definition of a table. The lists must not be modified. */
    public record OfTable(TableDef table, List<Kept> kept, List<Parent> parents) {}

    private final List<RestorePoint> points;

    // Each insert searches the sorted IDs, and must not allocate.
    private final long[] tableIds;
    private final long[] parentIds;

    private final Map<Long, OfTable> tables = new ConcurrentHashMap<>();

    KeyWatchers(List<RestorePoint> points) {
        this.points = points;
        this.tableIds = points.stream()
                .flatMap(point -> point.tables().stream())
                .mapToLong(RestorePoint.Table::id)
                .sorted()
                .toArray();
        this.parentIds = points.stream()
                .flatMap(point -> point.parents().stream()
                        .flatMap(parent ->
                                point.before().withPartitions(point.before().requireTable(parent.tableId())).stream()))
                .mapToLong(TableDef::id)
                .sorted()
                .toArray();
    }

    /** Returns whether some restore points differ from the indexed ones only in their logs. */
    @SuppressWarnings("ReferenceEquality")
    boolean fits(List<RestorePoint> others) {
        boolean fits = others.size() == points.size();
        for (int i = 0; fits && i < points.size(); i++) {
            fits = others.get(i).after() == points.get(i).after()
                    && others.get(i).tables().equals(points.get(i).tables());
        }
        return fits;
    }

    boolean isKept(long tableId) {
        return Arrays.binarySearch(tableIds, tableId) >= 0;
    }

    boolean isParent(long tableId) {
        return Arrays.binarySearch(parentIds, tableId) >= 0;
    }

    @SuppressWarnings("ReferenceEquality")
    OfTable of(TableDef table) {
        OfTable found = tables.get(table.id());
        if (found == null || found.table != table) {
            found = new OfTable(table, new ArrayList<>(), new ArrayList<>());
            for (int position = 0; position < points.size(); position++) {
                add(position, found);
            }
            tables.put(table.id(), found);
        }
        return found;
    }

    private void add(int position, OfTable found) {
        RestorePoint point = points.get(position);
        long tableId = found.table.id();
        if (!(point.before().object(tableId) instanceof TableDef earlier)) {
            return;
        }
        for (RestorePoint.Table table : point.tables()) {
            if (table.id() == tableId && point.after().object(tableId) instanceof TableDef later) {
                boolean keepsColumns = RestorePoint.keepsColumns(earlier, later);
                long rootId = point.after().rootOf(later).id();
                boolean hasReferences = point.comparesReferences(earlier);
                if (hasReferences || !keepsColumns || table.beforeId() != table.afterId() || rootId != later.id()) {
                    found.kept.add(new Kept(position, rootId, table, keepsColumns, hasReferences));
                }
            }
        }
        for (ReferencedColumns columns : point.parents()) {
            if (point.before().withAncestors(earlier).stream().anyMatch(level -> level.id() == columns.tableId())) {
                parent(found, columns, point.before()).points.add(position);
            }
        }
    }

    /** Restore points with the same ordinals also encode the key alike, so a write compares it once for all of them. */
    private static Parent parent(OfTable found, ReferencedColumns columns, Catalog before) {
        List<Integer> ordinals = columns.ordinalsIn(found.table, before);
        for (Parent parent : found.parents) {
            if (parent.columns.equals(columns) && Objects.equals(parent.ordinals, ordinals)) {
                return parent;
            }
        }
        Parent parent = new Parent(columns, columns.codec(before), ordinals, new ArrayList<>());
        found.parents.add(parent);
        return parent;
    }
}
