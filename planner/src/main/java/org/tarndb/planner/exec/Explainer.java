package org.tarndb.planner.exec;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The formatter for EXPLAIN output: one line per node with its row estimate, and its inputs indented below it. */
public record Explainer(
        boolean estimates, boolean timing, @Nullable Profile profile) {
    private static final String INDENT = "  ";

    /** A line of output. A heading, such as the line that describes an UPDATE, has no operator. */
    public record Node(String line, @Nullable Plan plan, ColumnNames names, List<Node> inputs) {
        public static Node of(Plan plan) {
            return NodeBuilder.build(plan);
        }

        public static Node heading(String line, Node... inputs) {
            return new Node(line, null, new ColumnNames(List.of(), Map.of(), false, null), List.of(inputs));
        }
    }

    public List<String> format(Node root) {
        List<String> lines = new ArrayList<>();
        add(root, "", lines);
        return lines;
    }

    private void add(Node node, String indent, List<String> lines) {
        Plan plan = node.plan;
        lines.add(indent
                + node.line
                + (plan != null && estimates ? "  rows=" + Math.round(plan.estimatedRows()) : "")
                + (plan == null || profile == null ? "" : "  " + profile.describe(plan, timing)));
        node.inputs.forEach(input -> add(input, indent + INDENT, lines));
    }
}
