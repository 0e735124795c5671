package org.tarndb.parser;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.antlr.v4.runtime.Token;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.grammar.TarnLexer;

/**
 * A statement in which parameters replace the literal operands of comparisons and arithmetic, and the literals that
 * it inserts. Finding it needs only the lexer. Literals that may have a syntactic meaning, such as column positions and
 * type modifiers, stay in the text.
 *
 * @param text the statement with {@code $1}, {@code $2} and so on, which is not necessarily valid
 * @param values the value of each parameter: an Integer, a Long, a BigDecimal or a String
 */
public record StatementShape(String text, List<Object> values) {
    private static final int MAX_LENGTH = 4096;
    private static final int MAX_DIGITS = 18;

    /** The form in which catalog queries pass an OID to a function. */
    private static final Pattern QUOTED_ID = Pattern.compile("'\\d+'");

    private static final Set<Integer> STATEMENTS =
            Set.of(TarnLexer.SELECT, TarnLexer.WITH, TarnLexer.INSERT, TarnLexer.UPDATE, TarnLexer.DELETE);

    /** Returns the shape of a query, INSERT, UPDATE or DELETE, or null if it has parameters or nothing to replace. */
    public static @Nullable StatementShape of(SqlTokens sql) {
        return sql.text().length() > MAX_LENGTH || sql.hasParameters || !sql.hasLiterals || !sql.isValid()
                ? null
                : new Scanner().scan(sql);
    }

    private static final class Scanner {
        private final List<Token> literals = new ArrayList<>();
        private final List<Object> values = new ArrayList<>();

        private int previous = Token.INVALID_TYPE;
        private int depth;
        /** The parenthesis depth of the outermost open GROUP BY, ORDER BY or PARTITION BY, or -1. */
        private int byDepth = -1;

        private boolean inList;
        private boolean isInsert;

        /** Whether the token belongs to the VALUES list of an INSERT. */
        private boolean inValues;

        @Nullable
        StatementShape scan(SqlTokens tokens) {
            List<Token> list = tokens.list();
            for (int i = 0, size = list.size(); i < size; i++) {
                int type = list.get(i).getType();
                // Only the first token of a qualified name affects the state.
                if (isPartOfName(type) && isPartOfName(previous)) {
                    continue;
                }
                if (preventsSharing(type)) {
                    return null;
                }
                if (type == TarnLexer.STRING || type == TarnLexer.EXACT_NUMBER) {
                    collect(list.get(i));
                }
                track(type);
            }
            return values.isEmpty() ? null : new StatementShape(withParameters(tokens), values);
        }

        private static boolean isPartOfName(int type) {
            return type == TarnLexer.IDENTIFIER || type == TarnLexer.DOT;
        }

        private String withParameters(SqlTokens tokens) {
            String sql = tokens.text();
            StringBuilder text = new StringBuilder(sql.length() + 8 * literals.size());
            int offset = 0;
            for (int i = 0; i < literals.size(); i++) {
                Token literal = literals.get(i);
                int start = tokens.source().position(literal).offset();
                // Appending a substring is one copy, whereas appending a range loops over its characters.
                text.append(sql.substring(offset, start))
                        .append(" $")
                        .append(i + 1)
                        .append(' ');
                offset = start + literal.getText().length();
            }
            return text.append(sql.substring(offset).stripTrailing()).toString();
        }

        /**
         * Grouping, sorting and conflict targets match other expressions by equality, which depends on their literals.
         */
        private boolean preventsSharing(int type) {
            if (previous == Token.INVALID_TYPE) {
                return !STATEMENTS.contains(type);
            }
            return switch (type) {
                case TarnLexer.ROLLUP, TarnLexer.CUBE, TarnLexer.GROUPING, TarnLexer.CONFLICT -> true;
                case TarnLexer.ON -> previous == TarnLexer.DISTINCT;
                case TarnLexer.COMMA -> inValues && depth == 0; // Lists of several rows rarely repeat their shape.
                case TarnLexer.STRING, TarnLexer.DOLLAR_STRING, TarnLexer.NATIONAL_STRING -> byDepth >= 0;
                case TarnLexer.EXACT_NUMBER -> byDepth >= 0 && !isColumnPosition();
                default -> false;
            };
        }

