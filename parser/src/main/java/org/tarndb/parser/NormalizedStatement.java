package org.tarndb.parser;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.antlr.v4.runtime.Token;
import org.tarndb.parser.error.ParseException;
import org.tarndb.parser.grammar.Keywords;
import org.tarndb.parser.grammar.TarnLexer;

/**
 * A statement as {@code pg_stat_statements} shows it. Parameters replace its constants, and a list of them counts as one.
 * No string or comment remains, even in a utility statement, because it may contain a password.
 *
 * @param text the start of the statement, on one line
 * @param hash a hash of the whole statement that ignores constants, spacing and the case of unquoted words
 */
public record NormalizedStatement(String text, long hash) {
    private static final int MAX_LENGTH = 8192;

    /** The words whose parenthesized numbers are part of a type. */
    private static final Set<String> MODIFIED = Set.of("""
            bit bpchar char character current_time current_timestamp dec decimal float halfvec interval localtime
            localtimestamp numeric second time timestamp timestamptz timetz varbit varchar varying vector""".split("\\s"));

    /** Normalizes a valid statement. */
    public static NormalizedStatement of(String sql) {
        return new Normalizer(new SqlTokens(sql).list()).run();
    }

    private static final class Normalizer {
        private final List<Token> tokens;
        private final StringBuilder text = new StringBuilder();
        private long hash = 0xCBF29CE484222325L;
        private long lastNumber;
        private int lastMarker;
        private int depth;

        /** The depth of the open ORDER BY or GROUP BY, or -1. */
        private int byDepth = -1;

        private boolean inModifiers;

        Normalizer(List<Token> tokens) {
            this.tokens = tokens;
        }

        NormalizedStatement run() {
            int end = tokens.size() - 1;
            while (type(end - 1) == TarnLexer.SEMICOLON) {
                end--;
            }
            for (int i = 0; i < end; i++) {
                if (type(i) == TarnLexer.NUMBERED_PARAMETER) {
                    lastNumber = Math.max(
                            lastNumber, Long.parseLong(word(i).substring(1).replace("_", "")));
                } else if (isMarker(i)) {
                    lastNumber++;
                }
            }
            for (int i = 0; i < end; ) {
                if (i > 0 && tokens.get(i).getStartIndex() > tokens.get(i - 1).getStopIndex() + 1) {
                    append(" ");
                }
                i = endOfValue(i) > i ? addValue(i) : addToken(i);
            }
            if (text.length() > MAX_LENGTH) {
                text.setLength(text.offsetByCodePoints(MAX_LENGTH, -1));
                text.append(" ...");
            }
            return new NormalizedStatement(text.toString(), hash);
        }

        private int addValue(int start) {
            int end = endOfValue(start);
            if (type(0) == TarnLexer.DO && isString(start) && word(start).startsWith("$")) {
                addBlock(word(start));
                return end;
            }
            append(
                    type(start) == TarnLexer.NUMBERED_PARAMETER
                            ? word(start)
                            : "$" + (isMarker(start) ? ++lastMarker : ++lastNumber));
            mix("$");
            boolean startsList = (type(start - 1) == TarnLexer.LPAREN && type(start - 2) == TarnLexer.IN)
                    || (type(start - 1) == TarnLexer.LBRACKET && type(start - 2) == TarnLexer.ARRAY);
            int last = end;
            while (startsList && type(last) == TarnLexer.COMMA && endOfValue(last + 1) > last + 1) {
                last = endOfValue(last + 1);
            }
            if (last == end || (type(last) != TarnLexer.RPAREN && type(last) != TarnLexer.RBRACKET)) {
                return end;
            }
            for (int i = end; i < last; i++) {
                lastMarker += isMarker(i) ? 1 : 0;
            }
            append(" /*, ... */");
            mix("...");
            return last;
        }

        /** Adds the code of a DO block, which is normalized like a statement. */
        private void addBlock(String quoted) {
            int quote = quoted.indexOf('$', 1) + 1;
            try {
                NormalizedStatement block = of(quoted.substring(quote, quoted.length() - quote));
                append("$$" + block.text + "$$");
                mix(Long.toString(block.hash));
            } catch (ParseException | NumberFormatException e) {
                append("$$ $$"); // Running the block reports the error.
            }
        }

