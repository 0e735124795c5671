package org.tarndb.storage.codec;

import org.jspecify.annotations.Nullable;

/**
 * An encoder of rows that take some of their values from a stored row. It copies the bytes of those values without
 * decoding them. Thread-safe.
 */
public final class RowCopier {
    private final RowLayout source;
    private final RowLayout target;
    private final int[] columns;

    /** The mapping for the schema of the latest row. It is immutable, so a race only repeats the work. */
    private @Nullable Mapping latest;

    private static final class Mapping {
        private final int schemaId;
        private final RowFormat format;

        /** For each target column, the stored column whose bytes it can take, or -1. */
        private final int[] storedColumns;

        private final boolean isIdentity;

        Mapping(int schemaId, RowFormat format, int[] storedColumns) {
            this.schemaId = schemaId;
            this.format = format;
            this.storedColumns = storedColumns;
            boolean same = storedColumns.length == format.columns();
            for (int i = 0; same && i < storedColumns.length; i++) {
                same = storedColumns[i] == i;
            }
            this.isIdentity = same;
        }
    }

    /**
     * Creates a copier.
     *
     * @param columns for each column of the target, a column of the source whose values suit it, or -1
     */
    public RowCopier(RowLayout source, RowLayout target, int[] columns) {
        this.source = source;
        this.target = target;
        this.columns = columns.clone();
    }

    /** Creates a copier between layouts with the same number of columns, which omits one column unless that is -1. */
    static RowCopier except(int omitted, RowLayout source, RowLayout target) {
        int[] columns = new int[target.columns()];
        for (int i = 0; i < columns.length; i++) {
            columns[i] = i == omitted ? -1 : i;
        }
        return new RowCopier(source, target, columns);
    }

    private Mapping mapping(byte[] row) {
        Mapping mapping = latest;
        return mapping != null && mapping.schemaId == RowLayout.schemaId(row) ? mapping : newMapping(row);
    }

    private Mapping newMapping(byte[] row) {
        RowFormat format = source.format(row);
        int[] stored = new int[columns.length];
        for (int i = 0; i < stored.length; i++) {
            int column = columns[i] < 0 ? -1 : source.storedColumn(row, columns[i]);
            stored[i] = column >= 0 && format.type(column).equals(target.type(i)) ? column : -1;
        }
        Mapping mapping = new Mapping(RowLayout.schemaId(row), format, stored);
        latest = mapping;
        return mapping;
    }

    /**
     * Returns the value that each target column takes from a row: {@link RowLayout#UNCHANGED} if its bytes can be
     * copied, a {@link LargeValue}, a value in internal form, or null. The caller may replace any of them.
     */
    public @Nullable Object[] values(byte[] row) {
        Mapping mapping = mapping(row);
        boolean hasReferences = LargeValue.isReferencedBy(row);
        @Nullable Object[] values = new @Nullable Object[columns.length];
        for (int i = 0; i < values.length; i++) {
            int stored = mapping.storedColumns[i];
            LargeValue large = hasReferences && columns[i] >= 0 ? source.largeValue(row, columns[i]) : null;
            if (large != null) {
                values[i] = large;
            } else if (stored < 0) {
                values[i] = columns[i] < 0 ? null : source.get(row, columns[i]);
            } else if (!mapping.format.isNull(row, stored)) {
                values[i] = RowLayout.UNCHANGED;
            }
        }
        return values;
    }

    /** Encodes the {@link #values} of a row, with room for a stamp. Fails like {@link RowLayout#encode(Object[])}. */
    public byte[] encode(@Nullable Object[] values, byte[] row, int stampBytes) {
        Mapping mapping = mapping(row);
        RowFormat format = target.currentFormat();
        byte[] patched = mapping.isIdentity && !LargeValue.isReferencedBy(row)
                ? format.patch(target.schemaId(), row, values, stampBytes)
                : null;
        return patched != null
                ? patched
                : format.encode(target.schemaId(), values, stampBytes, mapping.format, row, mapping.storedColumns);
    }
}
