package org.tarndb.txn.anomaly;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A directed graph of ordering constraints between transactions. Nodes are numbered from 0. */
final class DependencyGraph {
    enum Kind {
        /** The target overwrote the source's version. */
        WRITE_WRITE,
        /** The target read the source's version. */
        WRITE_READ,
        /** An anti-dependency: the target overwrote the version that the source read. */
        READ_WRITE,
        /** The source ended before the target began. */
        REAL_TIME
    }

    record Edge(int from, int to, Kind kind, String reason) {}

    private record SearchState(int node, boolean afterReadWrite) {}

    private record Predecessor(Edge edge, SearchState from) {}

    private final List<List<Edge>> edges = new ArrayList<>();

    DependencyGraph(int nodes) {
        for (int i = 0; i < nodes; i++) {
            edges.add(new ArrayList<>());
        }
    }

    void add(int from, int to, Kind kind, String reason) {
        if (from != to) {
            edges.get(from).add(new Edge(from, to, kind, reason));
        }
    }

    List<Edge> edgesOnCycles() {
        int[] component = new StronglyConnected(edges).components();
        List<Edge> found = new ArrayList<>();
        for (List<Edge> outgoing : edges) {
            for (Edge edge : outgoing) {
                if (component[edge.from] == component[edge.to]) {
                    found.add(edge);
                }
            }
        }
        return found;
    }

    /**
     * Returns a shortest cycle that starts with {@code first}, or an empty list.
     *
     * @param kinds the kinds allowed for the remaining edges
     * @param allowAdjacent whether two anti-dependencies may be adjacent
     */
    List<Edge> cycle(Edge first, Set<Kind> kinds, boolean allowAdjacent) {
        SearchState start = new SearchState(first.to, first.kind == Kind.READ_WRITE);
        Map<SearchState, Predecessor> predecessors = new HashMap<>();
        Deque<SearchState> frontier = new ArrayDeque<>(List.of(start));
        while (!frontier.isEmpty()) {
            SearchState state = frontier.removeFirst();
            if (state.node == first.from && (allowAdjacent || !state.afterReadWrite || first.kind != Kind.READ_WRITE)) {
                return path(first, state, predecessors);
            }
            for (Edge edge : edges.get(state.node)) {
                boolean readWrite = edge.kind == Kind.READ_WRITE;
                SearchState next = new SearchState(edge.to, readWrite);
                if (kinds.contains(edge.kind)
                        && (allowAdjacent || !readWrite || !state.afterReadWrite)
                        && !next.equals(start)
                        && predecessors.putIfAbsent(next, new Predecessor(edge, state)) == null) {
                    frontier.add(next);
                }
            }
        }
        return List.of();
    }

    private static List<Edge> path(Edge first, SearchState end, Map<SearchState, Predecessor> predecessors) {
        List<Edge> path = new ArrayList<>();
        SearchState state = end;
        for (Predecessor predecessor; (predecessor = predecessors.get(state)) != null; state = predecessor.from) {
            path.add(predecessor.edge);
        }
        path.add(first);
        Collections.reverse(path);
        return path;
    }
}
