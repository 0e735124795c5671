package org.tarndb.parser.build;

import java.util.ArrayList;
import java.util.List;
import org.antlr.v4.runtime.ParserRuleContext;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.expression.DefaultValue;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.error.ParseException;
import org.tarndb.parser.grammar.TarnParser.AssignableContext;
import org.tarndb.parser.grammar.TarnParser.ExpressionContext;
import org.tarndb.parser.grammar.TarnParser.ExpressionListContext;
import org.tarndb.parser.grammar.TarnParser.PrimaryContext;
import org.tarndb.parser.grammar.TarnParser.ValueContext;

/** The entry points for building expressions. */
final class ExpressionBuilder {
    /** The maximum length of an operator chain. It bounds the recursion depth of code that walks the tree. */
    private static final int MAX_CHAIN_LENGTH = 5_000;

    private final AstBuilder builders;

    ExpressionBuilder(AstBuilder builders) {
        this.builders = builders;
    }

    Expression expression(ExpressionContext context) {
        ParserRuleContext operand = (ParserRuleContext) context.getChild(0);
        return context.getChildCount() == 1 && operand.getChild(0) instanceof PrimaryContext only
                ? builders.primaries.visitPrimary(only)
                : new OperatorChain(builders, context.operation()).build(operand);
    }

    Expression value(ValueContext context) {
        return new OperatorChain(builders, context.valueOperation()).build(context);
    }

    @Nullable
    Expression optional(@Nullable ExpressionContext context) {
        return context == null ? null : expression(context);
    }

    @Nullable
    Expression optional(@Nullable ValueContext context) {
        return context == null ? null : value(context);
    }

    List<Expression> list(@Nullable ExpressionListContext context) {
        return context == null ? List.of() : list(context.expression());
    }

    List<Expression> list(List<ExpressionContext> contexts) {
        List<Expression> expressions = new ArrayList<>(contexts.size());
        for (ExpressionContext context : contexts) {
            expressions.add(expression(context));
        }
        return expressions;
    }

    /** Builds an expression or the keyword DEFAULT. */
    Expression assignable(AssignableContext context) {
        return context.expression() == null
                ? new DefaultValue(builders.source.position(context))
                : expression(context.expression());
    }

    void checkChain(ParserRuleContext context, int length) {
        if (length > MAX_CHAIN_LENGTH) {
            throw ParseException.tooComplex(builders.source.position(context));
        }
    }
}
