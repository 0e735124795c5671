package org.tarndb.planner.function;

import static org.tarndb.planner.function.Function.NullPolicy.NEVER_NULL;
import static org.tarndb.planner.function.Function.NullPolicy.NULLABLE;
import static org.tarndb.planner.function.Function.NullPolicy.STRICT;

import org.jspecify.annotations.Nullable;

/**
 * The built-in scalar operators and functions.
 *
 * <p>Numeric arguments may have different types. The result is rounded to the declared type of the call, and overflow
 * raises SQLSTATE 22003. EXTRACT, DATE_TRUNC, TIMESTAMP_ADD and TIMESTAMP_DIFF take a field name as a VARCHAR literal
 * in their first argument.
 */
public enum Function {
    // Arithmetic on numbers, datetimes and intervals
    ADD("+"),
    SUBTRACT("-"),
    MULTIPLY("*"),
    DIVIDE("/"),
    /** The remainder has the sign of the dividend. */
    MODULO("%"),
    NEGATE(1, 1),

    // Comparison
    EQUAL("="),
    NOT_EQUAL("<>"),
    LESS("<"),
    LESS_OR_EQUAL("<="),
    GREATER(">"),
    GREATER_OR_EQUAL(">="),
    IS_DISTINCT_FROM("IS DISTINCT FROM", NEVER_NULL),
    IS_NOT_DISTINCT_FROM("IS NOT DISTINCT FROM", NEVER_NULL),

    // Logic
    NOT(1, 1),
    IS_NULL(1, 1, NEVER_NULL),
    IS_NOT_NULL(1, 1, NEVER_NULL),
    IS_TRUE(1, 1, NEVER_NULL),
    IS_NOT_TRUE(1, 1, NEVER_NULL),
    IS_FALSE(1, 1, NEVER_NULL),
    IS_NOT_FALSE(1, 1, NEVER_NULL),
    NULLIF(2, 2, NULLABLE),
    /** Returns NULL if any argument is NULL (ISO/IEC 9075-2:2023, subclause 6.35). */
    GREATEST(1, Integer.MAX_VALUE),
    LEAST(1, Integer.MAX_VALUE),

    // Pattern matching. The arguments are (text, pattern [, escape]), and there is no default escape character.
    LIKE(2, 3),
    ILIKE(2, 3),
    SIMILAR_TO(2, 3),
    /** {@code REGEXP_LIKE(text, pattern [, flags])}: matches anywhere in the text. */
    REGEXP_LIKE(2, 3),
    REGEXP_REPLACE(3, 4),
    /** Returns NULL if there is no match. */
    REGEXP_SUBSTR(2, 3, NULLABLE),

    // Strings. Positions and lengths are measured in code points.
    CONCAT("||"),
    /** {@code CONCAT(value, ...)}: ignores NULL arguments, unlike the {@code ||} operator. */
    CONCAT_SKIPPING_NULLS(0, Integer.MAX_VALUE, NEVER_NULL),
    /** {@code CONCAT_WS(separator, value, ...)}: ignores NULL values. */
    CONCAT_WS(1, Integer.MAX_VALUE, NULLABLE),
    UPPER(1, 1),
    LOWER(1, 1),
    INITCAP(1, 1),
    CHAR_LENGTH(1, 1),
    OCTET_LENGTH(1, 1),
    BIT_LENGTH(1, 1),
    /** {@code SUBSTRING(string, start [, length])}, for character and binary strings. */
    SUBSTRING(2, 3),
    /** {@code POSITION(substring, string [, start])}: returns 0 if the substring is not found. */
    POSITION(2, 3),
    /** {@code TRIM(text [, characters])}: removes any of the characters, by default spaces. */
    TRIM_BOTH(1, 2),
    TRIM_LEADING(1, 2),
    TRIM_TRAILING(1, 2),
    /** {@code OVERLAY(string, replacement, start [, length])}. */
    OVERLAY(3, 4),
    REPLACE(3, 3),
    TRANSLATE(3, 3),
    LEFT(2, 2),
    RIGHT(2, 2),
    LPAD(2, 3),
    RPAD(2, 3),
    REPEAT(2, 2),
    REVERSE(1, 1),
    SPACE(1, 1),
    ASCII(1, 1),
    CHR(1, 1),
    SPLIT_PART(3, 3),
    STARTS_WITH(2, 2),
    ENDS_WITH(2, 2),
    TO_HEX(1, 1),
    FROM_HEX(1, 1),

