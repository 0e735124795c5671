package org.tarndb.parser.ast.type;

import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Node;
import org.tarndb.parser.ast.Position;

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
        implements Node {
    /** The fields of an interval, from most to least significant. */
    public enum IntervalField {
        YEAR,
        MONTH,
        DAY,
        HOUR,
        MINUTE,
        SECOND
    }
}
