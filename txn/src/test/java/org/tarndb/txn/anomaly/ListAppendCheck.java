package org.tarndb.txn.anomaly;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.tarndb.txn.anomaly.DependencyGraph.Edge;
import org.tarndb.txn.anomaly.DependencyGraph.Kind;

/** Finds the anomalies of a history of appends and reads. */
public final class ListAppendCheck {
    private static final Set<Kind> WRITES = EnumSet.of(Kind.WRITE_WRITE, Kind.REAL_TIME);
    private static final Set<Kind> INFORMATION_FLOW = EnumSet.of(Kind.WRITE_WRITE, Kind.WRITE_READ, Kind.REAL_TIME);
    private static final Set<Kind> ALL = EnumSet.allOf(Kind.class);

    private final AppendHistory history;
    private final Findings findings = new Findings();

    private ListAppendCheck(AppendHistory history) {
        this.history = history;
    }

    /**
     * Checks a history, including real-time order: a transaction must follow those that ended before it began.
     *
     * @param lists the final contents of each list
     */
    public static Findings check(List<HistoryTransaction> history, Map<Integer, List<Integer>> lists) {
        ListAppendCheck check = new ListAppendCheck(new AppendHistory(history, lists));
        lists.forEach(check::checkFinalList);
        history.forEach(check::checkSteps);
        check.classifyCycles(Dependencies.of(check.history));
        return check.findings;
    }

    private void checkFinalList(int key, List<Integer> values) {
        if (new HashSet<>(values).size() < values.size()) {
            findings.add(Anomaly.DUPLICATE, "final list " + key + " is " + values);
        }
        checkWriters("final list " + key, values);
    }

    /** Reports values that no committed transaction appended, and returns true if there are none. */
    private boolean checkWriters(String context, List<Integer> values) {
        boolean valid = true;
        for (int value : values) {
            HistoryTransaction writer = history.writer(value);
            if (writer == null) {
                findings.add(Anomaly.GARBAGE_READ, context + ": " + value + " was never appended");
                valid = false;
            } else if (!history.isCommitted(writer)) {
                findings.add(Anomaly.G1A, context + ": " + value + " was appended by " + writer);
                valid = false;
            }
        }
        return valid;
    }

    private void checkSteps(HistoryTransaction transaction) {
        Map<Integer, List<Integer>> own = new HashMap<>();
        for (Step step : transaction.steps()) {
            List<Integer> ownValues = own.computeIfAbsent(step.key(), key -> new ArrayList<>());
            if (step instanceof Step.Read read) {
                checkRead(transaction, read, ownValues);
            } else if (step instanceof Step.Append append) {
                ownValues.add(append.value());
                checkNotLost(transaction, append);
            }
        }
    }

    private void checkNotLost(HistoryTransaction transaction, Step.Append append) {
        if (history.isCommitted(transaction) && !history.finalList(append.key()).contains(append.value())) {
            findings.add(
                    Anomaly.LOST_APPEND,
                    append + " of " + transaction + " is missing from the final list "
                            + history.finalList(append.key()));
        }
    }

    /** Checks a read. Even a transaction that rolls back must have seen a committed state. */
    private void checkRead(HistoryTransaction reader, Step.Read read, List<Integer> ownValues) {
        List<Integer> others = history.valuesFromOthers(reader, read);
        if (!read.values().subList(others.size(), read.values().size()).equals(ownValues)) {
            findings.add(Anomaly.INTERNAL, read + " after its own " + ownValues + " by " + reader);
        }
        if (!checkWriters(read + " by T" + reader.id(), others)) {
            return;
        }
        if (!history.isPrefix(read.key(), others)) {
            findings.add(
                    Anomaly.INCOMPATIBLE_ORDER,
                    read + " by " + reader + ", but the final list is " + history.finalList(read.key()));
        }
        checkNotIntermediate(reader, read, others);
    }

    private void checkNotIntermediate(HistoryTransaction reader, Step.Read read, List<Integer> others) {
        int last = others.isEmpty() ? 0 : others.get(others.size() - 1);
        HistoryTransaction writer = history.writer(last);
        if (writer == null) {
            return;
        }
        boolean appendedMore = false;
        for (Step step : writer.steps()) {
            if (step instanceof Step.Append append && append.key() == read.key()) {
                appendedMore = append.value() != last;
            }
        }
        if (appendedMore) {
            findings.add(Anomaly.G1B, read + " by " + reader + ", but " + writer + " appended more");
        }
    }

    private void classifyCycles(DependencyGraph graph) {
        for (Edge edge : graph.edgesOnCycles()) {
            switch (edge.kind()) {
                case WRITE_WRITE -> report(Anomaly.G0, graph.cycle(edge, WRITES, true));
                case WRITE_READ -> report(Anomaly.G1C, graph.cycle(edge, INFORMATION_FLOW, true));
                case READ_WRITE -> classifyAntiDependency(graph, edge);
                case REAL_TIME -> {} // Such a cycle is classified by one of its other edges.
            }
        }
    }

    private void classifyAntiDependency(DependencyGraph graph, Edge edge) {
        boolean reported = report(Anomaly.G_SINGLE, graph.cycle(edge, INFORMATION_FLOW, true))
                || report(Anomaly.G_NONADJACENT, graph.cycle(edge, ALL, false))
                || report(Anomaly.G2_ITEM, graph.cycle(edge, ALL, true));
        if (!reported) {
            throw new IllegalStateException("no cycle found for edge: " + edge);
        }
    }

    private boolean report(Anomaly anomaly, List<Edge> cycle) {
        if (cycle.isEmpty()) {
            return false;
        }
        findings.add(anomaly, cycle.stream().map(Edge::reason).collect(Collectors.joining("; ")));
        return true;
    }
}