    // Numbers
    ABS(1, 1),
    SIGN(1, 1),
    CEIL(1, 1),
    FLOOR(1, 1),
    /** {@code ROUND(x [, digits])}: rounds ties away from zero. */
    ROUND(1, 2),
    TRUNCATE(1, 2),
    POWER(2, 2),
    SQRT(1, 1),
    CBRT(1, 1),
    EXP(1, 1),
    LN(1, 1),
    LOG10(1, 1),
    LOG2(1, 1),
    /** {@code LOG(base, x)}. */
    LOG(2, 2),
    SIN(1, 1),
    COS(1, 1),
    TAN(1, 1),
    COT(1, 1),
    ASIN(1, 1),
    ACOS(1, 1),
    ATAN(1, 1),
    ATAN2(2, 2),
    SINH(1, 1),
    COSH(1, 1),
    TANH(1, 1),
    DEGREES(1, 1),
    RADIANS(1, 1),
    PI(0, 0),
    BIT_AND(2, 2),
    BIT_OR(2, 2),
    BIT_XOR(2, 2),
    BIT_NOT(1, 1),
    SHIFT_LEFT(2, 2),
    SHIFT_RIGHT(2, 2),
    RANDOM(0, 0, NEVER_NULL, Volatility.VOLATILE),

    // Dates and times
    CURRENT_DATE(0, 0, NEVER_NULL, Volatility.STABLE),
    LOCALTIME(0, 0, NEVER_NULL, Volatility.STABLE),
    LOCALTIMESTAMP(0, 0, NEVER_NULL, Volatility.STABLE),
    /** TIMESTAMP WITH TIME ZONE in the session's zone. */
    CURRENT_TIMESTAMP(0, 0, NEVER_NULL, Volatility.STABLE),
    EXTRACT(2, 2),
    DATE_TRUNC(2, 2),
    /** {@code TIMESTAMPADD(field, count, datetime)}. */
    TIMESTAMP_ADD(3, 3),
    /** {@code TIMESTAMPDIFF(field, start, end)}: returns the number of whole units between two datetimes. */
    TIMESTAMP_DIFF(3, 3),
    /** {@code timestamp AT TIME ZONE zone}, where the zone is a name or a day-time interval. */
    AT_TIME_ZONE(2, 2),
    LAST_DAY(1, 1),
    MAKE_DATE(3, 3),
    MAKE_TIME(3, 3),
    MAKE_TIMESTAMP(6, 6),

    // Session information and miscellaneous functions
    CURRENT_USER(0, 0, NEVER_NULL, Volatility.STABLE),
    CURRENT_SCHEMA(0, 0, NEVER_NULL, Volatility.STABLE),
    CURRENT_CATALOG(0, 0, NEVER_NULL, Volatility.STABLE),
    RANDOM_UUID(0, 0, NEVER_NULL, Volatility.VOLATILE),
    /** Returns the ID of the current transaction, or NULL outside a transaction. */
    TARN_TRANSACTION_ID(0, 0, NULLABLE, Volatility.STABLE),
    /** {@code TARN_TRANSACTION_STATUS(id)}: returns the outcome of a transaction. */
    TARN_TRANSACTION_STATUS(1, 1, STRICT, Volatility.VOLATILE);

    /** The conditions under which a function returns NULL. */
    public enum NullPolicy {
        /** Returns NULL if and only if an argument is NULL. */
        STRICT,
        /** Never returns NULL, even for NULL arguments. */
        NEVER_NULL,
        /** May return NULL for any arguments. The implementation handles NULL arguments itself. */
        NULLABLE
    }

    /** The function volatility categories, as in PostgreSQL. */
    public enum Volatility {
        /** Always returns the same result for the same arguments. */
        IMMUTABLE,
        /** Returns the same result for the same arguments within one statement. */
        STABLE,
        /** May return a different result on each call. */
        VOLATILE
    }

    private final int minArguments;
    private final int maxArguments;
    private final NullPolicy nullPolicy;
    private final Volatility volatility;
    private final @Nullable String symbol;

    Function(String symbol) {
        this(symbol, STRICT);
    }

    Function(String symbol, NullPolicy nullPolicy) {
        this.minArguments = 2;
        this.maxArguments = 2;
        this.nullPolicy = nullPolicy;
        this.volatility = Volatility.IMMUTABLE;
        this.symbol = symbol;
    }

    Function(int minArguments, int maxArguments) {
        this(minArguments, maxArguments, STRICT);
    }

    Function(int minArguments, int maxArguments, NullPolicy nullPolicy) {
        this(minArguments, maxArguments, nullPolicy, Volatility.IMMUTABLE);
    }

    Function(int minArguments, int maxArguments, NullPolicy nullPolicy, Volatility volatility) {
        this.minArguments = minArguments;
        this.maxArguments = maxArguments;
        this.nullPolicy = nullPolicy;
        this.volatility = volatility;
        this.symbol = null;
    }

    public int minArguments() {
        return minArguments;
    }

    public int maxArguments() {
        return maxArguments;
    }

    public NullPolicy nullPolicy() {
        return nullPolicy;
    }

    public Volatility volatility() {
        return volatility;
    }

    /** Returns the symbol of an infix operator, or null for other functions. */
    public @Nullable String symbol() {
        return symbol;
    }

    public boolean isComparison() {
        return ordinal() >= EQUAL.ordinal() && ordinal() <= IS_NOT_DISTINCT_FROM.ordinal();
    }
}
