package org.tarndb.parser.ast.statement;

import java.util.List;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.expression.Expression;

/** {@code SET [LOCAL] name = value, ...}, or RESET, which has no values. An identifier is a column reference. */
public record SetVariable(QualifiedName name, boolean local, List<Expression> values, Position position)
        implements Statement {
    public SetVariable {
        values = List.copyOf(values);
    }
}
