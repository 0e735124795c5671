package org.tarndb.storage.catalog;

import java.time.ZoneOffset;
import java.util.List;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.codec.KeyCodec;
import org.tarndb.storage.codec.LargeValue;
import org.tarndb.storage.type.SqlType;

/** The text of keys and rows in error messages. */
public final class RowText {
    private RowText() {}

    /** Formats a row key for messages: {@code (id)=(7)}, or {@code number 7} for a hidden row ID. */
    public static String key(TableDef table, byte[] rowKey) {
        return table.hasPrimaryKey()
                ? key(table, table.keyCodec(), rowKey, List.of())
                : "number " + table.keyCodec().decode(rowKey)[0];
    }

    /** Names a row for messages: {@code row (id)=(7) of table "t"}, or the large object that it is a part of. */
    public static String row(TableDef table, byte[] rowKey) {
        return table.name().schema().equals(Catalog.PG_TOAST)
                ? "large object " + table.keyCodec().decode(rowKey)[0]
                : "row " + key(table, rowKey) + " of table \"" + table.name() + "\"";
    }

    /** Returns the detail of an error for a row that violates a constraint. Long values are abbreviated. */
    public static String failingRow(TableDef table, @Nullable Object[] values) {
        StringJoiner texts = new StringJoiner(", ", "Failing row contains (", ").");
        for (int i = 0; i < values.length; i++) {
            ColumnDef column = table.columns().get(i);
            String text = column.generation() == ColumnDef.Generation.VIRTUAL
                    ? "virtual"
                    : values[i] instanceof LargeValue ? "..." : value(column.type(), values[i]);
            texts.add(
                    text.codePointCount(0, text.length()) > 64
                            ? text.substring(0, text.offsetByCodePoints(0, 64)) + "..."
                            : text);
        }
        return texts.toString();
    }

    /** Formats the parts of a key in the given order, or in key order if the list is empty. */
    public static String key(TableDef table, KeyCodec codec, byte[] key, List<Integer> order) {
        Object[] values = codec.decode(key);
        StringBuilder names = new StringBuilder();
        StringBuilder texts = new StringBuilder();
        for (int i = 0; i < values.length; i++) {
            int part = order.isEmpty() ? i : order.get(i);
            append(names, i, table.columns().get(codec.column(part)).name());
            append(texts, i, value(codec.part(part).type(), values[part]));
        }
        return "(" + names + ")=(" + texts + ")";
    }

    static String value(SqlType type, @Nullable Object value) {
        return value == null ? "null" : type.format(value, ZoneOffset.UTC);
    }

    static void append(StringBuilder list, int index, String element) {
        list.append(index == 0 ? "" : ", ").append(element);
    }
}
