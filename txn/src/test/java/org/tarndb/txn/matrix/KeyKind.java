package org.tarndb.txn.matrix;

import static java.util.Comparator.naturalOrder;
import static java.util.Comparator.nullsFirst;
import static java.util.Comparator.nullsLast;
import static java.util.Comparator.reverseOrder;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.IndexColumn;
import org.tarndb.storage.catalog.IndexShape;
import org.tarndb.storage.catalog.StoredSql;
import org.tarndb.storage.index.IndexMethod;
import org.tarndb.txn.ddl.IndexSpec;

/** The index definitions under test, each with the model's equivalent of its keys and ordering. */
enum KeyKind {
    /** An index on {@code (B)}. */
    PLAIN(new IndexShape(List.of(column(1, false, false)), false), nullsLast(naturalOrder())),
    /** An index on {@code (D, B)}, where D is the same in all rows. */
    COMPOSITE(
            new IndexShape(List.of(column(3, false, false), column(1, false, false)), false),
            nullsLast(naturalOrder())),
    /** An index on {@code (B DESC)}. */
    DESCENDING(new IndexShape(List.of(column(1, true, false)), false), nullsLast(reverseOrder())),
    /** An index on {@code (B DESC NULLS FIRST, D)}. */
    NULLS_FIRST(
            new IndexShape(List.of(column(1, true, true), column(3, false, false)), false), nullsFirst(reverseOrder())),
    /** An index on {@code (B) INCLUDE (C)}. */
    COVERING(
            new IndexShape(List.of(column(1, false, false)), false).withIncluded(List.of(2)),
            nullsLast(naturalOrder())),
    /** An index on {@code (B) NULLS NOT DISTINCT}. */
    NULLS_NOT_DISTINCT(
            new IndexShape(List.of(column(1, false, false)), false).withNullsDistinct(false),
            nullsLast(naturalOrder())),
    /** An index on {@code (B + 1)}. */
    EXPRESSION(
            new IndexShape(List.of(new IndexColumn(new StoredSql("B + 1"), false, false)), false),
            nullsLast(naturalOrder())),
    /** An index on {@code (B) WHERE B > 45}, which rows enter and leave as they are updated. */
    PARTIAL(
            new IndexShape(List.of(column(1, false, false)), false).withPredicate(new StoredSql("B > 45")),
            nullsLast(naturalOrder())),
    /** An inverted index with a key for each bit of B. A search returns its rows in the order of A. */
    INVERTED(
            new IndexShape(List.of(column(1, false, false)), false).withMethod(IndexMethod.GIN, true, List.of()),
            (a, b) -> 0);

    private static final long PARTIAL_ABOVE = 45;

    private final IndexShape shape;
    private final Comparator<@Nullable Long> order;

    KeyKind(IndexShape shape, Comparator<@Nullable Long> order) {
        this.shape = shape;
        this.order = order;
    }

    private static IndexColumn column(int ordinal, boolean descending, boolean nullsFirst) {
        return new IndexColumn(ordinal, descending, nullsFirst);
    }

    IndexSpec spec(String name, boolean unique) {
        IndexShape fullShape = new IndexShape(shape.columns(), unique && this != INVERTED)
                .withMethod(shape.method(), shape.isInverted(), List.of())
                .withIncluded(shape.included())
                .withNullsDistinct(shape.nullsDistinct())
                .withPredicate(shape.condition());
        return new IndexSpec(name, fullShape, false, new TreeMap<>());
    }

    /** Returns the expected entries of a row that the index contains. */
    List<List<Object>> entries(Row row) {
        return this != INVERTED
                ? List.of(entry(row))
                : BitSet.valueOf(new long[] {row.b}).stream()
                        .mapToObj(bit -> List.<Object>of(bit, row.a))
                        .toList();
    }

    /** Returns the row's expected entry: the index key, the primary key and the included columns. */
    private List<Object> entry(Row row) {
        List<Object> entry = new ArrayList<>();
        for (IndexColumn column : shape.columns()) {
            Object value = column.isExpression()
                    ? row.b == null ? null : (Object) (row.b + 1)
                    : row.values()[column.ordinal()];
            entry.add(String.valueOf(value));
        }
        entry.add(String.valueOf(row.a));
        for (int ordinal : shape.included()) {
            entry.add(String.valueOf(row.values()[ordinal]));
        }
        return entry;
    }

    /** Returns whether the row has any entry. */
    boolean contains(Row row) {
        if (this == INVERTED) {
            return row.b != null && row.b != 0;
        }
        return shape.predicate() == null || (row.b != null && row.b > PARTIAL_ABOVE);
    }

    /** Returns the order of an index scan. */
    Comparator<Row> order() {
        return (left, right) -> {
            int byKey = order.compare(left.b, right.b);
            return byKey != 0 ? byKey : Long.compare(left.a, right.a);
        };
    }

    /** Returns the key that a unique index constrains, or null if the row is exempt. */
    @Nullable
    Object uniqueKey(Row row) {
        if (!contains(row) || this == INVERTED) {
            return null;
        }
        return row.b == null && !shape.nullsDistinct() ? "NULL" : row.b;
    }
}
