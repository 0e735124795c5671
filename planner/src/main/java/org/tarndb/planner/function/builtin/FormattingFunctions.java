package org.tarndb.planner.function.builtin;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.ZoneOffset;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.Identifiers;
import org.tarndb.planner.function.Arguments;
import org.tarndb.planner.function.Declarations;
import org.tarndb.planner.function.Function.Input;
import org.tarndb.planner.function.FunctionLibrary;
import org.tarndb.planner.function.format.DateTimeTemplate;
import org.tarndb.planner.function.format.NumberTemplate;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.Casts;
import org.tarndb.storage.type.DateTimes;
import org.tarndb.storage.type.Interval;
import org.tarndb.storage.type.Numbers;
import org.tarndb.storage.type.ResultSize;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/** Functions that convert values to and from formatted text. */
final class FormattingFunctions implements FunctionLibrary {
    /** {@code %[position$][-][width | *[position$]]type}. All quantifiers are possessive, so matching is linear. */
    private static final Pattern SPECIFIER = Pattern.compile(
            "%(?:(?<position>\\d++)\\$)?+(?<left>-*+)(?:(?<width>\\d++)|(?<star>\\*)(?:(?<from>\\d++)\\$)?+)?+[sIL]");

    private static final List<String> SIZE_UNITS = List.of("bytes", "kB", "MB", "GB", "TB", "PB");

    @Override
    public void declare(Declarations d) {
        d.scalar(
                        "format(text [, any...]) -> text",
                        "Substitutes `%s` (text), `%I` (identifier) and `%L` (literal).",
                        a -> a.isNull(0) ? null : new Formatter(a).format())
                .acceptsNulls()
                .stable(Input.TIME_ZONE);
        d.scalar("quote_ident(text) -> text", "Quotes an identifier if necessary.", a -> quoteIdentifier(a.text(0), a));
        d.scalar("quote_literal(any) -> text", "Quotes a value as a string literal.", a -> quoteLiteral(asText(a)))
                .stable(Input.TIME_ZONE);
        d.scalar(
                        "quote_nullable(any) -> text",
                        "Quotes a value, or returns the text `NULL`.",
                        a -> a.isNull(0) ? "NULL" : quoteLiteral(asText(a)))
                .neverNull()
                .stable(Input.TIME_ZONE);
        d.scalar("to_bin(T) -> text for integer, bigint", "Two's complement in base 2.", a -> unsigned(a, 2));
        d.scalar("to_oct(T) -> text for integer, bigint", "Two's complement in base 8.", a -> unsigned(a, 8));
        d.scalar("to_hex(T) -> text for integer, bigint", "Two's complement in base 16.", a -> unsigned(a, 16));
        d.scalar(
                "pg_size_pretty(numeric) -> text",
                "Formats a number of bytes with a unit.",
                a -> a.hasNonFinite() ? a.value(0) + " PB" : prettySize(a.decimal(0)));
        templates(d);
    }

    private static void templates(Declarations d) {
        d.scalar(
                        "to_char(T, template text) -> text for integer, bigint, numeric, real, float8",
                        "Formats a number.",
                        FormattingFunctions::formatNumber)
                .stable(Input.TIME_ZONE);
        d.scalar(
                        "to_char(T, template text) -> text for timestamp, timestamptz, interval",
                        "Formats a date or time.",
                        FormattingFunctions::formatDateTime)
                .mayReturnNull()
                .stable(Input.TIME_ZONE);
        d.scalar(
                        "to_number(text, template text) -> numeric",
                        "Parses a number.",
                        a -> a.text(1).isEmpty() ? null : numberTemplate(a).parse(a.text(0)))
                .mayReturnNull()
                .stable(Input.TIME_ZONE);
        d.scalar(
                        "to_date(text, template text) -> date",
                        "Parses a date.",
                        a -> dateTimeTemplate(a).parseDate(a.text(0)))
                .stable(Input.TIME_ZONE);
        d.scalar(
                        "to_timestamp(text, template text) -> timestamptz",
                        "Parses a timestamp.",
                        a -> dateTimeTemplate(a).parseTimestamp(a.text(0), a.zone()))
                .stable(Input.TIME_ZONE);
    }

    private static NumberTemplate numberTemplate(Arguments a) {
        return a.cached(a.text(1), NumberTemplate.class, () -> new NumberTemplate(a.text(1)));
    }

    private static DateTimeTemplate dateTimeTemplate(Arguments a) {
        return a.cached(a.text(1), DateTimeTemplate.class, () -> new DateTimeTemplate(a.text(1)));
    }

