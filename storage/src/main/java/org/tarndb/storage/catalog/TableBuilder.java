package org.tarndb.storage.catalog;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.codec.RowSchemas;

/** A builder for {@link TableDef}. Not thread-safe. */
public final class TableBuilder {
    final long id;
    ObjectName name;
    List<ColumnDef> columns = List.of();
    List<Integer> primaryKey = List.of();
    String primaryKeyName = "";
    List<Integer> keyIncluded = List.of();
    long lastIndexBeforeKey;
    List<IndexDef> indexes = List.of();
    SortedMap<String, String> options = Collections.emptySortedMap();
    List<CheckDef> checks = List.of();
    List<ForeignKeyDef> foreignKeys = List.of();
    List<TriggerDef> triggers = List.of();
    List<Long> disabledKeyIds = List.of();

    @Nullable
    RowSecurity rowSecurity;

    List<Integer> droppedColumnNumbers = List.of();
    List<Integer> reusedColumnNumbers = List.of();
    List<JobDef> jobs = List.of();
    long completedJobId;

    @Nullable
    StatementJobDef statementJob;

    long completedStatementId;
    TableDef.@Nullable Materialization materialization;

    @Nullable
    String icuLocale;

    @Nullable
    PartitionKey partitionKey;

    @Nullable
    PartitionBound partitionBound;

    @Nullable
    RowSchemas schemas;

    TableBuilder(long id, ObjectName name) {
        this.id = id;
        this.name = name;
    }

    public TableBuilder name(ObjectName changed) {
        name = changed;
        return this;
    }

    public TableBuilder columns(List<ColumnDef> changed) {
        columns = changed;
        return this;
    }

    /**
     * Sets the primary key.
     *
     * @param ordinals the column ordinals in key order, or an empty list for no primary key
     */
    public TableBuilder primaryKey(List<Integer> ordinals, String constraintName) {
        primaryKey = ordinals;
        primaryKeyName = constraintName;
        return this;
    }

    /** Sets the ordinals of the primary key's INCLUDE list. The key is the table itself, so they need no storage. */
    public TableBuilder keyIncluded(List<Integer> ordinals) {
        keyIncluded = ordinals;
        return this;
    }

    /** Sets the highest ID of the indexes that existed when the primary key was added. */
    TableBuilder lastIndexBeforeKey(long indexId) {
        lastIndexBeforeKey = indexId;
        return this;
    }

    public TableBuilder indexes(List<IndexDef> changed) {
        indexes = changed;
        return this;
    }

    public TableBuilder options(SortedMap<String, String> changed) {
        options = changed;
        return this;
    }

    public TableBuilder icuLocale(@Nullable String changed) {
        icuLocale = changed;
        return this;
    }

    public TableBuilder materialization(TableDef.@Nullable Materialization changed) {
        materialization = changed;
        return this;
    }

    public TableBuilder partitionKey(@Nullable PartitionKey changed) {
        partitionKey = changed;
        return this;
    }

    public TableBuilder partitionBound(@Nullable PartitionBound changed) {
        partitionBound = changed;
        return this;
    }

    public TableBuilder checks(List<CheckDef> changed) {
        checks = changed;
        return this;
    }

    public TableBuilder foreignKeys(List<ForeignKeyDef> changed) {
        foreignKeys = changed;
        return this;
    }

    public TableBuilder triggers(List<TriggerDef> changed, List<Long> disabledKeys) {
        triggers = changed;
        disabledKeyIds = disabledKeys;
        return this;
    }

    public TableBuilder rowSecurity(@Nullable RowSecurity changed) {
        rowSecurity = changed;
        return this;
    }

    TableBuilder jobs(List<JobDef> changed, long completedId) {
        jobs = changed;
        completedJobId = completedId;
        return this;
    }

    public TableBuilder statementJob(@Nullable StatementJobDef changed, long completedId) {
        statementJob = changed;
        completedStatementId = completedId;
        return this;
    }

    TableBuilder reusedColumnNumbers(List<Integer> changed) {
        reusedColumnNumbers = changed;
        return this;
    }

    TableBuilder droppedColumnNumbers(List<Integer> changed) {
        droppedColumnNumbers = changed;
        return this;
    }

    /** Sets the schema history, whose current columns must match the table's. By default there is no history. */
    TableBuilder schemas(RowSchemas changed) {
        schemas = changed;
        return this;
    }

    /**
     * Creates the definition.
     *
     * @throws IllegalArgumentException if the definition is inconsistent
     */
    public TableDef build() {
        return new TableDef(this);
    }
}
