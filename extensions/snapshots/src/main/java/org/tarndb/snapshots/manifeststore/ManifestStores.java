package org.tarndb.snapshots.manifeststore;

import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Properties;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.tarndb.snapshots.manifest.ExternalManifestStore;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.UserPath;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/**
 * A factory for manifest stores. Directory and JDBC stores are built in; others come from a
 * {@link ManifestStoreProvider}.
 */
public final class ManifestStores {
    private static final String DIRECTORY = "directory";
    private static final String JDBC = "jdbc";
    /** Matches JDBC URLs of unnamed in-memory databases, which are private to one connection. */
    private static final Pattern UNNAMED_IN_MEMORY = Pattern.compile(
            "jdbc:((tarn|h2):mem:\\s*(;.*)?|sqlite:(:memory:)?(\\?.*)?|duckdb:(:memory:)?(;.*)?)",
            Pattern.CASE_INSENSITIVE | Pattern.DOTALL);

    /** Matches JDBC URLs with a host name. Tarn URLs are always local. */
    private static final Pattern SERVER =
            Pattern.compile("jdbc:(?!tarn:|[a-z0-9]+:file:)[^/?;]*//[^/].*", Pattern.CASE_INSENSITIVE | Pattern.DOTALL);

    /** The {@code manifest_store} value for committing directly to the object store. */
    public static final String NONE = "object_store";

    private ManifestStores() {}

    /**
     * Opens a store.
     *
     * @param name {@code directory:<path>}, a JDBC URL, or {@code <kind>:<address>} for a plugin
     * @throws IOException if the store is unreachable or unsafe
     * @throws TarnException INVALID_PARAMETER_VALUE if the name is invalid
     */
    public static ExternalManifestStore open(String name, Env env) throws IOException {
        check(name);
        String address = address(name);
        return switch (kind(name)) {
            case DIRECTORY -> new DirectoryManifestStore(env, directory(address));
            case JDBC -> JdbcManifestStore.open(name, new Properties(), JdbcManifestStoreOptions.defaults());
            default -> provider(kind(name)).open(address, env);
        };
    }

    /**
     * Validates a store name without connecting.
     *
     * @throws TarnException INVALID_PARAMETER_VALUE if the name is invalid or refers to an unnamed in-memory database
     */
    public static void check(String name) {
        switch (kind(name)) {
            case DIRECTORY -> directory(address(name));
            case JDBC -> {
                if (UNNAMED_IN_MEMORY.matcher(name).matches()) {
                    throw invalid("manifest store cannot be an unnamed in-memory database", null)
                            .withDetail("Each connection would see a new, empty database.");
                }
            }
            default -> provider(kind(name));
        }
    }

    /** Returns whether the store is remote, so that keeping it open does not lock out other processes. */
    public static boolean isRemote(String name) {
        return switch (kind(name)) {
            case DIRECTORY -> false;
            case JDBC -> SERVER.matcher(name).matches();
            default -> true;
        };
    }

    private static String kind(String name) {
        return name.substring(0, Math.max(name.indexOf(':'), 0)).toLowerCase(Locale.ROOT);
    }

    private static String address(String name) {
        return name.substring(name.indexOf(':') + 1);
    }

    private static Path directory(String address) {
        if (address.isBlank()) {
            throw invalid("manifest store \"directory:\" requires a path", null);
        }
        try {
            return UserPath.of(address);
        } catch (InvalidPathException e) {
            throw invalid("invalid manifest store directory: " + e.getReason(), e);
        }
    }

    private static TarnException invalid(String message, @Nullable Throwable cause) {
        return new TarnException(ErrorCode.INVALID_PARAMETER_VALUE, message, cause);
    }

    private static ManifestStoreProvider provider(String kind) {
        Set<String> known = new TreeSet<>(Set.of(DIRECTORY, JDBC));
        for (ManifestStoreProvider provider :
                ServiceLoader.load(ManifestStoreProvider.class, ManifestStoreProvider.class.getClassLoader())) {
            if (provider.kind().equals(kind)) {
                return provider;
            }
            known.add(provider.kind());
        }
        // Omit the name, which may contain a password.
        throw invalid("unrecognized manifest store type", null)
                .withDetail("Available types: " + known + ".")
                .withHint("Define the store as \"type:address\" or \"" + NONE
                        + "\", or add the store's module to the class path.");
    }
}
