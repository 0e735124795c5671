package org.tarndb.parser.ast.statement;

import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.QualifiedName;

/** {@code SHOW {name | ALL}}. */
public record ShowVariable(QualifiedName name, Position position) implements Statement {

    public boolean isAll() {
        return name.toString().equals("all");
    }
}
