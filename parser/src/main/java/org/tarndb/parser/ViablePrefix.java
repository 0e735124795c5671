package org.tarndb.parser;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.antlr.v4.runtime.atn.ATN;
import org.antlr.v4.runtime.atn.ATNState;
import org.antlr.v4.runtime.atn.RuleStopState;
import org.antlr.v4.runtime.atn.RuleTransition;
import org.antlr.v4.runtime.atn.Transition;
import org.antlr.v4.runtime.misc.IntervalSet;
import org.jspecify.annotations.Nullable;

/**
 * The longest prefix of a token sequence that can begin a valid input, and the tokens that may follow it.
 *
 * <p>ANTLR's own error position and expected set are imprecise, because prediction fails inside a decision after it has
 * discarded alternatives. This class simulates the grammar's automaton (ATN) again and tracks all alternatives in
 * parallel, each with its own rule stack. Stacks share their tails and are interned, so they can be compared by
 * identity.
 */
final class ViablePrefix {

    /** An immutable stack of return states. Null represents the empty stack. */
    private record Stack(@Nullable Stack below, ATNState top) {
        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Stack that && below == that.below && top == that.top;
        }

        @Override
        public int hashCode() {
            return System.identityHashCode(below) * 31 + top.stateNumber;
        }
    }

    private record Configuration(ATNState state, @Nullable Stack stack) {
        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Configuration that && state == that.state && stack == that.stack;
        }

        @Override
        public int hashCode() {
            return System.identityHashCode(stack) * 31 + state.stateNumber;
        }
    }

    /** Bounds the time spent on long or highly ambiguous input. */
    private static final int MAX_STEPS = 1_000_000;

    private final Map<Stack, Stack> stacks = new HashMap<>();
    private Set<Configuration> beforeLast = Set.of();
    private Set<Configuration> last;
    private int index;
    private int steps;

    /**
     * Runs the automaton until it rejects a token.
     *
     * @param startRule the index of the grammar rule to match
     * @param tokenTypes the token types without comments and whitespace, ending with EOF
     */
    ViablePrefix(ATN atn, int startRule, List<Integer> tokenTypes) {
        this.last = closure(Set.of(new Configuration(atn.ruleToStartState[startRule], null)));
        while (index < tokenTypes.size() && isComplete()) {
            Set<Configuration> moved = move(last, tokenTypes.get(index));
            if (moved.isEmpty()) {
                return;
            }
            beforeLast = last;
            last = closure(moved);
            steps += last.size();
            index++;
        }
    }

    /** Returns false if the search was abandoned, in which case the prefix may not be the longest. */
    boolean isComplete() {
        return steps < MAX_STEPS;
    }

    /** Returns the index of the rejected token, or the token count if all were accepted. */
    int index() {
        return index;
    }

    /** Returns the token types that may follow the prefix. */
    IntervalSet expected() {
        return expected(last);
    }

    /** Returns whether a token sequence may follow the prefix. */
    boolean accepts(List<Integer> tokenTypes) {
        return accepts(last, tokenTypes);
    }

    /** Returns whether a token sequence may replace the last token of the prefix. */
    boolean acceptsInsteadOfLastToken(List<Integer> tokenTypes) {
        return accepts(beforeLast, tokenTypes);
    }

    private boolean accepts(Set<Configuration> start, List<Integer> tokenTypes) {
        Set<Configuration> current = start;
        for (int type : tokenTypes) {
            current = closure(move(current, type));
        }
        return !current.isEmpty();
    }

    private Set<Configuration> move(Set<Configuration> configurations, int tokenType) {
        Set<Configuration> moved = new HashSet<>();
        for (Configuration configuration : configurations) {
            for (Transition transition : configuration.state.getTransitions()) {
                if (!transition.isEpsilon() && transition.label().contains(tokenType)) {
                    moved.add(new Configuration(transition.target, configuration.stack));
                }
            }
        }
        return moved;
    }

    private Set<Configuration> closure(Set<Configuration> start) {
        Set<Configuration> reached = new HashSet<>(start);
        Deque<Configuration> work = new ArrayDeque<>(start);
        while (!work.isEmpty()) {
            Configuration configuration = work.pop();
            for (Configuration next : epsilonSuccessors(configuration)) {
                if (reached.add(next)) {
                    work.push(next);
                }
            }
        }
        return reached;
    }

    private List<Configuration> epsilonSuccessors(Configuration configuration) {
        Stack stack = configuration.stack;
        if (configuration.state instanceof RuleStopState) {
            return stack == null ? List.of() : List.of(new Configuration(stack.top, stack.below));
        }
        List<Configuration> next = new ArrayList<>();
        for (Transition transition : configuration.state.getTransitions()) {
            if (transition instanceof RuleTransition call) {
                next.add(new Configuration(call.target, push(stack, call.followState)));
            } else if (transition.isEpsilon()) {
                next.add(new Configuration(transition.target, stack));
            }
        }
        return next;
    }

    private Stack push(@Nullable Stack below, ATNState top) {
        return stacks.computeIfAbsent(new Stack(below, top), stack -> stack);
    }

    private static IntervalSet expected(Set<Configuration> configurations) {
        IntervalSet expected = new IntervalSet();
        for (Configuration configuration : configurations) {
            for (Transition transition : configuration.state.getTransitions()) {
                if (!transition.isEpsilon()) {
                    expected.addAll(transition.label());
                }
            }
        }
        return expected;
    }
}
