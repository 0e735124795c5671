package org.tarndb.parser.grammar;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.antlr.v4.runtime.Parser;
import org.antlr.v4.runtime.ParserRuleContext;
import org.antlr.v4.runtime.Token;
import org.antlr.v4.runtime.TokenStream;
import org.antlr.v4.runtime.atn.ATN;
import org.antlr.v4.runtime.atn.ParserATNSimulator;
import org.antlr.v4.runtime.dfa.DFA;
import org.antlr.v4.runtime.dfa.DFAState;
import org.antlr.v4.runtime.misc.IntervalSet;

/**
 * A predictor that skips an optional part if the next token cannot start it. ANTLR's own would first collect everything
 * that can follow the rule anywhere in the grammar, which dominates the first parse of each construct.
 */
public final class ShortcutPredictor extends ParserATNSimulator {
    /** The alternatives that one token decides, by grammar, decision and token type. Races only repeat the work. */
    private static final Map<ATN, short[][]> DECIDED = new ConcurrentHashMap<>();

    private final short[][] decided;

    /** Creates a predictor that shares the automata of a parser's own. It does not intern their contexts, which is slow. */
    public ShortcutPredictor(Parser parser) {
        super(parser, parser.getATN(), parser.getInterpreter().decisionToDFA, null);
        short[][] known = DECIDED.get(atn);
        if (known == null) {
            known = new short[decisionToDFA.length][];
            DECIDED.put(atn, known);
        }
        decided = known;
    }

    @Override
    public int adaptivePredict(TokenStream input, int decision, ParserRuleContext context) {
        short[] alternatives = decided[decision];
        if (alternatives == null) {
            alternatives = new short[atn.maxTokenType + 2];
            decided[decision] = alternatives;
        }
        int token = input.LA(1);
        int alternative = alternatives[token + 1];
        if (alternative == ATN.INVALID_ALT_NUMBER) {
            alternative = decide(decisionToDFA[decision], token);
            alternatives[token + 1] = (short) alternative;
        }
        return alternative != ATN.INVALID_ALT_NUMBER ? alternative : super.adaptivePredict(input, decision, context);
    }

    /** Returns the alternative if it is known to follow from a token alone. The grammars have no left recursion. */
    private int decide(DFA dfa, int token) {
        if (dfa.atnStartState.getNumberOfTransitions() == 2) {
            IntervalSet starts = atn.nextTokens(dfa.atnStartState.transition(0).target);
            if (!starts.contains(token) && !starts.contains(Token.EPSILON)) {
                return 2;
            }
        }
        DFAState next = dfa.s0 == null ? null : getExistingTargetState(dfa.s0, token);
        return next == null || !next.isAcceptState || next.requiresFullContext || next.predicates != null
                ? ATN.INVALID_ALT_NUMBER
                : next.prediction;
    }
}
