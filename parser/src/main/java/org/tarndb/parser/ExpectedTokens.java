package org.tarndb.parser;

import java.util.ArrayList;
import java.util.List;
import org.antlr.v4.runtime.Token;
import org.antlr.v4.runtime.misc.IntervalSet;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.grammar.Keywords;
import org.tarndb.parser.grammar.TarnLexer;
import org.tarndb.parser.grammar.TarnParser;

/** A short description of the tokens that are valid at the position of a syntax error. */
final class ExpectedTokens {

    private static final int MAX_ALTERNATIVES = 5;

    private static final IntervalSet VALUE_STARTS = firstTokens(TarnParser.RULE_value);
    private static final IntervalSet LABELS = firstTokens(TarnParser.RULE_label);
    private static final IntervalSet BARE_LABELS = firstTokens(TarnParser.RULE_bareLabel);
    private static final IntervalSet STATEMENT_STARTS = firstTokens(TarnParser.RULE_statement);

    /** Tokens that can follow any operand. Listing them would not help the user. */
    private static final IntervalSet OPERATORS = new IntervalSet(
            TarnLexer.EQUAL,
            TarnLexer.NOT_EQUAL,
            TarnLexer.LESS,
            TarnLexer.LESS_OR_EQUAL,
            TarnLexer.GREATER,
            TarnLexer.GREATER_OR_EQUAL,
            TarnLexer.PLUS,
            TarnLexer.MINUS,
            TarnLexer.STAR,
            TarnLexer.SLASH,
            TarnLexer.PERCENT,
            TarnLexer.CARET,
            TarnLexer.BAR,
            TarnLexer.AMPERSAND,
            TarnLexer.OTHER_OPERATOR,
            TarnLexer.QUESTION,
            TarnLexer.OPERATOR,
            TarnLexer.LBRACKET,
            TarnLexer.COLLATE,
            TarnLexer.ESCAPE,
            TarnLexer.ISNULL,
            TarnLexer.NOTNULL,
            TarnLexer.OVERLAPS,
            TarnLexer.SIMILAR,
            TarnLexer.STRING,
            TarnLexer.ARROW,
            TarnLexer.COLON_EQUAL,
            TarnLexer.DOUBLE_COLON,
            TarnLexer.LPAREN,
            TarnLexer.QUERY_LPAREN,
            TarnLexer.OR,
            TarnLexer.NOT,
            TarnLexer.IN,
            TarnLexer.IS,
            TarnLexer.BETWEEN,
            TarnLexer.LIKE,
            TarnLexer.ILIKE,
            TarnLexer.AT,
            TarnLexer.OVER,
            TarnLexer.FILTER,
            TarnLexer.WITHIN,
            TarnLexer.IGNORE,
            TarnLexer.RESPECT);

    private static final IntervalSet ALWAYS_POSSIBLE = new IntervalSet(TarnLexer.SEMICOLON, TarnLexer.DOT);

    /** The tokens most likely to be missing, which are listed first. */
    private static final int[] LIKELY = {
        TarnLexer.COMMA,
        TarnLexer.RPAREN,
        TarnLexer.FROM,
        TarnLexer.SET,
        TarnLexer.VALUES,
        TarnLexer.SELECT,
        TarnLexer.ON,
        TarnLexer.USING,
        TarnLexer.WHERE,
        TarnLexer.AND,
        TarnLexer.GROUP,
        TarnLexer.ORDER
    };

    private ExpectedTokens() {}

    private static IntervalSet firstTokens(int rule) {
        return TarnParser._ATN.nextTokens(TarnParser._ATN.ruleToStartState[rule]);
    }

    /** Returns a phrase such as {@code "," or FROM}. */
    static String describe(IntervalSet expected) {
        if (STATEMENT_STARTS.subtract(expected).isNil()) {
            return "a statement";
        }
        if (VALUE_STARTS.subtract(expected).isNil()) {
            return expected.contains(TarnLexer.RPAREN) ? "an expression or \")\"" : "an expression";
        }
        if (LABELS.subtract(expected).isNil()) {
            return "a name";
        }
        List<String> words = new ArrayList<>();
        IntervalSet rest = collapseNames(expected, words).subtract(ALWAYS_POSSIBLE);
        if (rest.contains(TarnLexer.ONLY)) { // A value such as CURRENT_DATE is rarely the missing table.
            rest = rest.subtract(firstTokens(TarnParser.RULE_tableValue));
        }
        boolean afterOperand = expected.contains(TarnLexer.PLUS);
        addAll(words, afterOperand ? rest.subtract(OPERATORS) : rest);
        return join(words.size() > MAX_ALTERNATIVES ? words.subList(0, MAX_ALTERNATIVES) : words);
    }

    /**
     * Replaces all identifier-like tokens with the phrase "a name". An optional alias is not mentioned, because it is
     * never the missing token.
     */
    private static IntervalSet collapseNames(IntervalSet expected, List<String> words) {
        if (!expected.contains(TarnLexer.IDENTIFIER)) {
            return expected;
        }
        IntervalSet rest =
                BARE_LABELS.subtract(expected).isNil() ? expected.subtract(BARE_LABELS) : removeNames(expected);
        if (rest.contains(TarnLexer.OVERLAPS) && !rest.contains(TarnLexer.PLUS)) {
            rest = rest.subtract(firstTokens(TarnParser.RULE_functionName));
        }
        if (rest.contains(TarnLexer.AS)) {
            rest.remove(TarnLexer.AS);
        } else {
            words.add("a name");
        }
        return rest;
    }

    private static void addAll(List<String> words, IntervalSet types) {
        for (int type : LIKELY) {
            if (types.contains(type)) {
                addWord(words, type);
            }
        }
        types.toList().stream().filter(type -> type != Token.EOF).forEach(type -> addWord(words, type));
        if (types.contains(Token.EOF)) {
            addWord(words, Token.EOF);
        }
    }

    private static IntervalSet removeNames(IntervalSet set) {
        IntervalSet rest = new IntervalSet(set);
        set.toList().stream().filter(Keywords::canBeIdentifier).forEach(rest::remove);
        return rest;
    }

    private static void addWord(List<String> words, int type) {
        String word = describe(type);
        if (word != null && !words.contains(word)) {
            words.add(word);
        }
    }

    private static @Nullable String describe(int type) {
        return switch (type) {
            case Token.EOF -> "the end of the statement";
            case TarnLexer.STRING -> "a string";
            case TarnLexer.EXACT_NUMBER -> "a number";
            case TarnLexer.QUERY_LPAREN -> displayText(TarnLexer.LPAREN);
            default -> displayText(type);
        };
    }

    private static @Nullable String displayText(int type) {
        String word = Keywords.text(type);
        return word == null || Keywords.isKeyword(type) ? word : '"' + word + '"';
    }

    private static String join(List<String> words) {
        if (words.size() < 2) {
            return words.isEmpty() ? "something else" : words.get(0);
        }
        int last = words.size() - 1;
        return String.join(", ", words.subList(0, last)) + " or " + words.get(last);
    }
}
