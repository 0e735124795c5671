package org.tarndb.parser.ast;

import org.jspecify.annotations.Nullable;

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
}
