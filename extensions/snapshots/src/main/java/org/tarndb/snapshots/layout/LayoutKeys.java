package org.tarndb.snapshots.layout;

import java.nio.ByteBuffer;
import java.util.List;
import org.apache.iceberg.PartitionKey;
import org.apache.iceberg.types.Conversions;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.Types.NestedField;
import org.jspecify.annotations.Nullable;
import org.tarndb.snapshots.layout.FileLayout.SortColumn;
import org.tarndb.storage.codec.KeyWriter;

/**
 * An encoder of byte-comparable sort keys that order rows by partition, then by sort order, then by row key. Not
 * thread-safe.
 */
public final class LayoutKeys {
    private static final byte[] NO_VALUE = {0};
    private static final byte[] NO_PARTITION = {2};
    private static final byte[] NEGATIVE_ZERO = {0};
    private static final byte[] OTHER_NUMBER = {1};

    private final Partitioner partitioner;
    private final List<Type> partitionTypes;
    private final SortColumn[] sorts;
    private final KeyWriter writer = new KeyWriter();

    public LayoutKeys(FileLayout layout, Partitioner partitioner) {
        this.partitioner = partitioner;
        this.partitionTypes = partitioner.spec().partitionType().fields().stream()
                .map(NestedField::type)
                .toList();
        this.sorts = layout.sorts().toArray(new SortColumn[0]);
    }

    /** Returns the sort key of a row whose values are in file column order. */
    public byte[] of(byte[] rowKey, @Nullable Object[] values) {
        writer.reset();
        PartitionKey partition = partitioner.of(values);
        if (partition == null) {
            writer.putRaw(NO_PARTITION);
        }
        for (int i = 0; partition != null && i < partitionTypes.size(); i++) {
            writePartition(partitionTypes.get(i), partition.get(i, Object.class));
        }
        for (SortColumn sort : sorts) {
            writeSort(sort, values[sort.position()]);
        }
        writer.putRaw(rowKey);
        return writer.toBytes();
    }

    /** Writes a length-prefixed value. The encoding only needs to group equal values, not to order them. */
    private void writePartition(Type type, @Nullable Object value) {
        if (value == null) {
            writer.putRaw(NO_VALUE);
            return;
        }
        ByteBuffer bytes = Conversions.toByteBuffer(type, value);
        byte[] lengthAndBytes = new byte[1 + Integer.BYTES + bytes.remaining()];
        ByteBuffer.wrap(lengthAndBytes).put((byte) 1).putInt(bytes.remaining()).put(bytes.duplicate());
        writer.putRaw(lengthAndBytes);
    }

    /**
     * Writes a sort column. An extra byte orders -0.0 before 0.0 as Iceberg requires; the key encoding treats them as
     * equal.
     */
    private void writeSort(SortColumn sort, @Nullable Object value) {
        writer.putValue(sort.part(), value);
        if (value instanceof Double number) {
            boolean isNegativeZero = number.equals(-0.0);
            writer.putRaw(isNegativeZero != sort.descending() ? NEGATIVE_ZERO : OTHER_NUMBER);
        }
    }
}
