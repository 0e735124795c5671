package org.tarndb.planner.command.snapshot;

import static org.tarndb.planner.analyzer.StatementErrors.errorAt;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.expression.Cast;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.expression.Literal;
import org.tarndb.parser.ast.expression.Parameter;
import org.tarndb.planner.analyzer.TypeNames;
import org.tarndb.planner.api.Parameters;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.Casts;
import org.tarndb.storage.type.Interval;
import org.tarndb.storage.type.SqlType;

/**
 * An integer or interval argument of a command, written as a literal or a parameter. Immutable.
 *
 * @param description the name of the argument in error messages
 * @param type BIGINT or INTERVAL
 * @param literal the literal value (microseconds for an interval), or null for a parameter
 * @param parameter the parameter index, or -1 for a literal
 */
record CommandArgument(
        String description, SqlType type, @Nullable Long literal, int parameter) {
    /**
     * Binds a positive integer argument.
     *
     * @throws TarnException INVALID_PARAMETER_VALUE unless the expression is a parameter or a valid literal
     */
    static CommandArgument number(String description, Expression node) {
        if (node instanceof Parameter placeholder) {
            return new CommandArgument(description, SqlType.BIGINT, null, placeholder.index());
        }
        if (node instanceof Literal.ExactNumber number) {
            return new CommandArgument(
                    description,
                    SqlType.BIGINT,
                    requirePositive(description, toInteger(description, number.value())),
                    -1);
        }
        throw errorAt(node, ErrorCode.INVALID_PARAMETER_VALUE, description + " must be an integer or a parameter");
    }

    /**
     * Binds a non-negative day-time interval argument.
     *
     * @throws TarnException INVALID_PARAMETER_VALUE or INVALID_DATETIME unless the expression is a parameter or a valid
     *     literal
     */
    static CommandArgument interval(String description, Expression node) {
        if (node instanceof Parameter placeholder) {
            return new CommandArgument(description, SqlType.INTERVAL, null, placeholder.index());
        }
        if (node instanceof Cast cast && cast.operand() instanceof Literal.StringLiteral text) {
            SqlType type = TypeNames.toSqlType(cast.type());
            return new CommandArgument(
                    description,
                    SqlType.INTERVAL,
                    micros(description, type, type.parse(text.value(), ZoneOffset.UTC)),
                    -1);
        }
        throw errorAt(node, ErrorCode.INVALID_PARAMETER_VALUE, description + " must be an interval or a parameter")
                .withHint("Write a period as INTERVAL '7' DAY and a version count as RETAIN 10 VERSIONS.");
    }

    /** Returns a command's parameter types by index. Null arguments are skipped, and unused parameters are text. */
    static List<SqlType> parameterTypes(@Nullable CommandArgument... values) {
        List<SqlType> types = new ArrayList<>();
        for (CommandArgument value : values) {
            if (value != null && value.parameter >= 0) {
                while (types.size() <= value.parameter) {
                    types.add(SqlType.TEXT);
                }
                types.set(value.parameter, value.type);
            }
        }
        return types;
    }

    /** Returns the integer value for one execution, or throws INVALID_PARAMETER_VALUE if it is invalid. */
    long number(Parameters parameters) {
        if (literal != null) {
            return literal;
        }
        Object value = parameters.value(parameter);
        SqlType from = parameters.type(parameter);
        if (value != null && from != null && from.kind().isCharacter()) {
            value = Casts.cast(value, from, SqlType.BIGINT);
        }
        return requirePositive(description, toInteger(description, value));
    }

    /** Returns the interval value for one execution, or throws INVALID_PARAMETER_VALUE if it is invalid. */
    Duration interval(Parameters parameters) {
        long micros = literal != null
                ? literal
                : micros(description, parameters.type(parameter), parameters.value(parameter));
        return Duration.of(micros, ChronoUnit.MICROS);
    }

    private static long toInteger(String description, @Nullable Object value) {
        if (value instanceof Long number) {
            return number;
        }
        if (value instanceof BigDecimal number) {
            return toInteger(description, number);
        }
        if (value instanceof Double number) {
            if (number.isNaN() || number.isInfinite()) {
                throw invalid(description, "must be an integer, not " + number);
            }
            return toInteger(description, new BigDecimal(number));
        }
        throw invalid(description, "must be an integer, not " + (value == null ? "NULL" : "a value of another type"));
    }

    private static long toInteger(String description, BigDecimal number) {
        try {
            return number.longValueExact();
        } catch (ArithmeticException e) {
            throw new TarnException(
                    ErrorCode.INVALID_PARAMETER_VALUE,
                    description + " must be an integer of at most " + Long.MAX_VALUE + ", not "
                            + number.toPlainString(),
                    e);
        }
    }

    private static long requirePositive(String description, long number) {
        if (number < 1) {
            throw invalid(description, "must be at least 1, not " + number);
        }
        return number;
    }

    private static long micros(String description, @Nullable SqlType from, @Nullable Object value) {
        if (value == null || from == null) {
            throw invalid(description, "must be an interval, not NULL");
        }
        Interval interval = (Interval) Objects.requireNonNull(Casts.cast(value, from, SqlType.INTERVAL));
        if (interval.months() != 0) {
            throw invalid(description, "cannot be specified in months or years")
                    .withHint("Use a fixed-length interval, such as INTERVAL '30' DAY.");
        }
        long length = interval.toMicros();
        if (length < 0) {
            throw invalid(description, "must not be negative");
        }
        return length;
    }

    private static TarnException invalid(String description, String problem) {
        return new TarnException(ErrorCode.INVALID_PARAMETER_VALUE, description + " " + problem);
    }
}
