package org.tarndb.snapshots.testkit;

import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Row formatting for assertions. Distinct values produce distinct text. */
public final class Rows {
    private Rows() {}

    public static String text(@Nullable Object[] row) {
        return Arrays.stream(row).map(Rows::text).collect(Collectors.joining("|"));
    }

    /** Formats and sorts rows so that lists compare as multisets. */
    public static List<String> texts(List<@Nullable Object[]> rows) {
        return rows.stream().map(Rows::text).sorted().toList();
    }

    private static String text(@Nullable Object value) {
        if (value == null) {
            return "NULL";
        }
        if (value instanceof List<?> elements) {
            return "[" + text(elements.toArray()) + "]";
        }
        String type = value.getClass().getSimpleName();
        return type + ":" + (value instanceof byte[] bytes ? HexFormat.of().formatHex(bytes) : value);
    }
}
