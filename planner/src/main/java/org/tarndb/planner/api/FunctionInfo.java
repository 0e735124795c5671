package org.tarndb.planner.api;

import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.type.SqlType;

/**
 * A description of one overload of a function, for client tools.
 *
 * @param results the result, or the columns of a function that returns rows
 */
public record FunctionInfo(
        String name, String description, List<Value> parameters, List<Value> results, boolean returnsRows) {
    /** The schema of all functions. */
    public static final String SCHEMA = Catalog.PG_CATALOG;

    /** A parameter or a result. The type is null for a pseudo-type such as {@code anyelement}. */
    public record Value(@Nullable String name, @Nullable SqlType type, String typeName) {}

    /** Returns the name and the parameter types, which identify the overload. */
    public String specificName() {
        return parameters.stream().map(Value::typeName).collect(Collectors.joining(", ", name + "(", ")"));
    }
}
