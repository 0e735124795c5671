package org.tarndb.storage.type;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** An array type. The dimensions and bounds belong to each value, as {@link ArrayShape} describes. */
final class ArrayType extends NestedType {
    /** Follows the last element. In a key, it sorts before a further element. */
    private static final int SHAPE = 0;

    private static final int VALUE = 1;
    private static final int NULL = 2;

    /** Follows {@link #SHAPE} for an ordinary list. */
    private static final int PLAIN = 2;

    private final SqlType element;

    /** Whether this is a vector of the system catalogs, whose text form has no braces. */
    private final boolean isVector;

    ArrayType(SqlType element) {
        this(element, false);
    }

    private ArrayType(SqlType element, boolean isVector) {
        super(TypeKind.ARRAY);
        this.isVector = isVector;
        if (element.kind() == TypeKind.ARRAY) {
            throw new TarnException(
                    ErrorCode.FEATURE_NOT_SUPPORTED,
                    "arrays whose elements have type " + element + " are not supported");
        }
        this.element = element;
    }

    static SqlType vector(SqlType element) {
        return new ArrayType(element, true);
    }

    @Override
    public SqlType element() {
        return element;
    }

    @Override
    SqlType typeAt(int position) {
        return element;
    }

    @Override
    Stream<SqlType> children() {
        return Stream.of(element);
    }

    @Override
    Object identity() {
        return isVector ? List.of(element) : element;
    }

    @Override
    public SqlType unconstrained() {
        return array(element.unconstrained());
    }

    @Override
    Object input(String text, ZoneId zone) {
        return input(text, zone, TextStyle.DEFAULT);
    }

    @Override
    Object input(String text, ZoneId zone, TextStyle style) {
        if (!isVector) {
            return new ArrayParser(text, element, zone, style).parse();
        }
        ArrayBuilder values = new ArrayBuilder(element);
        Pattern.compile("\\S+").matcher(text).results().forEach(word -> values.add(element.input(word.group(), zone)));
        return ArrayShape.startingAt(0, values.elements().size()).apply(values.elements());
    }

    @Override
    public String format(Object value, ZoneId zone) {
        return format(value, zone, TextStyle.DEFAULT);
    }

    @Override
    public String format(Object value, ZoneId zone, TextStyle style) {
        if (isVector) {
            return elements(value).stream().map(String::valueOf).collect(Collectors.joining(" "));
        }
        ArrayShape shape = ArrayShape.of(value);
        StringBuilder text = new StringBuilder();
        if (IntStream.range(0, shape.dimensions()).anyMatch(i -> shape.lower(i) != 1)) {
            text.append(shape).append('=');
        }
        appendItems(text, value, zone, style);
        return text.toString();
    }

    private void appendItems(StringBuilder text, Object array, ZoneId zone, TextStyle style) {
        boolean nested = ArrayShape.of(array).dimensions() > 1;
        String separator = "";
        text.append('{');
        for (Object item : ArrayShape.items(array)) {
            text.append(separator);
            if (item != null && nested) {
                appendItems(text, item, zone, style);
            } else {
                text.append(item == null ? "NULL" : quote(element.format(item, zone, style)));
            }
            separator = ",";
        }
        text.append('}');
    }

    private static String quote(String text) {
        return text.equalsIgnoreCase("null") || needsQuotes(text, "{},\"\\")
                ? '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"'
                : text;
    }

    @Override
    boolean canConvert(SqlType from) {
        return from.kind() == kind()
                && (equals(from) || !from.equals(SystemType.ANYARRAY))
                && Casts.exists(from.element(), element);
    }

    @Override
    boolean includes(SqlType other) {
        return other.kind() == kind() && Casts.isIdentity(other.element(), element);
    }

    @Override
    byte[] write(Object value, boolean asKey) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        int position = 0;
        for (Object element : elements(value)) {
            SqlType type = typeAt(position++);
            out.write(element == null ? NULL : VALUE);
            if (element != null) {
                Encodings.writeElement(out, type, element, asKey);
            }
        }
        ArrayShape shape = ArrayShape.of(value);
        if (asKey || !shape.isPlain()) {
            writeShape(out, shape);
        }
        return out.toByteArray();
    }

    /** Writes how the shape compares with the plain one of the same size, and then any other shape in sort order. */
    private static void writeShape(ByteArrayOutputStream out, ArrayShape shape) {
        out.write(SHAPE);
        out.write(PLAIN + Integer.signum(shape.compareTo(ArrayShape.ofLengths(shape.size()))));
        if (!shape.isPlain()) {
            out.write(shape.dimensions());
            IntStream.concat(
                            IntStream.range(0, shape.dimensions()).map(shape::length),
                            IntStream.range(0, shape.dimensions()).map(shape::lower))
                    .forEach(number -> out.writeBytes(Encodings.encodeLong(number ^ Integer.MIN_VALUE, Integer.BYTES)));
        }
    }

    private static ArrayShape readShape(ByteBuffer in) {
        long[] lengths = new long[in.get()];
        long[] lowerBounds = new long[lengths.length];
        Arrays.setAll(lengths, i -> in.getInt() ^ Integer.MIN_VALUE);
        Arrays.setAll(lowerBounds, i -> in.getInt() ^ Integer.MIN_VALUE);
        return ArrayShape.of(lengths, lowerBounds);
    }

    @Override
    List<@Nullable Object> read(ByteBuffer in, boolean asKey) {
        List<@Nullable Object> elements = new ArrayList<>();
        while (in.hasRemaining()) {
            byte marker = in.get();
            if (marker == SHAPE) {
                return in.get() == PLAIN ? elements : readShape(in).apply(elements);
            }
            elements.add(marker == NULL ? null : Encodings.readElement(in, typeAt(elements.size()), asKey));
        }
        return elements;
    }

    @Override
    public String shortName() {
        return isVector || element.equals(SystemType.ANYELEMENT) ? toString() : "_" + element.shortName();
    }

    @Override
    public String toString() {
        return isVector
                ? element.shortName() + "vector"
                : element.equals(SystemType.ANYELEMENT) ? "anyarray" : element + "[]";
    }
}
