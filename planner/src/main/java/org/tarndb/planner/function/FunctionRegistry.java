package org.tarndb.planner.function;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.error.Suggestions;
import org.tarndb.planner.api.FunctionInfo;
import org.tarndb.planner.function.Declarations.Declaration;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/**
 * All functions and operators, by name. Thread-safe.
 *
 * <p>A built-in library is loaded when one of its names is looked up, and a lookup stops at the first exact match. A
 * statement therefore does not pay for loading hundreds of implementations that it does not use.
 */
public final class FunctionRegistry {
    /** The built-in functions whose parameters have names in PostgreSQL. The names of the others are only descriptive. */
    private static final String ACCEPTS_NAMES =
            "(jsonb_path|make|random|regexp)(_\\w+)?|array_sort|ts_(debug|stat)|uuidv7"
                    + "|jsonb?_(array_elements|each|strip_nulls|insert|set)\\w*|pg_(identify_object|terminate_backend)";

    /** The built-in functions whose parameters have defaults in PostgreSQL. The others have an overload for each count. */
    private static final String HAS_DEFAULTS =
            "jsonb_(path_\\w+|insert|set\\w*)|jsonb?_strip_nulls|make_interval|random_normal|(is_)?normalized?|pg_terminate_backend";

    /** A library whose names are known without loading it. */
    public interface IndexedLibrary extends FunctionLibrary {
        String className();

        Set<String> names();
    }

    private static final int MAX_RESOLVED = 2_000;

    private final List<Index> builtIn;
    private final Index application;

    /** The resolved calls by name and argument types. */
    private final Map<CallKey, ResolvedCall> resolved = new ConcurrentHashMap<>();

    private record CallKey(
            String name, @Nullable SqlType first, @Nullable SqlType second) {}

    /** Creates a registry of the application's functions and of built-in libraries, the first with the core operators. */
    public FunctionRegistry(List<FunctionLibrary> libraries) {
        this(
                libraries.stream().map(library -> new Index(library, null)).toList(),
                new Index(new ApplicationFunctions(), null));
    }

    private FunctionRegistry(List<Index> builtIn, Index application) {
        this.builtIn = builtIn;
        this.application = application;
    }

    /** Returns a registry with the functions of some extensions, which follow these functions or replace them. */
    public FunctionRegistry with(List<AvailableExtension> extensions, boolean keepsOwn) {
        if (keepsOwn && extensions.isEmpty()) {
            return this;
        }
        List<Index> indexes = new ArrayList<>(keepsOwn ? builtIn : List.of());
        extensions.forEach(extension -> indexes.add(extension.functions));
        return new FunctionRegistry(indexes, keepsOwn ? application : new Index(declarations -> {}, null));
    }

    /**
     * Chooses the overload for a call. Application functions are considered only if no built-in function matches.
     *
     * @param name a function name, or an operator symbol with one or two operands
     * @throws TarnException UNDEFINED_FUNCTION, AMBIGUOUS_FUNCTION, or DATATYPE_MISMATCH if a polymorphic type cannot be
     *     determined
     */
    public ResolvedCall resolve(String name, List<SqlType> argumentTypes) {
        if (!isCacheable(argumentTypes)) {
            return search(name, argumentTypes);
        }
        int count = argumentTypes.size();
        CallKey key =
                new CallKey(name, count > 0 ? argumentTypes.get(0) : null, count > 1 ? argumentTypes.get(1) : null);
        ResolvedCall call = resolved.get(key);
        if (call == null) {
            call = search(name, argumentTypes);
            if (resolved.size() >= MAX_RESOLVED) { // Lengths and precisions allow any number of keys.
                resolved.clear();
            }
            resolved.put(key, call);
        }
        return call;
    }

    /** Returns whether there are at most two arguments, all of built-in scalar types. */
    private static boolean isCacheable(List<SqlType> types) {
        for (int i = 0; i < types.size(); i++) {
            SqlType type = types.get(i);
            TypeKind kind = type.kind();
            if (kind == TypeKind.ENUM
                    || kind == TypeKind.RANGE
                    || kind == TypeKind.EXTENSION
                    || kind == TypeKind.ARRAY
                    || kind == TypeKind.ROW) {
                return false;
            }
        }
        return types.size() <= 2;
    }

