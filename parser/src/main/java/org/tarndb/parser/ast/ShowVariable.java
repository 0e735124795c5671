package org.tarndb.parser.ast;

import org.jspecify.annotations.Nullable;

/** {@code SHOW {name | ALL}}. */
public record ShowVariable(QualifiedName name, Position position) implements Statement {

    public boolean isAll() {
        return name.toString().equals("all");
    }

    @Override
    public <R extends @Nullable Object> R accept(StatementVisitor<R> visitor) {
        return visitor.visitShowVariable(this);
    }
}
