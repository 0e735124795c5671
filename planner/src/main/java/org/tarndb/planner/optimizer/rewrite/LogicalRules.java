package org.tarndb.planner.optimizer.rewrite;

import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Correlate;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.SetOp;
import org.apache.calcite.rel.core.Sort;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rel.core.Union;
import org.apache.calcite.rel.logical.LogicalFilter;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.algebra.AggregateRel;
import org.tarndb.planner.algebra.OperatorRel;
import org.tarndb.planner.algebra.RelMap;
import org.tarndb.planner.algebra.Rexes;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.exec.modify.LockRows;
import org.tarndb.planner.expr.AnyElement;
import org.tarndb.planner.expr.Call;
import org.tarndb.planner.expr.Case;
import org.tarndb.planner.expr.CastExpr;
import org.tarndb.planner.expr.ColumnRef;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.expr.InSet;
import org.tarndb.planner.expr.Literal;
import org.tarndb.planner.expr.Logical;
import org.tarndb.planner.expr.ParameterRef;
import org.tarndb.planner.expr.Subquery;
import org.tarndb.planner.function.FunctionDefinition;
import org.tarndb.planner.function.Intrinsic;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.type.Collation;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/**
 * Heuristic rewrites that push filters down and merge projections. They are applied directly to the tree, because
 * maintaining HepPlanner's graph takes longer than the rules themselves. A volatile expression is neither copied nor moved.
 */
public final class LogicalRules implements Rels.Rewrite {
    private final Cancellation cancellation;
    /** The result for each visited node. A node to which no rule applies is its own result. */
    private final RelMap<RelNode> results = new RelMap<>();

    private boolean sawResidualCondition;

    public LogicalRules(Cancellation cancellation) {
        this.cancellation = cancellation;
    }

    /** Returns whether each conjunct of a join equates a column of each input, so that no rule applies. */
    public static boolean onlyEquatesInputs(Join join) {
        return ColumnFacts.equalities(join).size()
                == Rexes.conjuncts(join.getCondition()).size();
    }

    /** Returns false if {@link #onlyEquatesInputs} holds for every join in the results so far. */
    public boolean sawResidualCondition() {
        return sawResidualCondition;
    }

    /** Applies the rules from the root downward until none changes the tree. Skips the results of earlier calls. */
    @Override
    public RelNode apply(RelNode original) {
        RelNode rel = original;
        RelNode result;
        while ((result = rel instanceof TableScan ? rel : results.get(rel)) == null) {
            cancellation.throwIfCancelled();
            RelNode next = applyFirstRule(rel);
            if (next == null) {
                next = Rels.mapInputs(rel, this);
            }
            if (next == rel) {
                results.put(rel, rel);
            }
            rel = next;
        }
        if (rel != original) {
            results.put(original, result);
        }
        return result;
    }

    /** Returns the result of the first rule that changes a node, or null if there is none. */
    private @Nullable RelNode applyFirstRule(RelNode rel) {
        if (rel instanceof LogicalFilter filter) {
            return push(filter);
        }
        if (rel instanceof Project project) {
            return merge(project);
        }
        return rel instanceof Join join && !onlyEquatesInputs(join) ? pushCondition(join) : null;
    }

    private @Nullable RelNode pushCondition(Join join) {
        sawResidualCondition = true;
        if (Rels.isVolatile(join)) {
            return null;
        }
        RelNode pushed = JoinFilters.push(List.of(), join);
        return pushed != null ? pushed : JoinFilters.projectKeys(join);
    }

    private static @Nullable RelNode merge(Project project) {
        if (Rels.isIdentity(project.getProjects(), project.getInput())) {
            return project.getInput();
        }
        if (!(project.getInput() instanceof Project below) || Rels.isVolatile(below)) {
            return null;
        }
        List<RexNode> merged = Rels.pushPast(project.getProjects(), below);
        return merged == null ? null : Rels.projectNodes(below.getInput(), merged);
    }

