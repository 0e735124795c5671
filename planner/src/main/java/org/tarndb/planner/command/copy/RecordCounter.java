package org.tarndb.planner.command.copy;

import java.nio.charset.StandardCharsets;
import java.util.function.LongPredicate;
import org.tarndb.storage.env.FileHandle;
import org.tarndb.storage.error.Cancellation;

/** A lower bound of the number of records in a text or CSV file, which costs much less than locking their keys. */
final class RecordCounter {
    private static final int CHUNK_BYTES = 64 << 10;

    private final boolean isCsv;
    private final int quote;
    private final int escape;
    private boolean isQuoted;
    private boolean isEscaped;
    private boolean isAtEnd;
    private long records;

    private RecordCounter(CopyOptions options) {
        isCsv = options.csv;
        quote = isCsv ? options.quote : Integer.MAX_VALUE;
        escape = isCsv ? options.escape : '\\';
        records = options.header == CopyOptions.Header.NONE ? 0 : -1;
    }

    /** Counts records until there are enough, or until the rest of the file is unlikely to have enough. */
    static long count(FileHandle file, CopyOptions options, LongPredicate isEnough, Cancellation cancellation) {
        long size = file.size();
        // In other encodings, a byte may be part of any character.
        if (!options.encoding.equals(StandardCharsets.UTF_8) || !isEnough.test(size)) {
            return 0;
        }
        RecordCounter counter = new RecordCounter(options);
        byte[] chunk = new byte[CHUNK_BYTES];
        long position = 0;
        for (int length; !counter.isAtEnd && (length = file.read(position, chunk, 0, CHUNK_BYTES)) > 0; ) {
            cancellation.throwIfCancelled();
            counter.add(chunk, length);
            position += length;
            if (isEnough.test(counter.records) || !isEnough.test((long) ((double) counter.records * size / position))) {
                break;
            }
        }
        return Math.max(0, counter.records);
    }

    private void add(byte[] bytes, int length) {
        for (int i = 0; i < length; i++) {
            int c = bytes[i];
            if (isEscaped) {
                isEscaped = false;
                if (c == '.' && !isCsv) {
                    isAtEnd = true;
                    return;
                }
            } else if (c == '\n') {
                records += isQuoted ? 0 : 1;
            } else if (c == quote) {
                isQuoted = !isQuoted;
            } else if (c == escape) {
                isEscaped = isQuoted || !isCsv;
            }
        }
    }
}
