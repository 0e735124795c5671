package org.tarndb.planner.constraint;

import static org.tarndb.planner.analyzer.StatementErrors.errorAt;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.query.NamedTable;
import org.tarndb.parser.ast.query.Select;
import org.tarndb.parser.ast.query.SelectItem;
import org.tarndb.planner.analyzer.ParameterTypes;
import org.tarndb.planner.analyzer.SimpleBinder;
import org.tarndb.planner.analyzer.TableScope;
import org.tarndb.planner.calcite.PlanContext;
import org.tarndb.planner.calcite.PlannedQuery;
import org.tarndb.planner.calcite.QueryPlanner;
import org.tarndb.planner.exec.Project;
import org.tarndb.planner.exec.scan.TableScan;
import org.tarndb.planner.expr.Call;
import org.tarndb.planner.expr.ColumnRef;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.function.Function;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.TypeKind;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.view.VersionReadView;
import org.tarndb.txn.view.WriteSet;
import org.tarndb.txn.view.WriteSetIndexes;

/**
 * A binder for deterministic expressions over a single row: check constraints, index keys and index predicates. Simple
 * expressions are bound without loading Calcite. Not thread-safe.
 */
public final class RowExpressionBinder {
    private static final String UNSUPPORTED_CONSTRUCT = "cannot contain subqueries, aggregates or parameters";

    private final TableDef table;
    private final String description;

    /**
     * @param table the table whose columns are visible
     * @param description the role of the expression in error messages, such as "check constraint"
     */
    public RowExpressionBinder(TableDef table, String description) {
        this.table = table;
        this.description = description;
    }

    /**
     * Binds an expression.
     *
     * @throws TarnException if the expression is invalid; INVALID_DEFINITION if it contains a subquery, an aggregate, a
     *     parameter or a nondeterministic function; DATATYPE_MISMATCH for an untyped NULL
     */
    public BoundRowExpression bind(Expression node) {
        BoundRowExpression simple = bindSimple(node, false);
        BoundRowExpression bound = simple != null ? simple : bindWithCalcite(node);
        if (bound.expr().type().kind() == TypeKind.UNKNOWN) {
            throw wrongType(node, "has no data type").withHint("Add an explicit cast.");
        }
        return bound;
    }

    /**
     * Binds a condition like {@link #bind}.
     *
     * @throws TarnException DATATYPE_MISMATCH if the expression is not BOOLEAN
     */
    public BoundRowExpression bindCondition(Expression node) {
        BoundRowExpression simple = bindSimple(node, true);
        BoundRowExpression bound = simple != null ? simple : bindWithCalcite(node);
        if (bound.expr().type().kind() != TypeKind.BOOLEAN) {
            throw wrongType(
                    node, "must be type BOOLEAN, not type " + bound.expr().type());
        }
        return bound;
    }

    /**
     * Binds a condition without Calcite, or returns null if that is not possible.
     *
     * @throws TarnException INVALID_DEFINITION if the condition is not deterministic
     */
    public @Nullable BoundRowExpression bindSimpleCondition(Expression node) {
        return bindSimple(node, true);
    }

    private @Nullable BoundRowExpression bindSimple(Expression node, boolean condition) {
        TableScope scope = new TableScope(table, null);
        ParameterTypes parameters = new ParameterTypes(List.of());
        SimpleBinder binder = new SimpleBinder(scope, parameters);
        Expr expr = condition ? binder.condition(node) : binder.bind(node);
        if (expr == null || !parameters.toList().isEmpty()) {
            return null;
        }
        requireDeterministic(expr, node);
        return new BoundRowExpression(expr, scope.usedColumns());
    }

    /**
     * Binds an expression by planning {@code SELECT expression FROM table} with Calcite. Reports errors like
     * {@link #bind}.
     */
    public BoundRowExpression bindWithCalcite(Expression node) {
        PlannedQuery query = query(node, context());
        BoundRowExpression bound = null;
        if (query.parameterTypes().isEmpty()) {
            if (query.plan() instanceof Project project && project.input() instanceof TableScan scan) {
                bound = new BoundRowExpression(project.expressions().get(0).source(), scan.columns());
            } else if (query.plan() instanceof TableScan scan) {
                ColumnDef column = table.columns().get(scan.columns().get(0));
                bound = new BoundRowExpression(new ColumnRef(0, column.type(), column.nullable()), scan.columns());
            }
        }
        if (bound == null) {
            throw invalid(UNSUPPORTED_CONSTRUCT, node, null);
        }
        requireDeterministic(bound.expr(), node);
        return bound;
    }

    /** Plans the query. The catalog contains only this table, so an undefined table or schema implies a subquery. */
    private PlannedQuery query(Expression node, PlanContext context) {
        try {
            return new QueryPlanner(null).planQuery(query(node), context);
        } catch (TarnException e) {
            throw e.code() == ErrorCode.UNDEFINED_TABLE || e.code() == ErrorCode.UNDEFINED_SCHEMA
                    ? invalid(UNSUPPORTED_CONSTRUCT, node, e)
                    : e;
        }
    }

    /** Builds {@code SELECT expression FROM table}. */
    private Select query(Expression node) {
        Position position = node.position();
        QualifiedName name = new QualifiedName(
                List.of(
                        new Identifier(table.name().schema(), true, position),
                        new Identifier(table.name().name(), true, position)),
                position);
        return new Select(
                false,
                List.of(),
                List.of(new SelectItem.SelectExpression(node, null, position)),
                List.of(new NamedTable(name, null, null, position)),
                null,
                null,
                null,
                List.of(),
                null,
                position);
    }

    /**
     * Creates a catalog that contains only this table, without keys or indexes, so that the plan is always a table
     * scan.
     */
    private PlanContext context() {
        TableDef unindexed = TableDef.builder(table.id(), table.name())
                .columns(table.columns())
                .build();
        Catalog catalog = Catalog.empty().withSchema(table.name().schema()).withTable(unindexed);
        return PlanContext.of(
                new VersionReadView(DatabaseVersion.empty(), catalog, WriteSet.EMPTY, new WriteSetIndexes()),
                table.name().schema());
    }

    private void requireDeterministic(Expr expr, Expression node) {
        if (expr instanceof Call call && call.function().volatility() != Function.Volatility.IMMUTABLE) {
            throw invalid("is not deterministic", node, null)
                    .withDetail("Function " + call.function() + " can return different results for the same row.");
        }
        Exprs.children(expr).forEach(child -> requireDeterministic(child, node));
    }

    private TarnException invalid(String problem, Expression node, @Nullable TarnException cause) {
        return new TarnException(ErrorCode.INVALID_DEFINITION, description + " " + problem, cause)
                .withPosition(node.position().line(), node.position().column());
    }

    private TarnException wrongType(Expression node, String problem) {
        return errorAt(node, ErrorCode.DATATYPE_MISMATCH, description + " " + problem);
    }
}
