package org.tarndb.planner.calcite.schema;

import java.util.List;
import java.util.stream.IntStream;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rel.type.RelDataTypeFactory;
import org.apache.calcite.schema.impl.AbstractTable;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.scan.TableColumns;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.type.SqlType;

/**
 * An adapter that exposes a base table to Calcite. The target of UPDATE or DELETE has two extra pseudo-columns: the row
 * key and the encoded row.
 */
public final class CatalogTable extends AbstractTable {
    /** The name of the row key pseudo-column. The NUL prefix keeps pseudo-columns apart from user columns. */
    public static final String KEY_COLUMN = "\u0000key";

    public static final String ROW_COLUMN = "\u0000row";

    private final TableDef table;
    private final boolean target;
    private final @Nullable AsOfVersion asOf;

    public CatalogTable(TableDef table, boolean target, @Nullable AsOfVersion asOf) {
        this.table = table;
        this.target = target;
        this.asOf = asOf;
    }

    public TableDef table() {
        return table;
    }

    /** Wraps a plan so that it reads the table's AS OF version, if there is one. */
    public Plan applyAsOf(Plan plan) {
        return asOf == null ? plan : asOf.wrap(plan);
    }

    /** Maps a Calcite field index to a column ordinal or a {@link TableColumns} pseudo-column. */
    public int column(int field) {
        int pseudoColumn = field - table.columns().size();
        return pseudoColumn < 0 ? field : pseudoColumn == 0 ? TableColumns.KEY : TableColumns.ROW;
    }

    /** Returns the result of {@link #column} for every field, in order. */
    public List<Integer> columns() {
        int fields = table.columns().size() + (target ? 2 : 0);
        return IntStream.range(0, fields).map(this::column).boxed().toList();
    }

    @Override
    public RelDataType getRowType(RelDataTypeFactory factory) {
        RelDataTypeFactory.Builder builder = factory.builder();
        for (ColumnDef column : table.columns()) {
            builder.add(column.name(), TypeMapping.toCalcite(factory, column.type(), column.nullable()));
        }
        if (target) {
            RelDataType bytes = TypeMapping.toCalcite(factory, SqlType.BYTEA, false);
            builder.add(KEY_COLUMN, bytes).add(ROW_COLUMN, bytes);
        }
        return builder.build();
    }
}
