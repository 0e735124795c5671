package org.tarndb.storage.catalog;

import java.util.List;

/** A table, view, sequence or type. These objects share one namespace per schema. Implementations are immutable. */
public sealed interface SchemaObject permits TableDef, ViewDef, SequenceDef, TypeDef {
    /** Returns the object ID, which survives renames and is never reused. */
    long id();

    ObjectName name();

    ObjectKind kind();

    /** Returns the columns of a table or view, or an empty list for other objects. */
    default List<ColumnDef> columns() {
        return List.of();
    }

    /** Returns the zero-based position of a column, or -1 if it does not exist. */
    default int ordinalOf(String columnName) {
        List<ColumnDef> columns = columns();
        for (int i = 0; i < columns.size(); i++) {
            if (columns.get(i).name().equals(columnName)) {
                return i;
            }
        }
        return -1;
    }

    /** Returns the kind and name for messages, such as {@code view "v"}. */
    default String describe() {
        return kind().label() + " \"" + name() + "\"";
    }

    /** Returns a column's 1-based number in the system views. Dropping other columns does not change it. */
    default int columnNumber(int ordinal) {
        return ordinal + 1;
    }
}
