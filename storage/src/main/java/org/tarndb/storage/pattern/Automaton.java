package org.tarndb.storage.pattern;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.pattern.RegexNode.Condition;

/**
 * A nondeterministic finite automaton, simulated in time linear in the length of the text (Thompson, 1968). Any
 * fragment can be run on its own, in either direction. Thread-safe once it is built.
 *
 * <p>A fragment consists of the paths from one state to another. All edges out of its first state and into its last
 * state must belong to it.
 */
final class Automaton {
    private static final int NONE = -1;

    /** A transition. It consumes a character if it has {@code characters}. */
    private record Edge(
            int source,
            int target,
            @Nullable IntPredicate characters,
            @Nullable Condition condition,
            @Nullable Lookaround lookaround) {}

    /** A test whether a fragment matches some text that starts at a position, or that ends there if {@code behind}. */
    record Lookaround(int first, int last, boolean behind, boolean negated) {}

    private record State(List<Edge> incoming, List<Edge> outgoing) {}

    private final List<State> states = new ArrayList<>();

    int addState() {
        states.add(new State(new ArrayList<>(1), new ArrayList<>(1)));
        return states.size() - 1;
    }

    /** Adds a transition to a new state, and returns that state. */
    int extend(int source, @Nullable IntPredicate characters, @Nullable Condition condition) {
        int target = addState();
        add(new Edge(source, target, characters, condition, null));
        return target;
    }

    /** Adds an empty transition to a new state, and returns that state. */
    int extend(int source) {
        return extend(source, null, null);
    }

    /** Adds a conditional transition to a new state, and returns that state. */
    int extend(int source, Lookaround lookaround) {
        int target = addState();
        add(new Edge(source, target, null, null, lookaround));
        return target;
    }

    /** Adds an empty transition. */
    void link(int source, int target) {
        add(new Edge(source, target, null, null, null));
    }

    private void add(Edge edge) {
        states.get(edge.source).outgoing.add(edge);
        states.get(edge.target).incoming.add(edge);
    }

    /** Returns, for each ASCII character, whether a match of the whole automaton might start at it. */
    boolean[] initials(int first, int last) {
        Scanner scanner = new Scanner("", () -> {});
        scanner.ignoresConditions = true;
        scanner.start(first, last, 0, false);
        boolean[] initials = new boolean[0x80];
        for (char c = 0; c < initials.length; c++) {
            initials[c] = scanner.acceptedOrigin != NONE;
            for (int i = 0; i < scanner.count && !initials[c]; i++) {
                initials[c] = scanner.consumes(scanner.threads[i], c);
            }
        }
        return initials;
    }

    /** The state of a simulation over one text. Positions are UTF-16 offsets. Not thread-safe. */
    final class Scanner {
        private final String text;
        private final Runnable poll;
        private final long[] visitedAtStep = new long[states.size()];
        private final int[] pending = new int[states.size()];
        // The edges that wait for the next character, ordered by the position at which their match started.
        private Edge[] threads = new Edge[states.size()];
        private int[] origins = new int[states.size()];
        private Edge[] previousThreads = new Edge[states.size()];
        private int[] previousOrigins = new int[states.size()];
        private int count;
        private long step;
        private int position;
        private int goal;
        private boolean backward;
        private boolean ignoresConditions;
        /** The positions at which the fragment of each lookaround matches. Found on first use, in one pass. */
        private @Nullable Map<Lookaround, BitSet> lookarounds;

        /** The earliest start of a match that ends at the current position, or {@link #NONE}. */
        private int acceptedOrigin;

        /** Creates a scanner. {@code poll} is called regularly and throws to stop it. */
        Scanner(String text, Runnable poll) {
            this.text = text;
            this.poll = poll;
        }

        String text() {
            return text;
        }

        /** Returns the start and end of the leftmost match at or after a position, or null. */
        int @Nullable [] search(int first, int last, int from, boolean shortest, boolean[] initials) {
            int[] match = null;
            start(first, last, from, false);
            while (true) {
                if (acceptedOrigin != NONE) {
                    match = new int[] {acceptedOrigin, position};
                    while (count > 0 && origins[count - 1] > acceptedOrigin - (shortest ? 1 : 0)) {
                        count--;
                    }
                }
                if (position == text.length() || (match != null && count == 0)) {
                    return match;
                }
                advance();
                if (match == null && count == 0 && acceptedOrigin == NONE) {
                    start(first, last, nextCandidate(initials), false);
                } else if (match == null) {
                    enter(first, position);
                }
            }
        }

