package org.tarndb.vector;

import static org.tarndb.vector.FloatVector.elementsOf;

import java.nio.ByteBuffer;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.IntToDoubleFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.expression.Cast;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.ArrayShape;
import org.tarndb.storage.type.Casts;
import org.tarndb.storage.type.DataType;
import org.tarndb.storage.type.ExtensionType;
import org.tarndb.storage.type.SqlType;

/**
 * The types {@code vector} and {@code halfvec}. Rows hold pgvector's binary format: the number of dimensions in 2 bytes,
 * 2 zero bytes, and the big-endian elements.
 */
record VectorType(String name, int elementBytes) implements DataType {
    static final VectorType VECTOR = new VectorType("vector", Float.BYTES);
    static final VectorType HALFVEC = new VectorType("halfvec", Short.BYTES);

    private static final int MAX_DIMENSIONS = 16_000;
    private static final int HEADER_BYTES = 4;
    private static final Pattern START = Pattern.compile("\\s*+\\[\\s*+");

    /** The syntax of C's {@code strtof}: a hexadecimal or decimal number in group 1, or a special value in group 2. */
    private static final Pattern ELEMENT = Pattern.compile(
            "\\s*+(?:([+-]?(?:0x(?:\\p{XDigit}++\\.?\\p{XDigit}*+|\\.\\p{XDigit}++)(?:p[+-]?\\d++)?"
                    + "|(?:\\d++\\.?\\d*+|\\.\\d++)(?:e[+-]?\\d++)?))|[+-]?(nan|inf))\\s*+",
            Pattern.CASE_INSENSITIVE);

    /** The casts, which can name the other vector type only after the extension has been loaded. */
    private static final class CastLists {
        static final List<Cast> FROM_VECTOR = casts(HALFVEC, CastContext.IMPLICIT);
        static final List<Cast> FROM_HALFVEC = casts(VECTOR, CastContext.ASSIGNMENT);
        static final List<Cast> TO_VECTOR = arrayCasts(VECTOR);
        static final List<Cast> TO_HALFVEC = arrayCasts(HALFVEC);

        private static List<Cast> casts(VectorType other, CastContext context) {
            SqlType target = ExtensionType.of(new ExtensionType.Name(VectorExtension.NAME, "", other.name));
            return List.of(
                    new Cast(
                            target,
                            context,
                            value -> other.convert(elementsOf(value).length, i -> elementsOf(value)[i])),
                    new Cast(
                            SqlType.array(SqlType.REAL),
                            context,
                            value -> IntStream.range(0, elementsOf(value).length)
                                    .mapToObj(i -> (double) elementsOf(value)[i])
                                    .toList()));
        }

        private static List<Cast> arrayCasts(VectorType target) {
            return Stream.of(SqlType.INTEGER, SqlType.REAL, SqlType.DOUBLE, SqlType.NUMERIC)
                    .map(type -> new Cast(
                            SqlType.array(type), CastContext.ASSIGNMENT, array -> target.fromArray(array, type)))
                    .toList();
        }
    }

    private boolean isHalf() {
        return elementBytes == Short.BYTES;
    }

    /** Rounds a number to the precision of the elements. Overflow yields infinity. */
    float round(double number) {
        float single = (float) number;
        return isHalf() && Float.isFinite(single) ? HalfFloats.toFloat(HalfFloats.toBits(single)) : single;
    }

    /** Creates a value from numbers, which are rounded and validated. */
    FloatVector convert(int dimensions, IntToDoubleFunction numbers) {
        float[] elements = new float[checkDimensions(dimensions)];
        for (int i = 0; i < dimensions; i++) {
            float number = (float) numbers.applyAsDouble(i);
            elements[i] = round(number);
            if (Float.isFinite(number) && Float.isInfinite(elements[i])) {
                throw outOfRange(SqlType.REAL.format((double) number, ZoneOffset.UTC));
            }
            checkElement(elements[i]);
        }
        return new FloatVector(elements);
    }

    /** Rounds the result of arithmetic on elements. */
    float checkOverflow(double result) {
        float rounded = round(result);
        if (Float.isInfinite(rounded)) {
            throw new TarnException(ErrorCode.NUMERIC_OUT_OF_RANGE, "value out of range: overflow");
        }
        return rounded;
    }

