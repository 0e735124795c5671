package org.tarndb.parser.ast.statement;

import java.util.List;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.query.Query;

/**
 * {@code CREATE [OR REPLACE] [TEMPORARY] VIEW name [(columns)] [WITH (options)] AS query}. WITH CHECK OPTION is one of
 * the options.
 */
public record CreateView(
        QualifiedName name,
        boolean orReplace,
        boolean temporary,
        List<Identifier> columns,
        List<Option> options,
        Query query,
        Position position)
        implements Statement {
    public CreateView {
        columns = List.copyOf(columns);
    }
}
