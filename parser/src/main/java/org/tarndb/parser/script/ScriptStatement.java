package org.tarndb.parser.script;

import org.tarndb.parser.ast.Position;

/**
 * A statement of a script.
 *
 * @param text the text from the first token to the last, without the semicolon
 * @param start the position of the first token in the script
 * @param hasNumberedParameters whether the statement contains a {@code $n} parameter
 */
public record ScriptStatement(String text, Position start, boolean hasNumberedParameters) {

    /** Converts a position in this statement, such as that of a syntax error, to a position in the script. */
    public Position toScriptPosition(int line, int column, int offset) {
        int scriptColumn = line == 1 ? start.column() + column - 1 : column;
        return new Position(start.line() + line - 1, scriptColumn, start.offset() + offset);
    }
}
