package org.tarndb.snapshots.provider;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.tarndb.snapshots.format.TableFormat;
import org.tarndb.snapshots.iceberg.CommitAuthority;
import org.tarndb.snapshots.manifeststore.ManifestStores;
import org.tarndb.snapshots.objectstore.ObjectKeys;
import org.tarndb.storage.env.UserPath;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.txn.snapshot.SnapshotLocation;

/**
 * The parsed location of a published table.
 *
 * @param root the object store's URI, with a trailing slash
 * @param prefix the table's key prefix, with a trailing slash
 * @param format the lower-case table format
 * @param manifestStore the {@code manifest_store} option, or null
 * @param storeOptions the remaining options, which are passed to the object store
 */
record TableLocation(
        URI root, String prefix, String format, @Nullable String manifestStore, Map<String, String> storeOptions) {
    static final String FORMAT = "format";
    static final String MANIFEST_STORE = "manifest_store";
    private static final Pattern SCHEME = Pattern.compile("[A-Za-z][A-Za-z0-9+.-]+:.*");

    /** Parses a location that refers to a single table. */
    static TableLocation ofTable(SnapshotLocation location) {
        URI uri = uri(location.uri());
        String path = stripTrailingSlashes(uri.getPath());
        int slash = path.lastIndexOf('/');
        String name = path.substring(slash + 1);
        if (name.isEmpty()) {
            throw invalid(location.uri(), "path must end with a table name");
        }
        return of(location, uri, path.substring(0, slash + 1), name);
    }

    /** Resolves a table name against a parent location. */
    static TableLocation resolve(SnapshotLocation location, String name) {
        URI uri = uri(location.uri());
        return of(location, uri, stripTrailingSlashes(uri.getPath()) + "/", name);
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

    /** Returns the name of the external manifest store, or null if there is none. */
    @Nullable
    String manifestStoreName() {
        return authority() == CommitAuthority.MANIFEST_STORE ? manifestStore : null;
    }

    boolean isIceberg() {
        return format.equals(TableFormat.ICEBERG);
    }

    /** Returns the {@code format} option in lower case, defaulting to Iceberg. */
    static String formatOf(SnapshotLocation location) {
        return location.options().getOrDefault(FORMAT, TableFormat.ICEBERG).toLowerCase(Locale.ROOT);
    }

    private static TableLocation of(SnapshotLocation location, URI uri, String rootPath, String name) {
        Map<String, String> options = new HashMap<>(location.options());
        options.remove(FORMAT);
        String manifestStore = options.remove(MANIFEST_STORE);
        try {
            URI root = new URI(uri.getScheme(), uri.getAuthority(), rootPath, null, null);
            return new TableLocation(
                    root, ObjectKeys.check(name) + "/", formatOf(location), manifestStore, Map.copyOf(options));
        } catch (URISyntaxException | IllegalArgumentException e) {
            throw new TarnException(
                    ErrorCode.INVALID_PARAMETER_VALUE,
                    "invalid table directory \"" + name + "\" in \"" + uri + "\": " + e.getMessage(),
                    e);
        }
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
            URI uri = SCHEME.matcher(text).matches()
                    ? URI.create(text)
                    : UserPath.of(text).toUri();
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
