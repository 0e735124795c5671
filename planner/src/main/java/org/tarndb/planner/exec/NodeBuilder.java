package org.tarndb.planner.exec;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.collect.Lists;

/** The conversion of a plan to the lines of EXPLAIN, which follows the names of columns from the scans upward. */
final class NodeBuilder {
    private final Map<Integer, List<String>> outer = new HashMap<>();
    private final Map<Plan, List<String>> outputs = new IdentityHashMap<>();
    private final Map<Plan, String> aliases = new IdentityHashMap<>();
    private final boolean qualifies;

    private NodeBuilder(Plan root) {
        this.qualifies = combinesTables(root);
        chooseAliases(root);
    }

    static Explainer.Node build(Plan root) {
        NodeBuilder builder = new NodeBuilder(root);
        builder.visit(root, null); // A subquery's plan may precede the expression that names its outer columns.
        return builder.visit(root, null);
    }

    /** Names the scans of each relation that occurs twice. As in PostgreSQL, a repeated name gets a number. */
    private void chooseAliases(Plan root) {
        List<Plan.Scan> scans = new ArrayList<>();
        collectScans(root, scans);
        Map<String, Integer> uses = new HashMap<>();
        scans.forEach(scan -> uses.merge(scan.relationName(), 1, Integer::sum));
        Set<String> taken = new HashSet<>(uses.keySet());
        taken.removeIf(name -> Objects.requireNonNull(uses.get(name)) > 1);
        Map<String, Integer> numbers = new HashMap<>();
        for (Plan.Scan scan : scans) {
            if (Objects.requireNonNull(uses.get(scan.relationName())) > 1 && !aliases.containsKey(scan)) {
                String wanted = Objects.requireNonNullElse(scan.alias(), scan.relationName());
                String name = wanted;
                while (!taken.add(name)) {
                    name = wanted + "_" + numbers.merge(wanted, 1, Integer::sum);
                }
                if (!name.equals(scan.relationName())) {
                    aliases.put(scan, name);
                }
            }
        }
    }

    /** Omits the inputs of a scan, which read its relation in another way, or its partitions. */
    private static void collectScans(Plan plan, List<Plan.Scan> scans) {
        if (plan instanceof Plan.Scan scan) {
            scans.add(scan);
        } else {
            plan.inputs().forEach(input -> collectScans(input, scans));
        }
    }

    private static boolean combinesTables(Plan plan) {
        return plan.inputs().size() > 1 || Lists.anyMatch(plan.inputs(), NodeBuilder::combinesTables);
    }

    /** @param inherited the alias of an enclosing scan, or null */
    private Explainer.Node visit(Plan plan, @Nullable String inherited) {
        String alias = aliases.getOrDefault(plan, inherited);
        List<Explainer.Node> inputs = new ArrayList<>();
        List<String> row = new ArrayList<>();
        for (Plan input : plan.inputs()) {
            inputs.add(visit(input, alias));
            row.addAll(Objects.requireNonNull(outputs.get(input)));
            if (inputs.size() == 1 && plan instanceof Plan.Correlated join) {
                outer.put(join.correlationId(), List.copyOf(row));
            }
        }
        if (inputs.size() == 1 && !(plan instanceof Plan.Scan)) {
            alias = inputs.get(0).names().alias(); // The node may fetch further columns of its input's table.
        }
        ColumnNames names = new ColumnNames(row, outer, qualifies, alias);
        List<String> output = plan.outputNames(names);
        outputs.put(plan, output);
        names = inputs.isEmpty() ? names.withRow(output) : names;
        return new Explainer.Node(plan.describe(names), plan, names, inputs);
    }
}
