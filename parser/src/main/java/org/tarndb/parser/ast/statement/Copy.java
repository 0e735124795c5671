package org.tarndb.parser.ast.statement;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Node;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.query.Query;

/**
 * A COPY statement, which has either a table or a query.
 *
 * @param from true for COPY FROM, false for COPY TO
 * @param file the path, or null for STDIN or STDOUT
 */
public record Copy(
        @Nullable QualifiedName table,
        List<Identifier> columns,
        @Nullable Query query,
        boolean from,
        @Nullable String file,
        List<CopyOption> options,
        @Nullable Expression where,
        Position position)
        implements Statement {
    public Copy {
        columns = List.copyOf(columns);
        options = List.copyOf(options);
    }

    /** An option with a value, a list of columns, or neither. The value {@code *} stands for all columns. */
    public record CopyOption(Identifier name, @Nullable String value, List<Identifier> columns, Position position)
            implements Node {
        public CopyOption {
            columns = List.copyOf(columns);
        }
    }
}