    private ResolvedCall search(String name, List<SqlType> argumentTypes) {
        OverloadResolver resolver = new OverloadResolver(name, argumentTypes);
        List<FunctionDefinition> overloads = new ArrayList<>();
        for (Index index : builtIn) {
            for (FunctionDefinition overload : index.find(name)) {
                if (resolver.matchesExactly(overload)) {
                    return resolver.bind(overload);
                }
                overloads.add(overload);
            }
            if (index == builtIn.get(0) && !overloads.isEmpty() && resolver.hasTwoNumbers()) {
                break;
            }
        }
        FunctionDefinition chosen = resolver.choose(overloads);
        if (chosen == null) {
            chosen = resolver.choose(application.find(name));
        }
        if (chosen == null) {
            if (!overloads(name).isEmpty()) {
                throw resolver.undefined();
            }
            UnsupportedFunctions.reject(name);
            throw resolver.undefined().withHint(spellingHint(name));
        }
        return resolver.bind(chosen);
    }

    /** Chooses the overload for a call in SQL text, whose last arguments have the specified names. */
    public ResolvedCall resolve(String name, List<SqlType> argumentTypes, List<String> argumentNames) {
        if (Signature.isInternal(name)) {
            throw new OverloadResolver(name, argumentTypes).undefined();
        }
        return argumentNames.isEmpty()
                ? resolve(name, argumentTypes)
                : resolveNamed(name, argumentTypes, argumentNames);
    }

    private ResolvedCall resolveNamed(String name, List<SqlType> argumentTypes, List<String> argumentNames) {
        Map<FunctionDefinition, FunctionDefinition> originals = new HashMap<>();
        boolean acceptsNames =
                name.matches(ACCEPTS_NAMES) || !application.find(name).isEmpty();
        for (FunctionDefinition overload : overloads(name)) {
            Signature reordered =
                    overload.signature().reorder(argumentTypes.size() - argumentNames.size(), argumentNames);
            if (reordered != null && (acceptsNames || overload.extension() != null)) {
                originals.put(overload.withSignature(reordered), overload);
            }
        }
        OverloadResolver resolver = new OverloadResolver(name, argumentTypes);
        FunctionDefinition chosen = resolver.choose(List.copyOf(originals.keySet()));
        if (chosen == null) {
            throw resolver.undefined();
        }
        ResolvedCall call = resolver.bind(chosen);
        return new ResolvedCall(
                Objects.requireNonNull(originals.get(chosen)),
                call.argumentTypes(),
                call.columns(),
                call.defaults(),
                chosen.signature().parameters().stream()
                        .map(Signature.Parameter::position)
                        .toList());
    }

    public boolean contains(String name) {
        return !firstOverloads(name).isEmpty();
    }