    private static @Nullable RelNode push(LogicalFilter filter) {
        RelNode input = filter.getInput();
        if (input instanceof Join join) {
            return Rels.isVolatile(filter) || Rels.isVolatile(join)
                    ? null
                    : JoinFilters.push(Rexes.conjuncts(filter.getCondition()), join);
        }
        return input instanceof TableScan ? null : pushBelowOther(filter, input);
    }

    private static @Nullable RelNode pushBelowOther(LogicalFilter filter, RelNode input) {
        if (groupsRows(input) && splitsEqualValues(filter.getCondition())) {
            List<RexNode> all = Rexes.conjuncts(filter.getCondition());
            RelNode others = Rels.filter(input, Lists.filter(all, conjunct -> !splitsEqualValues(conjunct)));
            RelNode pushed = others instanceof LogicalFilter movable ? push(movable) : null;
            return pushed == null ? null : Rels.filter(pushed, Lists.filter(all, LogicalRules::splitsEqualValues));
        }
        boolean isVolatile = Rels.isVolatile(filter);
        if (isVolatile && !Rels.isRepeatable(input)) {
            RelNode pushed = pushBelowLock(input, Rexes.toExpr(filter.getCondition()));
            if (pushed != null) {
                return pushed;
            }
        }
        if (input instanceof Project project && Rels.isVolatile(project)) {
            return pushBelowVolatileColumns(filter, project);
        }
        if (input instanceof OperatorRel operator) {
            RelNode pushed = isVolatile ? null : pushBelowOperator(Rexes.conjuncts(filter.getCondition()), operator);
            return pushed != null ? pushed : limitRowNumbers(filter, operator);
        }
        if (isVolatile || Rels.isVolatile(input)) {
            return null;
        }
        List<RexNode> conjuncts = Rexes.conjuncts(filter.getCondition());
        if (input instanceof LogicalFilter below) {
            return Rels.filter(
                    below.getInput(), List.of(Rexes.and(List.of(below.getCondition(), filter.getCondition()))));
        } else if (input instanceof Project project) {
            List<RexNode> pushed = Rels.pushPast(conjuncts, project);
            return pushed == null
                    ? null
                    : Rels.mapInputs(project, rows -> Rels.filter(rows, List.of(Rexes.and(pushed))));
        }
        if (input instanceof AggregateRel aggregate) {
            return pushBelowAggregate(conjuncts, aggregate);
        } else if (input instanceof Sort sort) {
            return sort.offset != null || sort.fetch != null
                    ? null
                    : Rels.mapInputs(sort, rows -> Rels.filter(rows, conjuncts));
        } else if (input instanceof SetOp) {
            return Rels.mapInputs(input, rows -> Rels.filter(rows, conjuncts));
        }
        return input instanceof Correlate correlate ? JoinFilters.push(conjuncts, correlate) : null;
    }

    /** Moves the conditions on the grouping columns below an aggregation. */
    private static @Nullable RelNode pushBelowAggregate(List<RexNode> conjuncts, AggregateRel aggregate) {
        ImmutableBitSet keys = aggregate.getGroupSet();
        List<RexNode> below = new ArrayList<>();
        List<RexNode> above = new ArrayList<>();
        for (RexNode conjunct : conjuncts) {
            // An aggregation without GROUP BY produces a row even if a filter below it rejects everything.
            if (keys.isEmpty() || Rexes.usesFields(conjunct, keys.cardinality(), Integer.MAX_VALUE)) {
                above.add(conjunct);
            } else {
                below.add(Rels.remapFields(conjunct, keys::nth));
            }
        }
        return below.isEmpty() ? null : Rels.filter(Rels.mapInputs(aggregate, rows -> Rels.filter(rows, below)), above);
    }

