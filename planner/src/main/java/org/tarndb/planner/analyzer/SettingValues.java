package org.tarndb.planner.analyzer;

import static org.tarndb.planner.analyzer.StatementErrors.errorAt;

import java.time.ZoneOffset;
import java.util.List;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.Identifiers;
import org.tarndb.parser.ast.expression.Cast;
import org.tarndb.parser.ast.expression.ColumnReference;
import org.tarndb.parser.ast.expression.DefaultValue;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.expression.Literal;
import org.tarndb.parser.ast.expression.UnaryExpression;
import org.tarndb.parser.ast.type.IntervalQualifier;
import org.tarndb.parser.ast.type.IntervalQualifier.IntervalField;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TextStyle;

/** Conversion of the value in a SET statement or an option list to a string. */
public final class SettingValues {
    private SettingValues() {}

    /** Returns the values of a SET statement as one comma-separated string, or null for DEFAULT. */
    public static @Nullable String ofList(String name, List<Expression> values, TextStyle style) {
        boolean identifiers = name.equals("search_path");
        if (values.size() > 1 && !identifiers && !name.equals("datestyle")) {
            throw errorAt(values.get(1), ErrorCode.INVALID_PARAMETER_VALUE, "SET " + name + " takes only one argument");
        }
        if (name.equals("timezone") && values.get(0) instanceof Cast) {
            return "INTERVAL '" + of(name, values.get(0)) + "'";
        }
        StringJoiner list = new StringJoiner(", ");
        for (Expression value : values) {
            String text = of(name, value);
            if (text == null) {
                return null;
            }
            list.add(identifiers ? Identifiers.quote(text, style.quotesAll()) : text);
        }
        return list.toString();
    }

    /**
     * Returns the value as a string, or null for DEFAULT.
     *
     * @param name the setting's name for error messages
     * @throws TarnException INVALID_PARAMETER_VALUE if the value is not an identifier or a literal
     */
    public static @Nullable String of(String name, Expression value) {
        if (value instanceof DefaultValue) {
            return null;
        }
        if (value instanceof ColumnReference word) {
            return word.name().toString();
        }
        if (value instanceof Literal.StringLiteral literal) {
            return literal.value();
        }
        if (value instanceof Literal.BooleanLiteral literal) {
            return Boolean.toString(literal.value());
        }
        if (value instanceof Literal.ExactNumber literal) {
            return literal.value().toPlainString();
        }
        if (value instanceof Cast cast && cast.operand() instanceof Literal.StringLiteral literal) {
            return interval(literal.value(), cast.type().interval());
        }
        if (value instanceof UnaryExpression unary && unary.operand() instanceof Literal.ExactNumber literal) {
            return unary.operator() + literal.value().toPlainString();
        }
        throw errorAt(value, ErrorCode.INVALID_PARAMETER_VALUE, "invalid value for parameter \"" + name + "\"")
                .withHint("Use an identifier, a number, a string, an interval or DEFAULT.");
    }

    /**
     * Rewrites an interval literal so that it can be parsed without its qualifier, such as {@code '1' HOUR} to {@code 1
     * HOUR}.
     */
    private static String interval(String text, @Nullable IntervalQualifier qualifier) {
        if (qualifier == null) {
            return text;
        }
        if (qualifier.start() == qualifier.end() && !text.contains(":")) {
            return text + " " + qualifier.start();
        }
        return qualifier.start() == IntervalField.MINUTE ? "0:" + text : text;
    }

    /** Parses the value of a Boolean setting or option. Throws INVALID_PARAMETER_VALUE. */
    public static boolean parseBoolean(String name, String text) {
        try {
            return (Boolean) SqlType.BOOLEAN.parse(text, ZoneOffset.UTC);
        } catch (TarnException e) {
            throw new TarnException(
                    ErrorCode.INVALID_PARAMETER_VALUE, "parameter \"" + name + "\" requires a Boolean value", e);
        }
    }
}
