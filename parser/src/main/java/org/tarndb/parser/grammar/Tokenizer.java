package org.tarndb.parser.grammar;

import org.antlr.v4.runtime.CharStreams;
import org.antlr.v4.runtime.CommonTokenStream;

/** The lexer entry point. Tokenizing never fails; invalid input produces error tokens. */
public final class Tokenizer {

    private Tokenizer() {}

    /** Returns all tokens of a text. Comments and whitespace are on the hidden channel. */
    public static CommonTokenStream tokens(String text) {
        CommonTokenStream tokens = new CommonTokenStream(lexer(text));
        tokens.fill();
        return tokens;
    }

    /** Returns a lexer that produces the tokens of a text on demand. */
    public static TarnLexer lexer(String text) {
        TarnLexer lexer = new TarnLexer(CharStreams.fromString(text));
        lexer.removeErrorListeners();
        return lexer;
    }
}
