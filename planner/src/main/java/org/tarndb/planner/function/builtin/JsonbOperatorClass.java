package org.tarndb.planner.function.builtin;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.index.KeyQuery;
import org.tarndb.storage.index.OperatorClass;
import org.tarndb.storage.type.Json;
import org.tarndb.storage.type.Json.JsonArray;
import org.tarndb.storage.type.Json.JsonObject;
import org.tarndb.storage.type.JsonPath;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/** The operator classes for {@code jsonb}. A path is a list of member names; arrays do not count. */
record JsonbOperatorClass(String name, boolean hashesPaths) implements OperatorClass {

    /** Has a key for each member name, and for each scalar together with the last name of its path. */
    static final JsonbOperatorClass NAMES = new JsonbOperatorClass("jsonb_ops", false);

    /** Has a key for each scalar, which is a hash of the scalar and its whole path. */
    static final JsonbOperatorClass PATHS = new JsonbOperatorClass("jsonb_path_ops", true);

    // The first bytes of the keys of names. Those of scalars are smaller.
    /** A member name or a string that {@code ?} finds. */
    private static final byte TOP_LEVEL = 'T';

    private static final byte NESTED = 'N';

    // The constants of the 64-bit FNV-1a hash.
    private static final long HASH_SEED = 0xCBF29CE484222325L;
    private static final long HASH_PRIME = 0x100000001B3L;

    @Override
    public boolean isDefault() {
        return !hashesPaths;
    }

    @Override
    public boolean accepts(SqlType type) {
        return type.kind() == TypeKind.JSONB;
    }

    @Override
    public void keys(SqlType type, Object value, Consumer<byte[]> keys) {
        if (!hashesPaths) {
            JsonbOperations.keys((Json) value).forEach(name -> keys.accept(nameKey(TOP_LEVEL, name)));
        }
        addKeys((Json) value, HASH_SEED, true, keys);
    }

    private void addKeys(Json value, long path, boolean topLevel, Consumer<byte[]> keys) {
        if (value instanceof JsonObject object) {
            for (Map.Entry<String, Json> member : object.members().entrySet()) {
                if (!hashesPaths && !topLevel) {
                    keys.accept(nameKey(NESTED, member.getKey()));
                }
                addKeys(member.getValue(), extend(path, member.getKey()), false, keys);
            }
        } else if (value instanceof JsonArray array) {
            for (Json element : array.elements()) {
                addKeys(element, path, false, keys);
            }
        } else {
            keys.accept(scalarKey(path, value));
        }
    }

    /** Returns the hash of a path with one more name. */
    private long extend(long path, String name) {
        return hash(!hashesPaths ? HASH_SEED : path, SqlType.TEXT.encode(name));
    }

    private static long hash(long seed, byte[] bytes) {
        long hash = seed;
        for (byte b : bytes) {
            hash = (hash ^ (b & 0xFF)) * HASH_PRIME;
        }
        return hash * HASH_PRIME;
    }

    private byte[] scalarKey(long path, Json scalar) {
        byte[] value = SqlType.JSONB.encodeKey(scalar);
        return hashesPaths
                ? ByteBuffer.allocate(Long.BYTES).putLong(hash(path, value)).array()
                : ByteBuffer.allocate(value.length + Short.BYTES)
                        .put(value)
                        .putShort((short) (path >>> Integer.SIZE))
                        .array();
    }

    private static byte[] nameKey(byte level, String name) {
        byte[] text = SqlType.TEXT.encode(name);
        return ByteBuffer.allocate(1 + text.length).put(level).put(text).array();
    }

    /** Returns a query for the values that have a member with a name, at any depth. */
    KeyQuery member(String name) {
        return hashesPaths
                ? KeyQuery.ALL
                : KeyQuery.or(List.of(KeyQuery.key(nameKey(TOP_LEVEL, name)), KeyQuery.key(nameKey(NESTED, name))));
    }

    /** Returns a query for the values that have a scalar at a path, or anywhere if the path is null. */
    KeyQuery scalar(@Nullable List<String> path, Json scalar) {
        if (path == null) {
            return hashesPaths ? KeyQuery.ALL : KeyQuery.prefix(SqlType.JSONB.encodeKey(scalar));
        }
        long hash = HASH_SEED;
        for (String name : path) {
            hash = extend(hash, name);
        }
        return KeyQuery.key(scalarKey(hash, scalar));
    }

    @Override
    public boolean supports(Operator operator) {
        return operator.is("@>", "<@")
                || operator.is("@?")
                || operator.is("@@")
                || (!hashesPaths && (operator.is("?") || operator.is("?|") || operator.is("?&")));
    }

    @Override
    public KeyQuery query(Operator operator, List<@Nullable Object> arguments, UnaryOperator<String> settings) {
        Object argument = Objects.requireNonNull(arguments.get(operator.other()));
        if (argument instanceof JsonPath path) {
            JsonPathKeys keys = new JsonPathKeys(this);
            return operator.is("@?") ? keys.exists(path) : keys.matches(path);
        }
        if (operator.is("@>", "<@")) {
            List<KeyQuery> parts = new ArrayList<>();
            addContained((Json) argument, HASH_SEED, parts);
            return KeyQuery.and(parts);
        }
        List<KeyQuery> names = (operator.is("?") ? List.of(argument) : SqlType.elements(argument))
                .stream()
                        .filter(Objects::nonNull)
                        .map(name -> KeyQuery.key(nameKey(TOP_LEVEL, (String) name)))
                        .toList();
        return (operator.is("?&") ? KeyQuery.and(names) : KeyQuery.or(names)).exact();
    }

    /** Adds what a value must have to contain another. A name adds little if a scalar lies below it. */
    private void addContained(Json value, long path, List<KeyQuery> parts) {
        if (value instanceof JsonObject object) {
            for (Map.Entry<String, Json> member : object.members().entrySet()) {
                int before = parts.size();
                addContained(member.getValue(), extend(path, member.getKey()), parts);
                if (parts.size() == before) {
                    parts.add(member(member.getKey()));
                }
            }
        } else if (value instanceof JsonArray array) {
            for (Json element : array.elements()) {
                addContained(element, path, parts);
            }
        } else {
            parts.add(KeyQuery.key(scalarKey(path, value)));
        }
    }
}
