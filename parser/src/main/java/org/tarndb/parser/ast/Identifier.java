package org.tarndb.parser.ast;

/**
 * An unqualified name.
 *
 * @param text the name without quotes; an unquoted name is already folded to lower case
 */
public record Identifier(String text, boolean quoted, Position position) implements Node {
    /** The maximum length of a name in UTF-8. */
    public static final int MAX_BYTES = 63;

    /** Converts only ASCII letters to lower case, as PostgreSQL does in a UTF-8 database. */
    public static String fold(String name) {
        int first = 0;
        while (first < name.length() && (name.charAt(first) < 'A' || name.charAt(first) > 'Z')) {
            first++;
        }
        if (first == name.length()) {
            return name;
        }
        char[] folded = name.toCharArray();
        for (int i = first; i < folded.length; i++) {
            folded[i] = folded[i] <= 'Z' ? Character.toLowerCase(folded[i]) : folded[i];
        }
        return new String(folded);
    }

    /** Truncates a name to {@link #MAX_BYTES}, as PostgreSQL does with every identifier. */
    public static String truncate(String name) {
        return truncate(name, MAX_BYTES);
    }

    /** Returns the longest prefix of whole characters that has at most {@code maxBytes} bytes in UTF-8. */
    public static String truncate(String name, int maxBytes) {
        int bytes = 0;
        for (int i = 0; name.length() > maxBytes / 3 && i < name.length(); ) {
            int c = name.codePointAt(i);
            bytes += c < 0x80 ? 1 : c < 0x800 ? 2 : c < 0x10000 ? 3 : 4;
            if (bytes > maxBytes) {
                return name.substring(0, i);
            }
            i += Character.charCount(c);
        }
        return name;
    }

    /** Returns whether two identifiers have the same text, ignoring quoting and position. */
    public boolean sameName(Identifier other) {
        return text.equals(other.text);
    }

    @Override
    public String toString() {
        return text;
    }
}
