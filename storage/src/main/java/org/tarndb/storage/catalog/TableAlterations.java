package org.tarndb.storage.catalog;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.codec.KeyCodec;
import org.tarndb.storage.codec.RowSchemas;
import org.tarndb.storage.type.Casts;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/**
 * The effects of ALTER TABLE on a table definition. Each method returns a new definition and does not touch rows.
 * Callers must first check that the change is allowed.
 */
public final class TableAlterations {
    private TableAlterations() {}

    /**
     * Appends a column.
     *
     * @param missingValue the column's value in existing rows, in internal form, or null for NULL
     */
    public static TableDef withColumn(TableDef table, ColumnDef column, @Nullable Object missingValue) {
        return withColumn(table, column, missingValue, 0);
    }

    /**
     * Adds a column, which gets a new ID and so none of the stored values of a dropped column.
     *
     * @param number the {@linkplain TableDef#columnNumber number} of a dropped column, or 0 to append the column
     */
    public static TableDef withColumn(TableDef table, ColumnDef column, @Nullable Object missingValue, int number) {
        List<Integer> dropped = table.droppedColumnNumbers();
        int ordinal = number == 0 ? table.columns().size() : number - 1 - dropped.indexOf(number);
        List<ColumnDef> columns = new ArrayList<>(table.columns());
        columns.add(ordinal, column);
        TableBuilder builder = number == 0
                ? table.toBuilder()
                : renumbered(table, other -> other < ordinal ? other : other + 1)
                        .droppedColumnNumbers(dropped.stream()
                                .filter(other -> other != number)
                                .toList())
                        .reusedColumnNumbers(Stream.concat(table.reusedColumnNumbers.stream(), Stream.of(number))
                                .toList());
        return builder.columns(columns)
                .schemas(table.schemas().withColumn(ordinal, column.type(), missingValue))
                .build();
    }

    /**
     * Removes a column and renumbers the following columns.
     *
     * @throws IllegalArgumentException if a key or an index contains the column
     */
    public static TableDef withoutColumn(TableDef table, int ordinal) {
        List<ColumnDef> columns = new ArrayList<>(table.columns());
        columns.remove(ordinal);
        return renumbered(table, other -> renumber(ordinal, other))
                .columns(columns)
                .droppedColumnNumbers(
                        Stream.concat(table.droppedColumnNumbers().stream(), Stream.of(table.columnNumber(ordinal)))
                                .sorted()
                                .toList())
                .schemas(table.schemas().withoutColumn(ordinal))
                .build();
    }

    /** Returns a builder in which the keys and indexes refer to other ordinals. */
    private static TableBuilder renumbered(TableDef table, UnaryOperator<Integer> ordinals) {
        UnaryOperator<List<Integer>> all = list -> list.stream().map(ordinals).toList();
        PartitionKey partitioning = table.partitionKey();
        return table.toBuilder()
                .partitionKey(
                        partitioning == null
                                ? null
                                : partitioning.withShape(partitioning.shape().withOrdinals(ordinals)))
                .primaryKey(all.apply(table.primaryKey()), table.primaryKeyName())
                .keyIncluded(all.apply(table.primaryKeyIndex().shape().included()))
                .indexes(table.indexes().stream()
                        .map(index -> index.withShape(index.shape().withOrdinals(ordinals)))
                        .toList())
                .foreignKeys(table.foreignKeys().stream()
                        .map(key -> key.withColumns(all.apply(key.columns())))
                        .toList());
    }

    private static int renumber(int dropped, int ordinal) {
        if (ordinal == dropped) {
            throw new IllegalArgumentException("cannot drop a column that is part of a key");
        }
        return ordinal > dropped ? ordinal - 1 : ordinal;
    }

    /**
     * Returns whether a column can change to the type without rewriting rows, keys or index entries.
     *
     * @param keepsResults tests whether the expressions of an index that uses the column keep their results
     */
    public static boolean isReadableAs(TableDef table, int ordinal, SqlType type, Predicate<IndexDef> keepsResults) {
        ColumnDef column = table.columns().get(ordinal);
        SqlType before = column.type();
        if (before.equals(type)) {
            return true;
        }
        boolean inKey = table.primaryKey().contains(ordinal)
                || table.entries().stream().anyMatch(index -> index.usesColumn(ordinal));
        if (!Casts.isIdentity(before, type) || (inKey && !KeyCodec.haveSameEncoding(before, type))) {
            return false;
        }
        // A large value outlives the row schema in which it was written, so its encoding must not change.
        if (before.kind() == TypeKind.ARRAY
                && before.baseType().width() != type.baseType().width()) {
            return false;
        }
        for (IndexEntries index : table.entries()) {
            IndexDef definition = index.index();
            // Included values have no schema history, so their encoding must not change.
            if (definition.shape().included().contains(ordinal)
                    && before.baseType().width() != type.baseType().width()) {
                return false;
            }
            if (index.usesInExpression(ordinal)
                    && !(keepsResults.test(definition)
                            && haveSameEncoding(
                                    index.codec(),
                                    withChangedColumn(table, ordinal, column.withType(type))
                                            .indexCodec(definition)))) {
                return false;
            }
        }
        return true;
    }

