package org.tarndb.cli.cluster;

import com.google.common.graph.GraphBuilder;
import com.google.common.graph.MutableGraph;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.tarndb.cli.cluster.Attempt.Append;
import org.tarndb.cli.cluster.Attempt.Outcome;
import org.tarndb.cli.cluster.Attempt.Read;

/**
 * Finds anomalies in a list-append history. The final lists give the order of each key's versions, and with it the
 * dependencies between transactions (K. Kingsbury and P. Alvaro, "Elle", VLDB 2020).
 */
final class HistoryChecker {
    enum Anomaly {
        LOST_COMMIT,
        REJECTED_COMMIT_VISIBLE,
        PARTIAL_COMMIT,
        UNEXPECTED_VALUE,
        INCOMPATIBLE_READ,
        WRONG_OWN_WRITES,
        STALE_READ,
        DEPENDENCY_CYCLE
    }

    private final Map<Integer, List<Long>> lists;
    private final Map<Append, Attempt> writers = new HashMap<>();

    /** The earliest time at which some client knew that a value was committed. */
    private final Map<Append, Long> knownNanos = new HashMap<>();

    private final MutableGraph<Attempt> dependencies = GraphBuilder.directed().build();
    private final Map<Anomaly, String> found = new TreeMap<>();

    private HistoryChecker(Map<Integer, List<Long>> lists) {
        this.lists = lists;
    }

    /** Returns one example of each kind of anomaly. */
    static Map<Anomaly, String> check(Collection<Attempt> history, Map<Integer, List<Long>> finalLists) {
        HistoryChecker checker = new HistoryChecker(finalLists);
        history.forEach(checker::index);
        finalLists.forEach(checker::orderWriters);
        for (Attempt attempt : history) {
            if (checker.checkOutcome(attempt)) {
                checker.checkSteps(attempt);
            }
        }
        checker.findCycle();
        return checker.found;
    }

    private List<Long> list(int key) {
        return lists.getOrDefault(key, List.of());
    }

    private void report(Anomaly anomaly, Object example) {
        found.putIfAbsent(anomaly, example.toString());
    }

    private void index(Attempt attempt) {
        List<Append> seen = new ArrayList<>(attempt.steps(Append.class));
        seen.forEach(append -> writers.put(append, attempt));
        if (attempt.outcome() == Outcome.COMMITTED) {
            attempt.steps(Read.class)
                    .forEach(read -> read.values().forEach(value -> seen.add(new Append(read.key(), value))));
            seen.forEach(append -> knownNanos.merge(append, attempt.endNanos(), Math::min));
        }
    }

    private @Nullable Attempt writerAt(int key, int position) {
        return position < 0 || position >= list(key).size()
                ? null
                : writers.get(new Append(key, list(key).get(position)));
    }

    private void order(@Nullable Attempt first, @Nullable Attempt second) {
        if (first != null && second != null && !first.equals(second)) {
            dependencies.putEdge(first, second);
        }
    }

    private void orderWriters(int key, List<Long> values) {
        for (int i = 0; i < values.size(); i++) {
            if (writerAt(key, i) == null || values.indexOf(values.get(i)) < i) {
                report(Anomaly.UNEXPECTED_VALUE, values.get(i) + " in list " + key + ": " + values);
            }
            order(writerAt(key, i - 1), writerAt(key, i));
        }
    }

    /** Returns whether the transaction took effect. */
    private boolean checkOutcome(Attempt attempt) {
        List<Append> appends = attempt.steps(Append.class);
        long visible = appends.stream()
                .filter(append -> list(append.key()).contains(append.value()))
                .count();
        boolean committed = attempt.outcome() == Outcome.COMMITTED;
        if (attempt.outcome() == Outcome.REJECTED && visible > 0) {
            report(Anomaly.REJECTED_COMMIT_VISIBLE, attempt);
        } else if (visible < appends.size() && (committed || visible > 0)) {
            report(committed ? Anomaly.LOST_COMMIT : Anomaly.PARTIAL_COMMIT, attempt);
        }
        return committed || visible > 0;
    }

    private void checkSteps(Attempt attempt) {
        Map<Integer, List<Long>> appended = new HashMap<>();
        for (Attempt.Step step : attempt.steps()) {
            List<Long> own = appended.computeIfAbsent(step.key(), key -> new ArrayList<>());
            if (step instanceof Append append) {
                own.add(append.value());
            } else if (step instanceof Read read) {
                if (!read.values().stream()
                        .filter(value -> attempt.steps().contains(new Append(read.key(), value)))
                        .toList()
                        .equals(own)) {
                    report(Anomaly.WRONG_OWN_WRITES, attempt);
                }
                checkRead(attempt, read);
            }
        }
    }

    private void checkRead(Attempt reader, Read read) {
        List<Long> all = list(read.key());
        int length = read.values().size();
        if (length > all.size() || !all.subList(0, length).equals(read.values())) {
            report(Anomaly.INCOMPATIBLE_READ, reader + ", but list " + read.key() + " is " + all);
            return;
        }
        order(writerAt(read.key(), length - 1), reader);
        order(reader, writerAt(read.key(), length));
        for (long missed : all.subList(length, all.size())) {
            if (knownNanos.getOrDefault(new Append(read.key(), missed), Long.MAX_VALUE) < reader.startNanos()) {
                report(Anomaly.STALE_READ, reader + " missed " + missed);
            }
        }
    }

    /** Removes transactions in topological order. Each one that remains has a predecessor, which leads to a cycle. */
    private void findCycle() {
        Queue<Attempt> candidates = new ArrayDeque<>(dependencies.nodes());
        for (Attempt next; (next = candidates.poll()) != null; ) {
            if (dependencies.nodes().contains(next) && dependencies.inDegree(next) == 0) {
                candidates.addAll(dependencies.successors(next));
                dependencies.removeNode(next);
            }
        }
        if (!dependencies.nodes().isEmpty()) {
            List<Attempt> path = new ArrayList<>();
            Attempt current = dependencies.nodes().iterator().next();
            for (;
                    !path.contains(current);
                    current = dependencies.predecessors(current).iterator().next()) {
                path.add(current);
            }
            report(Anomaly.DEPENDENCY_CYCLE, path.subList(path.indexOf(current), path.size()));
        }
    }
}
