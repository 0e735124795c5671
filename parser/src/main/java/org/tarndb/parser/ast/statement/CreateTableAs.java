package org.tarndb.parser.ast.statement;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.query.Query;

/** {@code CREATE TABLE name [(columns)] [WITH (options)] AS query [WITH [NO] DATA]}. */
public record CreateTableAs(
        QualifiedName name,
        boolean temporary,
        @Nullable OnCommit onCommit,
        boolean ifNotExists,
        List<Identifier> columns,
        List<Option> options,
        Query query,
        boolean withData,
        Position position)
        implements Statement {
    public CreateTableAs {
        columns = List.copyOf(columns);
        options = List.copyOf(options);
    }
}
