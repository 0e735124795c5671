package org.tarndb.planner.contrib;

import org.tarndb.planner.function.Extension;

/** A trusted extension that has the name and version of its counterpart in PostgreSQL 18. */
abstract class BundledExtension implements Extension {
    private final String name;
    private final String version;
    private final String description;

    BundledExtension(String name, String version, String description) {
        this.name = name;
        this.version = version;
        this.description = description;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public String version() {
        return version;
    }

    @Override
    public String description() {
        return description;
    }

    @Override
    public boolean isTrusted() {
        return true;
    }

    /** Converts to lower case as the SQL function {@code lower} does, one code point at a time. */
    static String lower(String text) {
        StringBuilder result = new StringBuilder(text.length());
        for (int i = 0; i < text.length(); ) {
            int codePoint = text.codePointAt(i);
            result.appendCodePoint(Character.toLowerCase(codePoint));
            i += Character.charCount(codePoint);
        }
        return result.toString();
    }
}
