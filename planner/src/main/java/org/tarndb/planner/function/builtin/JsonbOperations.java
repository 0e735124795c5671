package org.tarndb.planner.function.builtin;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.Json;
import org.tarndb.storage.type.Json.JsonArray;
import org.tarndb.storage.type.Json.JsonObject;
import org.tarndb.storage.type.Json.JsonString;

/** Containment tests and modifications of {@code jsonb} values (PostgreSQL manual, sections 8.14.3 and 9.16). */
final class JsonbOperations {
    /** A change at the end of a path. SET adds a missing item, but REPLACE does not. */
    enum Edit {
        DELETE,
        REPLACE,
        SET,
        INSERT_BEFORE,
        INSERT_AFTER
    }

    private JsonbOperations() {}

    /** Implements {@code @>}. Only at the top level can an array contain a bare scalar. */
    static boolean contains(Json outer, Json inner, Runnable poll) {
        return JsonValues.isScalar(inner) ? asElements(outer).contains(inner) : containsNested(outer, inner, poll);
    }

    private static boolean containsNested(@Nullable Json outer, Json inner, Runnable poll) {
        poll.run();
        if (outer instanceof JsonObject object && inner instanceof JsonObject part) {
            for (Map.Entry<String, Json> member : part.members().entrySet()) {
                if (!containsNested(object.get(member.getKey()), member.getValue(), poll)) {
                    return false;
                }
            }
            return true;
        }
        if (outer instanceof JsonArray array && inner instanceof JsonArray part) {
            for (Json element : part.elements()) {
                if (!anyContains(array.elements(), element, poll)) {
                    return false;
                }
            }
            return true;
        }
        return inner.equals(outer);
    }

    private static boolean anyContains(List<Json> candidates, Json inner, Runnable poll) {
        for (Json candidate : candidates) {
            if (containsNested(candidate, inner, poll)) {
                return true;
            }
        }
        return false;
    }

    /** Returns the top-level keys of an object, or the top-level strings of any other value. */
    static Set<String> keys(Json value) {
        return value instanceof JsonObject object
                ? object.members().keySet()
                : asElements(value).stream()
                        .filter(JsonString.class::isInstance)
                        .map(element -> ((JsonString) element).value())
                        .collect(Collectors.toSet());
    }

    static Json concat(Json left, Json right) {
        if (left instanceof JsonObject first && right instanceof JsonObject second) {
            SortedMap<String, Json> members = new TreeMap<>(first.members());
            members.putAll(second.members());
            return new JsonObject(members);
        }
        ArrayFunctions.checkLength(
                (long) asElements(left).size() + asElements(right).size());
        return new JsonArray(Stream.concat(asElements(left).stream(), asElements(right).stream())
                .toList());
    }

    private static List<Json> asElements(Json value) {
        return value instanceof JsonArray array ? array.elements() : List.of(value);
    }

    static Json removeKeys(Json target, Set<String> keys) {
        checkContainer(target);
        if (target instanceof JsonObject object) {
            SortedMap<String, Json> members = new TreeMap<>(object.members());
            members.keySet().removeAll(keys);
            return new JsonObject(members);
        }
        return new JsonArray(asElements(target).stream()
                .filter(element -> !(element instanceof JsonString string && keys.contains(string.value())))
                .toList());
    }

    static Json removeElement(Json target, long index) {
        if (target instanceof JsonObject) {
            throw JsonValues.invalid("cannot delete from object using integer index");
        }
        return remove(target, List.of(Long.toString(index)));
    }

    static Json remove(Json target, List<?> path) {
        return edit(target, path, Edit.DELETE, Json.NULL);
    }

    /** Changes the item at a path. The target is unchanged if a step before the last does not exist. */
    static Json edit(Json target, List<?> path, Edit edit, Json value) {
        checkContainer(target);
        boolean empty = target instanceof JsonObject object
                ? object.members().isEmpty()
                : asElements(target).isEmpty();
        PathEdit change = new PathEdit(path, edit, value);
        return path.isEmpty() || (empty && !change.creates()) ? target : change.apply(target, 0);
    }

    private static void checkContainer(Json target) {
        if (JsonValues.isScalar(target)) {
            throw JsonValues.invalid("cannot modify a JSON scalar");
        }
    }

    private record PathEdit(List<?> path, Edit edit, Json value) {
        boolean inserts() {
            return edit == Edit.INSERT_BEFORE || edit == Edit.INSERT_AFTER;
        }

        boolean creates() {
            return edit == Edit.SET || inserts();
        }

        Json apply(Json target, int level) {
            if (!(path.get(level) instanceof String step)) {
                throw new TarnException(
                        ErrorCode.NULL_VALUE_NOT_ALLOWED, "path element at position " + (level + 1) + " is null");
            }
            if (target instanceof JsonObject object) {
                return editObject(new TreeMap<>(object.members()), step, level);
            }
            return target instanceof JsonArray array
                    ? editArray(new ArrayList<>(array.elements()), step, level)
                    : target;
        }

        private Json editObject(SortedMap<String, Json> members, String key, int level) {
            if (level < path.size() - 1) {
                members.computeIfPresent(key, (unused, child) -> apply(child, level + 1));
            } else if (edit == Edit.DELETE) {
                members.remove(key);
            } else if (inserts() && members.containsKey(key)) {
                throw JsonValues.invalid("cannot replace existing key").withHint("Use jsonb_set to replace a value.");
            } else if (creates() || members.containsKey(key)) {
                members.put(key, value);
            }
            return new JsonObject(members);
        }

        private Json editArray(List<Json> elements, String step, int level) {
            Long parsed = JsonValues.parseIndex(step);
            if (parsed == null || parsed != parsed.intValue()) {
                throw new TarnException(
                        ErrorCode.INVALID_TEXT_REPRESENTATION,
                        "path element at position " + (level + 1) + " is not an integer: \"" + step + "\"");
            }
            int index = parsed.intValue() + (parsed < 0 ? elements.size() : 0);
            boolean last = level == path.size() - 1;
            if (index < 0 || index >= elements.size()) {
                if (last && creates()) {
                    elements.add(index < 0 ? 0 : elements.size(), value);
                }
            } else if (!last) {
                elements.set(index, apply(elements.get(index), level + 1));
            } else {
                switch (edit) {
                    case DELETE -> elements.remove(index);
                    case REPLACE, SET -> elements.set(index, value);
                    case INSERT_BEFORE -> elements.add(index, value);
                    case INSERT_AFTER -> elements.add(index + 1, value);
                }
            }
            return new JsonArray(elements);
        }
    }
}
