package org.tarndb.planner.function;

import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.api.FunctionInfo;
import org.tarndb.storage.catalog.ExtensionDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.index.OperatorClass;
import org.tarndb.storage.type.DataType;
import org.tarndb.storage.type.ExtensionType;
import org.tarndb.storage.type.SqlType;

/** An {@link Extension} on the class path, whether or not a database has installed it. Thread-safe. */
public final class AvailableExtension {
    /** The extension that every database has. It is part of the engine, so no catalog lists it. */
    public static final String PLPGSQL = "plpgsql";

    private static final AtomicReference<@Nullable Loaded> LOADED = new AtomicReference<>();

    private record Loaded(Map<String, AvailableExtension> byName, Map<String, List<DataType>> types) {}

    /** The service that gives the storage module the types of stored columns. */
    public static final class TypeFinder implements ExtensionType.Finder {
        @Override
        public Map<String, List<DataType>> types() {
            return loaded().types;
        }
    }

    private record PlPgSql(String name, String description, boolean isTrusted) implements Extension {}

    private final Extension provider;
    private final List<OperatorClass> operatorClasses;
    final FunctionRegistry.Index functions;

    private AvailableExtension(Extension provider) {
        this.provider = provider;
        this.operatorClasses = List.copyOf(provider.operatorClasses());
        this.functions = new FunctionRegistry.Index(new ApplicationFunctions(() -> List.of(provider)), this);
    }

    /** Loads without a lock, because a provider's constructor may wait. The first result wins. */
    private static Loaded loaded() {
        if (LOADED.get() == null) {
            try {
                LOADED.compareAndSet(null, load());
            } catch (ServiceConfigurationError | RuntimeException e) {
                throw new TarnException(
                        ErrorCode.EXTERNAL_ROUTINE_FAILED, "could not load extensions: " + e.getMessage(), e);
            }
        }
        return Objects.requireNonNull(LOADED.get());
    }

    private static Loaded load() {
        Map<String, AvailableExtension> byName = new TreeMap<>();
        Map<String, List<DataType>> types = new TreeMap<>();
        Map<Long, String> ids = new HashMap<>();
        byName.put(PLPGSQL, new AvailableExtension(new PlPgSql(PLPGSQL, "PL/pgSQL procedural language", true)));
        ServiceLoader.load(Extension.class, Extension.class.getClassLoader()).forEach(provider -> {
            if (byName.put(provider.name(), new AvailableExtension(provider)) != null) {
                throw new IllegalArgumentException("several providers have the name \"" + provider.name() + "\"");
            }
        });
        byName.forEach((name, extension) -> {
            String other = ids.put(ExtensionType.idOf(name), name);
            if (other != null) {
                throw new IllegalArgumentException("\"" + name + "\" and \"" + other + "\" have the same hash code");
            }
            List<DataType> declared = List.copyOf(extension.provider.types());
            if (declared.size() >= ExtensionType.IDS_PER_EXTENSION) {
                throw new IllegalArgumentException("\"" + name + "\" has too many types");
            }
            types.put(name, declared);
        });
        return new Loaded(Collections.unmodifiableMap(byName), Collections.unmodifiableMap(types));
    }

    /** Returns the extensions in name order. */
    public static Collection<AvailableExtension> all() {
        return loaded().byName.values();
    }

    public static @Nullable AvailableExtension find(String name) {
        return loaded().byName.get(name);
    }

    public static AvailableExtension of(ExtensionDef installed) {
        return Objects.requireNonNull(find(installed.name().name()));
    }

    /** Returns the configuration parameter of any extension, or null. */
    public static Extension.@Nullable Setting setting(String name) {
        return all().stream()
                .flatMap(extension -> extension.provider.settings().stream())
                .filter(setting -> setting.name().equals(name))
                .findFirst()
                .orElse(null);
    }

    /** Throws FEATURE_NOT_SUPPORTED if any extension lists a missing object as {@link Extension#unsupported}. */
    public static void rejectUnsupported(String object) {
        if (all().stream()
                .anyMatch(extension -> extension.provider.unsupported().contains(object))) {
            throw new TarnException(ErrorCode.FEATURE_NOT_SUPPORTED, object + " is not supported");
        }
    }

    public Extension provider() {
        return provider;
    }

    public String name() {
        return provider.name();
    }

    public List<OperatorClass> operatorClasses() {
        return operatorClasses;
    }

    /** Returns whether the extension has a function or operator with a name. */
    public boolean declares(String function) {
        return !functions.find(function).isEmpty();
    }

    /** Describes the functions of an installed extension. */
    public static List<FunctionInfo> describe(ExtensionDef installed) {
        return of(installed)
                .functions
                .describe(installed.name().schema(), false)
                .toList();
    }

    /** Returns the type that a name in one of the extension's signatures denotes, or null for a built-in type. */
    @Nullable
    SqlType type(String typeName) {
        return ExtensionType.all()
                .filter(type -> type.shortName().equals(typeName))
                .filter(type -> type.name().extension().equals(name())
                        || provider.requires().contains(type.name().extension()))
                .findFirst()
                .orElse(null);
    }
}
