package org.tarndb.planner.expr;

import java.time.ZoneOffset;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.Casts;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/** Utilities for parsing and evaluating the compact expression notation used in tests. */
final class TestExpressions {
    private static final Pattern TYPE = Pattern.compile("([A-Z_ ]+)(?:\\((\\d+)(?:,\\s*(\\d+))?\\))?");

    private TestExpressions() {}

    /** Parses a type name such as {@code INTEGER} or {@code DECIMAL(5,2)}. */
    static SqlType type(String text) {
        Matcher matcher = TYPE.matcher(text.strip());
        if (!matcher.matches()) {
            throw new IllegalArgumentException(text);
        }
        TypeKind kind = switch (matcher.group(1)) {
            case "DOUBLE" -> TypeKind.DOUBLE_PRECISION;
            case "TIMESTAMP_TZ" -> TypeKind.TIMESTAMP_WITH_TIME_ZONE;
            case "YEAR_MONTH" -> TypeKind.INTERVAL;
            case "DAY_TIME" -> TypeKind.INTERVAL;
            default -> TypeKind.valueOf(matcher.group(1));
        };
        int precision = matcher.group(2) == null ? SqlType.UNSPECIFIED : Integer.parseInt(matcher.group(2));
        int scale = matcher.group(3) == null ? 0 : Integer.parseInt(matcher.group(3));
        return SqlType.of(kind, precision, scale);
    }

    /** Parses a literal written as {@code TYPE:text} or {@code TYPE:NULL}. */
    static Literal literal(String typed) {
        int colon = typed.indexOf(':');
        SqlType type = type(typed.substring(0, colon));
        String text = typed.substring(colon + 1);
        if (text.equals("NULL")) {
            return Literal.ofNull(type);
        }
        return new Literal(type, Casts.cast(text, SqlType.VARCHAR, type, TestContext.ZONE));
    }

    /** Evaluates an expression and returns the formatted value, or the SQLSTATE if it fails. */
    static String evaluate(Expr expr) {
        try {
            return print(expr.type(), ExprCompiler.compile(expr).value(new TestContext()));
        } catch (TarnException e) {
            return e.code().sqlState();
        }
    }

    static String print(SqlType type, @Nullable Object value) {
        return value == null || value instanceof Boolean
                ? type.literal(value).toUpperCase(Locale.ROOT)
                : type.format(value, ZoneOffset.UTC);
    }
}