    /** Returns the number of dimensions, which must be the same. */
    int commonDimensions(int a, int b) {
        if (a != b) {
            throw invalid("different " + name + " dimensions " + a + " and " + b);
        }
        return a;
    }

    private int checkDimensions(int dimensions) {
        if (dimensions < 1) {
            throw invalid(name + " must have at least 1 dimension");
        } else if (dimensions > MAX_DIMENSIONS) {
            throw new TarnException(
                    ErrorCode.LIMIT_EXCEEDED, name + " cannot have more than " + MAX_DIMENSIONS + " dimensions");
        }
        return dimensions;
    }

    private void checkElement(float element) {
        if (!Float.isFinite(element)) {
            throw invalid((Float.isNaN(element) ? "NaN" : "infinite value") + " not allowed in " + name);
        }
    }

    static TarnException invalid(String message) {
        return new TarnException(ErrorCode.DATA_EXCEPTION, message);
    }

    private TarnException outOfRange(String number) {
        return new TarnException(
                ErrorCode.NUMERIC_OUT_OF_RANGE, Casts.quote(number) + " is out of range for type " + name);
    }

    private FloatVector fromArray(Object array, SqlType elementType) {
        List<@Nullable Object> items = SqlType.elements(array);
        if (ArrayShape.of(array).dimensions() > 1) {
            throw invalid("array must be 1-D");
        } else if (items.stream().anyMatch(Objects::isNull)) {
            throw new TarnException(ErrorCode.NULL_VALUE_NOT_ALLOWED, "array must not contain nulls");
        }
        // Only a numeric value is rejected if it is too small for a real.
        SqlType target = elementType.equals(SqlType.NUMERIC) ? SqlType.REAL : SqlType.DOUBLE;
        return convert(
                items.size(),
                i -> items.get(i) instanceof Double number
                        ? number
                        : (Double) Objects.requireNonNull(Casts.cast(items.get(i), elementType, target)));
    }

    @Override
    public Object parse(String text) {
        Matcher matcher = START.matcher(text);
        if (!matcher.lookingAt()) {
            throw new IllegalArgumentException("Vector contents must start with \"[\".");
        }
        int position = matcher.end();
        List<Float> elements = new ArrayList<>();
        matcher.usePattern(ELEMENT);
        for (boolean more = !text.startsWith("]", position); more; position++) {
            checkDimensions(elements.size() + 1);
            if (!matcher.region(position, text.length()).lookingAt()) {
                throw new IllegalArgumentException("Expected a number.");
            }
            elements.add(parseElement(matcher));
            position = matcher.end();
            more = text.startsWith(",", position);
            if (!more && !text.substring(position).matches("]\\s*+")) {
                throw new IllegalArgumentException("Expected \",\" or a final \"]\".");
            }
        }
        return convert(elements.size(), elements::get);
    }

    private float parseElement(Matcher matcher) {
        if (matcher.group(2) != null) {
            checkElement(matcher.group(2).equalsIgnoreCase("nan") ? Float.NaN : Float.POSITIVE_INFINITY);
        }
        String number = matcher.group(1).toLowerCase(Locale.ROOT);
        float element = round(Float.parseFloat(number.contains("x") && !number.contains("p") ? number + "p0" : number));
        if (Float.isInfinite(element)) {
            throw outOfRange(matcher.group(1));
        }
        return element;
    }

    @Override
    public Class<?> javaClass() {
        return FloatVector.class;
    }

    @Override
    public Class<?> jdbcClass() {
        return float[].class;
    }

    @Override
    public Object toJava(Object value) {
        return elementsOf(value).clone();
    }

    @Override
    public int modifier(List<Integer> written) {
        int dimensions = written.get(0);
        if (written.size() > 1 || dimensions < 1 || dimensions > MAX_DIMENSIONS) {
            String problem = dimensions < 1 ? " must be at least 1" : " cannot exceed " + MAX_DIMENSIONS;
            throw new TarnException(
                    ErrorCode.INVALID_PARAMETER_VALUE,
                    written.size() > 1 ? "invalid type modifier" : "dimensions for type " + name + problem);
        }
        return dimensions;
    }

