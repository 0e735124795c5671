package org.tarndb.parser.grammar;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import org.antlr.v4.runtime.Token;
import org.antlr.v4.runtime.WritableToken;

/**
 * A token pass that assigns a separate token type to parentheses around queries, so that the grammar needs only bounded
 * lookahead.
 *
 * <p>{@code ((SELECT 1) UNION SELECT 2)} is a query and {@code ((SELECT 1) + 2)} is an expression, but they differ only
 * after the inner query. A parenthesis encloses a query if it is followed by a query keyword, or by a parenthesized
 * query and then a query clause or a closing parenthesis.
 */
public final class QueryParentheses {

    private final List<? extends Token> tokens;
    /** The index of the token that closes each parenthesis. Empty until it is needed. */
    private int[] closing = {};

    private QueryParentheses(List<? extends Token> tokens) {
        this.tokens = tokens;
    }

    /**
     * Changes LPAREN to QUERY_LPAREN wherever it encloses a query.
     *
     * @param tokens the tokens without comments and whitespace
     */
    public static void mark(List<? extends Token> tokens) {
        new QueryParentheses(tokens).markAll();
    }

    private int closing(int open) {
        if (closing.length == 0) {
            findClosing();
        }
        return closing[open];
    }

    private void findClosing() {
        closing = new int[tokens.size()];
        Arrays.fill(closing, tokens.size());
        Deque<Integer> open = new ArrayDeque<>();
        for (int i = 0; i < tokens.size(); i++) {
            if (type(i) == TarnLexer.LPAREN || type(i) == TarnLexer.QUERY_LPAREN) {
                open.push(i);
            } else if (type(i) == TarnLexer.RPAREN && !open.isEmpty()) {
                closing[open.pop()] = i;
            }
        }
    }

    /** Scans backward, so that inner parentheses are classified before outer ones. */
    private void markAll() {
        for (int i = tokens.size() - 2; i >= 0; i--) {
            if (type(i) == TarnLexer.LPAREN && enclosesQuery(i)) {
                ((WritableToken) tokens.get(i)).setType(TarnLexer.QUERY_LPAREN);
            }
        }
    }

    private boolean enclosesQuery(int open) {
        return switch (type(open + 1)) {
            case TarnLexer.SELECT, TarnLexer.TABLE, TarnLexer.WITH -> true;
            case TarnLexer.VALUES -> startsRow(type(open + 2));
            case TarnLexer.QUERY_LPAREN -> continuesQuery(type(closing(open + 1) + 1), opensArgumentList(open));
            default -> false;
        };
    }

    /**
     * Returns whether the token after an inner query continues that query. In an argument list only set operators do:
     * {@code f((SELECT 1))} has one argument, and FOR may belong to SUBSTRING.
     */
    private static boolean continuesQuery(int next, boolean arguments) {
        return switch (next) {
            case TarnLexer.UNION, TarnLexer.INTERSECT, TarnLexer.EXCEPT -> true;
            case TarnLexer.RPAREN, TarnLexer.ORDER, TarnLexer.LIMIT, TarnLexer.OFFSET, TarnLexer.FETCH, TarnLexer.FOR ->
                !arguments;
            default -> false;
        };
    }

    /** Returns whether the parenthesis opens an expression list, as it does after a function name or VALUES. */
    private boolean opensArgumentList(int open) {
        if (open == 0) {
            return false;
        }
        int before = type(open - 1);
        return switch (before) {
            case TarnLexer.COPY -> open > 1;
            case TarnLexer.USING -> isInPolicy(open);
            case TarnLexer.VALUES, TarnLexer.CHECK, TarnLexer.LEFT, TarnLexer.RIGHT, TarnLexer.CAST -> true;
            case TarnLexer.EXPLAIN, TarnLexer.EXISTS, TarnLexer.MATERIALIZED -> false;
            default -> Keywords.canBeIdentifier(before) && !isTargetOfInsert(open - 1);
        };
    }

    /** Returns whether a token is part of CREATE POLICY or ALTER POLICY, whose USING clause has its own parentheses. */
    private boolean isInPolicy(int index) {
        int start = index;
        while (start > 0 && type(start - 1) != TarnLexer.SEMICOLON) {
            start--;
        }
        return (type(start) == TarnLexer.CREATE || type(start) == TarnLexer.ALTER)
                && type(start + 1) == TarnLexer.POLICY;
    }

    /** Returns whether the qualified name that ends at this token follows INTO. */
    private boolean isTargetOfInsert(int lastPart) {
        int i = lastPart;
        while (i >= 2 && type(i - 1) == TarnLexer.DOT) {
            i -= 2;
        }
        return i >= 1 && type(i - 1) == TarnLexer.INTO;
    }

    /** Distinguishes the VALUES keyword from a column of that name by the next token. */
    private static boolean startsRow(int type) {
        return type == TarnLexer.LPAREN || type == TarnLexer.QUERY_LPAREN || type == TarnLexer.ROW;
    }

    private int type(int index) {
        return index < tokens.size() ? tokens.get(index).getType() : Token.EOF;
    }
}