        private int nextCandidate(boolean[] initials) {
            int next = position;
            while (next < text.length() && text.charAt(next) < initials.length && !initials[text.charAt(next)]) {
                next++;
            }
            return next;
        }

        /** Returns the last or, for {@code shortest}, the first allowed end of a match at {@code from}, or -1. */
        int end(int first, int last, int from, int limit, boolean shortest, IntPredicate allowed) {
            int end = NONE;
            for (start(first, last, from, false); ; advance()) {
                end = acceptedOrigin != NONE && allowed.test(position) ? position : end;
                if (position == limit || count == 0 || (shortest && end != NONE)) {
                    return end;
                }
            }
        }

        /** Returns a test for the positions, not before {@code limit}, from which a match reaches {@code to}. */
        IntPredicate starts(int first, int last, int limit, int to) {
            BitSet distances = new BitSet();
            for (start(last, first, to, true); ; advance()) {
                distances.set(to - position, acceptedOrigin != NONE);
                if (position == limit || count == 0) {
                    return start -> distances.get(to - start);
                }
            }
        }

        private void start(int initial, int goal, int position, boolean backward) {
            this.goal = goal;
            this.position = position;
            this.backward = backward;
            clear();
            enter(initial, position);
        }

        private void clear() {
            poll.run();
            step++;
            count = 0;
            acceptedOrigin = NONE;
        }

        /** Consumes one character. */
        private void advance() {
            int c = backward ? text.codePointBefore(position) : text.codePointAt(position);
            position += backward ? -Character.charCount(c) : Character.charCount(c);
            Edge[] edges = threads;
            int[] starts = origins;
            int size = count;
            threads = previousThreads;
            origins = previousOrigins;
            previousThreads = edges;
            previousOrigins = starts;
            clear();
            for (int i = 0; i < size; i++) {
                if (consumes(edges[i], c)) {
                    enter(destination(edges[i]), starts[i]);
                }
            }
        }

        private boolean consumes(Edge edge, int c) {
            return edge.characters != null && edge.characters.test(c);
        }

        private int destination(Edge edge) {
            return backward ? edge.source : edge.target;
        }

        /** Follows all transitions that consume no character, except from states that an earlier match has reached. */
        private void enter(int initial, int origin) {
            int size = push(initial, 0);
            while (size > 0) {
                int state = pending[--size];
                if (state == goal) {
                    acceptedOrigin = origin;
                    continue;
                }
                List<Edge> edges = backward ? states.get(state).incoming : states.get(state).outgoing;
                for (int i = 0; i < edges.size(); i++) {
                    Edge edge = edges.get(i);
                    if (edge.characters != null) {
                        threads[count] = edge;
                        origins[count++] = origin;
                    } else if (ignoresConditions || allows(edge)) {
                        size = push(destination(edge), size);
                    }
                }
            }
        }

        private boolean allows(Edge edge) {
            Lookaround lookaround = edge.lookaround;
            if (lookaround == null) {
                return edge.condition == null || edge.condition.holdsAt(text, position);
            }
            lookarounds = lookarounds == null ? new HashMap<>() : lookarounds;
            BitSet matches = lookarounds.get(lookaround);
            if (matches == null) {
                Scanner scanner = new Scanner(text, poll);
                scanner.lookarounds = lookarounds;
                matches = scanner.matchesOf(lookaround);
                lookarounds.put(lookaround, matches);
            }
            return matches.get(position) != lookaround.negated;
        }

        /** Scans the whole text against the direction of a lookaround, and starts a match at every position. */
        private BitSet matchesOf(Lookaround lookaround) {
            BitSet matches = new BitSet();
            boolean behind = lookaround.behind;
            int initial = behind ? lookaround.first : lookaround.last;
            start(initial, behind ? lookaround.last : lookaround.first, behind ? 0 : text.length(), !behind);
            while (true) {
                matches.set(position, acceptedOrigin != NONE);
                if (position == (behind ? text.length() : 0)) {
                    return matches;
                }
                advance();
                enter(initial, position);
            }
        }

        private int push(int state, int size) {
            if (visitedAtStep[state] == step) {
                return size;
            }
            visitedAtStep[state] = step;
            pending[size] = state;
            return size + 1;
        }
    }
}
