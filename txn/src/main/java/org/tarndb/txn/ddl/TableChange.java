package org.tarndb.txn.ddl;

import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.ForeignKeyDef;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.IndexShape;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.PartitionBound;
import org.tarndb.storage.catalog.PartitionKey;
import org.tarndb.storage.catalog.TableAlterations;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.codec.RowSchemas;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.format.Stored;
import org.tarndb.storage.format.StoredAs;

/**
 * An incremental, journaled change to a table definition. It preserves everything else, including indexes registered
 * concurrently. Column changes carry the ID of the row schema that their ordinals refer to, which the table's
 * ACCESS EXCLUSIVE lock keeps current.
 */
public sealed interface TableChange {
    /**
     * Returns the changed definition.
     *
     * @throws TarnException SCHEMA_CHANGED if a concurrent change conflicts with this one
     */
    TableDef applyTo(TableDef table);

    private static TarnException conflict(TableDef table, String detail) {
        return new TarnException(ErrorCode.SCHEMA_CHANGED, "table \"" + table.name() + "\" was altered concurrently")
                .withDetail(detail)
                .withHint("Retry the transaction.");
    }

    private static void requireSchema(TableDef table, int schemaId) {
        if (table.layout().schemaId() != schemaId) {
            throw conflict(table, "Its columns have changed.");
        }
    }

    /**
     * Adds a column.
     *
     * @param missingValue the column's value in existing rows, in internal form
     * @param number the number of the dropped column whose place it takes, or 0 to append it
     */
    @Stored(1)
    @StoredAs(StoredAddColumn.class)
    record AddColumn(
            int schemaId, ColumnDef column, @Nullable Object missingValue, int number) implements TableChange {
        public AddColumn(int schemaId, ColumnDef column, @Nullable Object missingValue) {
            this(schemaId, column, missingValue, 0);
        }

        @Override
        public TableDef applyTo(TableDef table) {
            requireSchema(table, schemaId);
            return TableAlterations.withColumn(table, column, missingValue, number);
        }
    }

    /** The form of {@link AddColumn} in the journal. */
    record StoredAddColumn(
            @Stored(1) int schemaId,
            @Stored(2) ColumnDef column,
            @Stored(value = 3, nullable = true) byte @Nullable [] missingValue,
 @Stored(4) int number)
            implements Supplier<AddColumn> {
        StoredAddColumn(AddColumn add) {
            this(
                    add.schemaId,
                    add.column,
                    add.missingValue == null ? null : RowSchemas.encodeValue(add.column.type(), add.missingValue), add.number);
        }

        @Override
        public AddColumn get() {
            return new AddColumn(schemaId, column, RowSchemas.decodeValue(column.type(), missingValue), number);
        }
    }

    /** Drops a column. Dependent indexes must already have been dropped. */
    @Stored(2)
    record DropColumn(@Stored(1) int schemaId, @Stored(2) int ordinal) implements TableChange {
        @Override
        public TableDef applyTo(TableDef table) {
            requireSchema(table, schemaId);
            for (IndexDef index : table.indexes()) {
                if (table.entries(index).usesColumn(ordinal)) {
                    throw conflict(table, "New index \"" + index.name() + "\" uses the dropped column.");
                }
            }
            for (ForeignKeyDef key : table.foreignKeys()) {
                if (key.columns().contains(ordinal)) {
                    throw conflict(table, "New foreign key \"" + key.name() + "\" uses the dropped column.");
                }
            }
            return TableAlterations.withoutColumn(table, ordinal);
        }
    }

    /**
     * Changes a column's name, default or nullability, or changes its type to a storage-compatible one.
     *
     * @param shapes the index shapes that are valid for the column's new type, by index ID
     */
    @Stored(3)
    record ChangeColumn(
            @Stored(1) int schemaId,
            @Stored(2) int ordinal,
            @Stored(3) ColumnDef column,
            @Stored(4) SortedMap<Long, IndexShape> shapes)
            implements TableChange {
        public ChangeColumn {
            shapes = Collections.unmodifiableSortedMap(new TreeMap<>(shapes));
        }

        @Override
        public TableDef applyTo(TableDef table) {
            requireSchema(table, schemaId);

            if (!TableAlterations.isReadableAs(
                    table, ordinal, column.type(), index -> shapes.containsKey(index.id()))) {
                throw conflict(table, "A new index depends on the type of column \"" + column.name() + "\".");
            }
            return TableAlterations.withShapes(TableAlterations.withChangedColumn(table, ordinal, column), shapes);
        }
    }

    /** Renames an index and any replacement being built for it. */
    @Stored(4)
    record RenameIndex(@Stored(1) long indexId, @Stored(2) String name) implements TableChange {
        @Override
        public TableDef applyTo(TableDef table) {
            if (table.index(indexId) == null) {
                throw conflict(table, "The renamed index was dropped.");
            }
            return TableAlterations.withChangedIndex(table, indexId, index -> index.withName(name));
        }
    }

    /** Replaces the storage parameters of an index and of any replacement being built for it. */
    @Stored(67)
    record SetIndexParameters(
            @Stored(1) long indexId, @Stored(2) List<String> parameters) implements TableChange {
        @Override
        public TableDef applyTo(TableDef table) {
            if (table.index(indexId) == null) {
                throw conflict(table, "The altered index was dropped.");
            }
            return TableAlterations.withChangedIndex(table, indexId, index -> {
                IndexShape shape = index.shape();
                return index.withShape(shape.withMethod(shape.method(), shape.isInverted(), parameters));
            });
        }
    }

