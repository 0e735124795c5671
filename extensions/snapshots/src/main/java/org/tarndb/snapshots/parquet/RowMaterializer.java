package org.tarndb.snapshots.parquet;

import java.util.List;
import org.apache.parquet.io.api.Converter;
import org.apache.parquet.io.api.GroupConverter;
import org.apache.parquet.io.api.RecordMaterializer;
import org.apache.parquet.schema.MessageType;
import org.jspecify.annotations.Nullable;
import org.tarndb.snapshots.schema.FileColumn;

/** A materializer that assembles each row in an array. */
final class RowMaterializer extends RecordMaterializer<@Nullable Object[]> {
    private final ValueConverter[] converters;
    private final GroupConverter root;
    private @Nullable Object[] row;

    /** Creates a materializer that stores {@code columns.get(i)} at array index {@code slotIndexes[i]}. */
    RowMaterializer(int width, MessageType fileColumns, List<FileColumn> columns, int[] slotIndexes) {
        this.row = new @Nullable Object[width];
        this.converters = new ValueConverter[slotIndexes.length];
        for (int i = 0; i < slotIndexes.length; i++) {
            converters[i] = new ValueConverter(
                    this, slotIndexes[i], columns.get(i), fileColumns.getType(i).asPrimitiveType());
        }
        this.root = new Root();
    }

    void set(int slot, @Nullable Object value) {
        row[slot] = value;
    }

    @Override
    public @Nullable Object[] getCurrentRecord() {
        return row;
    }

    @Override
    public GroupConverter getRootConverter() {
        return root;
    }

    private final class Root extends GroupConverter {
        @Override
        public Converter getConverter(int index) {
            return converters[index];
        }

        @Override
        public void start() {
            row = new @Nullable Object[row.length];
        }

        @Override
        public void end() {}
    }
}
