package org.tarndb.planner.undo;

import java.time.ZoneOffset;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.collect.Lists;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.tree.DiffCursor;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.version.TableVersion;

/** One version of a table's rows. The caller must hold a pin. */
record StoredRows(TableDef table, TableVersion data) {
    DiffCursor<byte[]> changesSince(StoredRows older, Cancellation cancellation) {
        return data.rows().changesSince(older.data.rows(), KeyRange.all(), cancellation::throwIfCancelled);
    }

    byte @Nullable [] get(byte[] key) {
        return data.rows().get(key);
    }

    /** Returns a value of a stored row. */
    @Nullable
    Object value(byte[] row, int ordinal) {
        return data.largeValues().get(table.layout(), row, ordinal);
    }

    @Nullable
    String text(byte[] row, int ordinal) {
        Object value = ordinal < 0 ? null : value(row, ordinal);
        return value == null ? null : table.columns().get(ordinal).type().format(value, ZoneOffset.UTC);
    }

    /** Returns whether a later version of a row has changed or dropped a stored value. */
    boolean differs(byte[] row, StoredRows later, byte[] laterRow) {
        return differs(
                row,
                later,
                laterRow,
                Lists.filter(
                        Lists.range(table.columns().size()),
                        ordinal -> !table.columns().get(ordinal).isGenerated()));
    }

    boolean differs(byte[] row, StoredRows later, byte[] laterRow, List<Integer> ordinals) {
        return Lists.anyMatch(
                ordinals,
                ordinal -> !Objects.equals(
                        text(row, ordinal),
                        later.text(laterRow, later.table.ordinalOfNumber(table.columnNumber(ordinal)))));
    }

    /**
     * Returns a hash of the text of some values. A column that this version lacks counts as null.
     *
     * @param other the version of the table to which the ordinals refer
     */
    long hash(byte[] row, TableDef other, List<Integer> ordinals) {
        long hash = 0;
        for (int ordinal : ordinals) {
            String text = text(row, table.ordinalOfNumber(other.columnNumber(ordinal)));
            hash = mix(hash + (text == null ? 1 : 2 + text.length()));
            for (int i = 0; text != null && i < text.length(); i++) {
                hash = mix(hash + text.charAt(i));
            }
        }
        return hash;
    }

    /** Scrambles the bits of a number, as SplitMix64 does. */
    private static long mix(long value) {
        long bits = (value ^ (value >>> 30)) * 0xbf58476d1ce4e5b9L;
        bits = (bits ^ (bits >>> 27)) * 0x94d049bb133111ebL;
        return bits ^ (bits >>> 31);
    }

    /** Returns the primary key of a row for a message, or the start of the row if the table has none. */
    String describe(byte[] row) {
        List<Integer> ordinals = table.hasPrimaryKey()
                ? table.primaryKey()
                : Lists.range(table.columns().size());
        String values = String.join(",", Lists.map(ordinals, ordinal -> {
            String text = text(row, ordinal);
            return text == null ? "" : text;
        }));
        return "(" + abbreviate(values, 200) + ")";
    }

    static String abbreviate(String text, int length) {
        return text.codePointCount(0, text.length()) <= length
                ? text
                : text.substring(0, text.offsetByCodePoints(0, length)) + "...";
    }
}
