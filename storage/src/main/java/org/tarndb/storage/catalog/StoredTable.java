package org.tarndb.storage.catalog;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.codec.RowSchemas;
import org.tarndb.storage.format.Stored;

/**
 * The form of a {@link TableDef} in files.
 *
 * @param missingValues the encoded missing values by column ID, except for NULL
 */
record StoredTable(
        @Stored(1) long id,
        @Stored(2) ObjectName name,
        @Stored(3) List<ColumnDef> columns,
        @Stored(4) List<Integer> primaryKey,
        @Stored(5) String primaryKeyName,
        @Stored(6) List<IndexDef> indexes,
        @Stored(7) SortedMap<String, String> options,
        @Stored(8) List<CheckDef> checks,
        @Stored(9) List<ForeignKeyDef> foreignKeys,
        @Stored(10) List<Integer> droppedColumnNumbers,
        @Stored(36) List<Integer> reusedColumnNumbers,
        @Stored(11) int schemaId,
        @Stored(12) int lastColumnId,
        @Stored(13) List<Integer> columnIds,
        @Stored(14) SortedMap<Integer, byte[]> missingValues,
        @Stored(15) List<RowSchemas.OldSchema> oldSchemas,
        @Stored(16) List<JobDef> jobs,
        @Stored(17) long completedJobId,
        @Stored(20) long lastIndexBeforeKey,
        @Stored(value = 21, nullable = true) TableDef.@Nullable Materialization materialization,
        @Stored(value = 35, nullable = true) @Nullable String icuLocale,
        @Stored(22) List<TriggerDef> triggers,
        @Stored(23) List<Long> disabledKeyIds,
        @Stored(value = 30, nullable = true) @Nullable RowSecurity rowSecurity,
        @Stored(24) List<Integer> keyIncluded,
        @Stored(value = 25, nullable = true) @Nullable StatementJobDef statementJob,
        @Stored(value = 27, nullable = true) @Nullable PartitionKey partitionKey,
        @Stored(value = 28, nullable = true) @Nullable PartitionBound partitionBound,
        @Stored(26) long completedStatementId)
        implements Supplier<TableDef> {
    StoredTable(TableDef table) {
        this(
                table.id(),
                table.name(),
                table.columns(),
                table.primaryKey(),
                table.primaryKeyName(),
                table.indexes(),
                table.options(),
                table.checks(),
                table.foreignKeys(),
                table.droppedColumnNumbers(),
                table.reusedColumnNumbers,
                table.schemas().schemaId(),
                table.lastColumnId(),
                table.schemas().columns().stream().map(RowSchemas.Column::id).toList(),
                new TreeMap<>(),
                table.schemas().oldSchemas(),
                table.jobs().stream().toList(),
                table.jobs().completedId(),
                table.lastIndexBeforeKey,
                table.materialization,
                table.icuLocale(),
                table.triggers(),
                table.disabledKeyIds(),
                table.rowSecurity(),
                table.keyIncluded,
                table.jobs().statement(),
                table.partitionKey(),
                table.partitionBound(),
                table.jobs().completedStatementId());
        for (RowSchemas.Column column : table.schemas().columns()) {
            Object value = column.missingValue();
            if (value != null) {
                missingValues.put(column.id(), RowSchemas.encodeValue(column.type(), value));
            }
        }
    }

    @Override
    public TableDef get() {
        List<RowSchemas.Column> current = new ArrayList<>();
        for (ColumnDef column : columns) {
            int columnId = columnIds.get(current.size());
            Object missingValue = RowSchemas.decodeValue(column.type(), missingValues.get(columnId));
            current.add(new RowSchemas.Column(columnId, column.type(), missingValue));
        }
        for (IndexDef index : indexes) {
            index.shape().withOrdinals(ordinal -> Objects.checkIndex(ordinal, columns.size()));
        }
        keyIncluded.forEach(ordinal -> Objects.checkIndex(ordinal, columns.size()));
        foreignKeys.forEach(key -> key.columns().forEach(ordinal -> Objects.checkIndex(ordinal, columns.size())));
        return TableDef.builder(id, name)
                .columns(columns)
                .primaryKey(primaryKey, primaryKeyName)
                .indexes(indexes)
                .options(options)
                .checks(checks)
                .foreignKeys(foreignKeys)
                .triggers(triggers, disabledKeyIds)
                .rowSecurity(rowSecurity)
                .droppedColumnNumbers(droppedColumnNumbers)
                .reusedColumnNumbers(reusedColumnNumbers)
                .lastIndexBeforeKey(lastIndexBeforeKey)
                .keyIncluded(keyIncluded)
                .jobs(jobs, completedJobId)
                .statementJob(statementJob, completedStatementId)
                .materialization(materialization)
                .icuLocale(icuLocale)
                .partitionKey(partitionKey)
                .partitionBound(partitionBound)
                .schemas(new RowSchemas(schemaId, lastColumnId, current, oldSchemas))
                .build();
    }
}
