package org.tarndb.storage.type;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.TarnException;

/** An immutable JSONB value. Equality and {@code toString} are those of PostgreSQL's {@code jsonb}. */
public sealed interface Json {
    Json NULL = new JsonNull();

    /**
     * Parses JSON text. The last of several members with the same key wins.
     *
     * @throws TarnException INVALID_TEXT_REPRESENTATION if the text is malformed
     */
    static Json parse(String text) {
        return JsonText.parse(text);
    }

    /** Returns the result of {@code jsonb_typeof}. */
    String typeName();

    /**
     * An object, whose keys are ordered by their length in UTF-8 and then by code point. A stored object is parsed only
     * when all of its members are needed.
     */
    final class JsonObject implements Json {
        private static final Comparator<String> KEY_ORDER = Utf8::compareShorterFirst;

        /** The number of searches of the text that cost about as much as parsing it. */
        private static final int MAX_SEARCHES = 16;

        /** The text from which the object was read, or null. */
        final byte @Nullable [] stored;

        private volatile @Nullable SortedMap<String, Json> members;

        /** Concurrent updates may be lost. */
        private int searches;

        public JsonObject(Map<String, ? extends Json> members) {
            SortedMap<String, Json> sorted = new TreeMap<>(KEY_ORDER);
            sorted.putAll(members);
            this.members = Collections.unmodifiableSortedMap(sorted);
            this.stored = null;
        }

        JsonObject(byte[] stored) {
            this.stored = stored;
        }

        public static JsonObject of(Map<String, ? extends Json> members) {
            return new JsonObject(members);
        }

        public SortedMap<String, Json> members() {
            SortedMap<String, Json> known = members;
            if (known == null) {
                known = ((JsonObject) JsonText.parseStored(toString())).members();
                members = known;
            }
            return known;
        }

        /** Returns the member with a key, or null. */
        public @Nullable Json get(String key) {
            return stored != null && members == null && searches++ < MAX_SEARCHES && StoredJson.isPlain(key)
                    ? StoredJson.member(stored, key)
                    : members().get(key);
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof JsonObject that && members().equals(that.members());
        }

        @Override
        public int hashCode() {
            return members().hashCode();
        }

        @Override
        public String typeName() {
            return "object";
        }

        @Override
        public String toString() {
            return stored == null ? JsonText.format(this) : Utf8.decode(stored, 0, stored.length);
        }
    }

    record JsonArray(List<Json> elements) implements Json {
        public JsonArray {
            elements = List.copyOf(elements);
        }

        @Override
        public String typeName() {
            return "array";
        }

        @Override
        public String toString() {
            return JsonText.format(this);
        }
    }

    record JsonString(String value) implements Json {
        @Override
        public String typeName() {
            return "string";
        }

        @Override
        public String toString() {
            return JsonText.quote(value);
        }
    }

    /** A number. It keeps its scale, which equality ignores. */
    record JsonNumber(BigDecimal value) implements Json {
        @Override
        public String typeName() {
            return "number";
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof JsonNumber that && value.compareTo(that.value) == 0;
        }

        @Override
        public int hashCode() {
            // Rounding limits the quadratic cost of removing zeros.
            return value.round(MathContext.DECIMAL128).stripTrailingZeros().hashCode();
        }

        @Override
        public String toString() {
            return value.toPlainString();
        }
    }

    record JsonBoolean(boolean value) implements Json {
        @Override
        public String typeName() {
            return "boolean";
        }

        @Override
        public String toString() {
            return String.valueOf(value);
        }
    }

    record JsonNull() implements Json {
        @Override
        public String typeName() {
            return "null";
        }

        @Override
        public String toString() {
            return "null";
        }
    }
}
