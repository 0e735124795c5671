package org.tarndb.parser.ast.statement;

import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.expression.Expression;

/** {@code SET name {= | TO} value}. An identifier used as the value is parsed as a column reference. */
public record SetVariable(QualifiedName name, Expression value, Position position) implements Statement {

    @Override
    public <R extends @Nullable Object> R accept(StatementVisitor<R> visitor) {
        return visitor.visitSetVariable(this);
    }
}
