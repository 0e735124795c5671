package org.tarndb.planner.analyzer.dml;

import static org.tarndb.planner.analyzer.StatementErrors.errorAt;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.query.Join;
import org.tarndb.parser.ast.query.TableReference;
import org.tarndb.parser.ast.statement.Merge;
import org.tarndb.parser.ast.statement.Merge.MergeAction;
import org.tarndb.parser.ast.statement.Merge.MergeBranch;
import org.tarndb.parser.ast.statement.Merge.MergeBranch.Match;
import org.tarndb.planner.analyzer.ExpressionBinder;
import org.tarndb.planner.analyzer.OutputColumn;
import org.tarndb.planner.analyzer.QueryPlanner;
import org.tarndb.planner.analyzer.RowScope;
import org.tarndb.planner.exec.modify.RowExpr;
import org.tarndb.planner.exec.modify.TableModify.Action;
import org.tarndb.planner.exec.modify.TableWriter;
import org.tarndb.planner.expr.Call;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.expr.Logical;
import org.tarndb.planner.function.Intrinsic;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.type.SqlType;

/** The binder for the WHEN clauses of MERGE. Each becomes an action on the join of the source with the target. */
record MergeBinder(QueryPlanner planner, TargetTable target, ModifyScope scope) {
    /** Returns the join that keeps only the unmatched rows that some clause needs. The source is on the left. */
    static Join join(Merge node, TableReference target) {
        Set<Match> matches = node.branches().stream().map(MergeBranch::match).collect(Collectors.toSet());
        Join.Type type;
        if (matches.contains(Match.NOT_MATCHED_BY_SOURCE)) {
            type = matches.contains(Match.NOT_MATCHED_BY_TARGET) ? Join.Type.FULL : Join.Type.RIGHT;
        } else {
            type = matches.contains(Match.NOT_MATCHED_BY_TARGET) ? Join.Type.LEFT : Join.Type.INNER;
        }
        return new Join(type, false, node.source(), target, node.on(), List.of(), node.position());
    }

    List<Action> bind(List<MergeBranch> branches) {
        Set<Match> exhausted = EnumSet.noneOf(Match.class);
        List<Action> actions = new ArrayList<>();
        for (MergeBranch branch : branches) {
            if (exhausted.contains(branch.match())) {
                throw errorAt(
                        branch,
                        ErrorCode.SYNTAX_ERROR,
                        "unreachable WHEN clause specified after unconditional WHEN clause");
            }
            if (branch.condition() == null) {
                exhausted.add(branch.match());
            }
            actions.add(bind(branch, test(branch.match())));
        }
        return actions;
    }

    private Action bind(MergeBranch branch, Expr test) {
        ExpressionBinder binder = planner.binder(visibleIn(branch.match()), "MERGE WHEN clauses");
        RowExpr condition = new RowExpr(
                branch.condition() == null
                        ? test
                        : Logical.and(List.of(test, scope.beforeChange(binder.bindCondition(branch.condition())))));
        if (branch.action() instanceof MergeAction.MergeUpdate update) {
            return new Action(
                    Action.Kind.UPDATE,
                    condition,
                    target.updateValues(update.assignments(), scope.target().columns(), binder, scope::beforeChange));
        }
        if (branch.action() instanceof MergeAction.MergeInsert insert) {
            List<Function<ColumnDef, @Nullable OutputColumn>> values = target.expand(insert.values(), binder);
            return new Action(
                    Action.Kind.INSERT,
                    condition,
                    target.insertValues(
                            insert,
                            insert.columns(),
                            insert.overriding(),
                            values.size(),
                            (i, column) -> {
                                OutputColumn value = values.get(i).apply(column);
                                return value == null ? null : value.map(scope::beforeChange);
                            },
                            binder,
                            scope::beforeChange,
                            insert));
        }
        return new Action(
                branch.action() instanceof MergeAction.MergeDelete ? Action.Kind.DELETE : Action.Kind.NOTHING,
                condition,
                List.of());
    }

    private RowScope visibleIn(Match match) {
        return switch (match) {
            case MATCHED -> scope.from();
            case NOT_MATCHED_BY_TARGET -> scope.from().without(scope.target());
            case NOT_MATCHED_BY_SOURCE -> new RowScope().add(scope.target(), false);
        };
    }

    /** Tests two outputs of the source, which {@link TableWriter} changes if a row no longer matches. */
    private Expr test(Match match) {
        Expr hasSource = scope.sourceColumn(TableWriter.HAS_SOURCE, SqlType.BOOLEAN);
        Expr hasTarget = Call.of(Intrinsic.IS_NOT_NULL, SqlType.BOOLEAN, scope.sourceColumn(0, SqlType.BYTEA));
        return switch (match) {
            case MATCHED -> Logical.and(List.of(hasTarget, hasSource));
            case NOT_MATCHED_BY_TARGET -> Exprs.not(hasTarget);
            case NOT_MATCHED_BY_SOURCE -> Exprs.not(hasSource);
        };
    }
}
