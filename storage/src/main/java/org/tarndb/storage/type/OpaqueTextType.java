package org.tarndb.storage.type;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.ZoneId;

/** REFCURSOR and VOID, whose values are strings without operators. */
final class OpaqueTextType extends TextType {
    OpaqueTextType(TypeKind kind) {
        super(kind, 0);
    }

    @Override
    Object input(String text, ZoneId zone) {
        return kind() == TypeKind.VOID ? "" : text;
    }

    @Override
    boolean canConvert(SqlType from) {
        return from.kind() == kind();
    }

    @Override
    boolean includes(SqlType other) {
        return other.kind() == kind();
    }

    @Override
    public boolean isComparable() {
        return false;
    }

    @Override
    public byte[] send(Object value) {
        return encode(value);
    }

    @Override
    public Object receive(ByteBuffer data) {
        return StandardCharsets.UTF_8.decode(data).toString();
    }
}
