package org.tarndb.planner.exec.parallel;

import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.exec.Filter;
import org.tarndb.planner.exec.OneTimeFilter;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.Project;
import org.tarndb.planner.exec.aggregate.Aggregate;
import org.tarndb.planner.exec.join.Correlate;
import org.tarndb.planner.exec.join.HashJoin;
import org.tarndb.planner.exec.join.NestedLoopJoin;
import org.tarndb.planner.exec.scan.KeyBounds;
import org.tarndb.planner.exec.scan.KeyLookup;
import org.tarndb.planner.exec.scan.TableScan;
import org.tarndb.planner.exec.setop.UnionAll;
import org.tarndb.planner.exec.sort.Limit;
import org.tarndb.planner.exec.sort.Sort;
import org.tarndb.planner.exec.sort.TopN;
import org.tarndb.planner.exec.subquery.SubPlan;
import org.tarndb.planner.exec.subquery.SubqueryRunner;
import org.tarndb.planner.expr.AnyElement;
import org.tarndb.planner.expr.Call;
import org.tarndb.planner.expr.CompiledExpr;
import org.tarndb.planner.expr.CompositeExpr;
import org.tarndb.planner.expr.CorrelationRef;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.expr.JsonQuery;
import org.tarndb.planner.expr.KeyLimit;
import org.tarndb.planner.expr.Let;
import org.tarndb.planner.expr.RowField;
import org.tarndb.planner.expr.RowValue;
import org.tarndb.planner.expr.Subquery;
import org.tarndb.planner.function.Function;
import org.tarndb.planner.function.FunctionDefinition;
import org.tarndb.storage.catalog.Volatility;

/**
 * The plan nodes and expressions that a worker may run. They have no side effects, and share no mutable state with
 * other operators. Anything that is not listed here runs on the statement's own thread.
 */
final class ParallelSafety {
    static final ParallelSafety CURRENT = new ParallelSafety(true);

    /** The rules below AS OF. A subquery reads the current version there, but a worker has only one. */
    static final ParallelSafety PAST = new ParallelSafety(false);

    private final boolean allowsSubqueries;

    private ParallelSafety(boolean allowsSubqueries) {
        this.allowsSubqueries = allowsSubqueries;
    }

    /** Returns whether a worker may run a node, apart from its inputs. */
    boolean isSafeNode(Plan plan) {
        if (plan instanceof TableScan scan) {
            // The entries for a transaction's own rows may need a stored function.
            return (scan.index() == null || scan.index().shape().fill() == null) && isSafe(scan.filter());
        } else if (plan instanceof Project project) {
            return areSafe(project.expressions());
        } else if (plan instanceof Filter filter) {
            return isSafe(filter.condition());
        } else if (plan instanceof HashJoin join) {
            return isSafe(join.condition());
        } else if (plan instanceof NestedLoopJoin join) {
            return isSafe(join.condition());
        } else if (plan instanceof KeyLookup lookup) {
            return areSafe(lookup.key());
        } else if (plan instanceof OneTimeFilter filter) {
            return isSafe(filter.condition());
        } else if (plan instanceof Limit limit) {
            return isSafe(limit.offset()) && isSafe(limit.fetch());
        } else if (plan instanceof TopN top) {
            return isSafe(top.offset()) && isSafe(top.fetch());
        } else if (plan instanceof Aggregate aggregate) {
            return Lists.allMatch(aggregate.calls(), call -> call.transition() == null);
        }
        return plan instanceof Correlate || plan instanceof Sort || plan instanceof UnionAll || plan instanceof SubPlan;
    }

    /** Returns whether a worker may open and run a whole plan. */
    boolean isSafe(Plan plan) {
        return isSafeNode(plan)
                && (!(plan instanceof TableScan scan) || allBounds(scan.bounds(), this::isSafe))
                && Lists.allMatch(plan.inputs(), this::isSafe);
    }

    /** Returns whether evaluating the bounds of a scan ahead of its turn has no effect and raises no error. */
    boolean canOpenEarly(TableScan scan) {
        return allBounds(scan.bounds(), bound -> isSafe(bound) && !bound.canFail());
    }

    private static boolean allBounds(KeyBounds bounds, Predicate<CompiledExpr> test) {
        return Lists.allMatch(bounds.points(), part -> Lists.allMatch(part, point -> test.test(point.value())))
                && Lists.allMatch(
                        bounds.intervals(),
                        range -> (range.lower() == null || test.test(range.lower()))
                                && (range.upper() == null || test.test(range.upper())))
                && Lists.allMatch(bounds.excluded(), part -> allBounds(part, test))
                && Lists.allMatch(bounds.alternatives(), part -> allBounds(part, test));
    }

    private boolean areSafe(List<CompiledExpr> expressions) {
        return Lists.allMatch(expressions, this::isSafe);
    }

    private boolean isSafe(@Nullable CompiledExpr expression) {
        return expression == null || isSafe(expression.source());
    }

    private boolean isSafe(Expr expr) {
        return !Exprs.contains(expr, node -> !isSafeNode(node));
    }

    private boolean isSafeNode(Expr node) {
        if (node instanceof Call call) {
            return !(call.function() instanceof FunctionDefinition function)
                    || (!function.isUserDefined()
                            && function.volatility() != Volatility.VOLATILE
                            && function.input().compareTo(Function.Input.CLOCK) <= 0);
        } else if (node instanceof AnyElement any) {
            return isSafe(any.test());
        } else if (node instanceof JsonQuery query) {
            return isSafe(query.check());
        } else if (node instanceof Subquery query) {
            return allowsSubqueries
                    && query.volatility() != Volatility.VOLATILE
                    && query.body() instanceof SubqueryRunner runner
                    && isSafe(runner, query.children());
        }
        return !(node instanceof CompositeExpr)
                || node instanceof Let
                || node instanceof Let.Variable
                || node instanceof RowField
                || node instanceof RowValue
                || node instanceof KeyLimit;
    }

    /** A worker reads the result that the statement's thread has cached, or runs a query that is never cached. */
    private boolean isSafe(SubqueryRunner runner, List<Expr> children) {
        if (runner.hasHiddenInputs()) {
            return false;
        }
        return runner.outerValues() == 0
                ? runner.kind() != SubqueryRunner.Kind.ANY
                : runner.kind() != SubqueryRunner.Kind.ANY
                        && !Lists.allMatch(children, child -> child instanceof CorrelationRef)
                        && isSafe(runner.plan());
    }
}
