package org.tarndb.snapshots.schema;

/**
 * The mapping from column IDs to Iceberg field IDs.
 *
 * <p>Column IDs survive renames and are never reused, so the mapping needs no stored state. Each column owns several
 * consecutive field IDs. A type change that Iceberg cannot treat as widening switches to another of them, so readers
 * see a new field.
 */
final class FieldIds {
    /** The hidden key of a table without a primary key. */
    static final int ROW_ID = 1;

    private static final int FIRST = 8;
    private static final int IDS_PER_COLUMN = 4;
    private static final int OFFSET = 1;
    private static final int WIDE = 2;

    private FieldIds() {}

    static int ofValue(int columnId, FileType type, boolean wide) {
        int id = Math.addExact(FIRST, Math.multiplyExact(columnId, IDS_PER_COLUMN));
        return wide || type == FileType.DECIMAL_TEXT ? id + WIDE : id;
    }

    /** Returns the ID of the UTC offset field of a TIMESTAMP WITH TIME ZONE column. */
    static int ofOffset(int columnId) {
        return ofValue(columnId, FileType.INSTANT, false) + OFFSET;
    }

    static boolean belongToSameColumn(int id, int other) {
        return id >= FIRST && other >= FIRST && (id - FIRST) / IDS_PER_COLUMN == (other - FIRST) / IDS_PER_COLUMN;
    }

    /** Returns the highest field ID reserved for columns up to {@code lastColumnId}. */
    static int last(int lastColumnId) {
        return ofValue(lastColumnId + 1, FileType.INSTANT, false) - 1;
    }
}
