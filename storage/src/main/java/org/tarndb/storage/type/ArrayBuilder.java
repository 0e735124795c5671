package org.tarndb.storage.type;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A builder of array values that enforces the limit of {@link ResultSize}. Not thread-safe. */
public final class ArrayBuilder {
    private final SqlType elementType;
    private final List<@Nullable Object> elements = new ArrayList<>();
    private long bytes;

    public ArrayBuilder(SqlType elementType) {
        this.elementType = elementType;
    }
    /** Appends an element. Throws LIMIT_EXCEEDED if the array becomes too large. */
    public void add(@Nullable Object element) {
        bytes += Long.BYTES + (element == null ? 0 : elementType.heapBytes(element));
        ResultSize.checkHeapBytes(bytes);
        elements.add(element);
    }

    public List<@Nullable Object> elements() {
        return elements;
    }
}
