package org.tarndb.parser.grammar;

import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.antlr.v4.runtime.Parser;
import org.antlr.v4.runtime.ParserRuleContext;
import org.antlr.v4.runtime.TokenStream;
import org.antlr.v4.runtime.atn.ATN;
import org.antlr.v4.runtime.atn.ATNState;
import org.antlr.v4.runtime.atn.ParserATNSimulator;
import org.antlr.v4.runtime.atn.PredictionMode;
import org.antlr.v4.runtime.atn.RuleStopState;
import org.antlr.v4.runtime.atn.RuleTransition;
import org.antlr.v4.runtime.atn.Transition;
import org.jspecify.annotations.Nullable;

/**
 * A predictor for the first stage of parsing that compares a few tokens with the current rule. ANTLR's predictor also
 * collects everything that can follow the rule in the grammar, which dominates the first parse of each construct.
 *
 * <p>An alternative is returned only if the tokens contradict all earlier ones. A successful parse therefore yields the
 * same tree as full LL prediction. ANTLR's SLL mode relies on the same argument (Parr, Harwell and Fisher, "Adaptive
 * LL(*) Parsing", OOPSLA 2014). The grammars must have no left recursion or predicates.
 */
public final class LookaheadPredictor extends ParserATNSimulator {

    private static final int MAX_LOOKAHEAD = 12;

    /** The limit for inner nodes below the roots, which take 2 KB each. Beyond it, ANTLR decides. */
    private static final int MAX_BRANCHES = 2048;

    private static final int NO_END = -1;
    private static final AtomicInteger BRANCHES = new AtomicInteger();
    private static final Map<Integer, Node> LEAVES = new ConcurrentHashMap<>();

    /** The root of each decision's tree, by grammar. Races only repeat work. */
    private static final Map<ATN, @Nullable Node[]> TREES = new ConcurrentHashMap<>();

    private final @Nullable Node[] trees;

    /** The latest position at which the current search has reached the end of the rule, or NO_END. */
    private int end;

    /**
     * The outcome for the tokens on the path from the root.
     *
     * @param alternative the prediction of a leaf, or INVALID_ALT_NUMBER if ANTLR must decide
     * @param next the children by token type, or null for a leaf
     */
    private record Node(int alternative, @Nullable Node @Nullable [] next) {}

    /** A stack of the states at which invoked rules return. */
    private record Frame(ATNState follow, @Nullable Frame caller) {}

    /** Creates a predictor that shares a parser's DFA cache. It omits the slow cache of prediction contexts. */
    public LookaheadPredictor(Parser parser) {
        super(parser, parser.getATN(), parser.getInterpreter().decisionToDFA, null);
        @Nullable Node[] known = TREES.get(atn);
        if (known == null) {
            known = new Node[decisionToDFA.length];
            TREES.put(atn, known);
        }
        trees = known;
    }

    @Override
    public int adaptivePredict(TokenStream input, int decision, ParserRuleContext context) {
        if (getPredictionMode() != PredictionMode.SLL) {
            return super.adaptivePredict(input, decision, context);
        }
        Node node = trees[decision];
        if (node == null) {
            node = newBranch();
            trees[decision] = node;
        }
        for (int length = 1; node.next != null; length++) {
            int slot = input.LA(length) + 1;
            Node child = node.next[slot];
            if (child == null) {
                child = decide(atn.getDecisionState(decision), input, length);
                node.next[slot] = child;
            }
            node = child;
        }
        return node.alternative != ATN.INVALID_ALT_NUMBER
                ? node.alternative
                : super.adaptivePredict(input, decision, context);
    }

    private Node newBranch() {
        return new Node(ATN.INVALID_ALT_NUMBER, new Node[atn.maxTokenType + 2]);
    }

    private static boolean reserveBranch() {
        return BRANCHES.get() < MAX_BRANCHES && BRANCHES.incrementAndGet() <= MAX_BRANCHES;
    }

    private static Node leaf(int alternative) {
        Node leaf = new Node(alternative, null);
        return Objects.requireNonNullElse(LEAVES.putIfAbsent(alternative, leaf), leaf);
    }

    /** Decides by the first {@code length} tokens. An alternative is possible if it matches them or ends earlier. */
    private Node decide(ATNState decision, TokenStream input, int length) {
        int[] tokens = new int[length];
        for (int i = 0; i < length; i++) {
            tokens[i] = input.LA(i + 1);
        }
        int first = ATN.INVALID_ALT_NUMBER;
        boolean firstMatches = false;
        int firstEnd = NO_END;
        for (int alternative = 1; alternative <= decision.getNumberOfTransitions(); alternative++) {
            end = NO_END;
            boolean matches = matches(decision.transition(alternative - 1).target, null, tokens, 0);
            if (!matches && end == NO_END) {
                continue;
            }
            if (first == ATN.INVALID_ALT_NUMBER) {
                first = alternative;
                firstMatches = matches;
                firstEnd = end;
            } else if (!firstMatches && !matches && end == firstEnd) {
                continue; // Both end at the same token, as for a type name that is a keyword, so the first wins.
            } else if (matches || !firstMatches || length < end + lead(tokens[end])) {
                return firstMatches && length < MAX_LOOKAHEAD && reserveBranch()
                        ? newBranch()
                        : leaf(ATN.INVALID_ALT_NUMBER);
            }
        }
        return leaf(first);
    }

    /**
     * Returns the number of tokens that an alternative must match beyond the end of all others, given the first of them.
     * With fewer, the stage often fails: a keyword may start the next clause, whereas a name rarely does.
     */
    private static int lead(int type) {
        return type == TarnLexer.IDENTIFIER || type == TarnLexer.QUOTED_IDENTIFIER ? 1 : 2;
    }

    /** Returns whether some path from a state matches all remaining tokens, and updates {@link #end}. */
    private boolean matches(ATNState state, @Nullable Frame stack, int[] tokens, int position) {
        if (position == tokens.length) {
            return true;
        }
        if (state instanceof RuleStopState) {
            end = stack == null ? Math.max(end, position) : end;
            return stack != null && matches(stack.follow, stack.caller, tokens, position);
        }
        for (int i = 0, count = state.getNumberOfTransitions(); i < count; i++) {
            Transition transition = state.transition(i);
            if (transition.isEpsilon()) {
                Frame frame = transition instanceof RuleTransition call ? new Frame(call.followState, stack) : stack;
                if (matches(transition.target, frame, tokens, position)) {
                    return true;
                }
            } else if (transition.matches(tokens[position], 0, atn.maxTokenType)
                    && matches(transition.target, stack, tokens, position + 1)) {
                return true;
            }
        }
        return false;
    }
}
