package org.tarndb.storage.env;

import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Parsing of user-supplied paths. */
public final class UserPath {
    /** Requires two characters, so that a Windows drive letter is not mistaken for a scheme. */
    private static final Pattern SCHEME = Pattern.compile("[A-Za-z][A-Za-z0-9+.-]+:");

    private UserPath() {}

    /**
     * Parses a path, expanding a leading {@code ~} to the home directory.
     *
     * @throws InvalidPathException if the path is invalid, or is relative to a directory that the JVM
     *     could not determine
     */
    public static Path of(String text) {
        if (text.equals("~") || text.startsWith("~/") || text.startsWith("~" + File.separator)) {
            // Before JDK 19, the property is "?" if the user has no account, as in many containers.
            String property = System.getProperty("user.home");
            String home = property.equals("?") ? System.getenv("HOME") : property;
            if (home == null || !Path.of(home).isAbsolute()) {
                throw new InvalidPathException(text, "home directory is unknown");
            }
            return Path.of(home, text.substring(1));
        }
        Path path = Path.of(text);
        // The JVM replaces the characters of the working directory that the locale cannot represent.
        if (!path.isAbsolute() && !Files.isDirectory(Path.of("").toAbsolutePath())) {
            throw new InvalidPathException(text, "working directory is missing, or its name needs a UTF-8 locale");
        }
        return path;
    }

    /** Returns whether the text starts with a URI scheme. */
    public static boolean hasScheme(String text) {
        return SCHEME.matcher(text).lookingAt();
    }

    /**
     * Parses a URI or a local path.
     *
     * @throws IllegalArgumentException if the text is neither
     */
    public static URI toUri(String text) {
        return hasScheme(text) ? URI.create(text) : of(text).toUri();
    }

    /**
     * Normalizes a local path and then resolves its symbolic links. The path need not exist.
     *
     * @return the real path, or null if it cannot be determined, for example because a link is dangling
     */
    public static @Nullable Path resolveLinks(Path path) {
        Path absolute = path.toAbsolutePath().normalize();
        for (Path ancestor = absolute; ancestor != null; ancestor = ancestor.getParent()) {
            try {
                // Testing only after a failure would mistake a file that has just been created for a broken link.
                if (!Files.notExists(ancestor, LinkOption.NOFOLLOW_LINKS)) {
                    return ancestor.toRealPath().resolve(ancestor.relativize(absolute));
                }
            } catch (IOException e) {
                if (!Files.notExists(ancestor, LinkOption.NOFOLLOW_LINKS)) {
                    return null;
                }
            }
        }
        return null;
    }
}
