package org.tarndb.planner.function.builtin;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.tarndb.planner.api.FunctionInfo;
import org.tarndb.planner.catalog.PgObjects;
import org.tarndb.planner.catalog.PgTrigger;
import org.tarndb.planner.function.AvailableExtension;
import org.tarndb.storage.catalog.ExtensionDef;
import org.tarndb.storage.type.NamedOid;

/** The OIDs of the functions, which are the positions of their overloads in the registry. Thread-safe. */
public final class PgFunctions {
    /** PostgreSQL's input function for arrays, by which clients recognize array types. */
    public static final NamedOid ARRAY_IN = new NamedOid(750, "array_in");

    private static final long FIRST_OID = 6000;

    private PgFunctions() {}

    /** Holds the overloads, so that all libraries are loaded only when a query lists functions. */
    private static final class Overloads {
        static final Map<Long, FunctionInfo> BY_OID = new LinkedHashMap<>();

        static {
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

    static Optional<Long> find(String name) {
        return name.equals(ARRAY_IN.name())
                ? Optional.of(ARRAY_IN.oid())
                : byOid().entrySet().stream()
                        .filter(entry -> entry.getValue().name().equals(name))
                        .map(Map.Entry::getKey)
                        .findFirst();
    }

    static Optional<String> nameOf(long oid) {
        return oid == ARRAY_IN.oid()
                ? Optional.of(ARRAY_IN.name())
                : Optional.ofNullable(byOid().get(oid)).map(FunctionInfo::name).or(() -> PgTrigger.functionName(oid));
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
