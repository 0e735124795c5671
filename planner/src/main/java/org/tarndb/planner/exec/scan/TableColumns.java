package org.tarndb.planner.exec.scan;

import java.util.List;
import java.util.stream.Collectors;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.exec.ColumnNames;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.type.SqlType;

/** The numbering of scan output columns. Table columns use their ordinals, and pseudocolumns are negative. */
public final class TableColumns {
    /** The encoded row key as BYTEA. The array is shared with the B+tree. */
    public static final int KEY = -1;
    /** The encoded row as BYTEA. The array is shared with the B+tree, so comparing references detects an update. */
    public static final int ROW = -2;

    /** A placeholder that keeps the other columns at their indexes. Its values are undefined. */
    public static final int UNUSED = -3;

    /** The value by which a {@link PartitionScan} merges the results of searches for neighbors. */
    public static final int DISTANCE = -4;

    private static final int FIRST_PRESENCE = -5;

    private TableColumns() {}

    /** Returns a BYTEA pseudocolumn that is NULL where a column is. Reading it fetches no large value. */
    public static int presenceOf(int ordinal) {
        return FIRST_PRESENCE - ordinal;
    }

    /** Returns the ordinal that {@link #presenceOf} was given, or a negative number for any other column. */
    static int ordinalOfPresence(int column) {
        return FIRST_PRESENCE - column;
    }

    /**
     * Converts a field index to a column number. The fields are the table's columns, followed by {@link #KEY} and
     * {@link #ROW}.
     */
    public static int ofField(TableDef table, int field) {
        int hidden = field - table.columns().size();
        return hidden < 0 ? field : hidden == 0 ? KEY : ROW;
    }

    public static SqlType type(TableDef table, int column) {
        return switch (column) {
            case UNUSED -> SqlType.BOOLEAN;
            case DISTANCE -> SqlType.DOUBLE;
            default -> column < 0 ? SqlType.BYTEA : table.columns().get(column).type();
        };
    }

    static List<SqlType> types(TableDef table, List<Integer> columns) {
        SqlType[] types = new SqlType[columns.size()];
        for (int i = 0; i < types.length; i++) {
            types[i] = type(table, columns.get(i));
        }
        return List.of(types);
    }

    /** Returns the names of a scan's output columns. */
    static List<String> outputNames(TableDef table, List<Integer> columns, ColumnNames names) {
        return names.ofTable(table.name().name(), Lists.map(columns, column -> name(table, column)));
    }

    static String names(TableDef table, List<Integer> columns) {
        return columns.stream().map(column -> name(table, column)).collect(Collectors.joining(", "));
    }

    private static String name(TableDef table, int column) {
        return switch (column) {
            case KEY -> "<key>";
            case ROW -> "<row>";
            case UNUSED -> "-";
            default ->
                column < 0
                        ? "<has " + name(table, ordinalOfPresence(column)) + ">"
                        : table.columns().get(column).name();
        };
    }
}
