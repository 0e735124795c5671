package org.tarndb.planner.function.builtin;

import static org.tarndb.planner.function.builtin.AggregateFunctions.both;

import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.function.Arguments;
import org.tarndb.planner.function.Declarations;
import org.tarndb.planner.function.Function.Input;
import org.tarndb.planner.function.FunctionLibrary;
import org.tarndb.planner.function.ResolvedCall;
import org.tarndb.planner.function.builtin.JsonbOperations.Edit;
import org.tarndb.storage.error.ErrorCategory;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.ArrayShape;
import org.tarndb.storage.type.Casts;
import org.tarndb.storage.type.CollationProvider;
import org.tarndb.storage.type.Json;
import org.tarndb.storage.type.JsonText;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/** The operators and functions for {@code json} and {@code jsonb}. */
final class JsonFunctions implements FunctionLibrary {
    @Override
    public void declare(Declarations d) {
        declareAccess(d);
        declareExpansion(d);
        declareTests(d);
        declareEditing(d);
        declareConstructors(d);
        declareStandardSyntax(d);
    }

    private static void declareAccess(Declarations d) {
        d.scalar(
                        both("->(json, T) -> json for text, integer"),
                        "Returns a member, or an element counted from 0. Negative indexes count from the end.",
                        a -> JsonValues.get(a.value(0), a.value(1)))
                .mayReturnNull();
        d.scalar(
                        both("->>(json, T) -> text for text, integer"),
                        "Returns a member or element as text.",
                        a -> JsonValues.text(JsonValues.get(a.value(0), a.value(1))))
                .mayReturnNull();
        d.scalar(
                        "[](jsonb, T) -> jsonb for text, integer",
                        "Implements `value[key]`.",
                        a -> JsonValues.follow(a.value(0), List.of(a.print(1))))
                .mayReturnNull();
        d.scalar(
                        both("#>(json, text[]) -> json; json_extract_path(json, text...) -> json"),
                        "Returns the value at a path.",
                        JsonFunctions::follow)
                .mayReturnNull();
        d.scalar(
                        both("#>>(json, text[]) -> text; json_extract_path_text(json, text...) -> text"),
                        "Returns the value at a path as text.",
                        a -> JsonValues.text(follow(a)))
                .mayReturnNull();
        d.scalar(
                both("json_typeof(json) -> text"),
                "Returns object, array, string, number, boolean or null.",
                a -> JsonValues.typeName(a.value(0)));
        d.scalar(
                "_jsonb_sort_key(jsonb, text) -> jsonb",
                "Implements the order of `jsonb` in the collation of the second argument.",
                a -> sortKey((Json) a.value(0), a));
        d.scalar(both("json_array_length(json) -> integer"), "Returns the number of elements.", a ->
                (long) JsonValues.elements(a.value(0)).size());
        d.scalar(
                "jsonb_pretty(jsonb) -> text",
                "Returns indented text.",
                a -> new JsonWriter(a).pretty(jsonb(a, 0), "\n").result());
    }

