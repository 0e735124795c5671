package org.tarndb.parser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.antlr.v4.runtime.Parser;
import org.antlr.v4.runtime.ParserRuleContext;
import org.antlr.v4.runtime.Token;
import org.antlr.v4.runtime.atn.ParserATNSimulator;
import org.antlr.v4.runtime.atn.PredictionMode;
import org.antlr.v4.runtime.dfa.DFA;
import org.antlr.v4.runtime.misc.ParseCancellationException;
import org.antlr.v4.runtime.tree.ParseTree;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.tarndb.parser.grammar.BoundedTokenStream;
import org.tarndb.parser.grammar.LookaheadPredictor;
import org.tarndb.parser.grammar.PlParser;
import org.tarndb.parser.grammar.PlTokens;
import org.tarndb.parser.grammar.QueryParentheses;
import org.tarndb.parser.grammar.TarnLexer;
import org.tarndb.parser.grammar.TarnParser;
import org.tarndb.parser.grammar.Tokenizer;
import org.tarndb.parser.testkit.Samples;

/** Compares the first stage of parsing with ANTLR's full LL prediction. */
class ShortcutTest {

    private static final String PROGRAM = """
            <<outer>> DECLARE n int := 0 ; r record ; a int [ ] ; BEGIN \
            SELECT count ( * ) INTO STRICT n FROM t WHERE x = CASE WHEN y THEN 1 END ; a [ 1 ] := n ; \
            FOR r IN SELECT * FROM t LOOP EXIT outer WHEN r . x > n ; END LOOP ; \
            FOR i IN REVERSE 3 .. 1 BY 1 LOOP PERFORM f ( i ) ; END LOOP ; \
            IF n > 0 THEN RETURN NEXT n ; ELSIF n < 0 THEN RAISE NOTICE 'n' , n USING HINT = 'h' ; END IF ; \
            CASE n WHEN 1 , 2 THEN RETURN QUERY SELECT 1 ; ELSE EXECUTE 'q' INTO n USING n ; END CASE ; \
            EXCEPTION WHEN others THEN RETURN ; END""";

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
            assertAgrees(sample, ShortcutTest::parse);
            for (int i = 0; i < 5; i++) {
                String[] parts = sample.split(" ");
                parts[random.nextInt(parts.length)] = words.get(random.nextInt(words.size()));
                assertAgrees(String.join(" ", parts), ShortcutTest::parse);
            }
        }
    }

    @Test
    void firstStageFailsOrAgreesForPrograms() {
        assertNotNull(parseProgram(PROGRAM, PredictionMode.SLL));
        Random random = new Random(1);
        String[] words = PROGRAM.split(" ");
        for (int i = 0; i < 2000; i++) {
            String[] parts = words.clone();
            parts[random.nextInt(parts.length)] = words[random.nextInt(words.length)];
            assertAgrees(String.join(" ", parts), ShortcutTest::parseProgram);
        }
    }

    @Test
    void predictsEverydayQueryWithoutAntlr() {
        List<Token> tokens = visibleTokens(
                "select a.id, b.name n from t a left join u \"B\" on b.id = a.u where a.id in (?, ?) order by 1 limit 5");
        TarnParser parser = new TarnParser(new BoundedTokenStream(tokens, () -> {}));
        // Without its cache, ANTLR's predictor fails.
        parser.setInterpreter(new ParserATNSimulator(
                parser, parser.getATN(), new DFA[parser.getATN().getNumberOfDecisions()], null));

        assertNotNull(run(parser, parser::singleStatement, PredictionMode.SLL));
    }

    private static void assertAgrees(String sql, BiFunction<String, PredictionMode, @Nullable String> parser) {
        String tree = parser.apply(sql, PredictionMode.SLL);
        if (tree != null) {
            assertEquals(parser.apply(sql, PredictionMode.LL), tree, sql);
        }
    }

    private static @Nullable String parse(String sql, PredictionMode mode) {
        List<Token> tokens = visibleTokens(sql);
        QueryParentheses.mark(tokens);
        TarnParser parser = new TarnParser(new BoundedTokenStream(tokens, () -> {}));
        return run(parser, parser::singleStatement, mode);
    }

    private static @Nullable String parseProgram(String code, PredictionMode mode) {
        PlParser parser = new PlParser(new BoundedTokenStream(PlTokens.convert(visibleTokens(code)), () -> {}));
        return run(parser, parser::program, mode);
    }

    /** Returns the parse tree, or null after a syntax error. The LL mode uses ANTLR's predictor. */
    private static @Nullable String run(Parser parser, Supplier<ParseTree> rule, PredictionMode mode) {
        if (mode == PredictionMode.SLL) {
            parser.setInterpreter(new LookaheadPredictor(parser));
        }
        parser.getInterpreter().setPredictionMode(mode);
        try {
            return print(rule.get(), new StringBuilder()).toString();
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
}
