package org.tarndb.snapshots.parquet;

import java.util.List;
import java.util.Map;
import org.apache.hadoop.conf.Configuration;
import org.apache.parquet.conf.ParquetConfiguration;
import org.apache.parquet.hadoop.api.WriteSupport;
import org.apache.parquet.io.api.RecordConsumer;
import org.jspecify.annotations.Nullable;
import org.tarndb.snapshots.schema.FileColumn;
import org.tarndb.storage.error.TarnException;

/** An adapter that passes row arrays to Parquet. */
final class RowWriteSupport extends WriteSupport<@Nullable Object[]> {
    private final List<FileColumn> columns;
    private final ValueWriter[] writers;
    private @Nullable RecordConsumer consumer;

    RowWriteSupport(List<FileColumn> columns) {
        this.columns = columns;
        this.writers = columns.stream().map(ValueWriter::of).toArray(ValueWriter[]::new);
    }

    @Override
    @SuppressWarnings("deprecation") // required override that is never called
    public WriteContext init(Configuration configuration) {
        throw TarnException.internal("unexpected Hadoop configuration");
    }

    @Override
    public WriteContext init(ParquetConfiguration configuration) {
        return new WriteContext(ParquetSchemas.message(columns), Map.of(TailChecksum.KEY, TailChecksum.PLACEHOLDER));
    }

    @Override
    public void prepareForWrite(RecordConsumer recordConsumer) {
        consumer = recordConsumer;
    }

    @Override
    public void write(@Nullable Object[] row) {
        RecordConsumer output = consumer;
        if (output == null) {
            throw TarnException.internal("data file is not open");
        }
        output.startMessage();
        for (int i = 0; i < writers.length; i++) {
            Object value = row[i];
            if (value != null) {
                String name = columns.get(i).name();
                output.startField(name, i);
                writers[i].write(output, value);
                output.endField(name, i);
            } else if (columns.get(i).isRequired()) {
                throw TarnException.internal(
                        "null value in key column \"" + columns.get(i).name() + "\"");
            }
        }
        output.endMessage();
    }
}