    private static void declareExpansion(Declarations d) {
        d.setReturning(
                both("json_array_elements(from_json json) -> table(value json)"),
                "Returns the elements of an array.",
                a -> SeriesFunctions.rows(JsonValues.elements(a.value(0)).stream()));
        d.setReturning(
                both("json_array_elements_text(from_json json) -> table(value text)"),
                "Returns the elements of an array as text.",
                a -> SeriesFunctions.rows(
                        JsonValues.elements(a.value(0)).stream().map(JsonValues::text)));
        d.setReturning(
                both("json_object_keys(json) -> setof text"),
                "Returns the keys of an object.",
                a -> SeriesFunctions.rows(
                        JsonValues.members(a.value(0)).stream().map(Map.Entry::getKey)));
        d.setReturning(
                both("json_each(from_json json) -> table(key text, value json)"),
                "Returns the members of an object.",
                a -> each(a.value(0), false));
        d.setReturning(
                both("json_each_text(from_json json) -> table(key text, value text)"),
                "Returns the members of an object as text.",
                a -> each(a.value(0), true));
        d.setReturning(
                        both("json_to_record(json) -> setof record"),
                        "Converts an object to one row. Needs a column definition list, such as `AS r (id integer)`.",
                        a -> records(a, Collections.singletonList(a.get(0)), null))
                .acceptsNulls()
                .stable(Input.TIME_ZONE);
        d.setReturning(
                        both("json_to_recordset(json) -> setof record"),
                        "Converts an array of objects to rows. Needs a column definition list.",
                        a -> records(a, JsonValues.elements(a.value(0)), null))
                .stable(Input.TIME_ZONE);
        d.scalar(
                        both("json_populate_record(anyelement, json) -> anyelement"),
                        "Converts an object to a row of the first argument's type, which also supplies missing fields.",
                        JsonFunctions::populate)
                .acceptsNulls()
                .stable(Input.TIME_ZONE);
        d.setReturning(
                        both("json_populate_recordset(anyelement, json) -> setof anyelement"),
                        "Applies `json_populate_record` to each element of an array.",
                        a -> records(a, a.isNull(1) ? List.of() : JsonValues.elements(a.value(1)), a.get(0)))
                .acceptsNulls()
                .stable(Input.TIME_ZONE);
        d.scalar(
                        "jsonb_populate_record_valid(anyelement, jsonb) -> boolean",
                        "Tests whether `jsonb_populate_record` can convert the object.",
                        JsonFunctions::canPopulate)
                .acceptsNulls()
                .stable(Input.TIME_ZONE);
    }

    private static void declareTests(Declarations d) {
        d.scalar(
                "@> jsonb_contains(jsonb, jsonb) -> boolean",
                "Tests whether the first value contains the second.",
                a -> JsonbOperations.contains(jsonb(a, 0), jsonb(a, 1), a::checkCancelled));
        d.scalar(
                "<@ jsonb_contained(jsonb, jsonb) -> boolean",
                "Tests whether the second value contains the first.",
                a -> JsonbOperations.contains(jsonb(a, 1), jsonb(a, 0), a::checkCancelled));
        d.scalar(
                "? jsonb_exists(jsonb, text) -> boolean",
                "Tests for a top-level key or array element.",
                a -> JsonbOperations.keys(jsonb(a, 0)).contains(a.text(1)));
        d.scalar(
                "?| jsonb_exists_any(jsonb, text[]) -> boolean",
                "Tests whether any of the keys exists.",
                a -> !Collections.disjoint(JsonbOperations.keys(jsonb(a, 0)), keys(path(a))));
        d.scalar(
                "?& jsonb_exists_all(jsonb, text[]) -> boolean",
                "Tests whether all of the keys exist.",
                a -> JsonbOperations.keys(jsonb(a, 0)).containsAll(keys(path(a))));
    }

    private static void declareEditing(Declarations d) {
        d.scalar(
                "|| jsonb_concat(jsonb, jsonb) -> jsonb",
                "Merges two objects, or concatenates other values into an array.",
                a -> JsonbOperations.concat(jsonb(a, 0), jsonb(a, 1)));
        d.scalar(
                "-(jsonb, text) -> jsonb; -(jsonb, text[]) -> jsonb",
                "Removes keys or string elements.",
                a -> JsonbOperations.removeKeys(jsonb(a, 0), keys(editedPath(a))));
        d.scalar(
                "-(jsonb, integer) -> jsonb",
                "Removes an array element.",
                a -> JsonbOperations.removeElement(jsonb(a, 0), a.integer(1)));
        d.scalar(
                "#- jsonb_delete_path(jsonb, text[]) -> jsonb",
                "Removes the value at a path.",
                a -> JsonbOperations.remove(jsonb(a, 0), editedPath(a)));
        d.scalar(
                "jsonb_set(jsonb_in jsonb, path text[], replacement jsonb, create_if_missing boolean = true) -> jsonb",
                "Sets the value at a path.",
                a -> set(a, jsonb(a, 2)));
        d.scalar(
                        "jsonb_set_lax(jsonb_in jsonb, path text[], replacement jsonb, create_if_missing boolean = true,"
                                + " null_value_treatment text = 'use_json_null') -> jsonb",
                        "Sets the value at a path, with a choice of how to treat a NULL replacement.",
                        JsonFunctions::setLax)
                .acceptsNulls();
        d.scalar(
                "jsonb_insert(jsonb_in jsonb, path text[], replacement jsonb, insert_after boolean = false) -> jsonb",
                "Inserts an element or a new member.",
                a -> JsonbOperations.edit(
                        jsonb(a, 0), editedPath(a), a.bool(3) ? Edit.INSERT_AFTER : Edit.INSERT_BEFORE, jsonb(a, 2)));
        d.scalar(
                both("json_strip_nulls(target json, strip_in_arrays boolean = false) -> json"),
                "Removes null members at all levels.",
                a -> new JsonWriter(a).withoutNulls(a.value(0), a.bool(1)).result());
    }

