package org.tarndb.planner.function.builtin;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.Json;
import org.tarndb.storage.type.Json.JsonArray;
import org.tarndb.storage.type.Json.JsonNumber;
import org.tarndb.storage.type.Json.JsonObject;

/** The member and element accessors of the SQL/JSON path language, in lax mode. */
final class JsonPath {
    private static final Pattern ROOT = Pattern.compile("\\s*(?:lax\\s+)?\\$\\s*");
    private static final Pattern ACCESSOR =
            Pattern.compile("(?:\\.(?:(?<key>[\\p{L}_][\\p{L}\\w]*)|\"(?<quoted>[^\"\\\\]*)\"|\\*)"
                    + "|\\[\\s*(?<subscript>\\*|last|0|[1-9]\\d{0,8}|\\$\\w+)\\s*])\\s*");

    private JsonPath() {}

    /**
     * Returns the items that a path selects.
     *
     * @throws TarnException FEATURE_NOT_SUPPORTED if the path contains anything but accessors
     */
    static List<Json> query(Json target, String path, Json variables, Runnable poll) {
        if (!(variables instanceof JsonObject object)) {
            throw JsonValues.invalid("\"vars\" argument is not an object");
        }
        Matcher token = ROOT.matcher(path);
        List<Json> items = List.of(target);
        int offset = read(token, 0, path);
        while (offset < path.length()) {
            poll.run();
            offset = read(token.usePattern(ACCESSOR), offset, path);
            String subscript = token.group("subscript");
            String key = token.group(token.group("key") == null ? "quoted" : "key");
            items = items.stream()
                    .map(JsonPath::unwrap)
                    .flatMap(array -> subscript == null
                            ? array.stream().flatMap(item -> members(item, key))
                            : elements(array, subscript, object))
                    .toList();
        }
        return items;
    }

    private static int read(Matcher token, int offset, String path) {
        if (!token.region(offset, path.length()).lookingAt()) {
            throw unsupported();
        }
        return token.end();
    }

    /** Treats any other item as an array of one element. */
    private static List<Json> unwrap(Json item) {
        return item instanceof JsonArray array ? array.elements() : List.of(item);
    }

    /** Returns the member with a key, or all members if the key is null. */
    private static Stream<Json> members(Json item, @Nullable String key) {
        if (!(item instanceof JsonObject object)) {
            return Stream.empty();
        }
        return key == null
                ? object.members().values().stream()
                : Stream.ofNullable(object.members().get(key));
    }

    private static Stream<Json> elements(List<Json> array, String subscript, JsonObject variables) {
        if (subscript.equals("*")) {
            return array.stream();
        }
        int index = subscript.equals("last") ? array.size() - 1 : index(subscript, variables);
        return index >= 0 && index < array.size() ? Stream.of(array.get(index)) : Stream.empty();
    }

    private static int index(String subscript, JsonObject variables) {
        if (!subscript.startsWith("$")) {
            return Integer.parseInt(subscript);
        }
        String name = subscript.substring(1);
        Json value = variables.members().get(name);
        if (value == null) {
            throw new TarnException(ErrorCode.UNDEFINED_OBJECT, "could not find jsonpath variable \"" + name + "\"");
        }
        if (value instanceof JsonNumber number && Math.abs(number.value().doubleValue()) <= Integer.MAX_VALUE) {
            return number.value().intValue();
        }
        throw unsupported();
    }

    private static TarnException unsupported() {
        return new TarnException(ErrorCode.FEATURE_NOT_SUPPORTED, "this jsonpath expression is not supported")
                .withHint("Use $ followed by .key, .*, [n], [last], [*] or [$variable] with an integer value.");
    }
}
