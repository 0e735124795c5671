package org.tarndb.planner.algebra;

import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.type.RelDataType;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.scan.TableColumns;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ForeignKeyDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.type.SqlType;

/** An adapter that exposes a base table to Calcite. Its columns are followed by the encoded key and the encoded row. */
public final class CatalogTable implements ScanRel.Source {
    private final TableDef table;
    private final Catalog catalog;
    private final @Nullable AsOfVersion asOf;
    private final @Nullable String alias;

    /** Creates an adapter. The catalog contains the table's partitions. */
    public CatalogTable(TableDef table, Catalog catalog, @Nullable AsOfVersion asOf, @Nullable String alias) {
        this.alias = alias;
        this.catalog = asOf == null ? catalog : asOf.view().catalog();
        this.table = table;
        this.asOf = asOf;
    }

    /** Returns the table that a node scans, or null if it is not the scan of a base table. */
    public static @Nullable CatalogTable of(RelNode rel) {
        return ScanRel.source(rel) instanceof CatalogTable table ? table : null;
    }

    public TableDef table() {
        return table;
    }

    /** Returns the name of the table in the statement, for EXPLAIN. */
    public @Nullable String alias() {
        return alias;
    }

    public Catalog catalog() {
        return catalog;
    }

    /** Returns whether the unique keys hold. One that has been created ON ONLY a partitioned table may not. */
    public boolean hasValidKeys() {
        return !table.isPartitioned()
                || ((!table.hasPrimaryKey() || catalog.isOnAllPartitions(table, ForeignKeyDef.PRIMARY_KEY))
                        && table.indexes().stream()
                                .allMatch(index -> !index.unique() || catalog.isOnAllPartitions(table, index.id())));
    }

    /** Returns whether the table is read with AS OF. */
    public boolean isEarlierVersion() {
        return asOf != null;
    }

    /** Wraps a plan so that it reads the table's AS OF version, if there is one. */
    public Plan applyAsOf(Plan plan) {
        return asOf == null ? plan : asOf.wrap(plan);
    }

    /** Maps a Calcite field index to a column ordinal or a {@link TableColumns} pseudo-column. */
    public int column(int field) {
        return TableColumns.ofField(table, field);
    }

    @Override
    public RelDataType rowType() {
        return TypeMapping.copy(table.derive(CatalogTable.class, CatalogTable::rowTypeOf));
    }

    private static RelDataType rowTypeOf(TableDef table) {
        List<SqlType> types = new ArrayList<>(table.columns().size() + 2);
        for (int field = 0; field < table.columns().size() + 2; field++) {
            types.add(TableColumns.type(table, TableColumns.ofField(table, field)));
        }
        return TypeMapping.rowType(types);
    }
}
