package org.tarndb.planner.command.copy;

import java.io.IOException;
import java.util.List;
import org.tarndb.planner.api.BinaryCopyStream;
import org.tarndb.storage.type.SqlType;

/** A reader for the binary format, whose fields are typed values. Each row counts as a line. */
final class BinaryRecordReader extends RecordReader {
    private final BinaryCopyStream input;
    private final List<SqlType> types;
    private long line;

    BinaryRecordReader(BinaryCopyStream input, List<SqlType> types, CopyOptions options) {
        super(options);
        this.input = input;
        this.types = types;
    }

    @Override
    long line() {
        return line;
    }

    @Override
    SqlType type(int index) {
        return types.get(index);
    }

    @Override
    boolean read() throws IOException {
        line++;
        int count = input.readRow();
        if (count == -1) {
            return false;
        }
        if (count != types.size()) {
            throw badFormat("row field count is " + count + ", expected " + types.size());
        }
        for (SqlType type : types) {
            add(input.readField(type), false);
        }
        return true;
    }
}
