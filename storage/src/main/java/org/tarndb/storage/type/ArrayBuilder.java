package org.tarndb.storage.type;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** A builder of array values that enforces the limit of {@link ResultSize}. Not thread-safe. */
public final class ArrayBuilder {
    private final SqlType itemType;
    private final List<@Nullable Object> elements = new ArrayList<>();
    private ArrayShape itemShape = ArrayShape.EMPTY;
    private long bytes;

    /** @param itemType the element type, or an array type if the result has one dimension more than the items */
    public ArrayBuilder(SqlType itemType) {
        this.itemType = itemType;
    }

    /** Combines arrays of the same shape along a new first dimension. Empty arrays give an empty one. */
    public static List<@Nullable Object> stack(List<?> arrays, SqlType type) {
        ArrayBuilder result = new ArrayBuilder(type);
        if (!arrays.stream().allMatch(List.of()::equals)) {
            arrays.forEach(result::add);
        }
        return result.elements();
    }

    /**
     * Appends an element or a sub-array. Sub-arrays must have the same shape, and must be neither NULL nor empty.
     *
     * @throws TarnException LIMIT_EXCEEDED if the array becomes too large
     */
    public void add(@Nullable Object item) {
        if (itemType.kind() != TypeKind.ARRAY) {
            addElement(item);
            return;
        }
        if (item == null) {
            throw new TarnException(ErrorCode.NULL_VALUE_NOT_ALLOWED, "cannot accumulate null arrays");
        }
        ArrayShape shape = ArrayShape.of(item);
        if (shape.size() == 0 || !(elements.isEmpty() || shape.equals(itemShape))) {
            throw new TarnException(
                    ErrorCode.ARRAY_SUBSCRIPT_ERROR,
                    "the sub-arrays of a multidimensional array must be nonempty and have matching dimensions");
        }
        itemShape = shape;
        SqlType.elements(item).forEach(this::addElement);
    }

    private void addElement(@Nullable Object element) {
        bytes += heapBytes(element, itemType.baseType());
        ResultSize.checkHeapBytes(bytes);
        elements.add(element);
    }

    static long heapBytes(@Nullable Object element, SqlType type) {
        return Long.BYTES + (element == null ? 0 : type.heapBytes(element));
    }

    /** Returns the array value. */
    public List<@Nullable Object> elements() {
        return itemShape.size() == 0
                ? elements
                : itemShape.nestedIn(1, elements.size() / itemShape.size()).apply(elements);
    }
}
