package org.tarndb.snapshots.lance;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.UUID;
import org.apache.arrow.vector.BaseVariableWidthVector;
import org.apache.arrow.vector.BigIntVector;
import org.apache.arrow.vector.BitVector;
import org.apache.arrow.vector.DateDayVector;
import org.apache.arrow.vector.DecimalVector;
import org.apache.arrow.vector.FieldVector;
import org.apache.arrow.vector.FixedSizeBinaryVector;
import org.apache.arrow.vector.Float4Vector;
import org.apache.arrow.vector.Float8Vector;
import org.apache.arrow.vector.IntVector;
import org.apache.arrow.vector.TimeMicroVector;
import org.apache.arrow.vector.TimeStampVector;
import org.tarndb.snapshots.schema.FileColumn;
import org.tarndb.storage.type.SqlType;

/** Writes the non-null values of one column to an Arrow vector. Values are never rounded. */
@FunctionalInterface
interface ColumnWriter {

    void write(int row, Object value);

    /** Creates a writer. The vector must have the type that {@link ArrowSchemas} assigns to the column. */
    static ColumnWriter of(FileColumn column, FieldVector vector) {
        return switch (column.fileType()) {
            case BOOLEAN -> (row, value) -> ((BitVector) vector).setSafe(row, (Boolean) value ? 1 : 0);
            case INTEGER -> (row, value) -> ((IntVector) vector).setSafe(row, Math.toIntExact((Long) value));
            case BIGINT -> (row, value) -> ((BigIntVector) vector).setSafe(row, (long) (Long) value);
            case FLOAT -> (row, value) -> ((Float4Vector) vector).setSafe(row, (float) (double) (Double) value);
            case DOUBLE -> (row, value) -> ((Float8Vector) vector).setSafe(row, (double) (Double) value);
            case DECIMAL -> (row, value) -> ((DecimalVector) vector).setSafe(row, column.decimal(value));
            case STRING -> (row, value) -> bytes(vector, row, ((String) value).getBytes(UTF_8));
            case FORMATTED ->
                (row, value) -> bytes(vector, row, column.format(value).getBytes(UTF_8));
            case BINARY -> (row, value) -> bytes(vector, row, (byte[]) value);
            case DATE -> (row, value) -> ((DateDayVector) vector).setSafe(row, Math.toIntExact((Long) value));
            case TIME -> (row, value) -> ((TimeMicroVector) vector).setSafe(row, (long) (Long) value);
            case TIMESTAMP, INSTANT -> (row, value) -> ((TimeStampVector) vector).setSafe(row, (long) (Long) value);
            case UUID -> (row, value) -> ((FixedSizeBinaryVector) vector).setSafe(row, SqlType.UUID.encode(value));
        };
    }

    private static void bytes(FieldVector vector, int row, byte[] bytes) {
        ((BaseVariableWidthVector) vector).setSafe(row, bytes);
    }
}
