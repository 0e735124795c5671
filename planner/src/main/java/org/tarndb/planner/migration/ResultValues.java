package org.tarndb.planner.migration;

import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.exec.Filter;
import org.tarndb.planner.exec.OneTimeFilter;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.Project;
import org.tarndb.planner.exec.aggregate.Aggregate;
import org.tarndb.planner.exec.join.HashJoin;
import org.tarndb.planner.exec.join.NestedLoopJoin;
import org.tarndb.planner.exec.modify.LockRows;
import org.tarndb.planner.exec.modify.TableModify;
import org.tarndb.planner.exec.scan.AdaptiveScan;
import org.tarndb.planner.exec.scan.CountRows;
import org.tarndb.planner.exec.scan.FetchValues;
import org.tarndb.planner.exec.scan.KeyLookup;
import org.tarndb.planner.exec.scan.PartitionScan;
import org.tarndb.planner.exec.scan.TableScan;
import org.tarndb.planner.exec.scan.ValuesScan;
import org.tarndb.planner.exec.sort.Limit;
import org.tarndb.planner.exec.sort.Sort;
import org.tarndb.planner.exec.sort.TopN;
import org.tarndb.planner.exec.statement.StatementPlan;
import org.tarndb.planner.expr.ColumnRef;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.expr.Subquery;
import org.tarndb.planner.function.AggregateFunction;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/**
 * The values that a result can have, from which a client could learn a time. Their types prove nothing, because a time
 * may be returned as a number or as text. Whatever is not listed here counts as {@link #ANY}.
 */
enum ResultValues {
    /** Only counts and truth values. */
    COUNTS,
    /** Also values that derive from the columns of tables, which may hold a time that the transaction has stored. */
    COLUMNS,
    /** Also any time that the statement reads. */
    ANY;

    /** The operators that only read or pass on values. */
    private static final Set<Class<? extends Plan>> COPYING = Set.of(
            TableScan.class,
            KeyLookup.class,
            AdaptiveScan.class,
            PartitionScan.class,
            FetchValues.class,
            LockRows.class,
            Filter.class,
            OneTimeFilter.class,
            Sort.class,
            TopN.class,
            Limit.class,
            HashJoin.class,
            NestedLoopJoin.class);

    static ResultValues of(StatementPlan plan) {
        if (Lists.allMatch(plan.columns(), column -> column.type().equals(SqlType.BOOLEAN))) {
            return COUNTS;
        }
        if (plan instanceof TableModify modify) {
            // A trigger of a view can return a time without storing it.
            return Lists.anyMatch(modify.returning(), value -> mayComputeTime(value.source()))
                            || Lists.anyMatch(
                                    plan.columns(),
                                    column -> column.type().kind().isDateTime())
                    ? ANY
                    : COLUMNS;
        }
        return of(plan.operators());
    }

    static ResultValues of(@Nullable Plan node) {
        if (node instanceof CountRows || (node instanceof Aggregate groups && onlyCounts(groups))) {
            return COUNTS;
        }
        if (node instanceof Project project) {
            return Lists.anyMatch(project.expressions(), value -> mayComputeTime(value.source()))
                    ? ANY
                    : of(project.input());
        }
        if (node instanceof ValuesScan values) {
            return values.rows().stream().flatMap(List::stream).anyMatch(value -> mayComputeTime(value.source()))
                    ? ANY
                    : COLUMNS;
        }
        if (node == null || !(node instanceof Aggregate || COPYING.contains(node.getClass()))) {
            return ANY;
        }
        return Stream.concat(Stream.of(COLUMNS), node.inputs().stream().map(ResultValues::of))
                .max(Comparator.naturalOrder())
                .orElseThrow();
    }

    private static boolean onlyCounts(Aggregate groups) {
        return groups.groupColumns().isEmpty()
                && Lists.allMatch(
                        groups.calls(),
                        call -> call.function() == AggregateFunction.COUNT_STAR
                                || call.function() == AggregateFunction.COUNT);
    }

    /** Returns false for a truth value, and for an expression that computes only numbers and text from columns. */
    private static boolean mayComputeTime(Expr value) {
        return !value.type().equals(SqlType.BOOLEAN)
                && (Exprs.mayReadTime(value)
                        || Exprs.contains(value, part -> {
                            TypeKind kind = part.type().kind();
                            return part instanceof Subquery
                                    || !(part instanceof ColumnRef
                                            || kind.isNumeric()
                                            || kind.isCharacter()
                                            || kind == TypeKind.BOOLEAN);
                        }));
    }
}
