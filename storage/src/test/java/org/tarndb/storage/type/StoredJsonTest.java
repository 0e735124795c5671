package org.tarndb.storage.type;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.testkit.Sweep;
import org.tarndb.storage.type.Json.JsonArray;
import org.tarndb.storage.type.Json.JsonObject;
import org.tarndb.storage.type.Json.JsonString;

/** Compares the searches in stored text with the trees from which the text was written. */
class StoredJsonTest {
    private static final List<String> STRINGS =
            List.of("", "a", "ab", "b", "\"", "\\", "\\\"", "a\": 1, \"b", "}", "],[", "\n", "é", "\uD83D\uDE00", "n");
    private static final List<String> SCALARS = List.of(
            "0", "10", "-7", "1.50", "1e3", "999999999999999999", "9999999999999999999", "true", "false", "null");

    private final Random random = new Random(Sweep.seed());

    @Test
    void findsTheSameMembersAsTheTree() {
        for (int i = 0; i < 2000; i++) {
            Json tree = generate(0);
            byte[] text = SqlType.JSONB.encode(tree);
            Json stored = decode(text);
            assertEquals(tree.toString(), stored.toString());
            assertArrayEquals(text, SqlType.JSONB.encode(stored));
            assertEquals(tree, stored);
            assertEquals(tree.hashCode(), stored.hashCode());
            for (String key : tree instanceof JsonObject ? STRINGS : List.<String>of()) {
                Json expected = ((JsonObject) tree).members().get(key);
                Json found = ((JsonObject) decode(text)).get(key);
                assertEquals(String.valueOf(expected), String.valueOf(found));
                assertEquals(expected, found);
            }
        }
    }

    @Test
    void limitsTheNestingAroundAStoredObject() {
        Json deep = decode(SqlType.JSONB.encode(Json.parse("{\"a\":".repeat(500) + "1" + "}".repeat(500))));
        SqlType.JSONB.heapBytes(deep);
        assertThrows(TarnException.class, () -> SqlType.JSONB.heapBytes(new JsonArray(List.of(deep))));
        assertThrows(TarnException.class, () -> SqlType.JSONB.encode(new JsonArray(List.of(deep))));
    }

    private static Json decode(byte[] text) {
        return (Json) SqlType.JSONB.decode(text, 0, text.length);
    }

    private Json generate(int depth) {
        int kind = random.nextInt(depth > 2 ? 2 : 5);
        if (kind < 2) {
            return kind == 0 ? new JsonString(pick(STRINGS)) : Json.parse(pick(SCALARS));
        }
        Map<String, Json> members = new HashMap<>();
        for (int i = random.nextInt(5); i > 0; i--) {
            members.put(pick(STRINGS), generate(depth + 1));
        }
        return kind == 2 ? new JsonArray(new ArrayList<>(members.values())) : JsonObject.of(members);
    }

    private String pick(List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
