package org.tarndb.parser.ast.statement;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.QualifiedName;

/**
 * A CREATE TABLE statement with column definitions.
 *
 * @param constraints the table-level constraints; column constraints are part of {@code columns}
 * @param options the options of the WITH clause
 */
public record CreateTable(
        QualifiedName name,
        boolean temporary,
        @Nullable OnCommit onCommit,
        boolean ifNotExists,
        List<TableElement> columns,
        List<TableConstraint> constraints,
        List<Option> options,
        Partitioning.@Nullable Of partitionOf,
        Partitioning.@Nullable By partitionBy,
        Position position)
        implements Statement {
    public CreateTable {
        columns = List.copyOf(columns);
        constraints = List.copyOf(constraints);
        options = List.copyOf(options);
    }
}
