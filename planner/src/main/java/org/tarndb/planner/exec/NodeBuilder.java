package org.tarndb.planner.exec;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.tarndb.planner.collect.Lists;

/** The conversion of a plan to the lines of EXPLAIN, which follows the names of columns from the scans upward. */
final class NodeBuilder {
    private final ColumnNames scope;
    private final Map<Plan, List<String>> outputs = new IdentityHashMap<>();

    private NodeBuilder(ColumnNames scope) {
        this.scope = scope;
    }

    static Explainer.Node build(Plan root) {
        NodeBuilder builder = new NodeBuilder(new ColumnNames(List.of(), new HashMap<>(), combinesTables(root)));
        builder.visit(root); // A subquery's plan may precede the expression that names its outer columns.
        return builder.visit(root);
    }

    private static boolean combinesTables(Plan plan) {
        return plan.inputs().size() > 1 || Lists.anyMatch(plan.inputs(), NodeBuilder::combinesTables);
    }

    private Explainer.Node visit(Plan plan) {
        List<Explainer.Node> inputs = new ArrayList<>();
        List<String> row = new ArrayList<>();
        for (Plan input : plan.inputs()) {
            inputs.add(visit(input));
            row.addAll(Objects.requireNonNull(outputs.get(input)));
            if (inputs.size() == 1 && plan instanceof Plan.Correlated join) {
                scope.outer().put(join.correlationId(), List.copyOf(row));
            }
        }
        if (plan instanceof Plan.Reference scan) {
            if (!outputs.containsKey(scan.query())) {
                visit(scan.query());
            }
            row = Objects.requireNonNull(outputs.get(scan.query()));
        }
        ColumnNames names = scope.withRow(row);
        List<String> output = plan.outputNames(names);
        outputs.put(plan, output);
        names = inputs.isEmpty() ? names.withRow(output) : names;
        return new Explainer.Node(plan.describe(names), plan, names, inputs);
    }
}
