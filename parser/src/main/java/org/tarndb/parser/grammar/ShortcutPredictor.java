package org.tarndb.parser.grammar;

import org.antlr.v4.runtime.Parser;
import org.antlr.v4.runtime.ParserRuleContext;
import org.antlr.v4.runtime.Token;
import org.antlr.v4.runtime.TokenStream;
import org.antlr.v4.runtime.atn.DecisionState;
import org.antlr.v4.runtime.atn.ParserATNSimulator;
import org.antlr.v4.runtime.misc.IntervalSet;

/**
 * A predictor that skips an optional part if the next token cannot start it. ANTLR's own would first collect everything
 * that can follow the rule anywhere in the grammar, which dominates the first parse of each construct.
 */
public final class ShortcutPredictor extends ParserATNSimulator {
    /** Creates a predictor that shares the automata of a parser's own. It does not intern their contexts, which is slow. */
    public ShortcutPredictor(Parser parser) {
        super(parser, parser.getATN(), parser.getInterpreter().decisionToDFA, null);
    }

    @Override
    public int adaptivePredict(TokenStream input, int decision, ParserRuleContext context) {
        DecisionState state = atn.getDecisionState(decision);
        if (state.getNumberOfTransitions() == 2) {
            IntervalSet starts = atn.nextTokens(state.transition(0).target);
            if (!starts.contains(input.LA(1)) && !starts.contains(Token.EPSILON)) {
                return 2;
            }
        }
        return super.adaptivePredict(input, decision, context);
    }
}
