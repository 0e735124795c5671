package org.tarndb.storage.catalog;

import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.codec.KeyCodec;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.store.StoreSpace;

/** The checks that the keys of a row fit the engine of its table. */
public final class KeyLengths {
    private KeyLengths() {}

    /** Throws LIMIT_EXCEEDED if a new row key or entry of an ordered index is too long for the table's engine. */
    public static void check(TableDef table, int bytes) {
        if (bytes > StoreSpace.MAX_KEY_BYTES && table.engine() == TableEngine.LSM) {
            throw new TarnException(
                            ErrorCode.LIMIT_EXCEEDED,
                            "index row size " + bytes + " exceeds maximum " + StoreSpace.MAX_KEY_BYTES + " for table \""
                                    + table.name() + "\"")
                    .withHint("Index a hash of the value, such as md5(value).");
        }
    }

    /** Applies {@link #check} to all keys of a row, which has the large values that its indexes read. */
    public static void checkRow(TableDef table, byte[] row) {
        int rowKeyBytes = (table.hasPrimaryKey()
                        ? table.keyCodec().keyOf(table.layout(), row)
                        : KeyCodec.ROW_ID.encode(Long.MAX_VALUE))
                .length;
        check(table, rowKeyBytes);
        for (IndexEntries index : table.entries()) {
            byte[] key = index.isInverted() ? null : index.keyIfComputable(row);
            check(table, key == null ? 0 : key.length + rowKeyBytes);
        }
    }

    /** Returns whether rows that were stored under an earlier definition need {@link #checkRow}. */
    public static boolean needCheck(TableDef table, TableDef earlier) {
        return earlier.engine() == TableEngine.MEMORY
                && table.engine() == TableEngine.LSM
                && !(hasFixedWidth(table.keyCodec())
                        && table.entries().stream()
                                .allMatch(index -> index.isInverted() || hasFixedWidth(index.codecIfAvailable())));
    }

    private static boolean hasFixedWidth(@Nullable KeyCodec key) {
        return key != null
                && IntStream.range(0, key.parts())
                        .allMatch(i -> key.part(i).type().keyWidth() > 0);
    }
}
