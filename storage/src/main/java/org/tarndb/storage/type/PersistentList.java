package org.tarndb.storage.type;

import java.util.AbstractList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.RandomAccess;
import org.jspecify.annotations.Nullable;

/**
 * The elements of an array in an immutable radix tree. Replacing or appending an element copies only one path, so a
 * loop that builds an array takes linear time, and the earlier versions of the array stay valid.
 */
public final class PersistentList extends AbstractList<@Nullable Object> implements RandomAccess {
    private static final int BITS = 5;
    private static final int WIDTH = 1 << BITS;

    private final SqlType elementType;
    private final @Nullable Object[] root;

    /** The number of low index bits that select an element below a child of the root. */
    private final int shift;

    private final int size;
    private final long elementBytes;

    private PersistentList(SqlType elementType, @Nullable Object[] root, int shift, int size, long elementBytes) {
        this.elementType = elementType;
        this.root = root;
        this.shift = shift;
        this.size = size;
        this.elementBytes = elementBytes;
    }

    /** Returns the elements of an array value. They are copied unless an earlier change has already done so. */
    public static PersistentList of(Object array, SqlType elementType) {
        List<@Nullable Object> elements = ArrayShape.withoutShape(array);
        if (elements instanceof PersistentList list) {
            return list;
        }
        @Nullable Object[] level = elements.toArray(new @Nullable Object[0]);
        long bytes = 0;
        for (Object element : level) {
            bytes += ArrayBuilder.heapBytes(element, elementType);
        }
        int shift = 0;
        for (; level.length > WIDTH; shift += BITS) {
            @Nullable Object[] children = level;
            level = new @Nullable Object[(children.length + WIDTH - 1) / WIDTH];
            Arrays.setAll(level, i -> Arrays.copyOfRange(children, i * WIDTH, (i + 1) * WIDTH));
        }
        return new PersistentList(elementType, level, shift, elements.size(), bytes);
    }

    /** Returns a list in which one element is replaced, or appended if the index equals the size. */
    public PersistentList with(int index, @Nullable Object element) {
        Objects.checkIndex(index, size + 1);
        long bytes = elementBytes
                + ArrayBuilder.heapBytes(element, elementType)
                - (index < size ? ArrayBuilder.heapBytes(get(index), elementType) : 0);
        ResultSize.checkHeapBytes(bytes);
        boolean full = index == WIDTH << shift;
        int newShift = full ? shift + BITS : shift;
        @Nullable Object[] newRoot = copyPath(full ? new Object[] {root} : root, newShift, index, element);
        return new PersistentList(elementType, newRoot, newShift, Math.max(size, index + 1), bytes);
    }

    private static @Nullable Object[] copyPath(
            @Nullable Object @Nullable [] node, int shift, int index, @Nullable Object element) {
        int slot = (index >> shift) % WIDTH;
        @Nullable
        Object[] copy = node == null ? new @Nullable Object[1] : Arrays.copyOf(node, Math.max(node.length, slot + 1));
        copy[slot] = shift == 0 ? element : copyPath((Object[]) copy[slot], shift - BITS, index, element);
        return copy;
    }

    @Override
    public @Nullable Object get(int index) {
        Objects.checkIndex(index, size);
        @Nullable Object[] node = root;
        for (int bits = shift; bits > 0; bits -= BITS) {
            node = (Object[]) Objects.requireNonNull(node[(index >> bits) % WIDTH]);
        }
        return node[index % WIDTH];
    }

    @Override
    public int size() {
        return size;
    }

    long elementBytes() {
        return elementBytes;
    }
}
