package org.tarndb.planner.exec.window;

import org.jspecify.annotations.Nullable;
import org.tarndb.planner.expr.CompiledExpr;

/** A window frame clause, which defines the rows that a window function reads for each current row. */
public record WindowFrame(Unit unit, Bound start, Bound end, Exclusion exclusion) {
    /** The unit of frame offsets. */
    public enum Unit {
        ROWS,
        RANGE,
        GROUPS
    }

    /** The kinds of frame boundary. */
    public enum BoundKind {
        UNBOUNDED_PRECEDING,
        PRECEDING,
        CURRENT_ROW,
        FOLLOWING,
        UNBOUNDED_FOLLOWING
    }

    /** The options of the EXCLUDE clause. */
    public enum Exclusion {
        NO_OTHERS,
        CURRENT_ROW,
        GROUP,
        TIES
    }

    /**
     * The start or end of a frame.
     *
     * @param offset an expression without column references for PRECEDING and FOLLOWING, otherwise null
     */
    public record Bound(BoundKind kind, @Nullable CompiledExpr offset) {}
}