    private static boolean haveSameEncoding(KeyCodec before, KeyCodec after) {
        return IntStream.range(0, before.parts()).allMatch(part -> {
            SqlType from = before.part(part).type();
            SqlType to = after.part(part).type();
            return Casts.isIdentity(from, to) && KeyCodec.haveSameEncoding(from, to);
        });
    }

    /** Changes a column's name, default, nullability or type. Stored values must be readable as the new type. */
    public static TableDef withChangedColumn(TableDef table, int ordinal, ColumnDef changed) {
        List<ColumnDef> columns = new ArrayList<>(table.columns());
        ColumnDef before = columns.set(ordinal, changed);
        if (!Casts.isIdentity(before.type(), changed.type())) {
            throw new IllegalArgumentException(before.type() + " cannot be read as " + changed.type());
        }
        RowSchemas schemas = before.type().equals(changed.type())
                ? table.schemas()
                : table.schemas().withType(ordinal, changed.type());
        return table.toBuilder().columns(columns).schemas(schemas).build();
    }

    /**
     * Replaces index shapes. The new shapes must produce the same entries. Fills and centroids are kept, because a
     * build may have changed them meanwhile.
     *
     * @param shapes the new shapes by index ID
     */
    public static TableDef withShapes(TableDef table, Map<Long, IndexShape> shapes) {
        return table.toBuilder()
                .indexes(table.indexes().stream()
                        .map(index -> index.withShape(shapes.getOrDefault(index.id(), index.shape())
                                .withFill(index.shape().fill())
                                .withCentroids(index.shape().centroids())))
                        .toList())
                .build();
    }

    /**
     * Renames an index, together with its replacement if a rebuild is in progress.
     *
     * @throws IllegalArgumentException if the index does not belong to the table
     */
    public static TableDef withChangedIndex(TableDef table, long indexId, UnaryOperator<IndexDef> change) {
        if (table.index(indexId) == null) {
            throw new IllegalArgumentException("table " + table.name() + " has no index " + indexId);
        }
        return table.toBuilder()
                .indexes(table.indexes().stream()
                        .map(index ->
                                index.id() == indexId || index.replaces() == indexId ? change.apply(index) : index)
                        .toList())
                .build();
    }

    /** Renames the primary key, a CHECK constraint, a foreign key or the constraint of a trigger. */
    public static TableDef withConstraintName(TableDef table, String before, String name) {
        return table.toBuilder()
                .primaryKey(table.primaryKey(), table.primaryKeyName().equals(before) ? name : table.primaryKeyName())
                .checks(table.checks().stream()
                        .map(check -> check.name().equals(before) ? check.withName(name) : check)
                        .toList())
                .foreignKeys(table.foreignKeys().stream()
                        .map(key -> key.name().equals(before) ? key.withName(name) : key)
                        .toList())
                .triggers(
                        table.triggers().stream()
                                .map(trigger -> before.equals(trigger.constraintName())
                                        ? trigger.withConstraintName(name)
                                        : trigger)
                                .toList(),
                        table.disabledKeyIds())
                .build();
    }

    /**
     * Returns the definition after a full table rewrite.
     *
     * @param columns one definition for each existing column, possibly with a different type
     * @param primaryKey the column ordinals of the new primary key
     */
    public static TableDef afterRewrite(
            TableDef table, List<ColumnDef> columns, List<Integer> primaryKey, String primaryKeyName) {
        TableBuilder builder = table.toBuilder();
        if (!table.hasPrimaryKey() && !primaryKey.isEmpty()) {
            builder.lastIndexBeforeKey(
                    table.indexes().stream().map(IndexDef::id).reduce(0L, Math::max));
        }
        if (primaryKey.isEmpty() && table.partitionBound() != null) { // Unlike other IDs, that of the key is reused.
            builder.partitionBound(
                    table.partitionBound().withInherited(ForeignKeyDef.PRIMARY_KEY, PartitionBound.NO_PART));
        }
        return builder.columns(columns)
                .primaryKey(primaryKey, primaryKeyName)
                .schemas(table.schemas()
                        .afterRewrite(columns.stream().map(ColumnDef::type).toList()))
                .build();
    }
}
