package org.tarndb.parser.grammar;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.nio.ByteBuffer;
import org.antlr.v4.runtime.CharStream;
import org.antlr.v4.runtime.CharStreams;
import org.antlr.v4.runtime.CodePointBuffer;
import org.antlr.v4.runtime.CodePointCharStream;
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
        TarnLexer lexer = new TarnLexer(characters(text));
        lexer.removeErrorListeners();
        return lexer;
    }

    /** Most texts need only one byte for each character, which saves decoding them in a JVM that has just started. */
    private static CharStream characters(String text) {
        byte[] bytes = text.getBytes(ISO_8859_1);
        return new String(bytes, ISO_8859_1).equals(text)
                ? CodePointCharStream.fromBuffer(CodePointBuffer.withBytes(ByteBuffer.wrap(bytes)))
                : CharStreams.fromString(text);
    }
}
