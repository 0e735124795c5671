package org.tarndb.parser.script;

import java.util.ArrayList;
import java.util.List;
import org.antlr.v4.runtime.Token;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.grammar.TarnLexer;
import org.tarndb.parser.grammar.Tokenizer;

/**
 * A splitter that divides a script into statements at semicolons outside strings, quoted identifiers, comments,
 * BEGIN ATOMIC and the action list of a rule.
 */
public final class ScriptSplitter {

    private final String script;
    private final List<ScriptStatement> statements = new ArrayList<>();
    // The end of the latest statement. ANTLR's offsets count code points instead of chars.
    private int codePoints;
    private int chars;

    private ScriptSplitter(String script) {
        this.script = script;
    }

    /**
     * Returns the non-empty statements of a script in order. The final semicolon is optional. An unterminated quote or
     * comment extends to the end of the script.
     */
    public static List<ScriptStatement> split(String script) {
        return new ScriptSplitter(script).run();
    }

    private List<ScriptStatement> run() {
        TarnLexer lexer = Tokenizer.lexer(script);
        Terminators terminators = new Terminators();
        Token token;
        do {
            Token first = lexer.nextVisibleToken();
            Token last = null;
            boolean numbered = false;
            for (token = first;
                    token.getType() != Token.EOF && !terminators.test(token);
                    token = lexer.nextVisibleToken()) {
                numbered |= token.getType() == TarnLexer.NUMBERED_PARAMETER;
                last = token;
            }
            if (last != null) {
                int start = advanceTo(first.getStartIndex());
                statements.add(new ScriptStatement(
                        script.substring(start, advanceTo(last.getStopIndex() + 1)),
                        new Position(first.getLine(), first.getCharPositionInLine() + 1, start),
                        numbered));
            }
        } while (token.getType() != Token.EOF);
        return List.copyOf(statements);
    }

    /** Converts a code point offset to a char index. The offsets must not decrease. */
    private int advanceTo(int codePoint) {
        chars = script.offsetByCodePoints(chars, codePoint - codePoints);
        codePoints = codePoint;
        return chars;
    }

    /** A test for the semicolons that end statements. It must see all tokens in order. */
    static final class Terminators {

        private int previous = TarnLexer.SEMICOLON;
        private boolean inExplain;
        private boolean inCreate;
        private boolean inRule;
        private int parentheses;

        /** The number of BEGIN ATOMIC and CASE constructs of a routine body that have not reached their END. */
        private int depth;

        boolean test(Token token) {
            if (token.getChannel() != Token.DEFAULT_CHANNEL) {
                return false;
            }
            int type = previous == TarnLexer.DOT || previous == TarnLexer.AS ? label(token) : token.getType();
            if (previous == TarnLexer.SEMICOLON && !isNested()) {
                inRule = false;
                inExplain = type == TarnLexer.EXPLAIN;
                inCreate = type == TarnLexer.CREATE;
                parentheses = 0;
            }
            inCreate |= inExplain && type == TarnLexer.CREATE;
            inRule |= inCreate
                    && parentheses == 0
                    && (previous == TarnLexer.CREATE || previous == TarnLexer.REPLACE)
                    && token.getText().equalsIgnoreCase("rule");
            switch (type) {
                case TarnLexer.LPAREN -> parentheses++;
                case TarnLexer.RPAREN -> parentheses--;
                case TarnLexer.ATOMIC ->
                    depth += inCreate && previous == TarnLexer.BEGIN && parentheses == 0 && depth == 0 ? 1 : 0;
                case TarnLexer.CASE -> depth += depth > 0 ? 1 : 0;
                case TarnLexer.END -> depth -= depth > 0 ? 1 : 0;
                default -> {}
            }
            previous = type;
            return type == TarnLexer.SEMICOLON && !isNested();
        }

        private boolean isNested() {
            return depth > 0 || (inRule && parentheses > 0);
        }

        private static int label(Token token) {
            return token.getType() == TarnLexer.CASE || token.getType() == TarnLexer.END
                    ? TarnLexer.IDENTIFIER
                    : token.getType();
        }
    }
}
