package org.tarndb.planner.constraint;

import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.planner.analyzer.BindContext;
import org.tarndb.planner.analyzer.ExpressionBinder;
import org.tarndb.planner.analyzer.RowScope;
import org.tarndb.planner.expr.Expr;
import org.tarndb.storage.catalog.SchemaObject;

/** The binder for the WHEN conditions of triggers. A condition reads the columns of the old row, then the new row. */
public final class TriggerConditions {
    private TriggerConditions() {}

    public static Expr bind(Expression condition, SchemaObject relation, BindContext context) {
        RowScope scope = new RowScope().addRow("old", relation, false).addRow("new", relation, false);
        return new ExpressionBinder(context, scope, "trigger WHEN conditions").bindCondition(condition);
    }
}
