package org.tarndb.parser.ast.statement;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.expression.Expression;

/** {@code CREATE STATISTICS [[IF NOT EXISTS] name] [(kinds)] ON keys FROM table}. */
public record CreateStatistics(
        @Nullable QualifiedName name,
        boolean ifNotExists,
        List<Identifier> kinds,
        List<Expression> keys,
        QualifiedName table,
        Position position)
        implements Statement {
    public CreateStatistics {
        kinds = List.copyOf(kinds);
        keys = List.copyOf(keys);
    }
}
