package org.tarndb.parser.ast.statement;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.expression.Expression;

/**
 * A CREATE PUBLICATION statement, which schedules periodic table snapshots.
 *
 * @param every the interval between runs, or null for the default
 * @param retain the retention policy, or null to keep all versions
 */
public record CreatePublication(
        Identifier name,
        boolean ifNotExists,
        List<QualifiedName> tables,
        String location,
        @Nullable Expression every,
        @Nullable Retention retain,
        List<Option> options,
        Position position)
        implements Statement {
    public CreatePublication {
        tables = List.copyOf(tables);
        options = List.copyOf(options);
    }
}
