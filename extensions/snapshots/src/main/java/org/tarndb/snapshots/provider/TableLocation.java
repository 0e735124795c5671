package org.tarndb.snapshots.provider;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.tarndb.snapshots.format.TableFormat;
import org.tarndb.snapshots.manifest.CommitAuthority;
import org.tarndb.snapshots.manifeststore.ManifestStores;
import org.tarndb.snapshots.objectstore.ObjectKeys;
import org.tarndb.storage.env.UserPath;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.txn.access.ExternalAccess;
import org.tarndb.txn.snapshot.SnapshotLocation;

/**
 * The parsed location of a published table. Creating one applies the external-access policy, and stores can be opened
 * only through one.
 *
 * @param root the object store's URI, with a trailing slash
 * @param prefix the table's key prefix, with a trailing slash
 * @param format the lower-case table format
 * @param manifestStore the manifest store's address, {@value ManifestStores#NONE}, or null if it is unspecified
 * @param storeOptions the options of the named object store
 */
record TableLocation(
        URI root, String prefix, String format, @Nullable String manifestStore, Map<String, String> storeOptions) {
    static final String FORMAT = "format";
    static final String MANIFEST_STORE = "manifest_store";
    private static final String OBJECT_STORE = "object_store";
    private static final List<String> OPTIONS = List.of(FORMAT, MANIFEST_STORE, OBJECT_STORE);

    /** Parses a location that refers to a single table. */
    static TableLocation ofTable(ExternalAccess access, SnapshotLocation location) {
        URI uri = uri(location.uri());
        String path = stripTrailingSlashes(uri.getPath());
        int slash = path.lastIndexOf('/');
        String name = path.substring(slash + 1);
        if (name.isEmpty()) {
            throw invalid(location.uri(), "path must end with a table name");
        }
        return of(access, location, uri, path.substring(0, slash + 1), name);
    }

    /** Resolves a table name against a parent location. */
    static TableLocation resolve(ExternalAccess access, SnapshotLocation location, String name) {
        if (name.contains("/") || name.contains("\\")) {
            throw new TarnException(
                            ErrorCode.INVALID_PARAMETER_VALUE,
                            "table name \"" + name + "\" is not a valid directory name")
                    .withHint("Publish the table to a location of its own.");
        }
        URI uri = uri(location.uri());
        return of(access, location, uri, stripTrailingSlashes(uri.getPath()) + "/", name);
    }

    /** Returns the commit authority. An explicit {@value ManifestStores#NONE} takes over from a manifest store. */
    CommitAuthority authority() {
        if (manifestStore == null) {
            return CommitAuthority.OBJECT_STORE;
        }
        return manifestStore.equals(ManifestStores.NONE)
                ? CommitAuthority.EXPLICIT_OBJECT_STORE
                : CommitAuthority.MANIFEST_STORE;
    }

    /** Returns the address of the external manifest store, or null if there is none. */
    @Nullable
    String manifestStoreAddress() {
        return authority() == CommitAuthority.MANIFEST_STORE ? manifestStore : null;
    }

    boolean isIceberg() {
        return format.equals(TableFormat.ICEBERG);
    }

    /** Returns the {@code format} option in lower case, defaulting to Iceberg. */
    static String formatOf(SnapshotLocation location) {
        return location.options().getOrDefault(FORMAT, TableFormat.ICEBERG).toLowerCase(Locale.ROOT);
    }

    private static TableLocation of(
            ExternalAccess access, SnapshotLocation location, URI uri, String rootPath, String name) {
        requireKnown(location.options().keySet());
        String objectStore = location.options().get(OBJECT_STORE);
        try {
            URI root = new URI(uri.getScheme(), uri.getAuthority(), rootPath, null, null);
            access.requireUri(
                    new URI(uri.getScheme(), uri.getAuthority(), rootPath + ObjectKeys.check(name), null, null));
            return new TableLocation(
                    root,
                    name + "/",
                    formatOf(location),
                    namesManifestStore(location)
                            ? access.manifestStore(manifestStoreOf(location))
                            : location.options().get(MANIFEST_STORE),
                    objectStore == null ? Map.of() : access.objectStore(objectStore));
        } catch (URISyntaxException | IllegalArgumentException e) {
            throw new TarnException(
                    ErrorCode.INVALID_PARAMETER_VALUE,
                    "invalid table directory \"" + name + "\" in \"" + uri + "\": " + e.getMessage(),
                    e);
        }
    }

    /** Returns whether a location refers to an external manifest store. */
    static boolean namesManifestStore(SnapshotLocation location) {
        return !manifestStoreOf(location).equals(ManifestStores.NONE);
    }

    private static String manifestStoreOf(SnapshotLocation location) {
        return location.options().getOrDefault(MANIFEST_STORE, ManifestStores.NONE);
    }

    /**
     * Rejects unknown options. Store options are not allowed in SQL because they select servers and contain secrets.
     */
    private static void requireKnown(Set<String> options) {
        for (String option : new TreeSet<>(options)) {
            if (!OPTIONS.contains(option)) {
                throw new TarnException(ErrorCode.INVALID_PARAMETER_VALUE, "unrecognized option \"" + option + "\"")
                        .withDetail("Valid options are format, manifest_store, object_store, partition_by and sort_by.")
                        .withHint("Set store options with the connection properties \"object_store.NAME.OPTION\".");
            }
        }
    }

    /** Omits the stores, whose configuration may contain secrets. */
    @Override
    public String toString() {
        return root + prefix;
    }

    private static String stripTrailingSlashes(String path) {
        String trimmed = path;
        while (trimmed.endsWith("/")) {
            trimmed = trimmed.substring(0, trimmed.length() - 1);
        }
        return trimmed;
    }

    private static URI uri(String text) {
        if (text.isBlank()) {
            throw invalid(text, "location is empty");
        }
        try {
            URI uri = UserPath.toUri(text);
            if (uri.getPath() == null) {
                throw invalid(text, "path must start with a slash")
                        .withHint("Use scheme:///path or scheme://bucket/path.");
            }
            return uri;
        } catch (IllegalArgumentException e) {
            throw new TarnException(
                    ErrorCode.INVALID_PARAMETER_VALUE, "invalid location \"" + text + "\": " + e.getMessage(), e);
        }
    }

    private static TarnException invalid(String location, String reason) {
        return new TarnException(ErrorCode.INVALID_PARAMETER_VALUE, "invalid location \"" + location + "\": " + reason);
    }
}
