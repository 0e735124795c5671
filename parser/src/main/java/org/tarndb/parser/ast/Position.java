package org.tarndb.parser.ast;

/**
 * A position in SQL text.
 *
 * @param line the line number, starting at 1
 * @param column the column in code points, starting at 1
 * @param offset the zero-based {@code char} index in the whole text
 */
public record Position(int line, int column, int offset) {

    /** The position of nodes that were not parsed from text. */
    public static final Position NONE = new Position(0, 0, 0);

    @Override
    public String toString() {
        return line + ":" + column;
    }
}
