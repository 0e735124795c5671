package org.tarndb.jdbc;

import java.io.InputStream;
import java.io.OutputStream;
import java.io.Reader;
import java.io.Writer;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/**
 * The streams for {@code COPY ... FROM STDIN} and {@code COPY ... TO STDOUT}. They belong to a connection and stay set
 * until they are replaced. Unwrap this interface from the connection or from one of its statements:
 *
 * <pre>{@code
 * connection.unwrap(CopyStreams.class).setCopyInput(reader);
 * long rows = statement.executeLargeUpdate("COPY item FROM STDIN (FORMAT csv)");
 * }</pre>
 */
public interface CopyStreams {
    /** Sets the stream that COPY FROM STDIN reads, or removes it. The stream is never closed. */
    void setCopyInput(@Nullable Reader input) throws SQLException;

    /** Sets the stream that COPY TO STDOUT writes, or removes it. The stream is flushed but never closed. */
    void setCopyOutput(@Nullable Writer output) throws SQLException;

    /** Sets the stream that COPY FROM STDIN reads in Parquet format, or removes it. The stream is never closed. */
    void setCopyInputStream(@Nullable InputStream input) throws SQLException;

    /** Sets the stream that COPY TO STDOUT writes in Parquet format, or removes it. The stream is never closed. */
    void setCopyOutputStream(@Nullable OutputStream output) throws SQLException;
}
