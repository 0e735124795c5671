package org.tarndb.planner.analyzer;

import static org.tarndb.planner.analyzer.StatementErrors.errorAt;

import java.math.BigDecimal;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.tarndb.parser.ast.expression.Cast;
import org.tarndb.parser.ast.expression.Literal.StringLiteral;
import org.tarndb.parser.ast.type.IntervalQualifier;
import org.tarndb.parser.ast.type.IntervalQualifier.IntervalField;
import org.tarndb.planner.expr.Literal;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;

/**
 * Parser for interval literals, in the standard form (ISO/IEC 9075-2, subclause 5.3) or with named units, as in
 * {@code '1 day 2 hours'}.
 */
public final class IntervalParser {
    private static final Pattern NUMBERS = Pattern.compile("\\d+(?:\\.\\d*)?|\\.\\d+");
    private static final Pattern AMOUNT_AND_UNIT = Pattern.compile("([+-]?\\d+(?:\\.\\d+)?)\\s*([A-Za-z]+)");
    private static final long[] MICROS_PER_FIELD = {0, 0, 86_400_000_000L, 3_600_000_000L, 60_000_000L, 1_000_000L};

    private IntervalParser() {}

    /**
     * Converts a literal to months (year-month intervals) or microseconds (day-time intervals).
     *
     * @throws TarnException INVALID_DATETIME if the text is not a valid interval
     */
    public static Literal bind(Cast literal) {
        IntervalQualifier qualifier = literal.type().interval();
        boolean yearMonth = qualifier == null ? isYearMonth(text(literal)) : isYearMonth(qualifier);
        long value = qualifier == null ? parseUnits(literal) : parse(literal, qualifier);
        return new Literal(yearMonth ? SqlType.INTERVAL_YEAR_MONTH : SqlType.INTERVAL_DAY_TIME, value);
    }

    private static boolean isYearMonth(IntervalQualifier qualifier) {
        return qualifier.start() == IntervalField.YEAR || qualifier.start() == IntervalField.MONTH;
    }

    /** Parses the standard form, which has one number for each field of the qualifier. */
    private static long parse(Cast literal, IntervalQualifier qualifier) {
        String text = text(literal).trim();
        boolean negative = text.startsWith("-");
        Matcher numbers = NUMBERS.matcher(text);
        BigDecimal total = BigDecimal.ZERO;
        int last = (qualifier.end() == null ? qualifier.start() : qualifier.end()).ordinal();
        for (int field = qualifier.start().ordinal(); field <= last; field++) {
            if (!numbers.find()) {
                throw invalid(literal);
            }
            total = total.add(new BigDecimal(numbers.group()).multiply(BigDecimal.valueOf(unitsOf(field))));
        }
        if (numbers.find()) {
            throw invalid(literal);
        }
        return toLongExact(literal, negative ? total.negate() : total);
    }

    /** Returns whether the first named unit is years or months. */
    private static boolean isYearMonth(String text) {
        Matcher parts = AMOUNT_AND_UNIT.matcher(text);
        return parts.find() && fieldOf(parts.group(2)) <= IntervalField.MONTH.ordinal();
    }

    /** Parses the form with named units. Year-month and day-time units cannot be mixed. */
    private static long parseUnits(Cast literal) {
        Matcher parts = AMOUNT_AND_UNIT.matcher(text(literal));
        boolean yearMonth = isYearMonth(text(literal));
        BigDecimal total = BigDecimal.ZERO;
        int end = 0;
        while (parts.find()) {
            int field = fieldOf(parts.group(2));
            if (field < 0 || (field <= IntervalField.MONTH.ordinal()) != yearMonth) {
                throw invalid(literal);
            }
            total = total.add(new BigDecimal(parts.group(1)).multiply(BigDecimal.valueOf(unitsOf(field))));
            end = parts.end();
        }
        if (end == 0 || !text(literal).substring(end).isBlank()) {
            throw invalid(literal);
        }
        return toLongExact(literal, total);
    }

    private static int fieldOf(String unit) {
        String upper = unit.toUpperCase(Locale.ROOT);
        for (IntervalField field : IntervalField.values()) {
            if (upper.equals(field.name()) || upper.equals(field.name() + "S")) {
                return field.ordinal();
            }
        }
        return -1;
    }

    private static long unitsOf(int field) {
        return field == IntervalField.YEAR.ordinal()
                ? 12
                : field == IntervalField.MONTH.ordinal() ? 1 : MICROS_PER_FIELD[field];
    }

    private static long toLongExact(Cast literal, BigDecimal total) {
        try {
            return total.longValueExact();
        } catch (ArithmeticException e) {
            throw invalid(literal);
        }
    }

    private static TarnException invalid(Cast literal) {
        return errorAt(
                        literal,
                        ErrorCode.INVALID_DATETIME,
                        "invalid input syntax for type interval: \"" + text(literal) + "\"")
                .withHint("Use a form such as INTERVAL '3' DAY or INTERVAL '1-06' YEAR TO MONTH.");
    }

    /** Returns whether a cast is an interval literal. */
    public static boolean isLiteral(Cast cast) {
        return cast.operand() instanceof StringLiteral
                && cast.type().name().toString().equals("interval");
    }

    private static String text(Cast literal) {
        return ((StringLiteral) literal.operand()).value();
    }
}
