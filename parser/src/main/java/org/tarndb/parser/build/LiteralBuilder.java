package org.tarndb.parser.build;

import java.math.BigDecimal;
import java.util.HexFormat;
import org.antlr.v4.runtime.Token;
import org.antlr.v4.runtime.tree.TerminalNode;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.expression.Literal;
import org.tarndb.parser.ast.expression.Literal.DateTimeKind;
import org.tarndb.parser.grammar.TarnLexer;
import org.tarndb.parser.grammar.TarnParser.LiteralContext;

/** Builder for literals. */
final class LiteralBuilder {

    /** The maximum length of a numeric literal. It exceeds any DECIMAL precision but keeps conversion cheap. */
    private static final int MAX_DIGITS = 1_000;

    private final SourceText source;
    private final TypeBuilder types;

    LiteralBuilder(SourceText source, TypeBuilder types) {
        this.source = source;
        this.types = types;
    }

    Literal literal(LiteralContext context) {
        Position position = source.position(context);
        Token first = context.getStart();
        return switch (first.getType()) {
            case TarnLexer.NULL_ -> new Literal.NullLiteral(position);
            case TarnLexer.TRUE_ -> new Literal.BooleanLiteral(true, position);
            case TarnLexer.FALSE_ -> new Literal.BooleanLiteral(false, position);
            case TarnLexer.EXACT_NUMBER -> new Literal.ExactNumber(exactNumber(first), position);
            case TarnLexer.APPROXIMATE_NUMBER -> approximateNumber(first);
            case TarnLexer.STRING -> new Literal.StringLiteral(unquote(first), position);
            case TarnLexer.HEX_STRING -> new Literal.BinaryLiteral(bytes(first), position);
            case TarnLexer.DATE -> dateTime(DateTimeKind.DATE, context);
            case TarnLexer.TIME -> dateTime(DateTimeKind.TIME, context);
            case TarnLexer.TIMESTAMP -> dateTime(DateTimeKind.TIMESTAMP, context);
            case TarnLexer.INTERVAL -> interval(context);
            default -> throw new IllegalStateException("unexpected literal token: " + first);
        };
    }

    private BigDecimal exactNumber(Token token) {
        String text = token.getText();
        if (text.length() > MAX_DIGITS) {
            throw source.error(token, "numeric literal has more than " + MAX_DIGITS + " digits", null);
        }
        return new BigDecimal(text);
    }

    private Literal approximateNumber(Token token) {
        double value = Double.parseDouble(token.getText());
        if (Double.isInfinite(value)) {
            throw source.error(token, "\"" + token.getText() + "\" is out of range for type DOUBLE PRECISION", null);
        }
        return new Literal.ApproximateNumber(value, source.position(token));
    }

    private byte[] bytes(Token token) {
        String text = token.getText();
        String digits = text.substring(2, text.length() - 1).replace(" ", "");
        try {
            return HexFormat.of().parseHex(digits);
        } catch (IllegalArgumentException e) {
            throw source.error(
                    token, "invalid binary string " + text, "Use an even number of hexadecimal digits, as in X'0AFF'.");
        }
    }

    private Literal dateTime(DateTimeKind kind, LiteralContext context) {
        boolean zone = context.timeZone() != null && context.timeZone().WITH() != null;
        return new Literal.DateTimeLiteral(kind, zone, unquote(context.STRING()), source.position(context));
    }

    private Literal interval(LiteralContext context) {
        return new Literal.IntervalLiteral(
                unquote(context.STRING()),
                context.MINUS() != null,
                context.intervalQualifier() == null ? null : types.qualifier(context.intervalQualifier()),
                source.position(context));
    }

    static String unquote(TerminalNode node) {
        return unquote(node.getSymbol());
    }

    static String unquote(Token token) {
        String text = token.getText();
        return text.substring(1, text.length() - 1).replace("''", "'");
    }
}
