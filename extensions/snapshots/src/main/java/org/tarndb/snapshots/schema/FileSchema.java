package org.tarndb.snapshots.schema;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.tarndb.snapshots.schema.FileColumn.Role;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.Collation;
import org.tarndb.storage.type.SqlType;
import org.tarndb.txn.snapshot.SnapshotColumn;

/**
 * The ordered columns of a table's data files. Immutable.
 *
 * @param lastFieldId an upper bound on every field ID that the table has ever used
 * @param keyFieldIds the fields of the row key, in key order
 */
public record FileSchema(List<FileColumn> columns, int lastFieldId, List<Integer> keyFieldIds) {
    private static final String ROW_ID_NAME = "_tarn_row_id";

    public FileSchema {
        columns = List.copyOf(columns);
        keyFieldIds = List.copyOf(keyFieldIds);
    }

    /** Derives the file schema from a table definition. */
    public static FileSchema of(TableDef table) {
        return of(table, FieldIds.INITIAL);
    }

    /** Derives the file schema of a table at a location that may have been taken over. */
    public static FileSchema of(TableDef table, FieldIds fieldIds) {
        if (table.columns().isEmpty()) {
            throw new TarnException(ErrorCode.FEATURE_NOT_SUPPORTED, "cannot publish a table without columns");
        }
        return new Builder(table, fieldIds).build();
    }

    /** Returns the position of a field, or -1 if it is absent. */
    public int indexOf(int fieldId) {
        for (int i = 0; i < columns.size(); i++) {
            if (columns.get(i).fieldId() == fieldId) {
                return i;
            }
        }
        return -1;
    }

    /** Returns the field ID of the table column at {@code ordinal}. */
    public int valueFieldId(int ordinal) {
        int seen = 0;
        for (FileColumn column : columns) {
            if (column.role() == Role.VALUE && seen++ == ordinal) {
                return column.fieldId();
            }
        }
        throw new IllegalArgumentException("the table has no column " + ordinal);
    }

    /** Returns whether one of the fields stores the same table column in a different representation. */
    public boolean hasOtherRepresentation(int ordinal, List<Integer> fieldIds) {
        int id = valueFieldId(ordinal);
        return fieldIds.stream().anyMatch(other -> other != id && FieldIds.belongToSameColumn(id, other));
    }

    /** Returns the columns of the row key, in key order. */
    public List<FileColumn> keyColumns() {
        return keyFieldIds.stream().map(id -> columns.get(indexOf(id))).toList();
    }

    private static final class Builder {
        private final TableDef table;
        private final FieldIds fieldIds;
        private final List<FileColumn> columns = new ArrayList<>();
        private final Set<String> usedNames = new HashSet<>();

        Builder(TableDef table, FieldIds fieldIds) {
            this.fieldIds = fieldIds;
            this.table = table;
            table.columns().forEach(column -> usedNames.add(column.name()));
        }

        FileSchema build() {
            List<Integer> key = new ArrayList<>();
            if (!table.hasPrimaryKey()) {
                key.add(FieldIds.ROW_ID);
                columns.add(new FileColumn(
                        FieldIds.ROW_ID, uniqueName(ROW_ID_NAME), Role.ROW_ID, SqlType.BIGINT, FileType.BIGINT, true));
            }
            for (int ordinal = 0; ordinal < table.columns().size(); ordinal++) {
                add(ordinal);
            }
            table.primaryKey().forEach(ordinal -> key.add(valueId(ordinal)));
            return new FileSchema(columns, fieldIds.last(table.lastColumnId()), key);
        }

        private int valueId(int ordinal) {
            SqlType type = table.columns().get(ordinal).type();
            return fieldIds.ofValue(table.columnId(ordinal), FileType.of(type));
        }

        private void add(int ordinal) {
            ColumnDef column = table.columns().get(ordinal);
            FileType type = FileType.of(column.type());
            boolean inKey = table.primaryKey().contains(ordinal);
            // The bounds and sort orders of Iceberg follow code points.
            SqlType stored =
                    Collation.of(column.type()).isIcu() ? Collation.DEFAULT.applyTo(column.type()) : column.type();
            columns.add(new FileColumn(
                    valueId(ordinal),
                    column.name(),
                    Role.VALUE,
                    stored,
                    type,
                    inKey,
                    SnapshotColumn.comparisonOf(column.type())));
        }

        private String uniqueName(String baseName) {
            String name = baseName;
            while (!usedNames.add(name)) {
                name += "_";
            }
            return name;
        }
    }
}
