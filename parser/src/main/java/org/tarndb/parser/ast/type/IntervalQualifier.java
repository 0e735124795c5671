package org.tarndb.parser.ast.type;

import org.tarndb.parser.ast.Node;
import org.tarndb.parser.ast.Position;

/** The fields of an interval type, such as {@code DAY TO SECOND}. A single field is both the start and the end. */
public record IntervalQualifier(IntervalField start, IntervalField end, Position position) implements Node {
    @Override
    public String toString() {
        return start == end ? start.name() : start + " TO " + end;
    }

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