    /** Returns whether a node treats rows with equal values as one group, although the values may differ. */
    private static boolean groupsRows(RelNode rel) {
        return rel instanceof AggregateRel
                || (rel instanceof SetOp setOp && !(setOp instanceof Union && setOp.all))
                || (rel instanceof OperatorRel operator && operator.groupsRows());
    }

    /** Returns whether a condition may accept only one of two equal values, such as 1.0 and 1.00, or 'a' and 'A'. */
    private static boolean splitsEqualValues(RexNode condition) {
        return !respectsEquality(Rexes.toExpr(condition));
    }

    /** Returns true if an expression certainly has the same value for rows that compare equal. */
    private static boolean respectsEquality(Expr expr) {
        if (expr instanceof ColumnRef) {
            return expr.type().hasLosslessKey();
        }
        if (expr instanceof Call call
                && call.function() instanceof FunctionDefinition function
                && function.routine() == null
                && function.sqlName().equals("lower")
                && call.arguments().get(0) instanceof CastExpr cast
                && cast.operand() instanceof ColumnRef column
                && column.type().shortName().equals("citext")
                && cast.type().equals(SqlType.TEXT)) {
            return true; // This is how the type defines equality.
        }
        boolean compares = expr instanceof InSet
                || (expr instanceof AnyElement any && any.isEquality())
                || (expr instanceof Call call && call.function() instanceof Intrinsic operator && operator.isTest());
        return Lists.allMatch(Exprs.children(expr), child -> (compares && isColumn(child)) || respectsEquality(child));
    }

    /** Returns whether an operand is a column, possibly with another type that has the same equality. */
    private static boolean isColumn(Expr operand) {
        return operand instanceof CastExpr cast
                ? cast.preservesValues()
                        && cast.type().kind().isCharacter()
                        && cast.operand().type().kind() == TypeKind.VARCHAR
                        && Collation.haveSameOrder(cast.operand().type(), cast.type())
                        && isColumn(cast.operand())
                : operand instanceof ColumnRef;
    }

    /** Moves the conditions that use no volatile value below a projection, so that it skips rows as in PostgreSQL. */
    private static @Nullable RelNode pushBelowVolatileColumns(LogicalFilter filter, Project project) {
        List<RexNode> below = new ArrayList<>();
        List<RexNode> above = new ArrayList<>();
        for (RexNode conjunct : Rexes.conjuncts(filter.getCondition())) {
            RexNode pushed = RelOptUtil.pushPastProject(conjunct, project);
            if (!Rexes.isVolatile(pushed)) {
                below.add(pushed);
            } else {
                above.add(conjunct);
            }
        }
        return below.isEmpty() ? null : Rels.filter(Rels.mapInputs(project, input -> Rels.filter(input, below)), above);
    }

    /** Moves the conditions on an operator's partition columns below it. */
    private static @Nullable RelNode pushBelowOperator(List<RexNode> conjuncts, OperatorRel operator) {
        List<RexNode> below = new ArrayList<>();
        List<RexNode> above = new ArrayList<>();
        for (RexNode conjunct : conjuncts) {
            boolean movable = operator.isBarrier()
                    ? isLeakproof(Rexes.toExpr(conjunct))
                    : !operator.partition().isEmpty()
                            && operator.partition().contains(Rexes.inputFields(List.of(conjunct)))
                            && !Exprs.contains(
                                    Rexes.toExpr(conjunct),
                                    part -> part instanceof Subquery && Exprs.usesColumns(part));
            (movable ? below : above).add(conjunct);
        }
        if (below.isEmpty()) {
            return null;
        }
        OperatorRel filtered = operator.copy(operator.getTraitSet(), List.of(Rels.filter(operator.getInput(0), below)));
        // A row lock can return a newer version of a row, which must pass the conditions too.
        if (operator.isFilterableLock()) {
            for (Expr condition : Rexes.toExpr(below)) {
                filtered = filtered.withCondition(condition, plan -> ((LockRows) plan).withCondition(condition));
            }
        }
        return Rels.filter(filtered, above);
    }

