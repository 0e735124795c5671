package org.tarndb.storage.type;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.tarndb.storage.type.Json.JsonArray;
import org.tarndb.storage.type.Json.JsonBoolean;
import org.tarndb.storage.type.Json.JsonNumber;
import org.tarndb.storage.type.Json.JsonObject;
import org.tarndb.storage.type.Json.JsonString;

/** The JSONB type. Rows store the normalized text, and the key encoding defines the order. */
final class JsonbType extends SqlType {
    // The key tags, in sort order.
    private static final int NULL = 1;
    private static final int STRING = 2;
    private static final int NUMBER = 3;
    private static final int FALSE = 4;
    private static final int TRUE = 5;
    private static final int ARRAY = 6;
    private static final int OBJECT = 7;

    JsonbType() {
        super(TypeKind.JSONB);
    }

    @Override
    Object input(String text, ZoneId zone) {
        return Json.parse(text);
    }

    @Override
    boolean canConvert(SqlType from) {
        return from.kind() == kind() || from.kind() == TypeKind.JSON;
    }

    @Override
    Object convert(Object value, SqlType from, ZoneId zone) {
        return value instanceof String text ? Json.parse(text) : value;
    }

    @Override
    public int compare(Object a, Object b) {
        return Arrays.compareUnsigned(encodeKey(a), encodeKey(b));
    }

    @Override
    public long heapBytes(Object value) {
        return heapBytes((Json) value, 0);
    }

    private static long heapBytes(Json value, int depth) {
        long bytes = 2 * OBJECT_BYTES;
        if (value instanceof JsonObject object && object.stored != null) {
            // This includes the tree, which any reader may create.
            return 3L * object.stored.length + 4 * OBJECT_BYTES * StoredJson.countNodes(object.stored, depth);
        } else if (value instanceof JsonObject object) {
            JsonText.checkDepth(depth);
            for (Map.Entry<String, Json> member : object.members().entrySet()) {
                bytes += OBJECT_BYTES + TEXT.heapBytes(member.getKey()) + heapBytes(member.getValue(), depth + 1);
            }
        } else if (value instanceof JsonArray array) {
            JsonText.checkDepth(depth);
            for (Json element : array.elements()) {
                bytes += heapBytes(element, depth + 1);
            }
        } else if (value instanceof JsonString string) {
            bytes += TEXT.heapBytes(string.value());
        }
        return bytes;
    }

    @Override
    public byte[] encode(Object value) {
        return value instanceof JsonObject object && object.stored != null
                ? object.stored.clone()
                : Utf8.encode(JsonText.format((Json) value));
    }

    @Override
    public Object decode(byte[] bytes, int from, int to) {
        return StoredJson.read(bytes, from, to);
    }

    @Override
    public byte[] encodeKey(Object value) {
        ByteArrayOutputStream key = new ByteArrayOutputStream();
        // PostgreSQL sorts an empty top-level array before all other values.
        if (!(value instanceof JsonArray array && array.elements().isEmpty())) {
            writeKey(key, (Json) value);
        }
        return key.toByteArray();
    }

    private static void writeKey(ByteArrayOutputStream key, Json value) {
        if (value instanceof JsonObject object) {
            key.write(OBJECT);
            key.writeBytes(Encodings.encodeLong(object.members().size(), Integer.BYTES));
            object.members().forEach((name, member) -> {
                Encodings.writeDelimited(key, Utf8.encode(name));
                writeKey(key, member);
            });
        } else if (value instanceof JsonArray array) {
            key.write(ARRAY);
            key.writeBytes(Encodings.encodeLong(array.elements().size(), Integer.BYTES));
            array.elements().forEach(element -> writeKey(key, element));
        } else if (value instanceof JsonString string) {
            key.write(STRING);
            Encodings.writeDelimited(key, Utf8.encode(string.value()));
        } else if (value instanceof JsonNumber number) {
            key.write(NUMBER);
            Encodings.writeDelimited(key, Encodings.encodeDecimalKey(number.value()));
        } else if (value instanceof JsonBoolean bool) {
            key.write(bool.value() ? TRUE : FALSE);
        } else {
            key.write(NULL);
        }
    }

    @Override
    public Object decodeKey(byte[] key) {
        return key.length == 0 ? new JsonArray(List.of()) : readKey(ByteBuffer.wrap(key));
    }

    private static Json readKey(ByteBuffer key) {
        int tag = key.get();
        return switch (tag) {
            case OBJECT -> {
                Map<String, Json> members = new HashMap<>();
                for (int i = key.getInt(); i > 0; i--) {
                    members.put(readString(key), readKey(key));
                }
                yield JsonObject.of(members);
            }
            case ARRAY -> {
                List<Json> elements = new ArrayList<>();
                for (int i = key.getInt(); i > 0; i--) {
                    elements.add(readKey(key));
                }
                yield new JsonArray(elements);
            }
            case STRING -> new JsonString(readString(key));
            case NUMBER -> new JsonNumber(Encodings.decodeDecimalKey(Encodings.readDelimited(key)));
            case FALSE, TRUE -> new JsonBoolean(tag == TRUE);
            default -> Json.NULL;
        };
    }

    private static String readString(ByteBuffer key) {
        return new String(Encodings.readDelimited(key), StandardCharsets.UTF_8);
    }

    @Override
    public boolean hasLosslessKey() {
        return false;
    }
}
