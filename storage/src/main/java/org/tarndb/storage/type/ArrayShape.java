package org.tarndb.storage.type;

import java.util.AbstractList;
import java.util.Arrays;
import java.util.List;
import java.util.RandomAccess;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/**
 * The dimensions of an array value and the bounds of their subscripts. Dimensions are numbered from 0. Immutable.
 *
 * <p>An array value is the list of all its elements in row-major order. An ordinary list has one dimension that starts
 * at subscript 1, or no dimensions if it is empty. {@link #apply} attaches any other shape. {@code List.equals} on an
 * ordinary list ignores the shape of its argument, so compare arrays with {@link SqlType#compare}.
 */
public final class ArrayShape implements Comparable<ArrayShape> {
    public static final int MAX_DIMENSIONS = 6;
    public static final ArrayShape EMPTY = new ArrayShape(new int[0], new int[0], 0);

    /** PostgreSQL's limit. The limit of {@link ResultSize} is lower. */
    private static final int MAX_SIZE = (1 << 27) - 1;

    private final int[] lengths;
    private final int[] lowerBounds;
    private final int size;

    private ArrayShape(int[] lengths, int[] lowerBounds, int size) {
        this.lengths = lengths;
        this.lowerBounds = lowerBounds;
        this.size = size;
    }

    /** Returns the shape of an array value. */
    public static ArrayShape of(Object array) {
        if (array instanceof Shaped shaped) {
            return shaped.shape;
        }
        int size = SqlType.elements(array).size();
        return size == 0 ? EMPTY : new ArrayShape(new int[] {size}, new int[] {1}, size);
    }

    /** Returns the shape whose subscripts all start at 1, like {@link #of(long[], long[])}. */
    public static ArrayShape ofLengths(long... lengths) {
        long[] ones = new long[lengths.length];
        Arrays.fill(ones, 1);
        return of(lengths, ones);
    }

    /** Returns a shape of one dimension, like {@link #of(long[], long[])}. */
    public static ArrayShape startingAt(long lowerBound, long length) {
        return of(new long[] {length}, new long[] {lowerBound});
    }

    /**
     * Returns a shape, which is {@link #EMPTY} if any length is 0.
     *
     * @throws TarnException LIMIT_EXCEEDED if there are too many dimensions or elements, or a bound is out of range
     */
    public static ArrayShape of(long[] lengths, long[] lowerBounds) {
        checkDimensions(lengths.length);
        long size = lengths.length == 0 ? 0 : 1;
        int[] narrowLengths = new int[lengths.length];
        int[] narrowBounds = new int[lengths.length];
        for (int i = 0; i < lengths.length; i++) {
            size *= lengths[i];
            if (lengths[i] < 0 || lengths[i] > Integer.MAX_VALUE || size > MAX_SIZE) {
                throw new TarnException(
                        ErrorCode.LIMIT_EXCEEDED, "array size must be between 0 and " + MAX_SIZE + " elements");
            }
            if (lowerBounds[i] < Integer.MIN_VALUE || lowerBounds[i] > Integer.MAX_VALUE - lengths[i]) {
                throw new TarnException(
                        ErrorCode.LIMIT_EXCEEDED, "array lower bound is out of range: " + lowerBounds[i]);
            }
            narrowLengths[i] = (int) lengths[i];
            narrowBounds[i] = (int) lowerBounds[i];
        }
        return size == 0 ? EMPTY : new ArrayShape(narrowLengths, narrowBounds, (int) size);
    }

    /** Throws LIMIT_EXCEEDED if the count exceeds {@link #MAX_DIMENSIONS}. */
    public static void checkDimensions(int count) {
        if (count > MAX_DIMENSIONS) {
            throw new TarnException(
                    ErrorCode.LIMIT_EXCEEDED,
                    "number of array dimensions exceeds the maximum allowed (" + MAX_DIMENSIONS + ")");
        }
    }

    /** Returns the array value with this shape. It shares the list, which must have {@link #size} elements. */
    public List<@Nullable Object> apply(List<?> elements) {
        if (elements.size() != size) {
            throw new IllegalArgumentException(elements.size() + " elements do not fill " + this);
        }
        return isPlain() ? withoutShape(elements) : new Shaped(this, withoutShape(elements));
    }

    static List<@Nullable Object> withoutShape(Object array) {
        return array instanceof Shaped shaped ? shaped.elements : SqlType.elements(array);
    }

    /** Returns whether this is the shape of an ordinary list. */
    public boolean isPlain() {
        return size == 0 || (lengths.length == 1 && lowerBounds[0] == 1);
    }

    public int dimensions() {
        return lengths.length;
    }