    /** Replaces the {@linkplain ColumnDef#tuning tuning} of a column, which does not affect writers. */
    @Stored(80)
    record TuneColumn(
            @Stored(1) int schemaId,
            @Stored(2) int ordinal,
            @Stored(3) List<String> tuning) implements TableChange {
        @Override
        public TableDef applyTo(TableDef table) {
            requireSchema(table, schemaId);
            return TableAlterations.withChangedColumn(
                    table, ordinal, table.columns().get(ordinal).withTuning(tuning));
        }
    }

    /** Replaces the tuning of a key part of an index and of any replacement being built for it. */
    @Stored(81)
    record TuneIndex(
            @Stored(1) long indexId,
            @Stored(2) int part,
            @Stored(3) List<String> tuning) implements TableChange {
        @Override
        public TableDef applyTo(TableDef table) {
            if (table.index(indexId) == null) {
                throw conflict(table, "The altered index was dropped.");
            }
            return TableAlterations.withChangedIndex(
                    table,
                    indexId,
                    index -> index.withShape(
                            index.shape().withTuning(index.shape().partAt(part), tuning)));
        }
    }

    /** Makes an index use the fill with an ID, which every row has once the commit is applied. */
    @Stored(90)
    record SetFill(
            @Stored(1) long indexId,
            @Stored(2) long fillId,
            @Stored(value = 3, optional = true) String zoneRules) implements TableChange {
        @Override
        public TableDef applyTo(TableDef table) {
            if (table.index(indexId) == null || table.replacementOf(indexId) != null) {
                throw conflict(table, "The index was dropped, or is being rebuilt.");
            }
            return table.withIndexFill(indexId, fillId, zoneRules);
        }
    }

    /** Sets the INCLUDE list of a new primary key. */
    @Stored(82)
    record IncludeInKey(@Stored(1) int schemaId, @Stored(2) List<Integer> ordinals) implements TableChange {
        @Override
        public TableDef applyTo(TableDef table) {
            requireSchema(table, schemaId);
            return table.toBuilder().keyIncluded(ordinals).build();
        }
    }

    /** Turns a unique index, and any replacement being built for it, into a constraint of the same name. */
    @Stored(79)
    record AdoptIndex(@Stored(1) long indexId) implements TableChange {
        @Override
        public TableDef applyTo(TableDef table) {
            if (table.index(indexId) == null) {
                throw conflict(table, "The index of the new constraint was dropped.");
            }
            return TableAlterations.withChangedIndex(table, indexId, IndexDef::asConstraint);
        }
    }

    /** Renames the primary key, a CHECK constraint or a foreign key. */
    @Stored(5)
    record RenameConstraint(
            @Stored(1) String oldName, @Stored(2) String name) implements TableChange {
        @Override
        public TableDef applyTo(TableDef table) {
            TableDef renamed = TableAlterations.withConstraintName(table, oldName, name);
            if (!renamed.hasConstraint(name)) {
                throw conflict(table, "Constraint \"" + oldName + "\" was dropped.");
            }
            return renamed;
        }
    }

    /** Attaches the table to a parent, changes its inherited parts, or detaches it if the bound is null. */
    @Stored(91)
    record SetBound(
            @Stored(value = 1, nullable = true) @Nullable PartitionBound bound) implements TableChange {
        @Override
        public TableDef applyTo(TableDef table) {
            return table.toBuilder().partitionBound(bound).build();
        }
    }

    /** Makes a new, empty table partitioned. */
    @Stored(92)
    record SetPartitionKey(@Stored(1) PartitionKey key) implements TableChange {
        @Override
        public TableDef applyTo(TableDef table) {
            return table.toBuilder().partitionKey(key).build();
        }
    }

    @Stored(66)
    record SetPopulated(@Stored(1) boolean populated) implements TableChange {
        @Override
        public TableDef applyTo(TableDef table) {
            return table.toBuilder()
                    .materialization(new TableDef.Materialization(Objects.requireNonNull(table.query()), populated))
                    .build();
        }
    }

    @Stored(6)
    record Rename(@Stored(1) ObjectName name) implements TableChange {
        @Override
        public TableDef applyTo(TableDef table) {
            return table.withName(name);
        }
    }

    /**
     * Gives the table a new row format. The transaction's write set or a job's copy supplies the rewritten rows.
     *
     * @param columns the same number of columns as before, possibly with new types
     * @param primaryKey the ordinals of the key columns, or empty
     */
    @Stored(7)
    record Rewrite(
            @Stored(1) int schemaId,
            @Stored(2) List<ColumnDef> columns,
            @Stored(3) List<Integer> primaryKey,
            @Stored(4) String primaryKeyName)
            implements TableChange {
        public Rewrite {
            columns = List.copyOf(columns);
            primaryKey = List.copyOf(primaryKey);
        }

        @Override
        public TableDef applyTo(TableDef table) {
            requireSchema(table, schemaId);
            for (IndexDef index : table.indexes()) {
                if (!index.isActive()) {
                    throw conflict(table, "New index \"" + index.name() + "\" is being built.");
                }
            }
            return TableAlterations.afterRewrite(table, columns, primaryKey, primaryKeyName);
        }
    }
}
