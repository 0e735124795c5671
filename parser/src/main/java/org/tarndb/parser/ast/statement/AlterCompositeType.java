package org.tarndb.parser.ast.statement;

import java.util.List;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.QualifiedName;

/** {@code ALTER TYPE name {ADD | DROP | ALTER | RENAME} ATTRIBUTE}, in the form of the actions on a table's columns. */
public record AlterCompositeType(QualifiedName name, List<AlterTableAction> actions, Position position)
        implements Statement {
    public AlterCompositeType {
        actions = List.copyOf(actions);
    }
}
