package org.tarndb.planner.exec;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The formatter for EXPLAIN output: one line per node with its row estimate, and its inputs indented below it. */
public record Explainer(
        boolean estimates, boolean timing, @Nullable Profile profile) {
    private static final String INDENT = "  ";

    /** Formats a plan with the default options. */
    public static List<String> explain(Plan root) {
        return new Explainer(true, false, null).format(root);
    }

    public List<String> format(Plan plan) {
        List<String> lines = new ArrayList<>();
        add(plan, "", lines);
        return lines;
    }

    /** Formats a plan below a heading, such as the line that describes an UPDATE. */
    public List<String> format(String headline, Plan plan) {
        List<String> lines = new ArrayList<>();
        lines.add(headline);
        add(plan, INDENT, lines);
        return lines;
    }

    private void add(Plan plan, String indent, List<String> lines) {
        lines.add(indent
                + plan.describe()
                + (estimates ? "  rows=" + Math.round(plan.estimatedRows()) : "")
                + (profile == null ? "" : "  " + profile.describe(plan, timing)));
        for (Plan input : plan.inputs()) {
            add(input, indent + INDENT, lines);
        }
    }
}
