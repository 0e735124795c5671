package org.tarndb.parser.ast.statement;

import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Node;
import org.tarndb.parser.ast.Position;

/**
 * A clause of CREATE or ALTER FUNCTION.
 *
 * @param value the text of the body or a number, a lower-case word such as {@code stable} or {@code true}, or the name
 *     of a configuration parameter
 * @param setting the SET or RESET clause, or null for {@code SET name FROM CURRENT} and for other kinds
 */
public record RoutineOption(
        Kind kind, String value, @Nullable SetVariable setting, Position position) implements Node {

    /** The property that a clause determines. Only SET may be repeated. */
    public enum Kind {
        AS,
        LANGUAGE,
        VOLATILITY,
        STRICT,
        SECURITY_DEFINER,
        LEAKPROOF,
        PARALLEL,
        COST,
        ROWS,
        SET
    }
}
