package org.tarndb.snapshots.parquet;

import java.io.IOException;
import java.io.OutputStream;
import java.time.ZoneId;
import java.util.List;
import java.util.function.LongConsumer;
import org.tarndb.storage.type.SqlType;
import org.tarndb.txn.snapshot.ParquetFormat;

/** The Parquet format of COPY and of the shell's import. */
public final class DefaultParquetFormat implements ParquetFormat {
    @Override
    public RowSource read(Input input, long sizeBytes, ZoneId zone, LongConsumer memory) {
        return new ImportReader(input, sizeBytes, zone, memory);
    }

    @Override
    public RowSink write(OutputStream output, List<SqlType.Field> columns, int bufferBytes, LongConsumer memory)
            throws IOException {
        return new ExportWriter(output, columns, bufferBytes, memory);
    }
}
