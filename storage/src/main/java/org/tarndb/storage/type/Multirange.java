package org.tarndb.storage.type;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The value of a multirange type or, if it has at most one range, of a range type. Immutable.
 *
 * @param cuts the start and the end of each range, in strictly ascending order
 */
public record Multirange(SqlType subtype, List<Cut> cuts) implements Comparable<Multirange> {
    /**
     * A position just before or just after a value. An inclusive lower bound and an exclusive upper bound lie before
     * their value, so two ranges are adjacent if they share a cut.
     *
     * @param value null for the position before or after all values
     */
    public record Cut(@Nullable Object value, boolean after) {
        int compare(Cut other, SqlType subtype) {
            if (value == null || other.value == null) {
                return Integer.compare(infinity(), other.infinity());
            }
            int order = subtype.compare(value, other.value);
            return order != 0 ? order : Boolean.compare(after, other.after);
        }

        /** Returns -1 before all values, 1 after all values, and otherwise 0. */
        int infinity() {
            return value != null ? 0 : after ? 1 : -1;
        }

        long heapBytes(SqlType subtype) {
            return Long.BYTES + SqlType.OBJECT_BYTES + (value == null ? 0 : subtype.heapBytes(value));
        }
    }

    public boolean isEmpty() {
        return cuts.isEmpty();
    }

    /** Returns the number of ranges. */
    public int size() {
        return cuts.size() / 2;
    }

    public Multirange range(int index) {
        return new Multirange(subtype, List.of(cuts.get(2 * index), cuts.get(2 * index + 1)));
    }

    /** Returns the first cut of a value that is not empty. */
    public Cut lower() {
        return cuts.get(0);
    }

    /** Returns the last cut of a value that is not empty. */
    public Cut upper() {
        return cuts.get(cuts.size() - 1);
    }

    /** Returns the smallest single range that contains this value. */
    public Multirange span() {
        return size() <= 1 ? this : new Multirange(subtype, List.of(lower(), upper()));
    }

    public int compare(Cut a, Cut b) {
        return a.compare(b, subtype);
    }

    @Override
    public int compareTo(Multirange other) {
        for (int i = 0; i < Math.min(cuts.size(), other.cuts.size()); i++) {
            int order = compare(cuts.get(i), other.cuts.get(i));
            if (order != 0) {
                return order;
            }
        }
        return Integer.compare(cuts.size(), other.cuts.size());
    }

    /** Returns the number of cuts up to a position. It is odd if the values just after the position are contained. */
    private int rank(Cut position) {
        int low = 0;
        for (int high = cuts.size(); low < high; ) {
            int middle = (low + high) >>> 1;
            if (compare(cuts.get(middle), position) <= 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    public boolean containsElement(Object element) {
        return rank(new Cut(element, false)) % 2 == 1;
    }

    public boolean contains(Multirange other) {
        for (int i = 0; i < other.cuts.size(); i += 2) {
            int next = rank(other.cuts.get(i));
            if (next % 2 == 0 || compare(cuts.get(next), other.cuts.get(i + 1)) < 0) {
                return false;
            }
        }
        return true;
    }

    public boolean overlaps(Multirange other) {
        for (int i = 0; i < other.cuts.size(); i += 2) {
            int next = rank(other.cuts.get(i));
            if (next % 2 == 1 || (next < cuts.size() && compare(cuts.get(next), other.cuts.get(i + 1)) < 0)) {
                return true;
            }
        }
        return false;
    }

    public Multirange plus(Multirange other) {
        return new Union(subtype).add(this).add(other).result();
    }

    public Multirange minus(Multirange other) {
        return retain(other, false);
    }

    public Multirange intersect(Multirange other) {
        return retain(other, true);
    }

    /** Returns the parts that are inside the other value, or those that are outside it. */
    private Multirange retain(Multirange other, boolean inside) {
        List<Cut> result = new ArrayList<>();
        for (int i = 0, j = 0; i < cuts.size(); ) {
            int order = j == other.cuts.size() ? -1 : compare(cuts.get(i), other.cuts.get(j));
            Cut cut = order <= 0 ? cuts.get(i) : other.cuts.get(j);
            i += order <= 0 ? 1 : 0;
            j += order >= 0 ? 1 : 0;
            boolean retained = i % 2 == 1 && (j % 2 == 1) == inside;
            if (retained != (result.size() % 2 == 1)) {
                result.add(cut);
            }
        }
        return new Multirange(subtype, result);
    }

    /** A builder of the union of many values. Its memory is proportional to the result. Not thread-safe. */
    public static final class Union {
        private static final long MIN_MERGE_BYTES = 1 << 16;

        private final SqlType subtype;
        private final List<Multirange> ranges = new ArrayList<>();
        private long bytes;
        private long mergedBytes;

        public Union(SqlType subtype) {
            this.subtype = subtype;
        }

        /** Adds a value. Throws LIMIT_EXCEEDED if the union becomes larger than {@link ResultSize} allows. */
        public Union add(Multirange value) {
            append(value);
            if (bytes > 2 * mergedBytes + MIN_MERGE_BYTES) {
                Multirange merged = result();
                ranges.clear();
                bytes = 0;
                append(merged);
                mergedBytes = bytes;
            }
            return this;
        }

        private void append(Multirange value) {
            for (int i = 0; i < value.size(); i++) {
                ranges.add(value.range(i));
            }
            bytes += value.heapBytes();
        }

        public Multirange result() {
            ranges.sort(Comparator.naturalOrder());
            List<Cut> cuts = new ArrayList<>();
            for (Multirange range : ranges) {
                int last = cuts.size() - 1;
                if (last < 0 || range.compare(cuts.get(last), range.lower()) < 0) {
                    cuts.addAll(range.cuts);
                    continue;
                }
                // Of equal bounds such as 1.0 and 1.00, PostgreSQL keeps the later one.
                if (range.compare(cuts.get(last - 1), range.lower()) == 0) {
                    cuts.set(last - 1, range.lower());
                }
                if (range.compare(cuts.get(last), range.upper()) <= 0) {
                    cuts.set(last, range.upper());
                }
            }
            Multirange result = new Multirange(subtype, cuts);
            ResultSize.checkHeapBytes(result.heapBytes());
            return result;
        }
    }

    long heapBytes() {
        long bytes = 2 * SqlType.OBJECT_BYTES;
        for (Cut cut : cuts) {
            bytes += cut.heapBytes(subtype);
        }
        return bytes;
    }
}