    /** Returns the number of elements. */
    public int size() {
        return size;
    }

    public int length(int dimension) {
        return lengths[dimension];
    }

    public long[] lengths() {
        return widen(lengths, 0, 0);
    }

    public int lower(int dimension) {
        return lowerBounds[dimension];
    }

    public int upper(int dimension) {
        return lowerBounds[dimension] + lengths[dimension] - 1;
    }

    /** Returns the shape of the sub-arrays that remain after some leading subscripts are fixed. */
    public ArrayShape inner(int skipped) {
        return of(widen(lengths, skipped, 0), widen(lowerBounds, skipped, 0));
    }

    /** Returns the shape of an array whose items have this shape. The items of {@link #EMPTY} are scalars. */
    public ArrayShape nestedIn(long lowerBound, long length) {
        long[] outerLengths = widen(lengths, 0, 1);
        long[] outerBounds = widen(lowerBounds, 0, 1);
        outerLengths[0] = length;
        outerBounds[0] = lowerBound;
        return of(outerLengths, outerBounds);
    }

    private static long[] widen(int[] values, int skipped, int padding) {
        long[] result = new long[Math.max(0, values.length - skipped) + padding];
        for (int i = padding; i < result.length; i++) {
            result[i] = values[i - padding + skipped];
        }
        return result;
    }

    /** Returns the sub-arrays of a value that have its last dimensions, or its elements if {@code count} is 0. */
    public static List<@Nullable Object> split(Object array, int count) {
        List<@Nullable Object> elements = withoutShape(array);
        if (count == 0 || elements.isEmpty()) {
            return elements;
        }
        ArrayShape item = of(array).inner(of(array).dimensions() - count);
        return new AbstractList<>() {
            @Override
            public Object get(int index) {
                return item.apply(elements.subList(index * item.size, (index + 1) * item.size));
            }

            @Override
            public int size() {
                return elements.size() / item.size;
            }
        };
    }

    /** Returns the items along the first dimension: the elements, or the sub-arrays of a multidimensional value. */
    public static List<@Nullable Object> items(Object array) {
        return split(array, of(array).dimensions() - 1);
    }

    /** Returns the list position of the element with these subscripts, or -1 if there is none. */
    public int position(long[] subscripts) {
        if (subscripts.length != lengths.length) {
            return -1;
        }
        int position = 0;
        for (int i = 0; i < lengths.length; i++) {
            if (subscripts[i] < lower(i) || subscripts[i] > upper(i)) {
                return -1;
            }
            position = position * lengths[i] + (int) (subscripts[i] - lower(i));
        }
        return position;
    }

    /** Returns the list positions of the elements of a slice, whose bounds must lie within those of this shape. */
    public IntStream positions(ArrayShape slice) {
        return IntStream.range(0, slice.size).map(index -> {
            int position = 0;
            int rest = index;
            int stride = 1;
            for (int i = lengths.length - 1; i >= 0; i--) {
                position += (slice.lower(i) - lower(i) + rest % slice.lengths[i]) * stride;
                rest /= slice.lengths[i];
                stride *= lengths[i];
            }
            return position;
        });
    }

    /** Orders arrays with equal elements by their number of dimensions, then their lengths, then their lower bounds. */
    @Override
    public int compareTo(ArrayShape other) {
        int order = Integer.compare(lengths.length, other.lengths.length);
        order = order != 0 ? order : Arrays.compare(lengths, other.lengths);
        return order != 0 ? order : Arrays.compare(lowerBounds, other.lowerBounds);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ArrayShape that && compareTo(that) == 0;
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(lengths) * 31 + Arrays.hashCode(lowerBounds);
    }

    /** Returns the bounds, such as {@code [1:2][0:4]}. */
    @Override
    public String toString() {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < lengths.length; i++) {
            text.append('[').append(lower(i)).append(':').append(upper(i)).append(']');
        }
        return text.toString();
    }

    /** An array value whose shape is not plain. */
    private static final class Shaped extends AbstractList<@Nullable Object> implements RandomAccess {
        private final ArrayShape shape;
        private final List<@Nullable Object> elements;

        Shaped(ArrayShape shape, List<@Nullable Object> elements) {
            this.shape = shape;
            this.elements = elements;
        }

        @Override
        public @Nullable Object get(int index) {
            return elements.get(index);
        }

        @Override
        public int size() {
            return shape.size;
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Shaped that && shape.equals(that.shape) && elements.equals(that.elements);
        }

        @Override
        public int hashCode() {
            return elements.hashCode() * 31 + shape.hashCode();
        }

        @Override
        public String toString() {
            return shape + "=" + elements;
        }
    }
}
