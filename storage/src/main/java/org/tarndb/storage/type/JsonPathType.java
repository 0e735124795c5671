package org.tarndb.storage.type;

import java.nio.ByteBuffer;
import java.time.ZoneId;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** The JSONPATH type. Rows store the canonical text. */
final class JsonPathType extends SqlType {
    private static final byte BINARY_VERSION = 1;

    JsonPathType() {
        super(TypeKind.JSONPATH);
    }

    @Override
    Object input(String text, ZoneId zone) {
        return JsonPath.parse(text);
    }

    @Override
    public boolean isComparable() {
        return false;
    }

    @Override
    public int compare(Object a, Object b) {
        return TEXT.compare(a.toString(), b.toString());
    }

    @Override
    public long heapBytes(Object value) {
        return OBJECT_BYTES * value.toString().length();
    }

    @Override
    public byte[] encode(Object value) {
        return Utf8.encode(value.toString());
    }

    @Override
    public Object decode(byte[] bytes, int from, int to) {
        return JsonPathParser.parseStored(Utf8.decode(bytes, from, to - from));
    }

    @Override
    public byte[] send(Object value) {
        byte[] text = encode(value);
        return ByteBuffer.allocate(1 + text.length)
                .put(BINARY_VERSION)
                .put(text)
                .array();
    }

    @Override
    public Object receive(ByteBuffer data) {
        if (data.get() != BINARY_VERSION) {
            throw new TarnException(ErrorCode.INVALID_BINARY_REPRESENTATION, "unsupported jsonpath version number");
        }
        return JsonPath.parse(Utf8.decodeStrictly(data));
    }
}
