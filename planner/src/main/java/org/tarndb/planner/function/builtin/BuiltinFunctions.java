package org.tarndb.planner.function.builtin;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.function.Arguments;
import org.tarndb.planner.function.Declarations;
import org.tarndb.planner.function.Function;
import org.tarndb.planner.function.FunctionLibrary;
import org.tarndb.planner.function.FunctionRegistry;
import org.tarndb.planner.function.ResolvedCall;
import org.tarndb.planner.function.ScalarFunction;
import org.tarndb.planner.function.SetReturningFunction;
import org.tarndb.storage.type.SqlType;

/** The built-in functions and operators. */
public final class BuiltinFunctions {
    /** The libraries, in the order in which they are searched. */
    public static final List<FunctionLibrary> LIBRARIES = readIndex();

    /** Resolves calls to the built-in functions and to those of the application. */
    public static final FunctionRegistry REGISTRY = new FunctionRegistry(LIBRARIES);

    private BuiltinFunctions() {}

    /** Reads the list of the libraries and their names, which FunctionReferenceTest generates. */
    private static List<FunctionLibrary> readIndex() {
        List<FunctionLibrary> libraries = new ArrayList<>();
        try (InputStream in = BuiltinFunctions.class.getResourceAsStream("libraries.txt")) {
            Set<String> names = new HashSet<>();
            for (String line :
                    new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8).split("\n")) {
                if (line.startsWith(" ")) {
                    names.add(line.strip());
                } else {
                    names = new HashSet<>();
                    libraries.add(new Library(line, names));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return List.copyOf(libraries);
    }

    /**
     * Returns whether a built-in function of this name may read tables, sequences or definitions. Any function that
     * reads more than the time and its arguments is assumed to, unless its library concerns the session or the node.
     */
    public static boolean mayReadDatabase(String name) {
        for (FunctionLibrary library : LIBRARIES) {
            if (library instanceof Library named && named.isLocal() && named.names.contains(name)) {
                return name.startsWith("pg_input_"); // The argument names a type.
            }
        }
        return !name.startsWith("current_schema") // Connection pools call it, also on a node without a quorum.
                && REGISTRY.overloads(name).stream()
                        .anyMatch(function -> function.input().compareTo(Function.Input.CLOCK) > 0);
    }

    /** A library of this package, whose class is loaded when one of its names is used. */
    private record Library(String className, Set<String> names) implements FunctionRegistry.IndexedLibrary {
        boolean isLocal() {
            return Set.of("SystemFunctions", "ConnectionFunctions", "ClusterFunctions", "AdvisoryLockFunctions")
                    .contains(className);
        }

        @Override
        public void declare(Declarations declarations) {
            FunctionLibrary library;
            try {
                library = Class.forName(Library.class.getPackageName() + "." + className)
                        .asSubclass(FunctionLibrary.class)
                        .getDeclaredConstructor()
                        .newInstance();
            } catch (ReflectiveOperationException e) {
                throw new LinkageError("could not load " + className, e);
            }
            library.declare(declarations);
        }
    }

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
