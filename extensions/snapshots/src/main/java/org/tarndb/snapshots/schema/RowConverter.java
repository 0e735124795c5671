package org.tarndb.snapshots.schema;

import org.jspecify.annotations.Nullable;
import org.tarndb.snapshots.schema.FileColumn.Role;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.codec.KeyCodec;
import org.tarndb.storage.codec.RowLayout;
import org.tarndb.storage.codec.RowReader;

/** A converter from stored table rows to data file rows. Immutable. */
public final class RowConverter {
    private final FileSchema schema;
    private final RowLayout layout;
    private final KeyCodec keyCodec;
    /** The table column for each file column, or -1 for the row ID. */
    private final int[] ordinals;

    private final Role[] roles;

    public RowConverter(TableDef table) {
        this(table, FieldIds.INITIAL);
    }

    public RowConverter(TableDef table, FieldIds fieldIds) {
        this.schema = FileSchema.of(table, fieldIds);
        this.layout = table.layout();
        this.keyCodec = table.keyCodec();
        this.roles = schema.columns().stream().map(FileColumn::role).toArray(Role[]::new);
        this.ordinals = new int[roles.length];
        int next = 0;
        for (int i = 0; i < ordinals.length; i++) {
            ordinals[i] = switch (roles[i]) {
                case VALUE -> next++;

                case ROW_ID -> -1;
            };
        }
    }

    public FileSchema schema() {
        return schema;
    }

    /** Decodes a stored row into values in file column order. */
    public @Nullable Object[] convert(byte[] key, byte[] row) {
        RowReader reader = layout.reader(row);
        @Nullable Object[] values = new @Nullable Object[ordinals.length];
        for (int i = 0; i < ordinals.length; i++) {
            values[i] = switch (roles[i]) {
                case VALUE -> reader.get(row, ordinals[i]);

                case ROW_ID -> keyCodec.decode(key)[0];
            };
        }
        return values;
    }

    /** Returns whether a row from an earlier table version can be decoded with the current definition. */
    public boolean canRead(byte[] row) {
        return layout.canRead(row);
    }

    /** Encodes the values of {@link FileSchema#keyColumns} as a row key. */
    public byte[] keyOf(@Nullable Object[] keyValues) {
        return keyCodec.encode(keyValues);
    }
}
