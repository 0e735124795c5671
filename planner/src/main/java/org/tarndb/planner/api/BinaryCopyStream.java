package org.tarndb.planner.api;

import java.io.IOException;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.type.SqlType;

/** The STDIN or STDOUT of a COPY statement in binary format. The server encodes the values. Not thread-safe. */
public interface BinaryCopyStream {
    /** Starts the next input row and returns its number of fields, or -1 at the end of the data. */
    int readRow() throws IOException;

    /** Reads the next field of the row. Returns null for SQL NULL. */
    @Nullable
    Object readField(SqlType type) throws IOException;

    /** Writes the current row of a result. */
    void writeRow(Rows row) throws IOException;
}
