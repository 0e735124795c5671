package org.tarndb.planner.function.builtin;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.tarndb.planner.api.FunctionInfo;
import org.tarndb.planner.api.FunctionInfo.Value;
import org.tarndb.planner.function.Coercions;
import org.tarndb.planner.function.ComparisonType;
import org.tarndb.planner.function.FunctionRegistry;
import org.tarndb.planner.function.Intrinsic;
import org.tarndb.planner.function.ResolvedCall;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.BuiltinTypes;
import org.tarndb.storage.type.SqlType;

/** PostgreSQL's parameter lists for the built-in functions whose declarations differ, but accept the same calls. */
public final class PgSignatures {
    /**
     * Each line has names, a colon, and all their parameter lists separated by semicolons. Bars separate the types of
     * one parameter, and a hyphen omits it. A name without a declaration is a cast in the form of a call.
     */
    private static final String LISTS = """
            has_table_privilege has_sequence_privilege has_any_column_privilege: -|name|oid text|oid text
            has_database_privilege has_foreign_data_wrapper_privilege has_function_privilege: -|name|oid text|oid text
            has_language_privilege has_schema_privilege has_server_privilege: -|name|oid text|oid text
            has_tablespace_privilege has_type_privilege: -|name|oid text|oid text
            has_column_privilege: -|name|oid text|oid text|int2 text
            pg_has_role: -|name|oid name|oid text
            row_security_active: text|oid
            pg_database_size pg_tablespace_size: name|oid
            pg_size_pretty: int8|numeric
            pg_get_serial_sequence: text text
            pg_get_viewdef: text|oid -|bool; oid int4
            pg_get_indexdef: oid; oid int4 bool
            pg_typeof: any
            obj_description: oid -|name
            shobj_description: oid name
            oidvectortypes: oidvector
            regclass: text
            nextval currval: regclass
            setval: regclass int8 -|bool
            char_length character_length: text|bpchar
            length: text|bpchar|bytea|bit|tsvector; bytea name
            convert: bytea name name
            convert_from: bytea name
            convert_to: text name
            quote_literal quote_nullable: text|anyelement
            parse_ident: text bool
            lag lead: anyelement -|int4; anycompatible int4 anycompatible
            json_extract_path json_extract_path_text: json text[]
            jsonb_extract_path jsonb_extract_path_text: jsonb text[]
            json_populate_record json_populate_recordset: anyelement json bool
            setweight: tsvector "char" -|text[]
            ts_filter: tsvector "char"[]
            rank dense_rank percent_rank cume_dist: -|any
            int4multirange: -|int4range|int4range[]
            int8multirange: -|int8range|int8range[]
            nummultirange: -|numrange|numrange[]
            datemultirange: -|daterange|daterange[]
            tsmultirange: -|tsrange|tsrange[]
            tstzmultirange: -|tstzrange|tstzrange[]
            bool: int4|jsonb
            bytea: int2|int4|int8
            int2: int4|int8|numeric|float4|float8|jsonb|bytea
            int4: int2|int8|numeric|float4|float8|jsonb|bytea|bit|bool|"char"
            int8: int2|int4|numeric|float4|float8|jsonb|bytea|bit|oid
            numeric: int2|int4|int8|float4|float8|jsonb; numeric int4
            float4: int2|int4|int8|numeric|float8|jsonb
            float8: int2|int4|int8|numeric|float4|jsonb
            oid: int8
            text: bpchar|name|"char"|bool|inet
            varchar: name; varchar int4 bool
            bpchar: name|"char"; bpchar int4 bool
            name: text|varchar|bpchar
            date: timestamp|timestamptz
            time: timetz|timestamp|timestamptz|interval; time int4
            timetz: time|timestamptz; timetz int4
            timestamp: date|timestamptz; timestamp int4; date time
            timestamptz: date -|time|timetz; timestamp; timestamptz int4
            interval: time; interval int4
            cidr: inet
            macaddr: macaddr8
            macaddr8: macaddr
            """;

    /** The text of the lists, by function. */
    private static final Map<String, String> BY_NAME = parse();

    private static final Map<String, FunctionRegistry> OVERLOADS = new ConcurrentHashMap<>();

    private PgSignatures() {}

    /** Returns the types to which PostgreSQL converts the arguments of a call. See {@link ResolvedCall#parameterType}. */
    public static List<SqlType> parameterTypes(ResolvedCall call, List<SqlType> given) {
        // Like comparisons, the four arithmetic operators take integers of different sizes.
        boolean integers = given.stream().allMatch(type -> type.kind().isInteger() && !type.equals(SqlType.OID));
        if (call.function() instanceof Intrinsic operator
                && (operator.isComparison()
                        || (integers && call.definition().isOperator() && operator != Intrinsic.MODULO))) {
            return ComparisonType.operandTypes(given.get(0), given.get(1));
        }
        ResolvedCall listed = listedOverload(call, given);
        return IntStream.range(0, given.size())
                .mapToObj(i -> listed.parameterType(i, given.get(i)))
                .toList();
    }