    private static String formatNumber(Arguments a) {
        return switch (a.type(0).kind()) {
            case REAL -> numberTemplate(a).format(a.real(0), 6);
            case DOUBLE_PRECISION -> numberTemplate(a).format(a.real(0), 15);
            case DECIMAL ->
                a.hasNonFinite()
                        ? numberTemplate(a).format(Numbers.toDouble(a.value(0)), Integer.MAX_VALUE)
                        : numberTemplate(a).format(a.decimal(0));
            default -> numberTemplate(a).format(BigDecimal.valueOf(a.integer(0)));
        };
    }

    private static @Nullable String formatDateTime(Arguments a) {
        if (a.text(1).isEmpty()) {
            return null;
        }
        if (a.value(0) instanceof Interval interval) {
            return dateTimeTemplate(a).format(interval);
        }
        return DateTimes.isFinite(a.integer(0))
                ? dateTimeTemplate(a).format(a.integer(0), a.type(0).dependsOnZone() ? a.zone() : null)
                : null;
    }

    private static String unsigned(Arguments a, int radix) {
        return a.type(0).kind() == TypeKind.BIGINT
                ? Long.toUnsignedString(a.integer(0), radix)
                : Integer.toUnsignedString((int) a.integer(0), radix);
    }

    private static String prettySize(BigDecimal bytes) {
        BigDecimal size = bytes;
        int unit = 0;
        while (size.abs().doubleValue() >= 10 * 1024 && unit < SIZE_UNITS.size() - 1) {
            size = bytes.divide(BigDecimal.valueOf(1024).pow(++unit), 0, RoundingMode.HALF_UP);
        }
        return size.toPlainString() + " " + SIZE_UNITS.get(unit);
    }

    private static String asText(Arguments a) {
        return String.valueOf(Casts.cast(
                a.value(0),
                a.type(0),
                SqlType.TEXT,
                a.zone(),
                a.context().session().style()));
    }

    /** Quotes a name according to {@code quote_all_identifiers}. Indexes are computed with its default. */
    private static String quoteIdentifier(String name, Arguments a) {
        ResultSize.check(2L * name.length());
        return Identifiers.quote(name, a.context().session().style().quotesAll());
    }

    private static String quoteLiteral(String text) {
        ResultSize.check(2L * text.length());
        return (text.contains("\\") ? "E'" : "'") + text.replace("\\", "\\\\").replace("'", "''") + "'";
    }

    /** One call of {@code format}. */
    private static final class Formatter {
        private final Arguments arguments;
        private int lastArgument;

        Formatter(Arguments arguments) {
            this.arguments = arguments;
        }

        String format() {
            String template = arguments.text(0);
            Matcher specifier = SPECIFIER.matcher(template);
            StringBuilder result = new StringBuilder();
            int copied = 0;
            for (int start = template.indexOf('%'); start >= 0; start = template.indexOf('%', copied)) {
                arguments.checkCancelled();
                result.append(template, copied, start);
                if (template.startsWith("%%", start)) {
                    result.append('%');
                    copied = start + 2;
                } else if (specifier.region(start, template.length()).lookingAt()) {
                    copied = specifier.end();
                    ResultSize.append(result, padded(specifier, template.charAt(copied - 1)));
                } else {
                    throw new TarnException(ErrorCode.INVALID_PARAMETER_VALUE, "unrecognized format() type specifier")
                            .withHint("For a single \"%\" use \"%%\".");
                }
            }
            ResultSize.append(result, template.substring(copied));
            return result.toString();
        }

        private String padded(Matcher specifier, char type) {
            String widthText =
                    specifier.group("star") == null ? specifier.group("width") : argument(specifier.group("from"));
            long width = widthText == null ? 0 : integer(widthText);
            String value = convert(argument(specifier.group("position")), type);
            String padding = TextFunctions.repeat(" ", Math.abs(width) - TextFunctions.length(value));
            return width >= 0 && specifier.group("left").isEmpty() ? padding + value : value + padding;
        }

        private @Nullable String argument(@Nullable String position) {
            lastArgument = position == null ? lastArgument + 1 : (int) integer(position);
            if (lastArgument < 1 || lastArgument >= arguments.count()) {
                throw new TarnException(ErrorCode.INVALID_PARAMETER_VALUE, "format() has no argument " + lastArgument);
            }
            return arguments.isNull(lastArgument) ? null : arguments.print(lastArgument);
        }

        private String convert(@Nullable String value, char type) {
            if (value != null) {
                return type == 'I' ? quoteIdentifier(value, arguments) : type == 'L' ? quoteLiteral(value) : value;
            }
            if (type == 'I') {
                throw new TarnException(
                        ErrorCode.NULL_VALUE_NOT_ALLOWED, "null values cannot be formatted as an SQL identifier");
            }
            return type == 'L' ? "NULL" : "";
        }

        private static long integer(String text) {
            return (Long) SqlType.INTEGER.parse(text, ZoneOffset.UTC);
        }
    }
}
