package org.tarndb.planner.constraint;

import java.util.List;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.planner.analyzer.BindContext;
import org.tarndb.planner.analyzer.ExpressionBinder;
import org.tarndb.planner.analyzer.OutputColumn;
import org.tarndb.planner.analyzer.RowScope;
import org.tarndb.planner.api.ResultColumn;
import org.tarndb.planner.expr.Expr;
import org.tarndb.storage.catalog.SchemaObject;

/** The binder for the WHEN conditions of triggers. A condition reads the columns of the old row, then the new row. */
public final class TriggerConditions {
    private TriggerConditions() {}

    public static Expr bind(Expression condition, SchemaObject relation, BindContext context) {
        List<ResultColumn> columns = relation.columns().stream()
                .map(column -> new ResultColumn(column.name(), column.name(), column.type(), true, relation.name())
                        .withDomain(column.domain()))
                .toList();
        RowScope scope = new RowScope();
        for (String name : List.of("old", "new")) {
            scope.add(
                    new RowScope.Relation(
                            name,
                            null,
                            null,
                            null,
                            OutputColumn.references(columns, scope.width()),
                            List.of(),
                            relation::rowType),
                    false);
        }
        return new ExpressionBinder(context, scope, "trigger WHEN conditions").bindCondition(condition);
    }
}
