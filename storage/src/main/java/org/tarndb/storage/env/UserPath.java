package org.tarndb.storage.env;

import java.nio.file.Path;

/** Parsing of user-supplied paths. */
public final class UserPath {
    private UserPath() {}

    /**
     * Parses a path, expanding a leading {@code ~} to the home directory.
     *
     * @throws java.nio.file.InvalidPathException if the path is invalid
     */
    public static Path of(String text) {
        if (text.equals("~") || text.startsWith("~/")) {
            return Path.of(System.getProperty("user.home"), text.substring(1));
        }
        return Path.of(text);
    }
}
