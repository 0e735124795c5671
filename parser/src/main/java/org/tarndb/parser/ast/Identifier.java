package org.tarndb.parser.ast;

/**
 * An unqualified name.
 *
 * @param text the name without quotes; an unquoted name is already folded to lower case
 */
public record Identifier(String text, boolean quoted, Position position) implements Node {

    /** Returns whether two identifiers have the same text, ignoring quoting and position. */
    public boolean sameName(Identifier other) {
        return text.equals(other.text);
    }

    @Override
    public String toString() {
        return text;
    }
}