    private static void declareConstructors(Declarations d) {
        d.scalar(
                        both("to_json(anyelement) -> json"),
                        "Converts any value.",
                        a -> new JsonWriter(a).value(a.value(0), a.type(0)).result())
                .stable(Input.TIME_ZONE);
        d.scalar(
                        "array_to_json(anyarray, pretty boolean = false) -> json;"
                                + " row_to_json(record, pretty boolean = false) -> json",
                        "Converts an array or a row.",
                        a -> new JsonWriter(a)
                                .nested(a.value(0), a.type(0), a.bool(1) ? ",\n " : ",")
                                .result())
                .stable(Input.TIME_ZONE);
        d.scalar(both("json_build_array([any...]) -> json"), "Builds an array.", a -> buildArray(a, 0, false))
                .neverNull()
                .stable(Input.TIME_ZONE);
        d.scalar(
                        both("json_build_object([any...]) -> json"),
                        "Builds an object from alternating keys and values.",
                        a -> buildObject(a, 0, false, false))
                .neverNull()
                .stable(Input.TIME_ZONE);
        d.scalar(
                both("json_object(text[]) -> json; json_object(keys text[], values text[]) -> json"),
                "Builds an object of strings. A single array alternates keys and values, or holds pairs.",
                JsonFunctions::objectOfText);
    }

    private static void declareStandardSyntax(Declarations d) {
        d.scalar(
                        "json_scalar(any) -> json",
                        "Converts any value.",
                        a -> new JsonWriter(a).value(a.value(0), a.type(0)).result())
                .stable(Input.TIME_ZONE);
        d.scalar(
                        both("$json_construct_array(absent_on_null boolean, unique_keys boolean [, any...]) -> json"),
                        "Implements `JSON_ARRAY`.",
                        a -> buildArray(a, 2, a.bool(0)))
                .neverNull()
                .stable(Input.TIME_ZONE);
        d.scalar(
                        both("$json_construct_object(absent_on_null boolean, unique_keys boolean [, any...]) -> json"),
                        "Implements `JSON_OBJECT`.",
                        a -> buildObject(a, 2, a.bool(0), a.bool(1)))
                .neverNull()
                .stable(Input.TIME_ZONE);
        d.scalar(both("$json_collect(anyarray) -> json"), "Implements `JSON_ARRAY` of a query.", JsonFunctions::collect)
                .mayReturnNull()
                .stable(Input.TIME_ZONE);
        d.scalar("$json_parse(text, unique_keys boolean) -> json", "Implements `JSON` and `FORMAT JSON`.", a -> {
            if (a.bool(1) && !JsonText.hasUniqueKeys(a.text(0))) {
                throw new TarnException(ErrorCode.DUPLICATE_JSON_KEY, "duplicate JSON object key value");
            }
            return SqlType.JSON.parse(a.text(0), ZoneOffset.UTC);
        });
        d.scalar(
                "$json_encode(json) -> text",
                "Implements `JSON_SERIALIZE`, and `RETURNING` a string type.",
                a -> a.resultType().kind() == TypeKind.BYTEA
                        ? Casts.assign(SqlType.TEXT.encode(a.text(0)), SqlType.BYTEA, a.resultType(), ZoneOffset.UTC)
                        : a.resultType().parse(a.text(0), ZoneOffset.UTC));
        d.scalar(
                "$is_json(text, type text, unique_keys boolean) -> boolean",
                "Implements `IS JSON`.",
                JsonFunctions::isJson);
    }

