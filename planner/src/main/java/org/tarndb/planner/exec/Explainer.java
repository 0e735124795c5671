package org.tarndb.planner.exec;

import java.util.ArrayList;
import java.util.List;

/** The formatter for EXPLAIN output: one line per node with its row estimate, and its inputs indented below it. */
public final class Explainer {
    private static final String INDENT = "  ";

    private Explainer() {}

    public static List<String> explain(Plan plan) {
        List<String> lines = new ArrayList<>();
        add(plan, "", lines);
        return lines;
    }

    /** Formats a plan below a heading, such as the line that describes an UPDATE. */
    public static List<String> explain(String headline, Plan plan) {
        List<String> lines = new ArrayList<>();
        lines.add(headline);
        add(plan, INDENT, lines);
        return lines;
    }

    private static void add(Plan plan, String indent, List<String> lines) {
        lines.add(indent + plan.describe() + "  rows=" + Math.round(plan.estimatedRows()));
        for (Plan input : plan.inputs()) {
            add(input, indent + INDENT, lines);
        }
    }
}
