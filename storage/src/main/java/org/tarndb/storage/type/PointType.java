package org.tarndb.storage.type;

import java.nio.ByteBuffer;
import java.time.ZoneId;
import java.util.Arrays;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** The POINT type. As in PostgreSQL, SQL cannot compare or sort its values. */
public final class PointType extends SqlType {
    /** A point in a plane. */
    public record Point(double x, double y) {}

    PointType() {
        super(TypeKind.POINT);
    }

    @Override
    Object input(String text, ZoneId zone) {
        String pair = text.trim();
        String[] parts = (pair.startsWith("(") && pair.endsWith(")") ? pair.substring(1, pair.length() - 1) : pair)
                .split(",", -1);
        if (parts.length != 2) {
            throw invalidInput(text);
        }
        try {
            return new Point((Double) DOUBLE.input(parts[0], zone), (Double) DOUBLE.input(parts[1], zone));
        } catch (TarnException e) {
            throw e.code() == ErrorCode.INVALID_TEXT_REPRESENTATION ? invalidInput(text) : e;
        }
    }

    @Override
    public String format(Object value, ZoneId zone) {
        return format(value, zone, TextStyle.DEFAULT);
    }

    @Override
    public String format(Object value, ZoneId zone, TextStyle style) {
        Point point = (Point) value;
        return "(" + DOUBLE.format(point.x, zone, style) + "," + DOUBLE.format(point.y, zone, style) + ")";
    }

    @Override
    public boolean isComparable() {
        return false;
    }

    @Override
    public int compare(Object a, Object b) {
        return Arrays.compareUnsigned(encode(a), encode(b));
    }

    @Override
    public int width() {
        return 2 * Double.BYTES;
    }

    @Override
    public byte[] encode(Object value) {
        Point point = (Point) value;
        return ByteBuffer.allocate(width())
                .putLong(Double.doubleToLongBits(point.x))
                .putLong(Double.doubleToLongBits(point.y))
                .array();
    }

    @Override
    public Object decode(byte[] bytes, int from, int to) {
        return receive(ByteBuffer.wrap(bytes, from, to - from));
    }

    @Override
    public byte[] send(Object value) {
        return encode(value);
    }

    @Override
    public Object receive(ByteBuffer data) {
        return new Point(data.getDouble(), data.getDouble());
    }
}
