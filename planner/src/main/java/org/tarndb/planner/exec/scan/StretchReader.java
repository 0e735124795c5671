package org.tarndb.planner.exec.scan;

import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.BooleanVector;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.planner.vector.DecimalVector;
import org.tarndb.planner.vector.DoubleVector;
import org.tarndb.planner.vector.LongVector;
import org.tarndb.storage.codec.PackedInts;
import org.tarndb.storage.run.RowBatch;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/**
 * A writer of one vector from the columns of blocks. Each kind of vector has its own implementation, so the JIT
 * compiler compiles each row loop once, and not again as a part of every caller.
 */
interface StretchReader {
    /**
     * Copies the values of the selected rows in {@code [from, to)}. The vector already has their NULLs.
     *
     * @param stored the position of the column in the stretch's schema
     * @param type the type of the column in that schema
     * @return false, without a change, if the values need a conversion
     */
    boolean read(RowBatch.Stretch stretch, int stored, SqlType type, Batch selected, int from, int to);

    static StretchReader ofPrimitives(ColumnVector target) {
        if (target instanceof LongVector longs) {
            return new Longs(longs);
        } else if (target instanceof DecimalVector decimals) {
            return new Decimals(decimals);
        }
        return target instanceof DoubleVector doubles ? new Doubles(doubles) : new Booleans((BooleanVector) target);
    }

    record Longs(LongVector target) implements StretchReader {
        @Override
        public boolean read(RowBatch.Stretch stretch, int stored, SqlType type, Batch selected, int from, int to) {
            PackedInts numbers = stretch.group.numbers(stored);
            if (numbers == null) {
                return false;
            }
            numbers.get(stretch.shift, selected.selection(), from, to, target.values());
            return true;
        }
    }

    record Decimals(DecimalVector target) implements StretchReader {
        @Override
        public boolean read(RowBatch.Stretch stretch, int stored, SqlType type, Batch selected, int from, int to) {
            PackedInts numbers = stretch.group.numbers(stored);
            if (numbers == null || !ColumnDecoder.isUnscaled(type) || type.scale() != target.scale()) {
                return false;
            }
            numbers.get(stretch.shift, selected.selection(), from, to, target.values());
            return true;
        }
    }

    record Doubles(DoubleVector target) implements StretchReader {
        @Override
        public boolean read(RowBatch.Stretch stretch, int stored, SqlType type, Batch selected, int from, int to) {
            PackedInts numbers = stretch.group.numbers(stored);
            boolean isReal = type.kind() == TypeKind.REAL;
            for (int n = from; numbers != null && n < to; n++) {
                long bits = numbers.get(selected.position(n) + stretch.shift);
                target.values()[selected.position(n)] =
                        isReal ? Float.intBitsToFloat((int) bits) : Double.longBitsToDouble(bits);
            }
            return numbers != null;
        }
    }

    record Booleans(BooleanVector target) implements StretchReader {
        @Override
        public boolean read(RowBatch.Stretch stretch, int stored, SqlType type, Batch selected, int from, int to) {
            PackedInts numbers = stretch.group.numbers(stored);
            for (int n = from; numbers != null && n < to; n++) {
                target.values()[selected.position(n)] = numbers.get(selected.position(n) + stretch.shift) != 0;
            }
            return numbers != null;
        }
    }
}
