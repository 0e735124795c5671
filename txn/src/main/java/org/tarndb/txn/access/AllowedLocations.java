package org.tarndb.txn.access;

import java.io.File;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.env.UserPath;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/**
 * The parsed {@code allowed_locations} property.
 *
 * @param directories real paths, without symbolic links
 * @param prefixes URIs in the form that {@link #prefixOf} returns
 */
record AllowedLocations(boolean all, List<Path> directories, List<String> prefixes) {
    static AllowedLocations parse(String list) {
        boolean all = false;
        List<Path> directories = new ArrayList<>();
        List<String> prefixes = new ArrayList<>();
        String[] entries = list.split(",", -1);
        for (int i = 0; i < entries.length; i++) {
            String entry = entries[i].strip();
            if (entry.equals("*")) {
                all = true;
            } else if (!entry.isEmpty() && !add(entry, directories, prefixes)) {
                // The message omits the entry, because it may contain credentials.
                throw new TarnException(
                                ErrorCode.INVALID_PROPERTY,
                                "invalid entry " + (i + 1) + " in connection property \"allowed_locations\"")
                        .withHint("Specify \"*\", or directories and URI prefixes without wildcards or credentials.");
            }
        }
        return new AllowedLocations(all, List.copyOf(directories), List.copyOf(prefixes));
    }

    /** Adds an entry to one of the lists. Returns false if it is invalid. */
    private static boolean add(String entry, List<Path> directories, List<String> prefixes) {
        if (entry.contains("*")) {
            return false;
        }
        try {
            URI uri = UserPath.toUri(entry);
            if (isFile(uri)) {
                Path directory = UserPath.resolveLinks(pathOf(uri));
                return directory != null && directories.add(directory);
            }
            String prefix = prefixOf(uri);
            return prefix != null && prefixes.add(prefix);
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    static boolean isFile(URI uri) {
        return "file".equalsIgnoreCase(uri.getScheme());
    }

    /** Converts a {@code file:} URI. {@link Path#of(URI)} would reject unescaped non-ASCII characters. */
    static Path pathOf(URI uri) {
        return new File(uri).toPath();
    }

    /** Tests a real path. Null stands for a path whose links cannot be resolved. */
    boolean containsPath(@Nullable Path realPath) {
        return all || (realPath != null && directories.stream().anyMatch(realPath::startsWith));
    }

    boolean containsUri(URI uri) {
        String text = prefixOf(uri);
        return all || (text != null && prefixes.stream().anyMatch(text::startsWith));
    }

    /**
     * Returns the URI with a decoded path and a trailing slash, so that prefixes match whole segments. Returns null for
     * a URI that a server or a proxy might resolve to another place.
     */
    private static @Nullable String prefixOf(URI uri) {
        if (!uri.isAbsolute() || uri.isOpaque() || uri.getRawQuery() != null || uri.getRawFragment() != null) {
            return null;
        }
        String authority = Objects.requireNonNullElse(uri.getRawAuthority(), "");
        String path = uri.getPath().endsWith("/") ? uri.getPath() : uri.getPath() + "/";
        if (authority.contains("@") || path.contains("/../") || path.contains("\\")) {
            return null;
        }
        return uri.getScheme().toLowerCase(Locale.ROOT) + "://" + authority + path;
    }
}