        private boolean isColumnPosition() {
            return depth == byDepth && (previous == TarnLexer.BY || previous == TarnLexer.COMMA);
        }

        private void collect(Token token) {
            boolean isQuotedId = previous == TarnLexer.LPAREN
                    && QUOTED_ID.matcher(token.getText()).matches();
            Object value = isOperand() || isQuotedId ? valueOf(token) : null;
            if (value != null) {
                values.add(value);
                literals.add(token);
            }
        }

        private boolean isOperand() {
            return switch (previous) {
                case TarnLexer.EQUAL,
                        TarnLexer.NOT_EQUAL,
                        TarnLexer.LESS,
                        TarnLexer.LESS_OR_EQUAL,
                        TarnLexer.GREATER,
                        TarnLexer.GREATER_OR_EQUAL,
                        TarnLexer.BETWEEN,
                        TarnLexer.AND,
                        TarnLexer.PLUS,
                        TarnLexer.MINUS,
                        TarnLexer.STAR -> true;
                case TarnLexer.LPAREN, TarnLexer.COMMA -> inList || (inValues && depth == 1);
                default -> inList;
            };
        }

        private void track(int type) {
            depth += switch (type) {
                case TarnLexer.LPAREN, TarnLexer.LBRACKET -> 1;
                case TarnLexer.RPAREN, TarnLexer.RBRACKET -> -1;
                default -> 0;
            };
            boolean nextClause = type == TarnLexer.HAVING
                    || type == TarnLexer.LIMIT
                    || type == TarnLexer.OFFSET
                    || type == TarnLexer.FETCH;
            if (depth < byDepth || (depth == byDepth && nextClause)) {
                byDepth = -1;
            } else if (type == TarnLexer.BY && byDepth < 0) {
                byDepth = depth;
            }
            inList = switch (type) {
                case TarnLexer.LPAREN -> previous == TarnLexer.IN;
                case TarnLexer.COMMA, TarnLexer.EXACT_NUMBER, TarnLexer.STRING -> inList;
                default -> false;
            };
            isInsert |= type == TarnLexer.INSERT;
            if (depth == 0 && type != TarnLexer.RPAREN && type != TarnLexer.COMMA) {
                inValues = isInsert && type == TarnLexer.VALUES;
            }
            previous = type;
        }

        /** Returns whether a numeric token consists of a few digits, optionally followed by a point and a few more. */
        private static boolean isPlainNumber(String text) {
            int digits = 0;
            for (int i = 0; i < text.length(); i++) {
                char c = text.charAt(i);
                if (c == '.' && digits > 0) {
                    digits = 0;
                } else if (c < '0' || c > '9' || ++digits > MAX_DIGITS) {
                    return false;
                }
            }
            return digits > 0;
        }

        private static boolean isValidText(String text) {
            for (int i = 0, c; i < text.length(); i += Character.charCount(c)) {
                c = text.codePointAt(i);
                if (c == 0 || (c >= Character.MIN_SURROGATE && c <= Character.MAX_SURROGATE)) {
                    return false;
                }
            }
            return true;
        }

        /** Returns the value of a literal in plain notation, or null. */
        private static @Nullable Object valueOf(Token token) {
            String text = token.getText();
            if (token.getType() == TarnLexer.STRING
                    && text.startsWith("'")
                    && text.indexOf('\'', 1) == text.length() - 1) {
                return isValidText(text) ? text.substring(1, text.length() - 1) : null;
            }
            if (token.getType() != TarnLexer.EXACT_NUMBER || !isPlainNumber(text)) {
                return null;
            }
            if (text.contains(".")) {
                return new BigDecimal(text);
            }
            long value = Long.parseLong(text);
            if (value <= Integer.MAX_VALUE) {
                return (int) value;
            }
            // After a minus sign, this value is an integer rather than a bigint.
            return -value == Integer.MIN_VALUE ? null : value;
        }
    }
}
