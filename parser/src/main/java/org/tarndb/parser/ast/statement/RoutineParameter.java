package org.tarndb.parser.ast.statement;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Node;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.type.TypeName;

/**
 * A parameter of a function or procedure, a column of RETURNS TABLE, or a result type.
 *
 * @param ofColumn whether the type is written as {@code table.column%TYPE}, in which case it holds the column's name
 */
public record RoutineParameter(
        Mode mode,
        @Nullable Identifier name,
        TypeName type,
        boolean ofColumn,
        @Nullable Expression defaultValue,
        Position position)
        implements Node {

    /** The direction in which a value is passed. */
    public enum Mode {
        IN,
        OUT,
        INOUT,
        VARIADIC,
        TABLE
    }

    /** The parameter list that selects an overload, and whether any parameter states its mode. */
    public record Signature(List<RoutineParameter> parameters, boolean hasModes, Position position) implements Node {}
}