    @Override
    public void check(Object value, int dimensions) {
        if (elementsOf(value).length != dimensions) {
            throw invalid("expected " + dimensions + " dimensions, not " + elementsOf(value).length);
        }
    }

    @Override
    public byte[] encode(Object value) {
        float[] elements = elementsOf(value);
        ByteBuffer data = ByteBuffer.allocate(HEADER_BYTES + elements.length * elementBytes);
        data.putShort((short) elements.length).putShort((short) 0);
        if (isHalf()) {
            for (float element : elements) {
                data.putShort(HalfFloats.toBits(element));
            }
        } else {
            data.asFloatBuffer().put(elements);
        }
        return data.array();
    }

    @Override
    public Object decode(byte[] bytes) {
        ByteBuffer data = ByteBuffer.wrap(bytes).position(HEADER_BYTES);
        float[] elements = new float[data.remaining() / elementBytes];
        if (isHalf()) {
            for (int i = 0; i < elements.length; i++) {
                elements[i] = HalfFloats.toFloat(data.getShort());
            }
        } else {
            data.asFloatBuffer().get(elements);
        }
        return new FloatVector(elements);
    }

    @Override
    public Object receive(byte[] bytes) {
        ByteBuffer header = ByteBuffer.wrap(bytes);
        if (bytes.length < HEADER_BYTES
                || bytes.length != HEADER_BYTES + checkDimensions(header.getChar()) * elementBytes) {
            throw new TarnException(
                    ErrorCode.INVALID_BINARY_REPRESENTATION, "incorrect binary data format for type " + name);
        }
        int unused = header.getChar();
        if (unused != 0) {
            throw invalid("expected unused to be 0, not " + unused);
        }
        Object value = decode(bytes);
        for (float element : elementsOf(value)) {
            checkElement(element);
        }
        return value;
    }

    @Override
    public byte[] sortKey(Object value) {
        ByteBuffer key = ByteBuffer.allocate(elementsOf(value).length * Float.BYTES);
        for (float element : elementsOf(value)) {
            int bits = element == 0 ? 0 : Float.floatToRawIntBits(element);
            key.putInt(bits < 0 ? ~bits : bits ^ Integer.MIN_VALUE);
        }
        return key.array();
    }

    @Override
    public Object fromSortKey(byte[] key) {
        ByteBuffer data = ByteBuffer.wrap(key);
        return convert(key.length / Float.BYTES, i -> {
            int bits = data.getInt(i * Float.BYTES);
            return Float.intBitsToFloat(bits < 0 ? bits ^ Integer.MIN_VALUE : ~bits);
        });
    }

    @Override
    public int compare(Object a, Object b) {
        float[] left = elementsOf(a);
        float[] right = elementsOf(b);
        for (int i = 0; i < Math.min(left.length, right.length); i++) {
            if (left[i] != right[i]) {
                return left[i] < right[i] ? -1 : 1;
            }
        }
        return Integer.compare(left.length, right.length);
    }

    @Override
    public long heapBytes(Object value) {
        return 32 + (long) Float.BYTES * elementsOf(value).length;
    }

    /** As in pgvector, a sum is rounded after each value, and an average only at the end. */
    @Override
    public Total newTotal(boolean average) {
        return new Total() {
            private double[] sums = {};
            private long count;

            @Override
            public void add(Object value) {
                float[] elements = elementsOf(value);
                if (count++ == 0) {
                    sums = IntStream.range(0, elements.length)
                            .mapToDouble(i -> elements[i])
                            .toArray();
                    return;
                } else if (average) {
                    check(value, sums.length);
                } else {
                    commonDimensions(sums.length, elements.length);
                }
                for (int i = 0; i < sums.length; i++) {
                    sums[i] = average ? sums[i] + elements[i] : checkOverflow(sums[i] + elements[i]);
                }
            }

            @Override
            public Object result() {
                return convert(sums.length, i -> average ? sums[i] / count : sums[i]);
            }
        };
    }

    @Override
    public List<Cast> castsTo() {
        return isHalf() ? CastLists.FROM_HALFVEC : CastLists.FROM_VECTOR;
    }

    @Override
    public List<Cast> castsFrom() {
        return isHalf() ? CastLists.TO_HALFVEC : CastLists.TO_VECTOR;
    }
}
