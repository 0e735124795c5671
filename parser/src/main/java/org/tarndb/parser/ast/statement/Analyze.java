package org.tarndb.parser.ast.statement;

import java.util.List;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Node;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.QualifiedName;

/** {@code {ANALYZE | VACUUM} [table [(columns)], ...]}. */
public record Analyze(boolean vacuum, List<Target> targets, Position position) implements Statement {
    public Analyze {
        targets = List.copyOf(targets);
    }

    /** A table and an optional list of its columns. */
    public record Target(QualifiedName table, List<Identifier> columns, Position position) implements Node {
        public Target {
            columns = List.copyOf(columns);
        }
    }
}
