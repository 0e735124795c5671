package org.tarndb.storage.type;

/** A type whose values are ordered and encoded as signed integers. */
abstract class LongType extends SqlType {
    private final int width;

    LongType(TypeKind kind, int precision, int width) {
        super(kind, precision, 0);
        this.width = width;
    }

    @Override
    public final int compare(Object a, Object b) {
        return Long.compare((Long) a, (Long) b);
    }

    @Override
    public final int width() {
        return width;
    }

    @Override
    public final byte[] encode(Object value) {
        return Encodings.encodeLong((Long) value, width);
    }

    @Override
    public final Object decode(byte[] bytes, int from, int to) {
        return Encodings.decodeLong(bytes, from, to);
    }

    @Override
    public final byte[] encodeKey(Object value) {
        return Encodings.flipSign(encode(value));
    }

    @Override
    public final Object decodeKey(byte[] key) {
        return decode(Encodings.flipSign(key.clone()), 0, width);
    }
}
