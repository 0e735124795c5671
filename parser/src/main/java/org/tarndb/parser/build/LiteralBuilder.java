package org.tarndb.parser.build;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Locale;
import org.antlr.v4.runtime.Token;
import org.antlr.v4.runtime.tree.TerminalNode;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.expression.Cast;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.expression.Literal;
import org.tarndb.parser.ast.type.TypeName;
import org.tarndb.parser.error.ParseException;
import org.tarndb.parser.grammar.TarnLexer;
import org.tarndb.parser.grammar.TarnParser.LiteralContext;
import org.tarndb.parser.grammar.TarnParser.TypedLiteralContext;

/** Builder for literals. */
final class LiteralBuilder {

    /** The limits of PostgreSQL's NUMERIC type. */
    private static final int MAX_INTEGER_DIGITS = 131_072;

    private static final int MAX_SCALE = 16_383;

    private final SourceText source;
    private final TypeBuilder types;

    LiteralBuilder(SourceText source, TypeBuilder types) {
        this.source = source;
        this.types = types;
    }

    Expression literal(LiteralContext context) {
        Position position = source.position(context);
        Token first = context.getStart();
        return switch (first.getType()) {
            case TarnLexer.NULL_ ->
                new Literal.NullLiteral(source.follows(position, Literal.NullLiteral.MARK), position);
            case TarnLexer.TRUE_ -> new Literal.BooleanLiteral(true, position);
            case TarnLexer.FALSE_ -> new Literal.BooleanLiteral(false, position);
            case TarnLexer.EXACT_NUMBER -> number(first.getText(), position);
            case TarnLexer.STRING -> new Literal.StringLiteral(unquote(first), position);
            case TarnLexer.NATIONAL_STRING ->
                new Cast(
                        new Literal.StringLiteral(unquote(first), position), TypeName.of("bpchar", position), position);
            case TarnLexer.BIT_STRING, TarnLexer.HEX_STRING ->
                new Cast(
                        new Literal.StringLiteral(first.getText().replace("'", ""), position),
                        TypeName.of("bit", position),
                        position);
            default -> throw new IllegalStateException("unexpected literal token: " + first);
        };
    }

    /** Builds {@code type 'text'} as a cast. */
    Expression typed(TypedLiteralContext context) {
        Token text = context.STRING().getSymbol();
        return new Cast(
                new Literal.StringLiteral(unquote(text), source.position(text)),
                types.type(context),
                source.position(context));
    }

    private static Literal number(String token, Position position) {
        long value = 0;
        for (int i = 0; i < token.length(); i++) {
            char digit = token.charAt(i);
            if (digit < '0' || digit > '9' || value >= Long.MAX_VALUE / 10) {
                return generalNumber(token, position);
            }
            value = 10 * value + (digit - '0');
        }
        return new Literal.ExactNumber(BigDecimal.valueOf(value), true, position);
    }

    private static Literal generalNumber(String token, Position position) {
        String text = token.replace("_", "").toLowerCase(Locale.ROOT);
        int radix = text.startsWith("0x") ? 16 : text.startsWith("0o") ? 8 : text.startsWith("0b") ? 2 : 10;
        int exponent = radix == 10 ? text.indexOf('e') : -1;
        if (text.length() > MAX_INTEGER_DIGITS + MAX_SCALE + 1
                || (exponent >= 0 && Math.abs(Double.parseDouble(text.substring(exponent + 1))) > MAX_INTEGER_DIGITS)) {
            throw overflow(position);
        }
        BigDecimal value =
                radix == 10 ? new BigDecimal(text) : new BigDecimal(new BigInteger(text.substring(2), radix));
        if (value.scale() > MAX_SCALE || value.precision() - value.scale() > MAX_INTEGER_DIGITS) {
            throw overflow(position);
        }
        return new Literal.ExactNumber(
                value.setScale(Math.max(0, value.scale())), exponent < 0 && !text.contains("."), position);
    }

    private static ParseException overflow(Position position) {
        return ParseException.of("22003", position, "value overflows numeric format");
    }

    static String unquote(TerminalNode node) {
        return unquote(node.getSymbol());
    }

    static String unquote(Token token) {
        return QuotedText.decode(token);
    }
}
