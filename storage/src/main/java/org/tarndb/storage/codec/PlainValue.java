package org.tarndb.storage.codec;

import org.tarndb.storage.type.SqlType;

/**
 * A reusable holder of a column's value that comes from text. {@link RowLayout#encode} accepts it in place of the value,
 * so a load creates no object for a number, a date or an ASCII string. Not thread-safe.
 */
public final class PlainValue {
    private final SqlType type;
    private final boolean hasFixedWidth;
    private String text = "";
    private int start;

    /** The stored form of a value of fixed width. */
    long number;

    /** The size of a value of variable width. */
    int length;

    public PlainValue(SqlType type) {
        this.type = type;
        this.hasFixedWidth = type.width() > 0;
    }

    /**
     * Takes the value that {@link SqlType#parse} returns for {@code source[from, to)}. Returns false if only that method
     * can convert or reject the text.
     */
    public boolean parse(String source, int from, int to) {
        if (hasFixedWidth) {
            number = type.parsePlain(source, from, to);
            return number != SqlType.NOT_PLAIN;
        }
        if (!type.storesAscii(to - from)) {
            return false;
        }
        int bits = 0;
        for (int i = from; i < to; i++) {
            bits |= source.charAt(i);
        }
        text = source;
        start = from;
        length = to - from;
        return bits <= Byte.MAX_VALUE;
    }

    /** Writes a value of variable width. */
    @SuppressWarnings("deprecation") // The method keeps the low byte of each character, which is all that ASCII has.
    void copyTo(byte[] row, int offset) {
        text.getBytes(start, start + length, row, offset);
    }
}
