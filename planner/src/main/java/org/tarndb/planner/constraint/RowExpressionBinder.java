package org.tarndb.planner.constraint;

import static org.tarndb.planner.analyzer.StatementErrors.errorAt;

import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.planner.analyzer.BindContext;
import org.tarndb.planner.analyzer.Coercer;
import org.tarndb.planner.analyzer.ExpressionBinder;
import org.tarndb.planner.analyzer.Projection;
import org.tarndb.planner.analyzer.RowScope;
import org.tarndb.planner.expr.Call;
import org.tarndb.planner.expr.ColumnRef;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.function.Function;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.SearchPath;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.ErrorCode;

/** A binder for expressions over a single row: check constraints, index keys and index predicates. */
public final class RowExpressionBinder {
    private final ExpressionBinder binder;
    private final String description;

    /** Creates a binder. {@code description} is the role of the expression in errors, such as "check constraint". */
    public RowExpressionBinder(TableDef table, String description) {
        this.binder = new ExpressionBinder(
                BindContext.of(Catalog.empty(), SearchPath.DEFAULT), RowScope.of(table, null), description);
        this.description = description;
    }

    /** Binds an expression. Throws INVALID_OBJECT_DEFINITION if it calls a nondeterministic function. */
    public BoundRowExpression bind(Expression node) {
        Expr expr = binder.bindOperand(node);
        if (Coercer.isUnknown(expr)) {
            throw errorAt(node, ErrorCode.DATATYPE_MISMATCH, description + " has no data type")
                    .withHint("Add an explicit cast.");
        }
        return finish(expr, node);
    }

    /** Binds a condition like {@link #bind}. */
    public BoundRowExpression bindCondition(Expression node) {
        return finish(binder.bindCondition(node), node);
    }

    /** Binds the condition of a check constraint, which may call functions such as {@code now()}. */
    BoundRowExpression bindCheck(Expression node) {
        return compact(binder.bindCondition(node));
    }

    private BoundRowExpression finish(Expr expr, Expression node) {
        Exprs.forEach(expr, part -> {
            if (part instanceof Call call && call.function().volatility() != Function.Volatility.IMMUTABLE) {
                throw errorAt(node, ErrorCode.INVALID_OBJECT_DEFINITION, description + " is not deterministic")
                        .withDetail("Function " + call.function().sqlName()
                                + " can return different results for the same row.");
            }
        });
        return compact(expr);
    }

    private static BoundRowExpression compact(Expr expr) {
        Projection used = new Projection();
        Expr compact = used.defer(expr);
        return new BoundRowExpression(
                compact,
                used.expressions().stream()
                        .map(column -> ((ColumnRef) column).index())
                        .toList());
    }
}
