package org.tarndb.parser.grammar;

import org.antlr.v4.runtime.Parser;
import org.antlr.v4.runtime.ParserRuleContext;
import org.antlr.v4.runtime.TokenStream;

/**
 * A parser that loads the context class of a rule only when it enters the rule.
 *
 * <p>The bytecode verifier loads every class that is passed as a {@link ParserRuleContext}, which would be all of them.
 * The generated code resolves to these overloads instead. Their parameter is erased to {@code Object}, which the
 * verifier does not check.
 *
 * @param <C> the base class of the generated contexts
 */
abstract class LazyLoadingParser<C> extends Parser {
    LazyLoadingParser(TokenStream input) {
        super(input);
    }

    final void enterRule(C context, int state, int ruleIndex) {
        enterRule((ParserRuleContext) context, state, ruleIndex);
    }

    final void enterOuterAlt(C context, int alternative) {
        enterOuterAlt((ParserRuleContext) context, alternative);
    }
}