        private int addToken(int index) {
            String word = word(index);
            append(word);
            mix(type(index) == TarnLexer.QUOTED_IDENTIFIER ? word : word.toLowerCase(Locale.ROOT));
            switch (type(index)) {
                case TarnLexer.LPAREN, TarnLexer.LBRACKET -> {
                    depth++;
                    inModifiers = index > 0 && MODIFIED.contains(word(index - 1).toLowerCase(Locale.ROOT));
                }
                case TarnLexer.RPAREN, TarnLexer.RBRACKET -> {
                    byDepth = --depth < byDepth ? -1 : byDepth;
                    inModifiers = false;
                }
                case TarnLexer.BY -> byDepth = depth;
                case TarnLexer.SELECT -> byDepth = depth == byDepth ? -1 : byDepth;
                default -> {}
            }
            return index + 1;
        }

        /** Returns the end of the constant or parameter that starts at an index, or else the index. */
        private int endOfValue(int index) {
            int previous = type(index - 1);
            boolean isValue = switch (type(index)) {
                case TarnLexer.EXACT_NUMBER ->
                    !inModifiers && !(depth == byDepth && (previous == TarnLexer.BY || previous == TarnLexer.COMMA));
                case TarnLexer.TRUE_, TarnLexer.FALSE_, TarnLexer.NULL_ -> precedesValue(index - 1);
                case TarnLexer.QUESTION -> isMarker(index);
                case TarnLexer.IDENTIFIER, TarnLexer.QUOTED_IDENTIFIER ->
                    type(0) == TarnLexer.SET && (previous == TarnLexer.EQUAL || previous == TarnLexer.TO);
                default -> isString(index) || type(index) == TarnLexer.NUMBERED_PARAMETER;
            };
            boolean isNegative = type(index) == TarnLexer.MINUS
                    && type(index + 1) == TarnLexer.EXACT_NUMBER
                    && !inModifiers
                    && precedesValue(index - 1);
            return index + (isNegative ? 2 : isValue ? 1 : 0);
        }

        private boolean isString(int index) {
            return switch (type(index)) {
                case TarnLexer.STRING,
                        TarnLexer.DOLLAR_STRING,
                        TarnLexer.NATIONAL_STRING,
                        TarnLexer.HEX_STRING,
                        TarnLexer.BIT_STRING -> true;
                default -> false;
            };
        }

        /** Returns whether a token is a JDBC parameter rather than an operator. */
        private boolean isMarker(int index) {
            return type(index) == TarnLexer.QUESTION && !endsOperand(index - 1) && !isString(index + 1);
        }

        private boolean endsOperand(int index) {
            return switch (type(index)) {
                case TarnLexer.IDENTIFIER,
                        TarnLexer.QUOTED_IDENTIFIER,
                        TarnLexer.EXACT_NUMBER,
                        TarnLexer.NUMBERED_PARAMETER,
                        TarnLexer.RPAREN,
                        TarnLexer.RBRACKET -> true;
                default -> isString(index);
            };
        }

        /** Returns true only if an operand must follow a token. */
        private boolean precedesValue(int index) {
            return switch (type(index)) {
                case TarnLexer.SELECT, TarnLexer.WHERE, TarnLexer.AND, TarnLexer.OR, TarnLexer.THEN, TarnLexer.ELSE ->
                    true;
                case TarnLexer.QUESTION, Token.EOF -> false;
                default -> !Keywords.isKeyword(type(index)) && !endsOperand(index);
            };
        }

        private int type(int index) {
            return index < 0 || index >= tokens.size()
                    ? Token.EOF
                    : tokens.get(index).getType();
        }

        private String word(int index) {
            return tokens.get(index).getText();
        }

        private void append(String part) {
            if (text.length() <= MAX_LENGTH) {
                text.append(part);
            }
        }

        /** Adds a token and a separator to the FNV-1a hash. */
        private void mix(String word) {
            for (int i = 0; i <= word.length(); i++) {
                hash = (hash ^ (i < word.length() ? word.charAt(i) : 0)) * 0x100000001B3L;
            }
        }
    }
}