    private static @Nullable Object collect(Arguments a) {
        List<@Nullable Object> values = new ArrayList<>();
        for (Object row : ArrayFunctions.array(a, 0)) {
            values.add(row == null ? null : SqlType.elements(row).get(0));
        }
        return values.isEmpty()
                ? null
                : new JsonWriter(a)
                        .aggregate(values, a.type(0).element().fields().get(0).type(), true)
                        .result();
    }

    private static boolean isJson(Arguments a) {
        String text = a.text(0);
        try {
            SqlType.JSON.parse(text, ZoneOffset.UTC);
        } catch (TarnException e) {
            if (e.code() != ErrorCode.INVALID_TEXT_REPRESENTATION) {
                throw e;
            }
            return false;
        }
        String type = JsonValues.isScalar(text) ? "scalar" : JsonValues.typeName(text);
        return (a.text(1).equals("value") || a.text(1).equals(type)) && (!a.bool(2) || JsonText.hasUniqueKeys(text));
    }

    private static Json jsonb(Arguments a, int index) {
        return (Json) a.value(index);
    }

    /** Returns the strings after the first argument, which are either an array or separate arguments. */
    private static List<?> path(Arguments a) {
        return a.count() > 1 && a.value(1) instanceof List<?> array
                ? array
                : IntStream.range(1, a.count()).mapToObj(a::value).toList();
    }

    /** Returns {@link #path} for a function that changes a value. Only these reject multidimensional arrays. */
    private static List<?> editedPath(Arguments a) {
        return a.value(1) instanceof List ? ArrayFunctions.list(a, 1) : path(a);
    }

    private static Set<String> keys(List<?> strings) {
        return strings.stream().filter(Objects::nonNull).map(String.class::cast).collect(Collectors.toSet());
    }

    private static @Nullable Object follow(Arguments a) {
        return JsonValues.follow(a.value(0), path(a));
    }

    private static Iterator<@Nullable Object[]> each(Object object, boolean asText) {
        return JsonValues.members(object).stream()
                .<@Nullable Object[]>map(member -> new @Nullable Object[] {
                    member.getKey(), asText ? JsonValues.text(member.getValue()) : member.getValue()
                })
                .iterator();
    }

    private static Iterator<@Nullable Object[]> records(Arguments a, List<?> objects, @Nullable Object base) {
        SqlType type = requireRow(a.resultType());
        return SeriesFunctions.rows(objects.stream().map(object -> JsonValues.toRow(object, type, base, a)));
    }

    private static @Nullable Object populate(Arguments a) {
        SqlType type = requireRow(a.resultType());
        return a.isNull(1) ? a.get(0) : JsonValues.toRow(a.value(1), type, a.get(0), a);
    }

    private static boolean canPopulate(Arguments a) {
        SqlType type = requireRow(a.type(0));
        if (type.withNestedTypes()
                .anyMatch(nested -> nested.kind() == TypeKind.ROW
                        && nested.fields().stream().anyMatch(field -> field.domain() != null))) {
            throw new TarnException(ErrorCode.FEATURE_NOT_SUPPORTED, "validating a field of a domain is not supported");
        }
        try {
            JsonValues.toRow(a.get(1), type, a.get(0), a);
            return true;
        } catch (TarnException e) {
            if (ErrorCategory.of(e) != ErrorCategory.DATA) {
                throw e;
            }
            return false;
        }
    }

    private static SqlType requireRow(SqlType type) {
        if (type.kind() != TypeKind.ROW) {
            throw new TarnException(ErrorCode.DATATYPE_MISMATCH, "first argument must be a row type, not " + type);
        }
        if (type.equals(ResolvedCall.UNDEFINED_RECORD)) {
            throw new TarnException(ErrorCode.FEATURE_NOT_SUPPORTED, "could not determine the row type of the result")
                    .withHint("Call the function in FROM with a column definition list.");
        }
        return type;
    }

    private static Json set(Arguments a, Json value) {
        return JsonbOperations.edit(jsonb(a, 0), editedPath(a), a.bool(3) ? Edit.SET : Edit.REPLACE, value);
    }

