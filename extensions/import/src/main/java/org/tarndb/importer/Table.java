package org.tarndb.importer;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/** A table to copy. The names are SQL text. {@link TableCopier} removes the parts that Tarn or the rows reject. */
final class Table {
    final String sourceName;
    final String name;
    final List<Column> columns = new ArrayList<>();

    /** The table constraint, or an empty string. Adding it later would rewrite the table. */
    String primaryKey = "";

    String partitioning = "";
    int fetchSize = 1000;

    Table(String sourceName, String name) {
        this.sourceName = sourceName;
        this.name = name;
    }

    String definition() {
        return "CREATE TABLE " + name + " (" + list(Column::definition)
                + (primaryKey.isEmpty() ? "" : ", " + primaryKey) + ") " + partitioning;
    }

    String list(Function<Column, String> text) {
        return columns.stream().map(text).collect(Collectors.joining(", "));
    }

    Step alter(String object, String action) {
        return new Step(object, "ALTER TABLE " + name + " " + action);
    }

    /** Returns the step that sets a property of a column, such as its default. */
    Step alter(Column column, String property, String action) {
        return alter(property + " of " + describe(column), "ALTER " + column.name + " " + action);
    }

    String describe(Column column) {
        return "column " + name + "." + column.name;
    }
}
