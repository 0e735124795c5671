package org.tarndb.parser.grammar;

import org.antlr.v4.runtime.CharStreams;
import org.antlr.v4.runtime.CommonTokenStream;

/** The lexer entry point. Tokenizing never fails; invalid input produces error tokens. */
public final class Tokenizer {

    private Tokenizer() {}

    /** Returns all tokens of a text. Comments and whitespace are on the hidden channel. */
    public static CommonTokenStream tokens(String text) {
        TarnLexer lexer = new TarnLexer(CharStreams.fromString(text));
        lexer.removeErrorListeners();
        CommonTokenStream tokens = new CommonTokenStream(lexer);
        tokens.fill();
        return tokens;
    }
}
