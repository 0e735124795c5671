package org.tarndb.txn.access;

import java.net.URI;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.env.FileSystem;
import org.tarndb.storage.env.UserPath;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.pattern.LazyPattern;

/**
 * The policy that decides which files, URIs and stores SQL may reach. Immutable.
 *
 * <p>Each connection has its own policy, but plans are shared and symbolic links can change. Callers must therefore ask
 * at every execution and never keep an answer in a plan. A denial is an INSUFFICIENT_PRIVILEGE error.
 */
public final class ExternalAccess {
    /** The default policy, which denies everything. */
    public static final ExternalAccess NONE = allowing("");

    private static final String STORE_NAME = "[a-z0-9_-]+";
    private static final LazyPattern STORE_PROPERTY =
            new LazyPattern("manifest_store\\." + STORE_NAME + "|object_store\\." + STORE_NAME + "\\.\\w+");

    private final AllowedLocations locations;
    /** The values are secret and must not appear in messages. */
    private final Map<String, String> storeProperties;

    private final @Nullable Path databaseDirectory;
    private final boolean readOnly;

    private ExternalAccess(
            AllowedLocations locations,
            Map<String, String> storeProperties,
            @Nullable Path databaseDirectory,
            boolean readOnly) {
        this.locations = locations;
        this.storeProperties = storeProperties;
        this.databaseDirectory = databaseDirectory;
        this.readOnly = readOnly;
    }

    /**
     * Creates a policy without named stores.
     *
     * @param locations comma-separated directories and URI prefixes, or {@code *} for all
     * @throws TarnException INVALID_PROPERTY if an entry is invalid
     */
    public static ExternalAccess allowing(String locations) {
        return new ExternalAccess(AllowedLocations.parse(locations), Map.of(), null, false);
    }

    /** Returns whether a lower-case name has the form {@code manifest_store.name} or {@code object_store.name.option}. */
    public static boolean isStoreProperty(String name) {
        return STORE_PROPERTY.matcher(name).matches();
    }

    /** Returns a copy with the stores that the {@linkplain #isStoreProperty store properties} define. */
    public ExternalAccess withStores(Map<String, String> properties) {
        return new ExternalAccess(locations, Map.copyOf(properties), databaseDirectory, readOnly);
    }

    /** Returns a copy that denies the database's own directory, given as a real path, even in an allowed location. */
    public ExternalAccess protecting(@Nullable Path directory) {
        return new ExternalAccess(locations, storeProperties, directory, readOnly);
    }

    /** Returns a copy that denies all writes. */
    public ExternalAccess asReadOnly() {
        return new ExternalAccess(locations, storeProperties, databaseDirectory, true);
    }

    public boolean isReadOnly() {
        return readOnly;
    }

    /** Throws READ_ONLY_TRANSACTION if this policy denies writes. */
    public void requireWritable() {
        if (readOnly) {
            throw new TarnException(
                    ErrorCode.READ_ONLY_TRANSACTION, "cannot write external files in a read-only transaction");
        }
    }

    /**
     * Checks a path from a statement and returns the absolute path that the caller may read.
     *
     * @throws TarnException INVALID_PARAMETER_VALUE if the text is not a path
     */
    public Path fileToRead(String text) {
        if (text.isBlank()) {
            throw new TarnException(ErrorCode.INVALID_PARAMETER_VALUE, "path must not be empty");
        }
        try {
            Path path = UserPath.of(text).toAbsolutePath().normalize();
            requirePath(path);
            return path;
        } catch (InvalidPathException e) {
            throw new TarnException(
                    ErrorCode.INVALID_PARAMETER_VALUE, "invalid path \"" + text + "\": " + e.getReason(), e);
        }
    }

    /** Behaves like {@link #fileToRead} for a file that the caller will write. */
    public Path fileToWrite(String text) {
        requireWritable();
        return fileToRead(text);
    }

    /** Behaves like {@link #directoryToRead} for a directory that the caller will write. */
    public Path directoryToWrite(String text, FileSystem files) {
        requireWritable();
        return directoryToRead(text, files);
    }

    /** Behaves like {@link #fileToRead}, and also checks the directory's entries, which may be symbolic links. */
    public Path directoryToRead(String text, FileSystem files) {
        Path directory = fileToRead(text);
        files.list(directory).forEach(entry -> requireAllowed(entry, UserPath.resolveLinks(entry)));
        return directory;
    }

    /**
     * Checks an absolute URI. A {@code file:} URI is checked as a path.
     *
     * @throws IllegalArgumentException if a {@code file:} URI is not a valid path
     */
    public void requireUri(URI uri) {
        if (AllowedLocations.isFile(uri)) {
            requirePath(AllowedLocations.pathOf(uri));
        } else if (!locations.containsUri(uri)) {
            throw notAllowed(uri);
        }
    }

    private void requirePath(Path path) {
        if (locations.all() && databaseDirectory == null) {
            return;
        }
        Path realPath = UserPath.resolveLinks(path);
        requireAllowed(path, realPath);
        if (databaseDirectory != null && realPath != null && realPath.startsWith(databaseDirectory)) {
            throw denied("location \"" + path + "\"")
                    .withDetail("The database directory is excluded from \"allowed_locations\".");
        }
    }

    private void requireAllowed(Path path, @Nullable Path realPath) {
        if (!locations.containsPath(realPath)) {
            throw notAllowed(path);
        }
    }

    /** Returns the address of a named manifest store. It may contain secrets. */
    public String manifestStore(String name) {
        String address = storeProperties.get("manifest_store." + name.toLowerCase(Locale.ROOT));
        if (address == null) {
            throw undefinedStore("manifest_store", name, "");
        }
        return address;
    }

    /** Returns the options of a named object store, such as its endpoint. They may contain secrets. */
    public Map<String, String> objectStore(String name) {
        String prefix = "object_store." + name.toLowerCase(Locale.ROOT) + ".";
        Map<String, String> options = storeProperties.entrySet().stream()
                .filter(property -> property.getKey().startsWith(prefix))
                .collect(Collectors.toUnmodifiableMap(
                        property -> property.getKey().substring(prefix.length()), Map.Entry::getValue));
        if (options.isEmpty()) {
            throw undefinedStore("object_store", name, ".OPTION");
        }
        return options;
    }

    private static TarnException undefinedStore(String kind, String name, String suffix) {
        // Anything but a plain name is probably a URL, which may contain a password.
        boolean isName = name.toLowerCase(Locale.ROOT).matches(STORE_NAME);
        return denied(kind.replace('_', ' ') + (isName ? " \"" + name + "\"" : ""))
                .withDetail("SQL can refer to a store only by a name that the connection defines.")
                .withHint("Set connection property \"" + kind + "." + (isName ? name : "NAME") + suffix + "\".");
    }

    private static TarnException notAllowed(Object location) {
        return denied("location \"" + location + "\"")
                .withHint(
                        "Add its directory or URI prefix to connection property \"allowed_locations\", and connect as a superuser.");
    }

    private static TarnException denied(String object) {
        return new TarnException(ErrorCode.INSUFFICIENT_PRIVILEGE, "permission denied for " + object);
    }
}
