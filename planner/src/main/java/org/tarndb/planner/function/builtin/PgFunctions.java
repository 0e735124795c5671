package org.tarndb.planner.function.builtin;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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
import org.tarndb.storage.type.NamedOid;
import org.tarndb.storage.type.TypeOids;

/** The OIDs of the functions, which are the positions of their overloads in the registry. Thread-safe. */
public final class PgFunctions {
    /** The OID of {@code array_in}, by which clients recognize array types. */
    private static final long ARRAY_IN_OID = 750;

    private static final long FIRST_SUPPORT_OID = 5000;
    /** The types whose input function is {@code xin} rather than {@code x_in}. */
    private static final Pattern JOINED = Pattern.compile(
            "bool|bytea|char|name|int[248](vector)?|reg.*|text|oid(vector)?|[txc]id|float[48]|unknown|aclitem|bpchar|varchar|ts(vector|query)");
    /** The functions that {@code pg_type} names for input and output. They cannot be called. */
    private static final Map<String, Long> SUPPORT = new LinkedHashMap<>();

    static {
        SUPPORT.put("array_in", ARRAY_IN_OID);
        Stream.concat(
                        Stream.of("array", "enum", "domain", "range", "multirange"),
                        TypeOids.entries().stream().map(TypeOids.Entry::name))
                .flatMap(type -> Stream.of("in", "out", "recv", "send").map(action -> supportName(type, action)))
                .forEach(name -> SUPPORT.putIfAbsent(name, FIRST_SUPPORT_OID + SUPPORT.size()));
    }

    private static final long FIRST_OID = 6000;

    private PgFunctions() {}

    /** Holds the overloads, so that all libraries are loaded only when a query lists functions. */
    private static final class Overloads {
        static final Map<Long, FunctionInfo> BY_OID = new LinkedHashMap<>();

        static {
            SUPPORT.forEach((name, oid) -> BY_OID.put(
                    oid, new FunctionInfo(Catalog.PG_CATALOG, name, "I/O", false, List.of(), List.of(), false)));
            BuiltinFunctions.REGISTRY.describe().forEach(function -> BY_OID.put(FIRST_OID + BY_OID.size(), function));
        }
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
        return type + (JOINED.matcher(type).matches() ? "" : "_") + action;
    }

    /** Returns the function with which a type or a class of types performs an action such as {@code in}. */
    public static NamedOid support(String type, String action) {
        String name = supportName(type, action);
        return SUPPORT.containsKey(name) ? new NamedOid(SUPPORT.get(name), name) : NamedOid.NONE;
    }

    public static Optional<Long> find(String name) {
        return SUPPORT.containsKey(name)
                ? Optional.of(SUPPORT.get(name))
                : byOid().entrySet().stream()
                        .filter(entry -> entry.getValue().name().equals(name))
                        .map(Map.Entry::getKey)
                        .findFirst();
    }

    static Optional<String> nameOf(long oid) {
        return Optional.ofNullable(byOid().get(oid)).map(FunctionInfo::name).or(() -> PgTrigger.functionName(oid));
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
