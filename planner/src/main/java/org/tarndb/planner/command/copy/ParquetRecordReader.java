package org.tarndb.planner.command.copy;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.statement.StatementContext;
import org.tarndb.storage.env.FileHandle;
import org.tarndb.storage.sort.SpillFile;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;
import org.tarndb.txn.snapshot.ParquetFormat;

/** A reader for the Parquet format. Its column names count as the header, and each row counts as a line. */
final class ParquetRecordReader extends RecordReader {
    private final ParquetFormat.RowSource rows;
    private boolean headerPending;
    private long line;

    /**
     * Reads the footer of a file, or of STDIN if {@code file} is null.
     *
     * @param types the types of the target columns
     */
    ParquetRecordReader(@Nullable FileHandle file, List<SqlType> types, CopyOptions options, StatementContext context)
            throws IOException {
        super(options);
        ParquetFormat format = ParquetFormat.find();
        ParquetFormat.Input input;
        long sizeBytes;
        if (file == null) {
            Spool spool = new Spool(context.takeCopyInputStream(), context);
            input = spool;
            sizeBytes = spool.sizeBytes;
        } else {
            input = file::read;
            sizeBytes = file.size();
        }
        rows = format.read(
                input, sizeBytes, context.session().zone(), context.memory().newReservation()::add);
        if (rows.columns().size() != types.size()) {
            throw badFormat("Parquet file has " + rows.columns().size() + " columns, expected " + types.size())
                    .withDetail("Its columns are "
                            + String.join(
                                    ", ",
                                    rows.columns().stream()
                                            .map(SqlType.Field::name)
                                            .toList()) + ".");
        }
        for (int i = 0; i < types.size(); i++) {
            if (types.get(i).equals(SqlType.JSON) || types.get(i).equals(SqlType.JSONB)) {
                rows.readAsJson(i);
            } else if (types.get(i).kind() == TypeKind.INTERVAL
                    && rows.columns().get(i).type().equals(SqlType.BIGINT)) {
                // Arrow stores a duration as an integer of any unit.
                throw badFormat("Parquet column \"" + rows.columns().get(i).name()
                                + "\" has integers, whose unit is unknown")
                        .withHint("Load them into a bigint column, and multiply them by an interval.");
            }
        }
        headerPending = options.header != CopyOptions.Header.NONE;
    }

    @Override
    long line() {
        return line;
    }

    @Override
    boolean read() {
        if (headerPending) {
            headerPending = false;
            rows.columns().forEach(column -> add(column.name(), false));
            return true;
        }
        line++;
        @Nullable String[] row = rows.next();
        for (int i = 0; row != null && i < row.length; i++) {
            add(row[i], false);
        }
        return row != null;
    }

    /** A copy of a stream in a temporary file of the statement, because a Parquet file is read from its end. */
    private static final class Spool implements ParquetFormat.Input {
        private static final int BLOCK_BYTES = 1 << 15;

        private final SpillFile file;
        /** The distance between the starts of two blocks in the temporary file. */
        private long stride;

        private long sizeBytes;

        Spool(InputStream stream, StatementContext context) throws IOException {
            file = new SpillFile(context.memory().files());
            byte[] block = new byte[BLOCK_BYTES];
            for (int count; (count = stream.readNBytes(block, 0, BLOCK_BYTES)) > 0; sizeBytes += count) {
                context.cancellation().throwIfCancelled();
                file.append(block, 0, count);
                stride = sizeBytes == 0 ? file.size() : stride;
            }
        }

        @Override
        public int read(long position, byte[] target, int offset, int length) {
            byte[] block = file.read(position / BLOCK_BYTES * stride);
            int start = (int) (position % BLOCK_BYTES);
            int count = Math.min(length, block.length - start);
            System.arraycopy(block, start, target, offset, count);
            return count;
        }
    }
}
