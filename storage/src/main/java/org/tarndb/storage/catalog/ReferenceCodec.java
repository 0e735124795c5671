package org.tarndb.storage.catalog;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.codec.KeyCodec;
import org.tarndb.storage.codec.KeyPart;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.Casts;
import org.tarndb.storage.type.NonFinite;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/**
 * An encoder that converts a row's foreign key columns to the referenced key. The referenced columns may have different
 * types. Immutable.
 */
public final class ReferenceCodec {
    private final TableDef table;
    private final KeyCodec codec;
    private final List<Integer> declaredOrder;
    /** Whether the stored values can be encoded without a conversion. */
    private final boolean sameTypes;

    public ReferenceCodec(TableDef referencing, ForeignKeyDef key, KeyCodec referenced) {
        List<KeyPart> parts = new ArrayList<>();
        boolean same = true;
        for (int i = 0; i < referenced.parts(); i++) {
            parts.add(referenced.part(i));
            SqlType type = referencing.layout().type(key.columns().get(i));
            SqlType target = referenced.part(i).type();
            same &= (type.kind().isCharacter() && target.kind() != TypeKind.CHAR)
                    ? Casts.isIdentity(type, target.unconstrained())
                    : type.equals(target)
                            || (type.kind() == TypeKind.INTERVAL && target.kind() == TypeKind.INTERVAL)
                            || (type.kind().isInteger() && target.kind().isInteger());
        }
        this.table = referencing;
        this.codec = KeyCodec.of(parts, key.columns());
        this.declaredOrder = key.declaredOrder();
        this.sameTypes = same;
    }

    /** Returns whether one of the columns is NULL, so that the row references nothing. */
    public boolean hasNull(byte[] row) {
        return codec.hasNull(table.layout(), row);
    }

    /** Returns the key that a row without NULLs references, or null if the key's types cannot hold its values. */
    public byte @Nullable [] keyOf(byte[] row) {
        if (sameTypes) {
            return codec.keyOf(table.layout(), row);
        }
        @Nullable Object[] values = new @Nullable Object[codec.parts()];
        for (int i = 0; i < values.length; i++) {
            values[i] = convertExactly(
                    table.layout().get(row, codec.column(i)),
                    ignoresTrailingSpaces(i) ? SqlType.BPCHAR : columnType(i),
                    codec.part(i).type());
            if (values[i] == null) {
                return null;
            }
        }
        return codec.encodePrefix(values, values.length);
    }

    /** Converts a value of the referenced key. Returns null if the referencing column cannot hold it. */
    public @Nullable Object referencingValue(int part, @Nullable Object value) {
        return sameTypes ? value : convertExactly(value, codec.part(part).type(), columnType(part));
    }

    /** Returns whether a part is a CHAR key, whose references can differ in their number of trailing spaces. */
    public boolean ignoresTrailingSpaces(int part) {
        return codec.part(part).type().kind() == TypeKind.CHAR
                && columnType(part).kind() != TypeKind.CHAR;
    }

    /** Formats a key with the names of the referencing columns, in the order of their declaration. */
    public String describe(byte[] key) {
        return RowText.key(table, codec, key, declaredOrder);
    }

    private SqlType columnType(int part) {
        return table.layout().type(codec.column(part));
    }

    private static @Nullable Object convertExactly(@Nullable Object value, SqlType from, SqlType to) {
        try {
            Object converted = Casts.cast(value, from, to);
            Object restored = Casts.cast(converted, to, from);
            return value != null && restored != null && from.compare(value, restored) == 0 ? converted : null;
        } catch (TarnException e) {
            if (e.code() != ErrorCode.NUMERIC_OUT_OF_RANGE && !(value instanceof NonFinite)) {
                throw e;
            }
            return null;
        }
    }
}