    /** Moves a volatile condition below the row lock whose columns it reads. Returns null if there is none. */
    private static @Nullable RelNode pushBelowLock(RelNode rel, Expr condition) {
        if (rel instanceof OperatorRel lock && lock.isFilterableLock()) {
            return pushBelowOperator(Rexes.toRex(List.of(condition)), lock);
        }
        if (!(rel instanceof Project project) || Rels.isVolatile(project)) {
            return null;
        }
        RelNode input = pushBelowLock(
                project.getInput(),
                Exprs.replaceColumns(
                        condition, column -> Rexes.toExpr(project.getProjects().get(column.index()))));
        return input == null ? null : project.copy(project.getTraitSet(), List.of(input));
    }

    /** Returns whether an expression passes the values of a row only to operators that neither fail nor have effects. */
    private static boolean isLeakproof(Expr expr) {
        boolean safe = expr instanceof ColumnRef
                || expr instanceof Logical
                || expr instanceof InSet
                || (expr instanceof AnyElement any && any.isEquality())
                || (expr instanceof CastExpr cast && cast.preservesValues())
                || (expr instanceof Call call
                        && call.function() instanceof FunctionDefinition function
                        && function.routine() != null
                        && function.routine().definition().attributes().leakproof())
                || (expr instanceof Call call && call.function() instanceof Intrinsic operator && operator.isTest());
        return safe ? Lists.allMatch(Exprs.children(expr), LogicalRules::isLeakproof) : !Exprs.usesColumns(expr);
    }

    /**
     * Limits the input of {@code row_number()} or {@code rank()} if there is only one partition and a filter bounds the
     * number.
     */
    private static @Nullable RelNode limitRowNumbers(LogicalFilter filter, OperatorRel window) {
        OperatorRel.Numbering numbering = window.numbering();
        if (numbering == null) {
            return null;
        }
        RelNode input = window.getInput(0);
        for (Expr conjunct : Rels.conjuncts(filter.getCondition())) {
            Expr bound = upperBound(conjunct, Rels.width(input));
            if (bound != null
                    && window.partition().asList().stream().allMatch(column -> ColumnFacts.isConstant(input, column))
                    && Rels.isRepeatable(input)) {
                Expr zero = new Literal(SqlType.BIGINT, 0L);
                Expr positive = Call.of(Intrinsic.GREATER, SqlType.BOOLEAN, bound, zero);
                Expr count = bound instanceof Literal literal && literal.value() instanceof Long value
                        ? new Literal(SqlType.BIGINT, Math.max(0, value))
                        : new Case(List.of(new Case.When(positive, bound)), zero, SqlType.BIGINT);
                RelNode first = numbering.withTies()
                        ? Rels.limitWithTies(input, numbering.order(), null, count)
                        : Rels.sort(input, numbering.order(), null, count);
                RelNode limited = window.withNumbering(null).copy(window.getTraitSet(), List.of(first));
                return filter.copy(filter.getTraitSet(), List.of(limited));
            }
        }
        return null;
    }

    /** Returns the integer that a condition does not allow a column at {@code first} or later to exceed, or null. */
    private static @Nullable Expr upperBound(Expr condition, int first) {
        if (!(condition instanceof Call call) || !(call.function() instanceof Intrinsic operator)) {
            return null;
        }
        int side = switch (operator) {
            case LESS, LESS_OR_EQUAL -> 0;
            case GREATER, GREATER_OR_EQUAL -> 1;
            case EQUAL -> call.arguments().get(0) instanceof ColumnRef ? 0 : 1;
            default -> -1;
        };
        if (side < 0 || !(call.arguments().get(side) instanceof ColumnRef column) || column.index() < first) {
            return null;
        }
        Expr value = call.arguments().get(1 - side);
        return (value instanceof Literal || value instanceof ParameterRef)
                        && value.type().kind().isInteger()
                ? value
                : null;
    }
}
