package org.tarndb.planner.optimizer;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexFieldCollation;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexOver;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexVisitorImpl;
import org.apache.calcite.rex.RexWindow;
import org.apache.calcite.rex.RexWindowBound;
import org.apache.calcite.sql.SqlKind;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.calcite.schema.TypeMapping;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.aggregate.AggregateCall;
import org.tarndb.planner.exec.sort.SortKey;
import org.tarndb.planner.exec.window.Window;
import org.tarndb.planner.exec.window.WindowCall;
import org.tarndb.planner.exec.window.WindowFrame;
import org.tarndb.planner.function.WindowFunction;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.ExprCompiler;
import org.tarndb.planner.optimizer.predicate.CorrelationScope;
import org.tarndb.planner.optimizer.predicate.RexToExpr;
import org.tarndb.storage.type.SqlType;

/**
 * The planner for projections that contain window functions. The plan computes the arguments and keys, adds one window
 * node per distinct PARTITION BY and ORDER BY, and then evaluates the enclosing expressions.
 */
final class WindowPlanner {
    private final PhysicalPlanner planner;

    WindowPlanner(PhysicalPlanner planner) {
        this.planner = planner;
    }

    /** A PARTITION BY and ORDER BY combination, expressed as columns of the window input. */
    private record WindowSpec(List<Integer> partition, List<SortKey> order) {}

    Candidate plan(Project project, RequiredProperties required, CorrelationScope scope) {
        RexBuilder rexBuilder = project.getCluster().getRexBuilder();
        List<RexOver> calls = calls(project);
        InputColumns columns = new InputColumns(project);
        Map<WindowSpec, List<RexOver>> groups = new LinkedHashMap<>();
        for (RexOver call : calls) {
            columns.addAll(operands(call, rexBuilder));
            groups.computeIfAbsent(windowSpec(call.getWindow(), columns), windowSpec -> new ArrayList<>())
                    .add(call);
        }
        Project windowInput = LogicalProject.create(
                project.getInput(), List.of(), columns.expressions, (List<String>) null, Set.of());
        Candidate input = planner.plan(windowInput, RequiredProperties.NONE, scope);
        Plan plan = input.plan();
        double cost = input.cost();
        Map<RexOver, Integer> indexes = new LinkedHashMap<>();
        RexToExpr toExpr = new RexToExpr(scope);
        for (Map.Entry<WindowSpec, List<RexOver>> group : groups.entrySet()) {
            List<WindowCall> windowCalls = new ArrayList<>();
            for (RexOver call : group.getValue()) {
                indexes.put(call, plan.outputTypes().size() + windowCalls.size());
                windowCalls.add(convertCall(call, columns.indexesOf(operands(call, rexBuilder)), toExpr));
            }
            plan = new Window(plan, group.getKey().partition, group.getKey().order, windowCalls);
            cost += Cost.sort(input.rows()) + input.rows() * windowCalls.size() * Cost.EVALUATE;
        }
        List<Expr> results = toExpr.convertAll(replaceWindowCalls(project, indexes));
        return new Candidate(org.tarndb.planner.exec.Project.of(plan, results), cost, !required.hasOrder());
    }

    private static List<RexOver> calls(Project project) {
        List<RexOver> calls = new ArrayList<>();
        RexVisitorImpl<Void> finder = new RexVisitorImpl<>(true) {
            @Override
            public Void visitOver(RexOver over) {
                if (!calls.contains(over)) {
                    calls.add(over);
                }
                return null;
            }
        };
        project.getProjects().forEach(expression -> expression.accept(finder));
        return calls;
    }

    /**
     * Returns the operands, casting the default of LAG and LEAD to the result type. Strings are not cast, because that
     * could truncate them.
     */
    private static List<RexNode> operands(RexOver call, RexBuilder rexBuilder) {
        SqlKind kind = call.getAggOperator().getKind();
        if ((kind != SqlKind.LAG && kind != SqlKind.LEAD) || call.getOperands().size() < 3) {
            return call.getOperands();
        }
        RexNode defaultValue = call.getOperands().get(2);
        if (TypeMapping.fromCalcite(defaultValue.getType()).kind().isCharacter()
                && TypeMapping.fromCalcite(call.getType()).kind().isCharacter()) {
            return call.getOperands();
        }
        List<RexNode> operands = new ArrayList<>(call.getOperands());
        operands.set(2, rexBuilder.makeAbstractCast(call.getType(), defaultValue, false));
        return operands;
    }

    private static WindowSpec windowSpec(RexWindow window, InputColumns columns) {
        List<Integer> partition = columns.addAll(window.partitionKeys);
        List<SortKey> order = new ArrayList<>();
        for (RexFieldCollation key : window.orderKeys) {
            boolean descending = key.getDirection().isDescending();
            boolean nullsFirst = switch (key.getNullDirection()) {
                case FIRST -> true;
                case LAST -> false;
                case UNSPECIFIED -> descending;
            };
            order.add(new SortKey(columns.add(key.left), descending, nullsFirst));
        }
        return new WindowSpec(partition, order);
    }

