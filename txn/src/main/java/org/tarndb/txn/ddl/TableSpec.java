package org.tarndb.txn.ddl;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.tarndb.storage.catalog.CheckDef;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.ObjectName;

/**
 * The specification of a new table.
 *
 * @param primaryKey the ordinals of the key columns, which must be NOT NULL, or empty
 * @param uniqueConstraints the UNIQUE constraints, each of which gets an index
 * @param checks CHECK constraints already validated against the columns
 * @param options validated values by {@link org.tarndb.storage.catalog.TableOption} name
 */
public record TableSpec(
        ObjectName name,
        List<ColumnDef> columns,
        List<Integer> primaryKey,
        String primaryKeyName,
        List<IndexSpec> uniqueConstraints,
        List<CheckDef> checks,
        List<ForeignKeySpec> foreignKeys,
        SortedMap<String, String> options) {
    public TableSpec {
        columns = List.copyOf(columns);
        primaryKey = List.copyOf(primaryKey);
        uniqueConstraints = List.copyOf(uniqueConstraints);
        checks = List.copyOf(checks);
        foreignKeys = List.copyOf(foreignKeys);
        options = Collections.unmodifiableSortedMap(new TreeMap<>(options));
    }

    /** Specifies a table without CHECK constraints, foreign keys or options. */
    public TableSpec(
            ObjectName name,
            List<ColumnDef> columns,
            List<Integer> primaryKey,
            String primaryKeyName,
            List<IndexSpec> uniqueConstraints) {
        this(name, columns, primaryKey, primaryKeyName, uniqueConstraints, List.of(), List.of(), new TreeMap<>());
    }

    public TableSpec with(List<CheckDef> newChecks, List<ForeignKeySpec> newForeignKeys) {
        return new TableSpec(
                name, columns, primaryKey, primaryKeyName, uniqueConstraints, newChecks, newForeignKeys, options);
    }

    public TableSpec withOptions(SortedMap<String, String> newOptions) {
        return new TableSpec(
                name, columns, primaryKey, primaryKeyName, uniqueConstraints, checks, foreignKeys, newOptions);
    }
}
