package org.tarndb.planner.function.builtin;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.function.Arguments;
import org.tarndb.planner.function.FunctionLibrary;
import org.tarndb.planner.function.FunctionRegistry;
import org.tarndb.planner.function.ResolvedCall;
import org.tarndb.planner.function.ScalarFunction;
import org.tarndb.planner.function.SetReturningFunction;
import org.tarndb.storage.type.SqlType;

/** The built-in functions and operators. */
public final class BuiltinFunctions {
    /** The libraries, in the order in which they are searched. */
    public static final List<FunctionLibrary> LIBRARIES = List.of(
            new CoreOperators(),
            new AggregateFunctions(),
            new SystemFunctions(),
            new ClusterFunctions(),
            new ConnectionFunctions(),
            new CatalogFunctions(),
            new TextFunctions(),
            new PatternFunctions(),
            new MathFunctions(),
            new DateTimeFunctions(),
            new FormattingFunctions(),
            new BinaryFunctions(),
            new BitStringFunctions(),
            new NetworkFunctions(),
            new ArrayFunctions(),
            new JsonFunctions(),
            new JsonPathFunctions(),
            new EnumFunctions(),
            new TextSearchOperators(),
            new TextSearchFunctions(),
            new RangeFunctions(),
            new SeriesFunctions(),
            new ObjectFunctions(),
            new InformationFunctions(),
            new PrivilegeFunctions(),
            new AdvisoryLockFunctions());

    /** Resolves calls to the built-in functions and to those of the application. */
    public static final FunctionRegistry REGISTRY = new FunctionRegistry(LIBRARIES);

    private BuiltinFunctions() {}

    /**
     * Calls a built-in scalar or set-returning function on behalf of another function.
     *
     * @param values strings for {@code text} parameters, and longs for {@code integer} ones
     * @return the value, or the iterator of rows
     */
    public static @Nullable Object call(Arguments caller, String name, Object... values) {
        ResolvedCall call = REGISTRY.resolve(
                name,
                Stream.of(values)
                        .map(value -> value instanceof Long ? SqlType.INTEGER : SqlType.TEXT)
                        .toList());
        Arguments arguments = caller.forCall(call, values);
        Object function = call.definition().implementation(Object.class);
        return function instanceof SetReturningFunction rows
                ? rows.apply(arguments)
                : ((ScalarFunction) function).apply(arguments);
    }
}
