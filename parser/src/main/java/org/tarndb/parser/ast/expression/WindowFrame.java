package org.tarndb.parser.ast.expression;

import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Node;
import org.tarndb.parser.ast.Position;

/**
 * {@code {ROWS | RANGE | GROUPS} [BETWEEN] start [AND end] [EXCLUDE ...]}.
 *
 * @param end the upper bound, or null if omitted, which means CURRENT ROW
 */
public record WindowFrame(
        Unit unit, FrameBound start, @Nullable FrameBound end, Exclusion exclusion, Position position) implements Node {

    public enum Unit {
        ROWS,
        RANGE,
        GROUPS
    }

    /** The EXCLUDE clause. */
    public enum Exclusion {
        NO_OTHERS,
        CURRENT_ROW,
        GROUP,
        TIES
    }

    /** The start or end of a window frame. Only PRECEDING and FOLLOWING have an offset. */
    public record FrameBound(Kind kind, @Nullable Expression offset, Position position) implements Node {

        public enum Kind {
            UNBOUNDED_PRECEDING,
            PRECEDING,
            CURRENT_ROW,
            FOLLOWING,
            UNBOUNDED_FOLLOWING
        }
    }
}
