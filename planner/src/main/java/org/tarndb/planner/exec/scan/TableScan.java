package org.tarndb.planner.exec.scan;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.ColumnNames;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.expr.CompiledExpr;
import org.tarndb.storage.catalog.IndexColumn;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.IndexEntries;
import org.tarndb.storage.catalog.StoredSql;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.codec.KeyCodec;
import org.tarndb.storage.tree.Cursor;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.type.SqlType;
import org.tarndb.txn.activity.SessionActivity;
import org.tarndb.txn.statement.ScanGate;
import org.tarndb.txn.view.RowCursor;
import org.tarndb.txn.view.TableView;

/**
 * A scan of a table in the order of its primary key or of an index.
 *
 * @param index the index to read, or null for the primary key
 * @param indexOnly whether the columns are read from the index entries, without fetching table rows. Each column is
 *     then covered by the index or is {@link TableColumns#UNUSED}.
 * @param columns the output columns, numbered as in {@link TableColumns}
 * @param bounds the key ranges to read
 * @param filter a condition over the output columns, or null
 */
public record TableScan(
        TableDef table,
        @Nullable IndexDef index,
        boolean indexOnly,
        List<Integer> columns,
        KeyBounds bounds,
        ScanOrder order,
        @Nullable CompiledExpr filter,
        double estimatedRows,
        @Nullable String alias)
        implements Plan.Scan {
    public TableScan {
        columns = List.copyOf(columns);
    }

    public TableScan withColumns(List<Integer> changed) {
        return new TableScan(table, index, indexOnly, changed, bounds, order, filter, estimatedRows, alias);
    }

    /** Returns the same scan, but only of the first key with each value of some leading key parts. */
    public TableScan withGroupParts(int parts, double rows) {
        ScanOrder loose = new ScanOrder(order.descending(), 0, false, parts, order.reversedParts());
        return new TableScan(table, index, indexOnly, columns, bounds, loose, filter, rows, alias);
    }

    @Override
    public List<SqlType> outputTypes() {
        return TableColumns.types(table, columns);
    }

    @Override
    public List<String> outputNames(ColumnNames names) {
        return TableColumns.outputNames(table, columns, names);
    }

    @Override
    public String relationName() {
        return table.name().name();
    }

    @Override
    public String describe(ColumnNames names) {
        String source = "TableScan " + names.relation(table.name());
        if (index != null) {
            String predicate = index.shape().predicate();
            source =
                    (indexOnly ? "IndexOnlyScan " : "IndexScan ") + names.relation(table.name()) + " by " + index.name()
                            + expressions(index)
                            + (predicate == null ? "" : " of rows with " + StoredSql.withoutIds(predicate));
        }
        return source + " (" + TableColumns.names(table, columns) + ")"
                + (bounds.isAll() ? "" : " key " + bounds.describe(names)) + order
                + names.clause(" where ", filter);
    }

    /** Formats the key of an expression index. Returns an empty string for other indexes. */
    private String expressions(IndexDef index) {
        if (index.columns().stream().noneMatch(IndexColumn::isExpression)) {
            return "";
        }
        return " on "
                + index.columns().stream()
                        .map(column -> column.expression() != null
                                ? StoredSql.withoutIds(column.expression())
                                : table.columns().get(column.ordinal()).name())
                        .collect(Collectors.joining(", "));
    }

    @Override
    public ScanOperator createOperator(ExecutionContext context) {
        TableView view = context.table(table);
        KeyRanges keys = new KeyRanges(view, index, context);
        List<KeyRange> ranges = order.merges() ? List.of(KeyRange.all()) : keys.of(bounds);
        ScanGate gate = context.scanGate();
        if (gate != null) {
            return inKeyOrder(context, view, ranges, gate);
        }
        ScanOperator scan = scan(context, view, keys, ranges, true);
        if (order.isPlain() && order.groupParts() == 0 && !ranges.isEmpty()) {
            scan.setSplitter(rows -> split(view.forParts(), keys, ranges, rows));
        }
        return scan;
    }

    /** Returns the scan of each morsel, in order. */
    private List<Function<ExecutionContext, ScanOperator>> split(
            TableView view, KeyRanges keys, List<KeyRange> ranges, long rows) {
        KeyRange all = ranges.size() == 1
                ? ranges.get(0)
                : new KeyRange(
                        ranges.get(0).from(),
                        true,
                        ranges.get(ranges.size() - 1).to(),
                        false);
        List<KeyRange> parts = view.split(index, all, rows);
        if (parts.size() == 1) {
            return List.of(context -> scan(context, view, keys, ranges, true));
        }
        List<Function<ExecutionContext, ScanOperator>> morsels = new ArrayList<>();
        int first = 0;
        for (KeyRange part : parts) {
            KeyRange bounded = part.from() == null ? new KeyRange(new byte[0], true, part.to(), false) : part;
            List<KeyRange> inside = new ArrayList<>();
            while (first < ranges.size()
                    && !KeyRanges.precedes(bounded.from(), ranges.get(first).to())) {
                first++;
            }
            for (int i = first; i < ranges.size(); i++) {
                KeyRange common = KeyRanges.intersect(ranges.get(i), bounded);
                if (common == null) {
                    break;
                }
                inside.add(common);
            }
            boolean isFirst = morsels.isEmpty();
            if (!inside.isEmpty()) {
                morsels.add(context -> scan(context, view, keys, inside, isFirst));
            }
        }
        if (order.descending()) {
            Collections.reverse(morsels);
        }
        return morsels;
    }

    private ScanOperator scan(
            ExecutionContext context, TableView view, KeyRanges keys, List<KeyRange> ranges, boolean countsAsScan) {
        return new ScanOperator(
                context,
                order.reversedParts() > 0
                        ? new GroupRanges(ranges, order.descending(), range -> nextGroup(view, range))
                        : (order.descending() ? KeyRanges.reversed(ranges) : ranges).iterator(),
                range -> order.merges()
                        ? withRows(view, merge(view, keys))
                        : order.groupParts() > 0
                                ? withRows(view, firstOfEachGroup(view, range))
                                : open(view, range, indexOnly),
                index != null && indexOnly
                        ? new EntryDecoder(table, index, columns)
                        : new RowDecoder(table, view.largeValues(), columns),
                filter,
                (scans, rows) -> count(context.activity(), countsAsScan ? scans : 0, rows));
    }

    /** Returns the rows after a job's cursor in the order of their keys, even if an index finds them. */
    private ScanOperator inKeyOrder(ExecutionContext context, TableView view, List<KeyRange> ranges, ScanGate gate) {
        byte[] cursor = gate.cursor();
        KeyRange rest = new KeyRange(
                cursor == null ? new byte[0] : Arrays.copyOf(cursor, cursor.length + 1), true, null, false);
        return new ScanOperator(
                context,
                index == null
                        ? ranges.stream()
                                .flatMap(range -> Stream.ofNullable(KeyRanges.intersect(range, rest)))
                                .iterator()
                        : List.of(rest).iterator(),
                range -> {
                    if (index == null) {
                        return view.scan(range, false);
                    }
                    IndexEntries entries = table.entries(index);
                    Cursor<byte[]> keys = gate.sortKeys(sink -> {
                        for (KeyRange bounded : ranges) {
                            for (RowCursor entry = open(view, bounded, true); entry.next(); ) {
                                sink.accept(entries.rowKey(entry.key()));
                            }
                        }
                    });
                    return fetch(view, keys::next, keys::key);
                },
                new RowDecoder(table, view.largeValues(), columns),
                filter,
                (scans, rows) -> count(context.activity(), scans, rows));
    }

    /** The primary key is the table, so it counts as an index only if the scan uses it to skip rows or to go backward. */
    private void count(SessionActivity activity, long scans, long rows) {
        if (index == null && bounds.isAll() && !order.descending() && order.groupParts() == 0) {
            activity.onSequentialScan(table, scans, rows);
        } else {
            activity.onIndexScan(table, index, scans, rows, indexOnly ? 0 : rows);
        }
    }

    private RowCursor open(TableView view, KeyRange range, boolean entriesOnly) {
        if (index == null) {
            return view.scan(range, order.descending());
        }
        return entriesOnly
                ? view.scanEntries(index, range, order.descending())
                : view.scan(index, range, order.descending());
    }

    private RowCursor merge(TableView view, KeyRanges keys) {
        return new MergedCursor(
                keys.sections(bounds, order), range -> open(view, range, true), order.descending(), order.movesNulls());
    }

    private KeyCodec codec() {
        return index == null ? table.keyCodec() : table.indexCodec(index);
    }

    /** Returns the keys that share their reversed parts with the first key of a range, or null if it has none. */
    private @Nullable KeyRange nextGroup(TableView view, KeyRange range) {
        RowCursor cursor = index == null
                ? view.scan(range, !order.descending())
                : view.scanEntries(index, range, !order.descending());
        return cursor.next() ? KeyRange.prefix(codec().prefix(cursor.key(), order.reversedParts())) : null;
    }

    /** Opens a loose index scan, which seeks to the next group after each key. */
    private RowCursor firstOfEachGroup(TableView view, KeyRange range) {
        return new RowCursor() {
            private RowCursor group = open(view, range, true);
            private boolean started;

            @Override
            public boolean next() {
                if (started) {
                    byte[] prefix = codec().prefix(key(), order.groupParts());
                    byte[] next = KeyRange.successorOfPrefix(prefix);
                    KeyRange rest = order.descending()
                            ? new KeyRange(range.from(), true, prefix, false)
                            : new KeyRange(next, true, range.to(), false);
                    if (order.descending()
                            ? range.from() != null && !KeyRanges.precedes(range.from(), prefix)
                            : !KeyRanges.precedes(next, range.to())) {
                        return false;
                    }
                    group = open(view, rest, true);
                }
                started = true;
                return group.next();
            }

            @Override
            public byte[] key() {
                return group.key();
            }

            @Override
            public byte[] row() {
                return group.row();
            }
        };
    }

    /** Fetches the rows for a cursor over index entries, unless the scan needs only the entries. */
    private RowCursor withRows(TableView view, RowCursor source) {
        if (index == null || indexOnly) {
            return source;
        }
        IndexEntries entries = table.entries(index);
        return fetch(view, source::next, () -> entries.rowKey(source.key()));
    }

    private static RowCursor fetch(TableView view, BooleanSupplier advance, Supplier<byte[]> rowKey) {
        return new RowCursor() {
            @Override
            public boolean next() {
                return advance.getAsBoolean();
            }

            @Override
            public byte[] key() {
                return rowKey.get();
            }

            @Override
            public byte[] row() {
                return Objects.requireNonNull(view.get(key()), "index entry without a row");
            }
        };
    }
}
