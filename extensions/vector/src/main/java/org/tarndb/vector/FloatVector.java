package org.tarndb.vector;

import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.type.SqlType;

/** A value of either {@link VectorType}. Its elements are finite, and must not be modified. */
final class FloatVector {
    final float[] elements;

    FloatVector(float[] elements) {
        this.elements = elements;
    }

    static float[] elementsOf(Object value) {
        return ((FloatVector) value).elements;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof FloatVector that && Arrays.equals(elements, that.elements);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(elements);
    }

    @Override
    public String toString() {
        StringJoiner text = new StringJoiner(",", "[", "]");
        for (double element : elements) {
            text.add(SqlType.REAL.format(element, ZoneOffset.UTC));
        }
        return text.toString();
    }
}
