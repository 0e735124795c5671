package org.tarndb.txn.snapshot;

import java.io.IOException;
import java.io.OutputStream;
import java.time.ZoneId;
import java.util.List;
import java.util.ServiceLoader;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;

/**
 * The service provider interface for exchanging single Parquet files with other programs. Readers and writers are not
 * thread-safe. They pass each change of their memory use, in bytes, to a callback that may throw to reject it.
 */
public interface ParquetFormat {
    /** Returns the implementation on the class path, or throws FEATURE_NOT_SUPPORTED. */
    static ParquetFormat find() {
        return ServiceLoader.load(ParquetFormat.class, ParquetFormat.class.getClassLoader())
                .findFirst()
                .orElseThrow(() -> new TarnException(ErrorCode.FEATURE_NOT_SUPPORTED, "format parquet is not available")
                        .withHint("Add org.tarndb:tarn-snapshots to the class path."));
    }

    /** Random access to the bytes of a file. */
    @FunctionalInterface
    interface Input {
        /** Reads at least one byte at a position inside the file, and returns the number of bytes read. */
        int read(long position, byte[] target, int offset, int length) throws IOException;
    }

    /** The rows of a file, with values in PostgreSQL's text format. */
    interface RowSource {
        List<SqlType.Field> columns();

        /** Makes an array column return JSON. */
        void readAsJson(int column);

        /** Returns the next row, or null at the end. Throws BAD_COPY_FILE_FORMAT if the file is damaged. */
        @Nullable
        String @Nullable [] next();
    }

    /** A file that is being written. It is incomplete, and other programs reject it, until {@link #finish}. */
    interface RowSink extends AutoCloseable {
        /** Adds a row of values in their internal representation. */
        void write(@Nullable Object[] row) throws IOException;

        /** Writes the rest of the file and flushes the stream. */
        void finish() throws IOException;

        /** Releases the buffers, but does not close the stream. */
        @Override
        void close();
    }

    /**
     * Opens a file for reading, one page of each column at a time.
     *
     * @param zone the zone in which instants are formatted
     * @throws TarnException BAD_COPY_FILE_FORMAT, or FEATURE_NOT_SUPPORTED for a type without an equivalent
     */
    RowSource read(Input input, long sizeBytes, ZoneId zone, LongConsumer memory);

    /** Starts a file, of which about {@code bufferBytes} are held in memory. */
    RowSink write(OutputStream output, List<SqlType.Field> columns, int bufferBytes, LongConsumer memory)
            throws IOException;
}