    /**
     * Returns the parameter type of the function that converts a value in a call such as {@code date(x)}.
     *
     * @throws TarnException UNDEFINED_FUNCTION or AMBIGUOUS_FUNCTION
     */
    public static SqlType castParameter(String function, SqlType given) {
        return overloads(function).resolve(function, List.of(given)).parameterType(0, given);
    }

    private static ResolvedCall listedOverload(ResolvedCall call, List<SqlType> given) {
        String name = call.definition().sqlName();
        if (!BY_NAME.containsKey(name)
                || call.definition().extension() != null
                || call.variadicStart() >= 0
                || !call.positions().isEmpty()) {
            return call;
        }
        try {
            return overloads(name).resolve(name, given);
        } catch (TarnException e) {
            return call; // The call omits a default, or only Tarn accepts it.
        }
    }

    private static Map<String, String> parse() {
        Map<String, String> byName = new LinkedHashMap<>();
        for (String line : LISTS.split("\n")) {
            int colon = line.indexOf(':');
            for (String name : line.substring(0, colon).split(" ", -1)) {
                byName.put(name, line.substring(colon + 2));
            }
        }
        return byName;
    }

    /** Returns the names of the parameter types of each listed overload of a function. */
    private static List<List<String>> lists(String name) {
        return Stream.ofNullable(BY_NAME.get(name))
                .flatMap(text -> Stream.of(text.split(";", -1)))
                .flatMap(list -> expand(list.strip()).stream())
                .toList();
    }

    /** Returns the lists of a function as functions without implementations, for overload resolution. */
    private static FunctionRegistry overloads(String function) {
        return OVERLOADS.computeIfAbsent(
                BY_NAME.containsKey(function) ? function : "",
                name -> new FunctionRegistry(List.of(d -> lists(name)
                        .forEach(types ->
                                d.scalar(name + "(" + String.join(", ", types) + ") -> unknown", "", a -> null)))));
    }

    /** Returns the overloads that {@code pg_proc} lists for the declared ones. */
    static List<FunctionInfo> of(List<FunctionInfo> declared) {
        Map<String, List<FunctionInfo>> byName = new LinkedHashMap<>();
        declared.forEach(function -> byName.computeIfAbsent(function.name(), name -> new ArrayList<>())
                .add(function));
        BY_NAME.keySet().forEach(name -> {
            List<FunctionInfo> models = byName.getOrDefault(name, List.of());
            byName.put(
                    name,
                    lists(name).stream()
                            .map(types -> overload(
                                    name,
                                    types.stream().map(PgSignatures::value).toList(),
                                    models))
                            .toList());
        });
        return byName.values().stream().flatMap(List::stream).toList();
    }

    private static List<List<String>> expand(String text) {
        List<List<String>> lists = List.of(List.of());
        for (String parameter : text.split(" ", -1)) {
            lists = lists.stream()
                    .flatMap(list -> Stream.of(parameter.split("\\|", -1))
                            .map(type -> type.equals("-")
                                    ? list
                                    : Stream.concat(list.stream(), Stream.of(type))
                                            .toList()))
                    .toList();
        }
        return lists;
    }

    private static Value value(String type) {
        return type.startsWith("any") ? PgFunctions.pseudoValue(type) : PgFunctions.value(type(type));
    }

    private static SqlType type(String name) {
        if (name.endsWith("[]")) {
            return SqlType.array(type(name.replace("[]", "")));
        }
        SqlType type = Objects.requireNonNull(BuiltinTypes.find(name, List.of()));
        return type.isVector() ? type : type.unconstrained();
    }

    /** Returns an overload with the properties of the most similar declared one. */
    private static FunctionInfo overload(String name, List<Value> parameters, List<FunctionInfo> models) {
        FunctionInfo model = models.stream()
                .max(Comparator.comparingInt(declared -> similarity(declared.parameters(), parameters)))
                .orElseGet(() -> cast(name, parameters));
        return model.withParameters(
                similarity(model.parameters(), parameters) > 2 * parameters.size() ? model.parameters() : parameters);
    }

    /** Returns twice the number of positions with the same type, plus one if the lists have the same length. */
    private static int similarity(List<Value> a, List<Value> b) {
        int score = a.size() == b.size() ? 1 : 0;
        for (int i = 0; i < Math.min(a.size(), b.size()); i++) {
            score += PgFunctions.typeOid(a.get(i)) == PgFunctions.typeOid(b.get(i)) ? 2 : 0;
        }
        return score;
    }

    private static FunctionInfo cast(String name, List<Value> parameters) {
        return new FunctionInfo(
                Catalog.PG_CATALOG,
                name,
                "Converts to " + type(name) + ".",
                false,
                parameters,
                List.of(value(name)),
                false,
                Coercions.volatility(Objects.requireNonNull(parameters.get(0).type()), type(name)),
                true);
    }
}
