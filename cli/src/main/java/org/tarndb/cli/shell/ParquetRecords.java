package org.tarndb.cli.shell;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;
import org.tarndb.txn.snapshot.ParquetFormat;

/** The rows of a Parquet file. The shell decodes them itself, because it needs the column types to create a table. */
final class ParquetRecords implements Records {
    private static final long MAX_MEMORY_BYTES = Runtime.getRuntime().maxMemory() / 3;

    private final ParquetFormat.RowSource rows;
    private final List<String> headings;
    private long memoryBytes;
    private long count;

    ParquetRecords(FileChannel file) throws IOException {
        rows = ParquetFormat.find()
                .read(
                        // The progress bar shows the channel's position.
                        (position, target, offset, length) ->
                                file.position(position).read(ByteBuffer.wrap(target, offset, length)),
                        file.size(),
                        ZoneOffset.UTC,
                        this::reserve);
        headings = rows.columns().stream().map(SqlType.Field::name).toList();
    }

    private void reserve(long bytes) {
        memoryBytes += bytes;
        if (memoryBytes > MAX_MEMORY_BYTES) {
            throw new TarnException(
                            ErrorCode.OUT_OF_MEMORY, "the pages of the Parquet file need more than a third of the heap")
                    .withHint("Write the file with smaller row groups, or give Java a larger heap.");
        }
    }

    @Override
    public List<String> headings() {
        return headings;
    }

    @Override
    public String declaredType(int column) {
        return rows.columns().get(column).type().toString();
    }

    @Override
    public void readAsJson(int column) {
        rows.readAsJson(column);
    }

    @Override
    public @Nullable List<@Nullable Cell> next() {
        @Nullable String[] row = rows.next();
        if (row == null) {
            return null;
        }
        count++;
        List<@Nullable Cell> cells = new ArrayList<>(row.length);
        for (int i = 0; i < row.length; i++) {
            String text = row[i];
            cells.add(
                    text == null
                            ? null
                            : new Cell(
                                    text,
                                    rows.columns().get(i).type().equals(SqlType.TEXT) ? Kind.UNTYPED : Kind.DECLARED));
        }
        return cells;
    }

    @Override
    public long line() {
        return count;
    }
}
