package org.tarndb.storage.codec;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import org.jspecify.annotations.Nullable;

/**
 * A list of integers in a columnar block. Element {@code i} is {@code base + i * step + code(i) * factor} modulo 2^64,
 * and all codes have the same number of bits, so any element can be read without the others. Immutable.
 */
public final class PackedInts {
    static final VarHandle WORD = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    /** A longer code could span nine bytes, so it gets a whole word. */
    private static final int MAX_UNALIGNED_BITS = 56;

    private static final int HEAP_BYTES = 56;

    private final byte[] bytes;
    private final int offset;
    private final int bits;
    private final long base;
    private final long step;
    private final long factor;

    public PackedInts(PackedInput in, int count) {
        int header = in.getInt();
        boolean isScaled = (header & 1) != 0;
        bits = header >>> 1;
        base = in.getSigned();
        step = isScaled ? in.getSigned() : 0;
        factor = isScaled ? in.getVarint() : 1;
        bytes = in.bytes;
        offset = in.skip(byteCount(count, bits));
        in.heapBytes += HEAP_BYTES;
    }

    /** Reads a list, or returns null if all of its elements are zero. */
    static @Nullable PackedInts readUnlessZero(PackedInput in, int count) {
        if (in.bytes[in.position] != 0 || in.bytes[in.position + 1] != 0) {
            return new PackedInts(in, count);
        }
        in.skip(2);
        return null;
    }

    private static int byteCount(int count, int bits) {
        return (count * bits + Byte.SIZE - 1) / Byte.SIZE;
    }

    private long mask() {
        return ~(-1L << bits) | -(bits >>> 6);
    }

    public long get(int index) {
        int bit = index * bits;
        return base + index * step + ((long) WORD.get(bytes, offset + (bit >>> 3)) >>> (bit & 7) & mask()) * factor;
    }

    /**
     * Sets {@code target[p]} to element {@code p + shift}, for the positions {@code p} in a part of a selection.
     *
     * @param selection the positions, or null if each is its own index
     */
    public void get(int shift, int @Nullable [] selection, int from, int to, long[] target) {
        if (to - from == 1) { // Entering an unrolled loop would take longer.
            int position = selection == null ? from : selection[from];
            target[position] = get(position + shift);
        } else if (selection != null) {
            getSelected(shift, selection, from, to, target);
        } else {
            getAdjacent(shift, from, to, target);
        }
    }

    private void getSelected(int shift, int[] selection, int from, int to, long[] target) {
        for (int i = from; i < to; i++) {
            target[selection[i]] = get(selection[i] + shift);
        }
    }

    private void getAdjacent(int shift, int from, int to, long[] target) {
        long mask = mask();
        long line = base + (from + shift) * step;
        for (int i = from, bit = (from + shift) * bits; i < to; i++, bit += bits, line += step) {
            target[i] = line + ((long) WORD.get(bytes, offset + (bit >>> 3)) >>> (bit & 7) & mask) * factor;
        }
    }

    /** Sets {@code target[i]} to element {@code indexes[i] + shift}, for each {@code i} below a count. */
    void gather(int[] indexes, int shift, int count, long[] target) {
        if (bits == 0) {
            for (int i = 0; i < count; i++) {
                target[i] = base + (indexes[i] + shift) * step;
            }
        } else {
            for (int i = 0; i < count; i++) {
                target[i] = get(indexes[i] + shift);
            }
        }
    }

    /** Returns whether all elements are certainly equal. */
    public boolean isConstant() {
        return bits == 0 && step == 0;
    }

    /** Returns the step if element {@code i} is certainly {@code i} times that, and otherwise -1. */
    long uniformStep() {
        return bits == 0 && base == 0 ? step : -1;
    }

    static void writeZeros(PackedOutput out) {
        out.putVarint(0);
        out.putVarint(0);
    }

    /** Writes at least one value from the start of an array, which it overwrites. */
    public static void write(long[] values, int count, PackedOutput out) {
        long min = values[0];
        long max = min;
        for (int i = 1; i < count; i++) {
            min = Math.min(min, values[i]);
            max = Math.max(max, values[i]);
        }
        write(values, count, min, max, out);
    }

    /** Behaves like {@link #write(long[], int, PackedOutput)} for values whose extremes are known. */
    static void write(long[] values, int count, long min, long max, PackedOutput out) {
        long factor = max - min > 1 ? commonFactor(values, count, min) : 1;
        int bits = bitsFor(factor == 1 ? max - min : (max - min) / factor);
        long base = min;
        long step = 0;
        if (bits > 0 && count > 2 && values[0] == min && values[count - 1] == max) {
            // The values may ascend, as offsets, serial numbers and timestamps do.
            long slope = Math.round((double) (max - min) / (count - 1));
            long low = min;
            long high = min;
            for (int i = 1; i < count; i++) {
                low = Math.min(low, values[i] - i * slope);
                high = Math.max(high, values[i] - i * slope);
            }
            if (bitsFor(high - low) < bits) {
                bits = bitsFor(high - low);
                base = low;
                step = slope;
                factor = 1;
            }
        }
        boolean isScaled = step != 0 || factor != 1;
        out.putVarint(bits << 1 | (isScaled ? 1 : 0));
        out.putSigned(base);
        if (isScaled) {
            out.putSigned(step);
            out.putVarint(factor);
            for (int i = 0; i < count; i++) {
                values[i] = factor == 1 ? values[i] - base - i * step : (values[i] - base) / factor;
            }
        }
        if (bits > 0) {
            pack(values, count, isScaled ? 0 : base, bits, out);
        }
    }

    private static int bitsFor(long unsigned) {
        int bits = Long.SIZE - Long.numberOfLeadingZeros(unsigned);
        return bits > MAX_UNALIGNED_BITS ? Long.SIZE : bits;
    }

    /** Returns the greatest common divisor of the distances from the minimum, which must not overflow or all be 0. */
    private static long commonFactor(long[] values, int count, long min) {
        long factor = 0;
        for (int i = 0; i < count && factor != 1; i++) {
            long other = factor;
            factor = values[i] - min;
            while (other != 0) {
                long remainder = factor % other;
                factor = other;
                other = remainder;
            }
        }
        return factor;
    }

    private static void pack(long[] values, int count, long base, int bits, PackedOutput out) {
        out.reserve(byteCount(count, bits));
        byte[] target = out.bytes;
        int position = out.length;
        long word = 0;
        int used = 0;
        for (int i = 0; i < count; i++) {
            long code = values[i] - base;
            word |= code << used;
            used += bits;
            if (used >= Long.SIZE) {
                WORD.set(target, position, word);
                position += Long.BYTES;
                used -= Long.SIZE;
                word = used == 0 ? 0 : code >>> (bits - used);
            }
        }
        WORD.set(target, position, word);
        out.length += byteCount(count, bits);
    }
}