    /** Returns whether a name has an overload of the specified kind. */
    public boolean hasKind(String name, FunctionDefinition.Kind kind) {
        for (FunctionDefinition overload : firstOverloads(name)) {
            if (overload.kind() == kind) {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns the overloads in the first library that has a name. They include all kinds, so later libraries need not
     * be loaded.
     */
    private List<FunctionDefinition> firstOverloads(String name) {
        for (Index index : builtIn) {
            List<FunctionDefinition> overloads = index.find(name);
            if (!overloads.isEmpty()) {
                return overloads;
            }
        }
        return application.find(name);
    }

    /** Describes all overloads other than operators. */
    public List<FunctionInfo> describe() {
        return describe(false);
    }

    /** Describes the overloads of either the operators or the functions. */
    public List<FunctionInfo> describe(boolean operators) {
        return Stream.concat(builtIn.stream(), Stream.of(application))
                .flatMap(index -> index.describe(Catalog.PG_CATALOG, operators))
                .toList();
    }

    private static List<FunctionInfo.Value> describe(List<Signature.Parameter> parameters) {
        return parameters.stream()
                .map(parameter -> parameter.type() instanceof DeclaredType.Concrete concrete
                        ? new FunctionInfo.Value(
                                parameter.name(),
                                concrete.type(),
                                concrete.type().shortName(),
                                true,
                                false)
                        : new FunctionInfo.Value(
                                parameter.name(),
                                null,
                                parameter.type().toString().toLowerCase(Locale.ROOT),
                                true,
                                false))
                .toList();
    }

    /** Returns the built-in overloads of a name, or else those of the application. */
    public List<FunctionDefinition> overloads(String name) {
        List<FunctionDefinition> overloads = new ArrayList<>();
        builtIn.forEach(index -> overloads.addAll(index.find(name)));
        return overloads.isEmpty() ? application.find(name) : overloads;
    }

    private @Nullable String spellingHint(String name) {
        List<String> names = Stream.concat(builtIn.stream(), Stream.of(application))
                .flatMap(index -> index.byName().keySet().stream())
                .filter(known -> !Signature.isInternal(known))
                .sorted()
                .toList();
        return Suggestions.didYouMean(name, names);
    }

    /** The overloads of one library. */
    static final class Index {
        private final FunctionLibrary library;
        private final @Nullable AvailableExtension extension;

        private final AtomicReference<@Nullable Map<String, List<Declaration>>> byName = new AtomicReference<>();
        private final Map<String, List<FunctionDefinition>> overloads = new ConcurrentHashMap<>();

        Index(FunctionLibrary library, @Nullable AvailableExtension extension) {
            this.library = library;
            this.extension = extension;
        }

        Stream<FunctionInfo> describe(String schema, boolean operators) {
            return Declarations.of(library).stream()
                    .flatMap(declaration -> Signature.parseAll(declaration.signature, null, extension).stream()
                            .filter(signature -> Signature.isOperator(signature.name()) == operators
                                    && !Signature.isInternal(signature.name())
                                    && !signature.name().startsWith("["))
                            .flatMap(signature -> signature.overloads(
                                    extension != null || signature.name().matches(HAS_DEFAULTS)))
                            .map(signature -> new FunctionInfo(
                                    schema,
                                    signature.name(),
                                    declaration.description,
                                    false,
                                    FunctionRegistry.describe(signature.parameters()),
                                    FunctionRegistry.describe(signature.results()),
                                    declaration.kind == FunctionDefinition.Kind.SET_RETURNING,
                                    declaration.volatility,
                                    declaration.nullPolicy.isStrict())));
        }

        /** Returns the overloads of a name. A built-in library parses their signatures on first use. */
        List<FunctionDefinition> find(String name) {
            List<FunctionDefinition> found = overloads.get(name);
            if (found != null) {
                return found;
            }
            List<Declaration> declarations = library instanceof IndexedLibrary indexed
                            && !indexed.names().contains(name)
                    ? null
                    : byName().get(name);
            if (declarations == null) {
                return List.of();
            }
            found = new ArrayList<>();
            for (Declaration declaration : declarations) {
                for (Signature signature : parse(declaration, name)) {
                    found.add(new FunctionDefinition(signature, declaration));
                }
            }
            return Objects.requireNonNullElse(overloads.putIfAbsent(name, found), found);
        }

        /** Loads without a lock, because an application's library may wait. The first result wins. */
        Map<String, List<Declaration>> byName() {
            if (byName.get() == null) {
                byName.compareAndSet(null, load());
            }
            return Objects.requireNonNull(byName.get());
        }

        private Map<String, List<Declaration>> load() {
            Map<String, List<Declaration>> loaded = new HashMap<>();
            for (Declaration declaration : Declarations.of(library)) {
                declaration.extension = extension == null ? null : extension.name();
                if (!(library instanceof IndexedLibrary)) {
                    parse(declaration, null); // Reports an application's invalid signature at once.
                }
                for (String name : Signature.namesIn(declaration.signature)) {
                    loaded.computeIfAbsent(name, unused -> new ArrayList<>()).add(declaration);
                }
            }
            return loaded;
        }

        private List<Signature> parse(Declaration declaration, @Nullable String name) {
            try {
                return Signature.parseAll(declaration.signature, name, extension);
            } catch (IllegalArgumentException e) {
                throw new TarnException(
                        ErrorCode.EXTERNAL_ROUTINE_FAILED, "could not load functions: " + e.getMessage(), e);
            }
        }
    }
}
