package org.tarndb.storage.type;

import java.nio.ByteBuffer;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A type whose values are lists of other values. Lists compare element by element, and NULL sorts last. */
abstract class NestedType extends SqlType {
    NestedType(TypeKind kind) {
        super(kind);
    }

    /** Returns the type of the element at a zero-based position. */
    abstract SqlType typeAt(int position);

    /** Returns the types that are nested in this one. */
    abstract Stream<SqlType> children();

    @FunctionalInterface
    interface ElementMapper {
        @Nullable
        Object apply(Object element, int position);
    }

    private static List<@Nullable Object> mapNonNull(Object value, ElementMapper mapper) {
        List<@Nullable Object> result = new ArrayList<>(elements(value).size());
        for (Object element : elements(value)) {
            result.add(element == null ? null : mapper.apply(element, result.size()));
        }
        return ArrayShape.of(value).apply(result);
    }

    /** Maps elements to values of this type, which may be much larger. */
    List<@Nullable Object> mapWithinLimit(Object value, ElementMapper mapper) {
        long[] bytes = {0};
        return mapNonNull(value, (element, position) -> {
            Object mapped = mapper.apply(element, position);
            bytes[0] += mapped == null ? 0 : typeAt(position).heapBytes(mapped);
            ResultSize.checkHeapBytes(bytes[0]);
            return mapped;
        });
    }

    /** Returns whether the text of an element is empty, or contains white space or one of the special characters. */
    static boolean needsQuotes(String text, String special) {
        return text.isEmpty() || text.chars().anyMatch(c -> TextScanner.isSpace(c) || special.indexOf(c) >= 0);
    }

    @Override
    public final boolean dependsOnZone() {
        return children().anyMatch(SqlType::dependsOnZone);
    }

    @Override
    Object convert(Object value, SqlType from, ZoneId zone) {
        return mapWithinLimit(
                value, (element, i) -> Casts.convert(element, ((NestedType) from).typeAt(i), typeAt(i), zone));
    }

    @Override
    Object constrain(Object value, boolean truncate) {
        return mapWithinLimit(value, (element, i) -> typeAt(i).constrain(element, truncate));
    }

    @Override
    public final boolean isComparable() {
        return children().allMatch(SqlType::isComparable);
    }

    @Override
    public final int compare(Object a, Object b) {
        List<@Nullable Object> left = elements(a);
        List<@Nullable Object> right = elements(b);
        for (int i = 0; i < Math.min(left.size(), right.size()); i++) {
            Object x = left.get(i);
            Object y = right.get(i);
            int order = x == null || y == null
                    ? Boolean.compare(x == null, y == null)
                    : typeAt(i).compare(x, y);
            if (order != 0) {
                return order;
            }
        }
        return left.size() != right.size() || kind() != TypeKind.ARRAY
                ? Integer.compare(left.size(), right.size())
                : ArrayShape.of(a).compareTo(ArrayShape.of(b));
    }

    @Override
    public final Object hashKey(Object value) {
        return mapNonNull(value, (element, i) -> typeAt(i).hashKey(element));
    }

    @Override
    public final long heapBytes(Object value) {
        List<@Nullable Object> elements = ArrayShape.withoutShape(value);
        long bytes = 2 * OBJECT_BYTES;
        if (elements instanceof PersistentList list) {
            return bytes + list.elementBytes();
        }
        if (kind() == TypeKind.ARRAY && element().representation() != Representation.OBJECT) {
            return bytes + elements.size() * (Long.BYTES + OBJECT_BYTES);
        }
        for (int i = 0; i < elements.size(); i++) {
            bytes += ArrayBuilder.heapBytes(elements.get(i), typeAt(i));
        }
        return bytes;
    }

    @Override
    public final byte[] encode(Object value) {
        return write(value, false);
    }

    @Override
    public final Object decode(byte[] bytes, int from, int to) {
        return read(ByteBuffer.wrap(bytes, from, to - from), false);
    }

    @Override
    public final byte[] encodeKey(Object value) {
        return write(value, true);
    }

    @Override
    public final Object decodeKey(byte[] key) {
        return read(ByteBuffer.wrap(key), true);
    }

    abstract byte[] write(Object value, boolean asKey);

    abstract List<@Nullable Object> read(ByteBuffer in, boolean asKey);

    @Override
    public final Stream<SqlType> withNestedTypes() {
        return Stream.concat(Stream.of(this), children().flatMap(SqlType::withNestedTypes));
    }

    @Override
    public final Object version() {
        return List.of(this, children().map(SqlType::version).toList());
    }

    @Override
    public final boolean hasLosslessKey() {
        return children().allMatch(SqlType::hasLosslessKey);
    }
}