    private static List<RexNode> replaceWindowCalls(Project project, Map<RexOver, Integer> indexes) {
        RexShuttle shuttle = new RexShuttle() {
            @Override
            public RexNode visitOver(RexOver over) {
                Integer index = indexes.get(over);
                return new RexInputRef(Objects.requireNonNull(index), over.getType());
            }
        };
        return project.getProjects().stream()
                .map(expression -> expression.accept(shuttle))
                .toList();
    }

    /** The columns of the window input: the original fields, followed by computed arguments and keys. */
    private static final class InputColumns {
        private final List<RexNode> expressions = new ArrayList<>();

        InputColumns(Project project) {
            for (int i = 0; i < project.getInput().getRowType().getFieldCount(); i++) {
                expressions.add(RexInputRef.of(i, project.getInput().getRowType()));
            }
        }

        int add(RexNode expression) {
            int index = expressions.indexOf(expression);
            if (index < 0) {
                index = expressions.size();
                expressions.add(expression);
            }
            return index;
        }

        List<Integer> addAll(List<RexNode> nodes) {
            List<Integer> indexes = new ArrayList<>();
            nodes.forEach(node -> indexes.add(add(node)));
            return indexes;
        }

        List<Integer> indexesOf(List<RexNode> nodes) {
            return nodes.stream().map(expressions::indexOf).toList();
        }
    }

    /** Converts a Calcite window call. {@code arguments} lists the input columns that hold its operands. */
    static WindowCall convertCall(RexOver call, List<Integer> arguments, RexToExpr toExpr) {
        SqlType type = TypeMapping.fromCalcite(call.getType());
        WindowFunction function = function(call);
        AggregateCall aggregate = function == WindowFunction.AGGREGATE
                ? new AggregateCall(
                        AggregatePlanner.convertFunction(call.getAggOperator(), arguments.size()),
                        arguments,
                        call.isDistinct(),
                        AggregateCall.NO_FILTER,
                        List.of(),
                        type)
                : null;
        return new WindowCall(
                function, arguments, aggregate, frame(call.getWindow(), toExpr), call.ignoreNulls(), type);
    }

    private static WindowFunction function(RexOver call) {
        return switch (call.getAggOperator().getKind()) {
            case ROW_NUMBER -> WindowFunction.ROW_NUMBER;
            case RANK -> WindowFunction.RANK;
            case DENSE_RANK -> WindowFunction.DENSE_RANK;
            case PERCENT_RANK -> WindowFunction.PERCENT_RANK;
            case CUME_DIST -> WindowFunction.CUME_DIST;
            case NTILE -> WindowFunction.NTILE;
            case LAG -> WindowFunction.LAG;
            case LEAD -> WindowFunction.LEAD;
            case FIRST_VALUE -> WindowFunction.FIRST_VALUE;
            case LAST_VALUE -> WindowFunction.LAST_VALUE;
            case NTH_VALUE -> WindowFunction.NTH_VALUE;
            default -> WindowFunction.AGGREGATE;
        };
    }

    private static WindowFrame frame(RexWindow window, RexToExpr toExpr) {
        WindowFrame.Exclusion exclusion = switch (window.getExclude()) {
            case EXCLUDE_NO_OTHER -> WindowFrame.Exclusion.NO_OTHERS;
            case EXCLUDE_CURRENT_ROW -> WindowFrame.Exclusion.CURRENT_ROW;
            case EXCLUDE_GROUP -> WindowFrame.Exclusion.GROUP;
            case EXCLUDE_TIES -> WindowFrame.Exclusion.TIES;
        };
        return new WindowFrame(
                window.isRows() ? WindowFrame.Unit.ROWS : WindowFrame.Unit.RANGE,
                bound(window.getLowerBound(), true, toExpr),
                bound(window.getUpperBound(), false, toExpr),
                exclusion);
    }

    private static WindowFrame.Bound bound(@Nullable RexWindowBound bound, boolean lower, RexToExpr toExpr) {
        if (bound == null) {
            return new WindowFrame.Bound(
                    lower ? WindowFrame.BoundKind.UNBOUNDED_PRECEDING : WindowFrame.BoundKind.CURRENT_ROW, null);
        }
        if (bound.isCurrentRow()) {
            return new WindowFrame.Bound(WindowFrame.BoundKind.CURRENT_ROW, null);
        }
        if (bound.isUnbounded()) {
            return new WindowFrame.Bound(
                    bound.isPreceding()
                            ? WindowFrame.BoundKind.UNBOUNDED_PRECEDING
                            : WindowFrame.BoundKind.UNBOUNDED_FOLLOWING,
                    null);
        }
        return new WindowFrame.Bound(
                bound.isPreceding() ? WindowFrame.BoundKind.PRECEDING : WindowFrame.BoundKind.FOLLOWING,
                ExprCompiler.compile(toExpr.convert(Objects.requireNonNull(bound.getOffset()))));
    }
}
