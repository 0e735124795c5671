package org.tarndb.planner.function.builtin;

import java.util.List;
import org.tarndb.planner.function.FunctionLibrary;
import org.tarndb.planner.function.FunctionRegistry;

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
            new EnumFunctions(),
            new TextSearchOperators(),
            new TextSearchFunctions(),
            new RangeFunctions(),
            new SeriesFunctions(),
            new ObjectFunctions(),
            new PrivilegeFunctions(),
            new AdvisoryLockFunctions());

    /** Resolves calls to the built-in functions and to those of the application. */
    public static final FunctionRegistry REGISTRY = new FunctionRegistry(LIBRARIES);

    private BuiltinFunctions() {}
}
