package org.tarndb.snapshots.objectstore;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.TreeSet;
import org.tarndb.snapshots.option.OptionValues;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** A factory for object stores. {@code file:} is built in; other schemes come from an {@link ObjectStoreProvider}. */
public final class ObjectStores {
    private static final String FILE = "file";

    private ObjectStores() {}

    /**
     * Opens a store for writing and verifies it with {@link PutIfAbsentProbe}.
     *
     * @param location an absolute URI, with an optional trailing slash
     * @param options the provider-specific options; local directories have none
     * @throws IOException if the store is unreachable
     * @throws TarnException INVALID_PARAMETER_VALUE if the location or an option is invalid; OBJECT_STORE_UNSAFE if the
     *     probe fails
     */
    public static ObjectStore open(URI location, Map<String, String> options, Env env) throws IOException {
        ObjectStore store = openToRead(location, options, env);
        try {
            PutIfAbsentProbe.check(store, "", env.entropy());
            return store;
        } catch (IOException | RuntimeException e) {
            store.close();
            throw e;
        }
    }

    /** Opens a store without probing it, so write permission is not required. */
    public static ObjectStore openToRead(URI location, Map<String, String> options, Env env) throws IOException {
        checkSyntax(location);
        if (isFile(location)) {
            return new LocalObjectStore(env, directory(location, options));
        }
        return provider(location).open(location, options, env);
    }

    /**
     * Validates a location and its options without connecting.
     *
     * @throws TarnException INVALID_PARAMETER_VALUE if {@link #open} would reject them
     */
    public static void check(URI location, Map<String, String> options) {
        checkSyntax(location);
        if (isFile(location)) {
            directory(location, options);
        } else {
            provider(location).check(location, options);
        }
    }

    /** Validates the URI syntax. User info is rejected because locations appear in error messages. */
    private static void checkSyntax(URI location) {
        if (location.getScheme() == null || location.isOpaque()) {
            throw invalid("object store location must be an absolute URI")
                    .withHint("Use a URI such as file:///path/ or s3://bucket/path/.");
        }
        String authority = location.getRawAuthority();
        if (authority != null && authority.contains("@")) {
            throw invalid("object store location must not contain user info");
        }
        if (location.getRawQuery() != null || location.getRawFragment() != null) {
            throw invalid("location \"" + location + "\" must not contain a query or fragment")
                    .withHint("Specify options separately from the location.");
        }
    }

    private static boolean isFile(URI location) {
        return schemeOf(location).equals(FILE);
    }

    private static String schemeOf(URI location) {
        return location.getScheme().toLowerCase(Locale.ROOT);
    }

    private static Path directory(URI location, Map<String, String> options) {
        OptionValues.requireKnown("a local directory", options.keySet(), Set.of());
        try {
            return Path.of(location);
        } catch (IllegalArgumentException e) {
            throw new TarnException(
                    ErrorCode.INVALID_PARAMETER_VALUE,
                    "invalid directory path \"" + location + "\": " + e.getMessage(),
                    e);
        }
    }

    private static ObjectStoreProvider provider(URI location) {
        String scheme = schemeOf(location);
        for (ObjectStoreProvider provider : providers()) {
            if (provider.schemes().contains(scheme)) {
                return provider;
            }
        }
        throw invalid("unrecognized object store scheme \"" + scheme + "\"")
                .withDetail("Available schemes: " + availableSchemes() + ".")
                .withHint("Add the store's module to the class path.");
    }

    /** Loads providers with this class's loader, because the context class loader varies between threads. */
    private static ServiceLoader<ObjectStoreProvider> providers() {
        return ServiceLoader.load(ObjectStoreProvider.class, ObjectStoreProvider.class.getClassLoader());
    }

    private static Set<String> availableSchemes() {
        Set<String> schemes = new TreeSet<>(Set.of(FILE));
        for (ObjectStoreProvider provider : providers()) {
            schemes.addAll(provider.schemes());
        }
        return schemes;
    }

    private static TarnException invalid(String message) {
        return new TarnException(ErrorCode.INVALID_PARAMETER_VALUE, message);
    }
}
