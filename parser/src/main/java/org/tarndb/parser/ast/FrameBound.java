package org.tarndb.parser.ast;

import org.jspecify.annotations.Nullable;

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
