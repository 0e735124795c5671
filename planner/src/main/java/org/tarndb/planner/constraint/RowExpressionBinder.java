package org.tarndb.planner.constraint;

import static org.tarndb.planner.analyzer.StatementErrors.errorAt;

import java.util.List;
import java.util.function.BiFunction;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.planner.analyzer.BindContext;
import org.tarndb.planner.analyzer.Coercer;
import org.tarndb.planner.analyzer.ExpressionBinder;
import org.tarndb.planner.analyzer.RowScope;
import org.tarndb.planner.analyzer.StatementErrors;
import org.tarndb.planner.analyzer.SyntaxCache;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.expr.Call;
import org.tarndb.planner.expr.CastExpr;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.expr.Literal;
import org.tarndb.planner.function.Coercions;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.Volatility;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** A binder for an expression over a single row: a check constraint, an index key or an index predicate. */
public final class RowExpressionBinder {
    private final TableDef table;
    private final String description;
    private final Expression node;
    private final BindContext context;

    /**
     * Creates a binder without a catalog, so the only user-defined types are those of the columns that the expression
     * reads. {@code description} is the role of the expression in errors, such as "check constraint".
     */
    public RowExpressionBinder(TableDef table, String description, String sql) {
        this(table, description, SyntaxCache.expression(sql), sql);
    }

    /** Creates such a binder for the written form of stored SQL, so that errors have the user's positions. */
    public RowExpressionBinder(TableDef table, String description, Expression node, String sql) {
        this(table, description, node, contextOf(table, node, sql));
    }

    public RowExpressionBinder(TableDef table, String description, Expression node, BindContext context) {
        this.table = table;
        this.description = description;
        this.node = node;
        this.context = context;
    }

    private static BindContext contextOf(TableDef table, Expression node, String sql) {
        List<String> used = SyntaxCache.columnNames(node);
        return BindContext.ofTypes(Lists.filter(table.columns(), column -> used.contains(column.name())), table, sql);
    }

    private Expr bindWith(BiFunction<ExpressionBinder, Expression, Expr> method) {
        try {
            return method.apply(new ExpressionBinder(context, RowScope.of(table), description), node);
        } catch (TarnException e) {
            throw e.code() == ErrorCode.UNDEFINED_OBJECT
                    ? StatementErrors.unsupported(
                            "naming a domain, or a type that no column in the expression has, in a table's "
                                    + description,
                            node)
                    : e;
        }
    }

    /** Binds an expression. Throws INVALID_OBJECT_DEFINITION if it calls a nondeterministic function. */
    public Expr bind() {
        Expr expr = bindWith(ExpressionBinder::bindOperand);
        if (Coercer.isUnknown(expr)) {
            throw errorAt(node, ErrorCode.DATATYPE_MISMATCH, description + " has no data type")
                    .withHint("Add an explicit cast.");
        }
        return requireImmutable(expr);
    }

    /** Binds a condition like {@link #bind}. */
    public Expr bindCondition() {
        return requireImmutable(bindWith(ExpressionBinder::bindCondition));
    }

    /** Binds the condition of a check constraint, which may call functions such as {@code now()}. */
    public Expr bindCheck() {
        return bindWith(ExpressionBinder::bindCondition);
    }

    private Expr requireImmutable(Expr expr) {
        Exprs.forEach(expr, part -> {
            if (part instanceof Call call && call.function().volatility() != Volatility.IMMUTABLE) {
                throw errorAt(node, ErrorCode.INVALID_OBJECT_DEFINITION, description + " is not deterministic")
                        .withDetail("Function " + call.function().sqlName()
                                + " can return different results for the same row.");
            }
            if (part instanceof CastExpr cast
                    && !(cast.operand() instanceof Literal)
                    && Coercions.volatility(cast.operand().type(), cast.type()) != Volatility.IMMUTABLE) {
                throw errorAt(node, ErrorCode.INVALID_OBJECT_DEFINITION, description + " is not deterministic")
                        .withDetail(
                                "The cast from " + cast.operand().type() + " to " + cast.type() + " is not immutable.");
            }
        });
        if (Exprs.dependsOnSession(expr)) {
            throw errorAt(node, ErrorCode.INVALID_OBJECT_DEFINITION, description + " is not deterministic")
                    .withDetail("Its result depends on the session time zone.");
        }
        return expr;
    }
}
