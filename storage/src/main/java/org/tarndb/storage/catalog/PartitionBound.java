package org.tarndb.storage.catalog;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.codec.RowSchemas;
import org.tarndb.storage.format.Stored;
import org.tarndb.storage.type.SqlType;

/**
 * The link from a partition to its parent: the keys that it accepts, and the parts that it has inherited.
 *
 * @param values the listed values, the lower bound followed by the upper one, or nothing for a default or hash
 *     partition
 * @param modulus 0 unless this is a hash partition
 * @param inherited the IDs of the parent's indexes, constraints and triggers, by the IDs of the partition's
 */
public record PartitionBound(
        @Stored(1) long parentId,
        @Stored(2) List<Datum> values,
        @Stored(4) int modulus,
        @Stored(5) int remainder,
        @Stored(6) SortedMap<Long, Long> inherited) {
    /** The result of {@link #partOf} if the partition lacks the part. */
    public static final long NO_PART = -1;

    /**
     * A value of a bound.
     *
     * @param infinity -1 for MINVALUE, 1 for MAXVALUE, and otherwise 0
     * @param row the value as a row of one column, or null for NULL and the infinities
     */
    @SuppressWarnings("ArrayRecordComponent") // equals() compares the contents.
    public record Datum(
            @Stored(1) int infinity,
            @Stored(value = 2, nullable = true) byte @Nullable [] row) {
        public static Datum of(SqlType type, @Nullable Object value) {
            return new Datum(0, value == null ? null : RowSchemas.encodeValue(type, value));
        }

        public @Nullable Object value(SqlType type) {
            return RowSchemas.decodeValue(type, row);
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Datum that && infinity == that.infinity && Arrays.equals(row, that.row);
        }

        @Override
        public int hashCode() {
            return infinity + Arrays.hashCode(row);
        }
    }

    public PartitionBound {
        values = List.copyOf(values);
        inherited = Collections.unmodifiableSortedMap(new TreeMap<>(inherited));
    }

    public boolean isDefault() {
        return values.isEmpty() && modulus == 0;
    }

    /** Returns the ID of the partition's copy of one of its parent's parts, or {@link #NO_PART}. */
    public long partOf(long parentPartId) {
        for (Map.Entry<Long, Long> part : inherited.entrySet()) {
            if (part.getValue() == parentPartId) {
                return part.getKey();
            }
        }
        return NO_PART;
    }

    /** Returns a copy in which a part is the copy of the parent's, or of none for {@link #NO_PART}. */
    public PartitionBound withInherited(long partId, long parentPartId) {
        SortedMap<Long, Long> changed = new TreeMap<>(inherited);
        changed.values().remove(parentPartId);
        changed.compute(partId, (id, old) -> parentPartId == NO_PART ? null : parentPartId);
        return new PartitionBound(parentId, values, modulus, remainder, changed);
    }

    /** Returns whether two optional bounds accept the same rows. */
    static boolean acceptSameRows(@Nullable PartitionBound a, @Nullable PartitionBound b) {
        return a == null || b == null
                ? a == null && b == null
                : a.parentId == b.parentId
                        && a.modulus == b.modulus
                        && a.remainder == b.remainder
                        && a.values.equals(b.values);
    }
}