    private static @Nullable Json setLax(Arguments a) {
        if (a.isNull(0) || a.isNull(1) || a.isNull(3)) {
            return null;
        }
        if (!a.isNull(2) && !a.isNull(4)) {
            return set(a, jsonb(a, 2));
        }
        return switch (String.valueOf(a.get(4))) {
            case "use_json_null" -> set(a, Json.NULL);
            case "delete_key" -> JsonbOperations.remove(jsonb(a, 0), editedPath(a));
            case "return_target" -> jsonb(a, 0);
            case "raise_exception" ->
                throw new TarnException(ErrorCode.NULL_VALUE_NOT_ALLOWED, "JSON value must not be null");
            default ->
                throw JsonValues.invalid("invalid null_value_treatment")
                        .withHint("Use delete_key, return_target, use_json_null or raise_exception.");
        };
    }

    private static Object buildArray(Arguments a, int first, boolean absentOnNull) {
        JsonWriter out = new JsonWriter(a).add("[");
        String separator = "";
        for (int i = first; i < a.count(); i++) {
            if (!absentOnNull || !a.isNull(i)) {
                out.add(separator).value(a.get(i), a.type(i));
                separator = ", ";
            }
        }
        return out.add("]").result();
    }

    private static Object buildObject(Arguments a, int first, boolean absentOnNull, boolean uniqueKeys) {
        if (a.count() % 2 != 0) {
            throw JsonValues.invalid("argument list must have even number of elements")
                    .withHint("The arguments must alternate keys and values.");
        }
        JsonWriter out = new JsonWriter(a).add("{");
        String separator = "";
        for (int i = first; i < a.count(); i += 2) {
            if (uniqueKeys) {
                out.requireUnique(a.get(i), a.type(i));
            }
            if (!absentOnNull || !a.isNull(i + 1) || (uniqueKeys && a.isNull(i))) {
                out.add(separator).key(a.get(i), a.type(i)).value(a.get(i + 1), a.type(i + 1));
                separator = ", ";
            }
        }
        return out.add("}").result();
    }

    private static Object objectOfText(Arguments a) {
        ArrayShape shape = ArrayShape.of(a.value(0));
        boolean pairs = a.count() == 1 && shape.dimensions() == 2 && shape.length(1) == 2;
        List<@Nullable Object> keys = pairs ? ArrayFunctions.array(a, 0) : ArrayFunctions.list(a, 0);
        List<@Nullable Object> values = pairs ? keys : ArrayFunctions.list(a, a.count() - 1);
        int stride = a.count() == 1 ? 2 : 1;
        if (keys.size() % stride != 0 || keys.size() != values.size()) {
            throw new TarnException(ErrorCode.ARRAY_SUBSCRIPT_ERROR, "numbers of keys and values must match");
        }
        JsonWriter out = new JsonWriter(a).add("{");
        for (int i = 0; i < keys.size(); i += stride) {
            if (keys.get(i) == null) {
                throw new TarnException(ErrorCode.NULL_VALUE_NOT_ALLOWED, "null value not allowed for object key");
            }
            out.add(i == 0 ? "" : ", ").key(keys.get(i), SqlType.TEXT).value(values.get(i + stride - 1), SqlType.TEXT);
        }
        return out.add("}").result();
    }

    /** Returns a value whose order by code point is the order of a value under the call's collation. */
    private static Json sortKey(Json value, Arguments a) {
        CollationProvider.Collator collator = a.collator();
        if (value instanceof Json.JsonString string && collator != null) {
            return new Json.JsonString(HexFormat.of().formatHex(collator.key(string.value())) + " " + string.value());
        } else if (value instanceof Json.JsonArray array) {
            return new Json.JsonArray(array.elements().stream()
                    .map(element -> sortKey(element, a))
                    .toList());
        } else if (value instanceof Json.JsonObject object) { // An array keeps the order of the members.
            List<Json> members = new ArrayList<>();
            object.members().forEach((name, member) -> members.addAll(List.of(new Json.JsonString(name), member)));
            return Json.JsonObject.of(Map.of("", sortKey(new Json.JsonArray(members), a)));
        }
        return value;
    }
}
