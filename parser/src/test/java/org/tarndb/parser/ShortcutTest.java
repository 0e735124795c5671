package org.tarndb.parser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.antlr.v4.runtime.BailErrorStrategy;
import org.antlr.v4.runtime.ParserRuleContext;
import org.antlr.v4.runtime.Token;
import org.antlr.v4.runtime.atn.PredictionMode;
import org.antlr.v4.runtime.misc.ParseCancellationException;
import org.antlr.v4.runtime.tree.ParseTree;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.tarndb.parser.grammar.BoundedTokenStream;
import org.tarndb.parser.grammar.LookaheadPredictor;
import org.tarndb.parser.grammar.QueryParentheses;
import org.tarndb.parser.grammar.TarnLexer;
import org.tarndb.parser.grammar.TarnParser;
import org.tarndb.parser.grammar.Tokenizer;
import org.tarndb.parser.testkit.Samples;

/** Compares the shortcuts of the lexer and the parser with ANTLR's own algorithms. */
class ShortcutTest {

    private static final String[] FRAGMENTS =
            ("select|FROM|a|e|n|x|u|U&|uescape|_1|0|12|0x|1e|.|,|(|)|'|''|\"|$|$$|$1|?|??|@|=|<|>|!|+|-|--|*|/|/*|*/|:|&|~"
                            + "| | | |\n|\r\n|\t|\u00a0|\u00e9|\\")
                    .split("\\|");

    @Test
    void cachedTransitionsProduceTheSameTokens() {
        Random random = new Random(1);
        List<String> texts = new ArrayList<>(Samples.statements());
        for (int i = 0; i < 20_000; i++) {
            StringBuilder text = new StringBuilder();
            for (int parts = random.nextInt(12); parts > 0; parts--) {
                text.append(FRAGMENTS[random.nextInt(FRAGMENTS.length)]);
            }
            texts.add(text.toString());
        }
        for (String text : texts) {
            List<String> expected = Tokenizer.tokens(text).getTokens().stream()
                    .filter(token -> token.getChannel() == Token.DEFAULT_CHANNEL)
                    .map(ShortcutTest::describe)
                    .toList();
            assertEquals(expected, visibleTokens(text).stream().map(ShortcutTest::describe).toList(), text);
        }
    }

    @Test
    void firstStageParsesAlmostAllStatements() {
        List<String> repeated = Samples.statements().stream()
                .filter(sql -> parse(sql, PredictionMode.SLL) == null && parse(sql, PredictionMode.LL) != null)
                .toList();
        assertTrue(repeated.size() < Samples.statements().size() / 50, repeated::toString);
    }

    @Test
    void firstStageFailsOrAgreesWithFullPrediction() {
        Random random = new Random(1);
        List<String> words = Samples.statements().stream()
                .flatMap(sql -> visibleTokens(sql).stream())
                .map(Token::getText)
                .toList();
        for (String sample : Samples.statements()) {
            assertAgrees(sample);
            for (int i = 0; i < 5; i++) {
                String[] parts = sample.split(" ");
                parts[random.nextInt(parts.length)] = words.get(random.nextInt(words.size()));
                assertAgrees(String.join(" ", parts));
            }
        }
    }

    private static void assertAgrees(String sql) {
        String tree = parse(sql, PredictionMode.SLL);
        if (tree != null) {
            assertEquals(parse(sql, PredictionMode.LL), tree, sql);
        }
    }

    /** Returns the parse tree, or null after a syntax error. The LL mode uses ANTLR's own predictor. */
    private static @Nullable String parse(String sql, PredictionMode mode) {
        List<Token> tokens = visibleTokens(sql);
        QueryParentheses.mark(tokens);
        TarnParser parser = new TarnParser(new BoundedTokenStream(tokens, () -> {}));
        if (mode == PredictionMode.SLL) {
            parser.setInterpreter(new LookaheadPredictor(parser));
        }
        parser.getInterpreter().setPredictionMode(mode);
        parser.removeErrorListeners();
        parser.setErrorHandler(new BailErrorStrategy());
        try {
            return print(parser.singleStatement(), new StringBuilder()).toString();
        } catch (ParseCancellationException e) {
            return null;
        }
    }

    private static StringBuilder print(ParseTree node, StringBuilder text) {
        if (!(node instanceof ParserRuleContext rule)) {
            return text.append(node.getText()).append(' ');
        }
        text.append(rule.getClass().getSimpleName()).append(rule.invokingState).append('(');
        for (int i = 0; i < rule.getChildCount(); i++) {
            print(rule.getChild(i), text);
        }
        return text.append(')');
    }

    private static List<Token> visibleTokens(String text) {
        TarnLexer lexer = Tokenizer.lexer(text);
        List<Token> tokens = new ArrayList<>();
        do {
            tokens.add(lexer.nextVisibleToken());
        } while (tokens.get(tokens.size() - 1).getType() != Token.EOF);
        return tokens;
    }

    private static String describe(Token token) {
        return "%d %s %d-%d %d:%d"
                .formatted(
                        token.getType(),
                        token.getText(),
                        token.getStartIndex(),
                        token.getStopIndex(),
                        token.getLine(),
                        token.getCharPositionInLine());
    }
}
