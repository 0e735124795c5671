package org.tarndb.parser.ast;

import org.jspecify.annotations.Nullable;

/** {@code SET name {= | TO} value}. An identifier used as the value is parsed as a column reference. */
public record SetVariable(QualifiedName name, Expression value, Position position) implements Statement {

    @Override
    public <R extends @Nullable Object> R accept(StatementVisitor<R> visitor) {
        return visitor.visitSetVariable(this);
    }
}
