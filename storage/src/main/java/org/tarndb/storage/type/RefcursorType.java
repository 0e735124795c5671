package org.tarndb.storage.type;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** The type of a cursor's name. */
final class RefcursorType extends TextType {
    RefcursorType() {
        super(TypeKind.REFCURSOR, UNSPECIFIED, 0);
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
