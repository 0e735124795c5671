package org.tarndb.planner.analyzer;

import static org.tarndb.planner.analyzer.StatementErrors.errorAt;

import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Node;
import org.tarndb.parser.ast.expression.FunctionCall;
import org.tarndb.planner.function.FunctionDefinition;
import org.tarndb.planner.function.FunctionRegistry;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** The kinds of function that need a plan node of their own and are therefore allowed only in some clauses. */
public enum CallKind {
    AGGREGATE("aggregate functions", ErrorCode.GROUPING_ERROR),
    GROUPING("grouping operations", ErrorCode.GROUPING_ERROR),
    WINDOW("window functions", ErrorCode.WINDOWING_ERROR),
    SET_RETURNING("set-returning functions", ErrorCode.FEATURE_NOT_SUPPORTED);

    /** The clause name that {@link #notAllowedIn} expects for the arguments of an aggregate call. */
    public static final String AGGREGATE_ARGUMENTS = "the arguments of an aggregate function";

    private final String description;
    private final ErrorCode code;

    CallKind(String description, ErrorCode code) {
        this.description = description;
        this.code = code;
    }

    /** Classifies a call of a built-in function. Returns null for a scalar or unknown function. */
    static @Nullable CallKind of(FunctionCall call, FunctionRegistry registry) {
        String name = call.name().last().text();
        if (call.over() != null) {
            return WINDOW;
        }
        if (name.equals("grouping")) {
            return GROUPING;
        }
        if (call.withinGroup().isEmpty() && registry.hasKind(name, FunctionDefinition.Kind.WINDOW)) {
            throw errorAt(call, ErrorCode.WRONG_OBJECT_TYPE, "window function " + name + " requires an OVER clause");
        }
        CallKind kind = ofBuiltIn(name, registry);
        return kind == WINDOW ? AGGREGATE : kind;
    }

    static @Nullable CallKind ofBuiltIn(String name, FunctionRegistry registry) {
        if (registry.hasKind(name, FunctionDefinition.Kind.WINDOW)) {
            return WINDOW;
        }
        if (registry.hasKind(name, FunctionDefinition.Kind.AGGREGATE)
                || registry.hasKind(name, FunctionDefinition.Kind.ORDERED_SET_AGGREGATE)) {
            return AGGREGATE;
        }
        return registry.hasKind(name, FunctionDefinition.Kind.SET_RETURNING) ? SET_RETURNING : null;
    }

    /** Throws WRONG_OBJECT_TYPE if a call of a function that is not an aggregate uses the syntax of one. */
    public static void rejectAggregateClauses(FunctionCall call) {
        if (call.star()
                || call.distinct()
                || call.filter() != null
                || !call.orderBy().isEmpty()
                || !call.withinGroup().isEmpty()) {
            throw errorAt(call, ErrorCode.WRONG_OBJECT_TYPE, call.name() + " is not an aggregate function")
                    .withDetail("Only aggregates accept *, DISTINCT, ORDER BY, WITHIN GROUP and FILTER.");
        }
    }

    public String description() {
        return description;
    }

    public TarnException notAllowedIn(String clause, Node node) {
        return errorAt(
                node,
                this == WINDOW && clause.equals(AGGREGATE_ARGUMENTS) ? ErrorCode.GROUPING_ERROR : code,
                description + " are not allowed in " + clause);
    }
}
