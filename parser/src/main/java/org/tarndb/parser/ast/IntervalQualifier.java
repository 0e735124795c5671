package org.tarndb.parser.ast;

import org.jspecify.annotations.Nullable;

/**
 * The fields of an interval type or literal, such as {@code DAY} or {@code DAY(3) TO SECOND(6)}.
 *
 * @param start the leading field
 * @param precision the number of digits of the leading field, or null if omitted
 * @param end the trailing field, or null for a single-field interval
 * @param fractionalPrecision the number of fractional second digits, or null if omitted
 */
public record IntervalQualifier(
        IntervalField start,
        @Nullable Integer precision,
        @Nullable IntervalField end,
        @Nullable Integer fractionalPrecision,
        Position position)
        implements Node {}
