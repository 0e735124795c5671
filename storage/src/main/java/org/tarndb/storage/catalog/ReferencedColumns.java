package org.tarndb.storage.catalog;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.codec.KeyCodec;
import org.tarndb.storage.type.Casts;
import org.tarndb.storage.type.SqlType;

/**
 * The key that a foreign key referenced before a migration. The foreign key may be gone since.
 *
 * @param indexId a unique index, or {@link ForeignKeyDef#PRIMARY_KEY}
 */
public record ReferencedColumns(long tableId, long indexId) {
    public static ReferencedColumns of(ForeignKeyDef key) {
        return new ReferencedColumns(key.referencedTableId(), key.referencedIndexId());
    }

    /** Returns the ID of the key's {@link KeyLog}. It is negative, unlike that of a table's own log. */
    public long logId() {
        return -(indexId == ForeignKeyDef.PRIMARY_KEY ? tableId : indexId);
    }

    public KeyCodec codec(Catalog before) {
        TableDef table = before.requireTable(tableId);
        return indexId == ForeignKeyDef.PRIMARY_KEY
                ? table.keyCodec()
                : table.entries(Objects.requireNonNull(table.index(indexId))).codec();
    }

    /**
     * Returns the key's ordinals in a later version of the table or of a partition, or null if its values no longer
     * have the same encoding.
     */
    public @Nullable List<Integer> ordinalsIn(TableDef later, Catalog before) {
        KeyCodec codec = codec(before);
        TableDef earlier = before.requireTable(later.id());
        List<Integer> ordinals = new ArrayList<>();
        for (int part = 0; part < codec.parts(); part++) {
            int old = earlier.ordinalOf(before.requireTable(tableId), codec.column(part));
            int ordinal = later.ordinalOfSameColumn(earlier, old);
            if (ordinal < 0
                    || !areAlike(earlier.layout().type(old), later.layout().type(ordinal))) {
                return null;
            }
            ordinals.add(ordinal);
        }
        return ordinals;
    }

    /** Returns whether two types have the same values in memory and in keys, apart from their range. */
    public static boolean areAlike(SqlType from, SqlType to) {
        return (Casts.isIdentity(from, to) || Casts.isIdentity(to, from)) && KeyCodec.haveSameEncoding(from, to);
    }
}
