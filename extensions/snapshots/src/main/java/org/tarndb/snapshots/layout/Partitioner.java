package org.tarndb.snapshots.layout;

import java.util.List;
import java.util.function.Predicate;
import org.apache.iceberg.PartitionField;
import org.apache.iceberg.PartitionKey;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.Schema;
import org.apache.iceberg.StructLike;
import org.jspecify.annotations.Nullable;
import org.tarndb.snapshots.iceberg.IcebergFiles;
import org.tarndb.snapshots.iceberg.IcebergSchemas;
import org.tarndb.snapshots.iceberg.PartitionValues;
import org.tarndb.snapshots.schema.FileColumn;
import org.tarndb.snapshots.schema.FileSchema;

/** A calculator of the partition that each row belongs to. Not thread-safe. */
public final class Partitioner {
    private final PartitionSpec spec;
    private final FileRow row;
    private final PartitionKey key;
    /** One test per partition field, which fails for a row that the field cannot partition. */
    private final List<Predicate<@Nullable Object[]>> checks;

    public Partitioner(PartitionSpec spec, FileSchema schema) {
        Schema iceberg = IcebergSchemas.of(schema);
        this.spec = spec;
        this.row = new FileRow(schema.columns().toArray(new FileColumn[0]));
        this.key = new PartitionKey(spec, iceberg);
        this.checks = spec.fields().stream().map(field -> check(field, schema)).toList();
    }

    private static Predicate<@Nullable Object[]> check(PartitionField field, FileSchema schema) {
        int position = schema.indexOf(field.sourceId());
        Predicate<Object> supported =
                PartitionValues.supportedBy(field, schema.columns().get(position));
        return values -> values[position] == null || supported.test(values[position]);
    }

    public PartitionSpec spec() {
        return spec;
    }

    /**
     * Returns the partition of a row. The next call overwrites the returned key.
     *
     * @param values the row in file column order
     * @return null if the row belongs in an unpartitioned file, as {@link PartitionValues} explains
     */
    public @Nullable PartitionKey of(@Nullable Object[] values) {
        for (Predicate<@Nullable Object[]> check : checks) {
            if (!check.test(values)) {
                return null;
            }
        }
        row.values = values;
        key.partition(row);
        return key;
    }

    private static final class FileRow implements StructLike {
        private final FileColumn[] columns;
        private @Nullable Object[] values = {};

        FileRow(FileColumn[] columns) {
            this.columns = columns;
        }

        @Override
        public int size() {
            return columns.length;
        }

        @Override
        @SuppressWarnings("NullAway") // StructLike is unannotated but permits null
        public <T> T get(int position, Class<T> type) {
            return type.cast(IcebergFiles.toIcebergValue(columns[position], values[position]));
        }

        @Override
        public <T> void set(int position, T value) {
            throw new UnsupportedOperationException("row is read-only");
        }
    }
}
