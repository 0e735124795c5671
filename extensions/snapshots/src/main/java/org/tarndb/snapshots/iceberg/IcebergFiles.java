package org.tarndb.snapshots.iceberg;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.DataFiles;
import org.apache.iceberg.DeleteFile;
import org.apache.iceberg.FileFormat;
import org.apache.iceberg.FileMetadata;
import org.apache.iceberg.Metrics;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.SortOrder;
import org.apache.iceberg.StructLike;
import org.apache.iceberg.types.Conversions;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.util.BinaryUtil;
import org.apache.iceberg.util.UnicodeUtil;
import org.jspecify.annotations.Nullable;
import org.tarndb.snapshots.parquet.FileSummary;
import org.tarndb.snapshots.parquet.FileSummary.ColumnSummary;
import org.tarndb.snapshots.schema.FileColumn;

/**
 * Conversion of written files to Iceberg manifest entries, including the statistics used for pruning.
 *
 * <p>Long lower bounds are truncated, and long upper bounds are truncated and incremented. UUIDs have no bounds because
 * the Iceberg library does not order them bytewise. Values stored as text have none either.
 */
public final class IcebergFiles {
    private static final int BOUND_LENGTH = 16;

    private IcebergFiles() {}

    /** Creates the entry for a data file. {@code partition} is null for an unpartitioned table. */
    public static DataFile dataFile(
            FileSummary file, String location, PartitionSpec spec, @Nullable StructLike partition, SortOrder order) {
        DataFiles.Builder builder = DataFiles.builder(spec);
        if (partition != null) {
            builder.withPartition(partition);
        }
        return builder.withSortOrder(order)
                .withPath(location)
                .withFormat(FileFormat.PARQUET)
                .withFileSizeInBytes(file.sizeBytes())
                .withMetrics(metrics(file, BOUND_LENGTH))
                .withSplitOffsets(file.rowGroupOffsets())
                .build();
    }

    /** Creates the entry for a position delete file that applies only to {@code dataFile} and shares its partition. */
    public static DeleteFile positionDeletes(FileSummary file, String location, DataFile dataFile, PartitionSpec spec) {
        return FileMetadata.deleteFileBuilder(spec)
                .withPartition(dataFile.partition())
                .ofPositionDeletes()
                .withPath(location)
                .withFormat(FileFormat.PARQUET)
                .withFileSizeInBytes(file.sizeBytes())
                .withMetrics(metrics(file, Integer.MAX_VALUE))
                .withSplitOffsets(file.rowGroupOffsets())
                .withReferencedDataFile(dataFile.location())
                .build();
    }

    private static Metrics metrics(FileSummary file, int boundLength) {
        Map<Integer, Long> sizes = new HashMap<>();
        Map<Integer, Long> values = new HashMap<>();
        Map<Integer, Long> nulls = new HashMap<>();
        Map<Integer, Long> nans = new HashMap<>();
        Map<Integer, ByteBuffer> lows = new HashMap<>();
        Map<Integer, ByteBuffer> highs = new HashMap<>();
        for (ColumnSummary column : file.columns()) {
            int id = column.column().fieldId();
            sizes.put(id, column.sizeBytes());
            values.put(id, column.values());
            nulls.put(id, column.nulls());
            if (column.column().fileType().isFloating()) {
                nans.put(id, column.nans());
            }
            putBound(lows, column.column(), column.low(), false, boundLength);
            putBound(highs, column.column(), column.high(), true, boundLength);
        }
        return new Metrics(file.rows(), sizes, values, nulls, nans, lows, highs);
    }

    private static void putBound(
            Map<Integer, ByteBuffer> bounds, FileColumn column, @Nullable Object value, boolean upper, int length) {
        Object bound = value == null ? null : bound(column, value, upper, length);
        if (bound != null) {
            bounds.put(column.fieldId(), Conversions.toByteBuffer(IcebergSchemas.type(column), bound));
        }
    }

    /** Converts a bound to Iceberg's representation, or returns null if the type has no bounds. */
    private static @Nullable Object bound(FileColumn column, Object value, boolean upper, int length) {
        return switch (column.fileType()) {
            case BOOLEAN, DECIMAL, INTEGER, DATE, BIGINT, TIMESTAMP, TIME, INSTANT -> toIcebergValue(column, value);
            case FLOAT -> (float) widenZero((Double) value, upper);
            case DOUBLE -> widenZero((Double) value, upper);
            case STRING ->
                upper
                        ? UnicodeUtil.truncateStringMax((String) value, length)
                        : UnicodeUtil.truncateStringMin((String) value, length);
            case BINARY -> {
                ByteBuffer bytes = ByteBuffer.wrap((byte[]) value);
                yield upper ? BinaryUtil.truncateBinaryMax(bytes, length) : BinaryUtil.truncateBinaryMin(bytes, length);
            }
            case FORMATTED, UUID -> null;
        };
    }

    /** Widens a zero bound to cover both -0.0 and 0.0, which are equal in SQL but distinct in Iceberg. */
    private static double widenZero(double value, boolean upper) {
        return value != 0 ? value : upper ? 0.0 : -0.0;
    }

    /**
     * Decodes a column's bound to the internal representation, or returns null if it is unavailable.
     *
     * @param bounds the lower or upper bounds of a manifest entry
     */
    public static @Nullable Object bound(FileColumn column, @Nullable Map<Integer, ByteBuffer> bounds) {
        ByteBuffer bytes = bounds == null ? null : bounds.get(column.fieldId());
        if (bytes == null || column.isPadded()) {
            return null;
        }
        Type type = IcebergSchemas.type(column);
        Object value = Conversions.fromByteBuffer(type, bytes);
        return switch (column.fileType()) {
            case INTEGER, DATE -> (long) (Integer) value;
            case BIGINT, TIME, TIMESTAMP, INSTANT, BOOLEAN -> value;
            case DECIMAL -> column.decimal(value);
            case STRING -> value.toString();
            default -> null;
        };
    }

    /** Converts a value to the representation that Iceberg uses in transforms and bounds. */
    public static @Nullable Object toIcebergValue(FileColumn column, @Nullable Object value) {
        if (value == null) {
            return null;
        }
        return switch (column.fileType()) {
            case BOOLEAN, BIGINT, TIME, TIMESTAMP, INSTANT, DOUBLE, STRING, UUID -> value;
            case INTEGER, DATE -> Math.toIntExact((Long) value);
            case FLOAT -> (float) (double) (Double) value;
            case DECIMAL -> column.decimal(value);
            case FORMATTED -> column.format(value);
            case BINARY -> ByteBuffer.wrap((byte[]) value);
        };
    }
}
