package org.tarndb.planner.function.builtin;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tarndb.planner.api.FunctionInfo;
import org.tarndb.planner.catalog.PgObjects;
import org.tarndb.planner.catalog.PgTrigger;
import org.tarndb.planner.function.AvailableExtension;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ExtensionDef;
import org.tarndb.storage.catalog.PseudoType;
import org.tarndb.storage.catalog.Volatility;
import org.tarndb.storage.type.NamedOid;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.SystemType;
import org.tarndb.storage.type.TypeOids;

/** The OIDs of the functions, which are the positions of their overloads in the registry. Thread-safe. */
public final class PgFunctions {
    /** The OID of {@code array_in}, by which clients recognize array types. */
    private static final long ARRAY_IN_OID = 750;

    private static final long FIRST_SUPPORT_OID = 5000;
    /** The types whose input function is {@code xin} rather than {@code x_in}. */
    private static final Pattern JOINED = Pattern.compile(
            "bool|bytea|char|name|int[248](vector)?|reg.*|text|oid(vector)?|[txc]id|xid8|float[48]|unknown|aclitem|bpchar|varchar|g?ts(vector|query)");
    /** The functions that {@code pg_type} and {@code pg_am} name. Only some of the send functions can be called. */
    private static final Map<String, Long> SUPPORT = new LinkedHashMap<>();

    private static final Map<Long, FunctionInfo> SUPPORT_BY_OID = new LinkedHashMap<>();
    /** The types whose input functions also take the OID and the modifier of the type. */
    private static final Pattern MODIFIED = Pattern.compile(
            "array|domain|(any(compatible)?)?(multi)?range|record|(var)?bit|(bp|var)char|interval|numeric|time(stamp)?(tz)?");

    static {
        for (String kind : List.of("array", "enum", "domain", "range", "multirange")) {
            addSupport(kind, pseudoValue("any" + kind.replace("domain", "")));
        }
        TypeOids.entries().forEach(type -> addSupport(type.name(), value(type.type())));
        Stream.concat(Stream.of(PseudoType.values()).map(PseudoType::sqlName), Stream.of("internal", "any"))
                .forEach(type -> addSupport(type, pseudoValue(type)));
        FunctionInfo.Value internal = pseudoValue("internal");
        Stream.of("array", "raw_array", "jsonb")
                .forEach(type -> addSupport(type + "_subscript_handler", internal, List.of(), internal));
        Stream.of("array", "range", "multirange", "ts")
                .forEach(type -> addSupport(type + "_typanalyze", internal, List.of(), value(SqlType.BOOLEAN)));
        for (String type :
                "bpchar varchar time timetz timestamp timestamptz interval bit varbit numeric".split(" ", -1)) {
            addSupport(type + "typmodin", value(SqlType.array(SystemType.CSTRING)), List.of(), value(SqlType.INTEGER));
            addSupport(type + "typmodout", value(SqlType.INTEGER), List.of(), value(SystemType.CSTRING));
        }
        Stream.of("heap_tableam_", "bt", "hash", "gist", "gin", "spg", "brin")
                .forEach(method -> addSupport(method + "handler", internal, List.of(), internal));
    }

    private static final long FIRST_OID = 6000;

    private PgFunctions() {}

    private static void addSupport(String type, FunctionInfo.Value value) {
        List<FunctionInfo.Value> details = MODIFIED.matcher(type).matches()
                ? List.of(value(SqlType.OID), value(SqlType.INTEGER))
                : type.equals("enum") ? List.of(value(SqlType.OID)) : List.of();
        addSupport(supportName(type, "in"), value(SystemType.CSTRING), details, value);
        addSupport(supportName(type, "out"), value, List.of(), value(SystemType.CSTRING));
        addSupport(supportName(type, "recv"), pseudoValue("internal"), details, value);
        addSupport(supportName(type, "send"), value, List.of(), value(SqlType.BYTEA));
    }

    private static void addSupport(
            String name, FunctionInfo.Value first, List<FunctionInfo.Value> rest, FunctionInfo.Value result) {
        long oid = name.equals("array_in") ? ARRAY_IN_OID : FIRST_SUPPORT_OID + SUPPORT.size();
        if (SUPPORT.putIfAbsent(name, oid) == null) {
            List<FunctionInfo.Value> parameters =
                    Stream.concat(Stream.of(first), rest.stream()).toList();
            SUPPORT_BY_OID.put(
                    oid,
                    new FunctionInfo(
                            Catalog.PG_CATALOG,
                            name,
                            "I/O",
                            false,
                            parameters,
                            List.of(result),
                            false,
                            Volatility.IMMUTABLE,
                            true));
        }
    }

