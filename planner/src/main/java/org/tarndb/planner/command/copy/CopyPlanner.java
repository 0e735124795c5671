package org.tarndb.planner.command.copy;

import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.expression.ColumnReference;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.query.NamedTable;
import org.tarndb.parser.ast.query.Query;
import org.tarndb.parser.ast.query.Select;
import org.tarndb.parser.ast.statement.Copy;
import org.tarndb.planner.analyzer.NameResolver;
import org.tarndb.planner.analyzer.StatementErrors;
import org.tarndb.planner.api.ResultColumn;
import org.tarndb.planner.exec.statement.StatementPlan;
import org.tarndb.storage.catalog.TableDef;

/** Planner for COPY. */
public final class CopyPlanner {
    private CopyPlanner() {}

    /** Plans a statement. {@code queries} plans the source of COPY TO. */
    public static StatementPlan plan(Copy node, NameResolver names, Function<Query, StatementPlan> queries) {
        QualifiedName name = node.table();
        if (name == null) {
            return copyTo(node, queries.apply(Objects.requireNonNull(node.query())));
        }
        TableDef table = names.requireTable(name);
        List<Identifier> columns = node.columns().isEmpty()
                ? table.columns().stream()
                        .filter(column -> !column.isGenerated())
                        .map(column -> new Identifier(column.name(), true, name.position()))
                        .toList()
                : node.columns();
        List<Integer> ordinals = columns.stream()
                .map(column -> NameResolver.requireColumn(table, column))
                .toList();
        if (node.from()) {
            CopyOptions options =
                    new CopyOptions(node, columns.stream().map(Identifier::text).toList());
            if (node.where() != null || options.defaultText != null || options.rejectLimit > 0) {
                throw StatementErrors.unsupported("COPY with WHERE, DEFAULT or ON_ERROR", node);
            }
            return new CopyFromPlan(table, ordinals, node.file(), options);
        }
        List<Expression> values = columns.stream()
                .<Expression>map(column -> new ColumnReference(QualifiedName.of(column), column.position()))
                .toList();
        return copyTo(
                node,
                queries.apply(Select.of(
                        values, List.of(new NamedTable(name, null, null, name.position())), null, name.position())));
    }

    private static StatementPlan copyTo(Copy node, StatementPlan source) {
        return new CopyToPlan(
                source,
                node.file(),
                new CopyOptions(
                        node, source.columns().stream().map(ResultColumn::label).toList()));
    }
}
