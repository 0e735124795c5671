package org.tarndb.parser.ast.statement;

import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.QualifiedName;

/** {@code ALTER INDEX name {PAUSE | RESUME | CANCEL} BUILD}. */
public record AlterIndexBuild(QualifiedName name, Action action, Position position) implements Statement {

    public enum Action {
        PAUSE,
        RESUME,
        CANCEL
    }
}