    static FunctionInfo.Value value(SqlType type) {
        return new FunctionInfo.Value(null, type, type.shortName(), true, false);
    }

    static FunctionInfo.Value pseudoValue(String typeName) {
        return new FunctionInfo.Value(null, null, typeName, true, false);
    }

    public static long typeOid(FunctionInfo.Value value) {
        if (value.type() != null) {
            return TypeOids.of(value.type());
        }
        return switch (value.typeName()) {
            case "internal" -> PgObjects.INTERNAL_OID;
            case "any" -> PgObjects.ANY_OID;
            default ->
                Objects.requireNonNullElse(PseudoType.find(value.typeName()), PseudoType.ANYELEMENT)
                        .oid();
        };
    }

    public static long resultOid(FunctionInfo function) {
        return function.results().size() == 1 ? typeOid(function.results().get(0)) : PseudoType.RECORD.oid();
    }

    /** Holds the overloads, so that all libraries are loaded only when a query lists functions. */
    private static final class Overloads {
        static final Map<Long, FunctionInfo> BY_OID = new LinkedHashMap<>(SUPPORT_BY_OID);

        static {
            PgSignatures.of(BuiltinFunctions.REGISTRY.describe()).stream()
                    .filter(function -> !SUPPORT.containsKey(function.name()))
                    .forEach(function -> BY_OID.put(FIRST_OID + BY_OID.size(), function));
            PgTrigger.builtInFunctions()
                    .forEach((oid, name) -> BY_OID.put(
                            oid,
                            new FunctionInfo(
                                    Catalog.PG_CATALOG,
                                    name,
                                    "Trigger function.",
                                    false,
                                    List.of(),
                                    List.of(pseudoValue("trigger")),
                                    false,
                                    Volatility.VOLATILE,
                                    true)));
        }

        static final Map<String, List<Map.Entry<Long, FunctionInfo>>> BY_NAME = BY_OID.entrySet().stream()
                .collect(Collectors.groupingBy(entry -> entry.getValue().name()));
    }

    public static Map<Long, FunctionInfo> byOid() {
        return Collections.unmodifiableMap(Overloads.BY_OID);
    }

    /** Returns the functions of an extension by their OIDs, which are hashes. */
    public static Map<Long, FunctionInfo> of(ExtensionDef extension) {
        Map<Long, FunctionInfo> functions = new LinkedHashMap<>();
        for (FunctionInfo function : AvailableExtension.describe(extension)) {
            functions.put(PgObjects.hashedOid(extension.id(), function.specificName()), function);
        }
        return functions;
    }

    private static String supportName(String type, String action) {
        return (type.equals("money") ? "cash" : type) + (JOINED.matcher(type).matches() ? "" : "_") + action;
    }

    /** Returns the function with which a type or a class of types performs an action such as {@code in}. */
    public static NamedOid support(String type, String action) {
        return support(supportName(type, action));
    }

    /** Returns the support function with a name, or {@link NamedOid#NONE}. */
    public static NamedOid support(String name) {
        return SUPPORT.containsKey(name) ? new NamedOid(SUPPORT.get(name), name) : NamedOid.NONE;
    }

    public static Optional<Long> find(String name) {
        return overloads(name).map(Map.Entry::getKey).findFirst();
    }

    static Stream<Map.Entry<Long, FunctionInfo>> overloads(String name) {
        if (SUPPORT.containsKey(name)) {
            long oid = SUPPORT.get(name);
            return Stream.of(Map.entry(oid, Objects.requireNonNull(SUPPORT_BY_OID.get(oid))));
        }
        return Overloads.BY_NAME.getOrDefault(name, List.of()).stream();
    }

    static Optional<FunctionInfo> find(long oid) {
        return Optional.ofNullable(SUPPORT_BY_OID.get(oid)).or(() -> Optional.ofNullable(byOid().get(oid)));
    }

    static String printResult(FunctionInfo function) {
        String columns = print(function.results());
        return function.results().size() > 1
                ? "TABLE(" + columns + ")"
                : (function.returnsRows() ? "SETOF " : "") + columns;
    }

    static String print(List<FunctionInfo.Value> values) {
        return values.stream()
                .map(value -> (value.name() == null ? "" : value.name() + " ")
                        + (value.type() == null ? value.typeName() : value.type()))
                .collect(Collectors.joining(", "));
    }
}
