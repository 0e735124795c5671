package org.tarndb.parser.build;

import java.util.ArrayList;
import java.util.List;
import org.antlr.v4.runtime.ParserRuleContext;
import org.antlr.v4.runtime.Token;
import org.antlr.v4.runtime.tree.TerminalNode;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.expression.AtTimeZone;
import org.tarndb.parser.ast.expression.Between;
import org.tarndb.parser.ast.expression.BinaryExpression;
import org.tarndb.parser.ast.expression.BinaryExpression.BinaryOperator;
import org.tarndb.parser.ast.expression.Cast;
import org.tarndb.parser.ast.expression.Comparison;
import org.tarndb.parser.ast.expression.Comparison.ComparisonOperator;
import org.tarndb.parser.ast.expression.DefaultValue;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.expression.InList;
import org.tarndb.parser.ast.expression.InQuery;
import org.tarndb.parser.ast.expression.IsDistinctFrom;
import org.tarndb.parser.ast.expression.IsNull;
import org.tarndb.parser.ast.expression.IsTruth;
import org.tarndb.parser.ast.expression.IsTruth.TruthValue;
import org.tarndb.parser.ast.expression.Like;
import org.tarndb.parser.ast.expression.LogicalExpression;
import org.tarndb.parser.ast.expression.LogicalExpression.LogicalOperator;
import org.tarndb.parser.ast.expression.QuantifiedComparison;
import org.tarndb.parser.ast.expression.QuantifiedComparison.Quantifier;
import org.tarndb.parser.ast.expression.UnaryExpression;
import org.tarndb.parser.ast.expression.UnaryExpression.UnaryOperator;
import org.tarndb.parser.grammar.TarnLexer;
import org.tarndb.parser.grammar.TarnParser.AssignableContext;
import org.tarndb.parser.grammar.TarnParser.ComparisonOperatorContext;
import org.tarndb.parser.grammar.TarnParser.ConjunctionContext;
import org.tarndb.parser.grammar.TarnParser.ExpressionContext;
import org.tarndb.parser.grammar.TarnParser.ExpressionListContext;
import org.tarndb.parser.grammar.TarnParser.NegationContext;
import org.tarndb.parser.grammar.TarnParser.PredicateContext;
import org.tarndb.parser.grammar.TarnParser.PrimaryContext;
import org.tarndb.parser.grammar.TarnParser.ProductContext;
import org.tarndb.parser.grammar.TarnParser.QuantifiedQueryContext;
import org.tarndb.parser.grammar.TarnParser.RangePredicateContext;
import org.tarndb.parser.grammar.TarnParser.RangeTestContext;
import org.tarndb.parser.grammar.TarnParser.SignedContext;
import org.tarndb.parser.grammar.TarnParser.SuffixContext;
import org.tarndb.parser.grammar.TarnParser.SuffixedContext;
import org.tarndb.parser.grammar.TarnParser.SumContext;
import org.tarndb.parser.grammar.TarnParser.TruthTestContext;
import org.tarndb.parser.grammar.TarnParser.TruthValueContext;
import org.tarndb.parser.grammar.TarnParser.ValueContext;

/** Builder for operator expressions and predicates, with one method per precedence level. */
final class ExpressionBuilder {

    /** The maximum length of an operator chain. It bounds the recursion depth of code that walks the tree. */
    static final int MAX_CHAIN_LENGTH = 5_000;

    /** The maximum number of prefix or postfix operators on one operand. */
    private static final int MAX_UNARY_OPERATORS = 100;

    private final AstBuilder builders;

    ExpressionBuilder(AstBuilder builders) {
        this.builders = builders;
    }

    Expression expression(ExpressionContext context) {
        List<ConjunctionContext> operands = context.conjunction();
        return operands.size() == 1
                ? conjunction(operands.get(0))
                : logical(
                        context,
                        LogicalOperator.OR,
                        operands.stream().map(this::conjunction).toList());
    }

    @Nullable
    Expression optional(@Nullable ExpressionContext context) {
        return context == null ? null : expression(context);
    }

    List<Expression> list(@Nullable ExpressionListContext context) {
        return context == null ? List.of() : list(context.expression());
    }

    List<Expression> list(List<ExpressionContext> contexts) {
        return contexts.stream().map(this::expression).toList();
    }

    /** Builds an expression or the keyword DEFAULT. */
    Expression assignable(AssignableContext context) {
        return context.expression() == null
                ? new DefaultValue(builders.source.position(context))
                : expression(context.expression());
    }

    private Expression conjunction(ConjunctionContext context) {
        List<NegationContext> operands = context.negation();
        return operands.size() == 1
                ? negation(operands.get(0))
                : logical(
                        context,
                        LogicalOperator.AND,
                        operands.stream().map(this::negation).toList());
    }

    /** Builds an AND or OR, flattening parenthesized operands that use the same operator. */
    private Expression logical(ParserRuleContext context, LogicalOperator operator, List<Expression> operands) {
        List<Expression> flat = new ArrayList<>(operands.size());
        for (Expression operand : operands) {
            if (operand instanceof LogicalExpression nested && nested.operator() == operator) {
                flat.addAll(nested.operands());
            } else {
                flat.add(operand);
            }
        }
        return new LogicalExpression(operator, flat, builders.source.position(context));
    }

    private Expression negation(NegationContext context) {
        Expression operand = predicate(context.predicate());
        checkUnaryOperatorCount(context, context.NOT().size());
        return prefixed(context.NOT().stream().map(TerminalNode::getSymbol).toList(), operand);
    }

    Expression value(ValueContext context) {
        List<SumContext> operands = context.sum();
        Expression left = sum(operands.get(0));
        checkChain(context, operands.size());
        for (int i = 1; i < operands.size(); i++) {
            left = new BinaryExpression(BinaryOperator.CONCAT, left, sum(operands.get(i)), left.position());
        }
        return left;
    }

    @Nullable
    Expression optional(@Nullable ValueContext context) {
        return context == null ? null : value(context);
    }

    private Expression sum(SumContext context) {
        List<ProductContext> operands = context.product();
        Expression left = product(operands.get(0));
        checkChain(context, operands.size());
        for (int i = 1; i < operands.size(); i++) {
            left = new BinaryExpression(operatorBefore(context, i), left, product(operands.get(i)), left.position());
        }
        return left;
    }

    private Expression product(ProductContext context) {
        List<SignedContext> operands = context.signed();
        Expression left = signed(operands.get(0));
        checkChain(context, operands.size());
        for (int i = 1; i < operands.size(); i++) {
            left = new BinaryExpression(operatorBefore(context, i), left, signed(operands.get(i)), left.position());
        }
        return left;
    }

    /**
     * Returns the operator to the left of an operand. The children of {@code context} alternate between operands and
     * operators.
     */
    private static BinaryOperator operatorBefore(ParserRuleContext context, int operand) {
        Token token = ((TerminalNode) context.getChild(2 * operand - 1)).getSymbol();
        return switch (token.getType()) {
            case TarnLexer.PLUS -> BinaryOperator.ADD;
            case TarnLexer.MINUS -> BinaryOperator.SUBTRACT;
            case TarnLexer.STAR -> BinaryOperator.MULTIPLY;
            case TarnLexer.SLASH -> BinaryOperator.DIVIDE;
            case TarnLexer.PERCENT -> BinaryOperator.MODULO;
            default -> throw new IllegalStateException("unexpected operator: " + token);
        };
    }

    private Expression signed(SignedContext context) {
        Expression operand = suffixed(context.suffixed());
        int signs = context.getChildCount() - 1;
        if (signs == 0) {
            return operand;
        }
        List<Token> prefixes = new ArrayList<>(signs);
        for (int i = 0; i < signs; i++) {
            prefixes.add(((TerminalNode) context.getChild(i)).getSymbol());
        }
        checkUnaryOperatorCount(context, signs);
        return prefixed(prefixes, operand);
    }

    private Expression prefixed(List<Token> prefixes, Expression operand) {
        Expression result = operand;
        for (int i = prefixes.size() - 1; i >= 0; i--) {
            Token prefix = prefixes.get(i);
            UnaryOperator operator = switch (prefix.getType()) {
                case TarnLexer.NOT -> UnaryOperator.NOT;
                case TarnLexer.MINUS -> UnaryOperator.MINUS;
                default -> UnaryOperator.PLUS;
            };
            result = new UnaryExpression(operator, result, builders.source.position(prefix));
        }
        return result;
    }

    private Expression suffixed(SuffixedContext context) {
        Expression result = primary(context.primary());
        checkUnaryOperatorCount(context, context.suffix().size());
        for (SuffixContext suffix : context.suffix()) {
            Position position = result.position();
            result = suffix.typeName() != null
                    ? new Cast(result, builders.types.type(suffix.typeName()), position)
                    : new AtTimeZone(result, primary(suffix.primary()), position);
        }
        return result;
    }

    private Expression primary(PrimaryContext context) {
        return builders.primaries.visit(context);
    }

    private void checkUnaryOperatorCount(ParserRuleContext context, int count) {
        if (count > MAX_UNARY_OPERATORS) {
            throw builders.source.error(
                    context,
                    "statement is nested too deeply",
                    "Apply at most " + MAX_UNARY_OPERATORS + " operators to one operand.");
        }
    }

    void checkChain(ParserRuleContext context, int length) {
        if (length > MAX_CHAIN_LENGTH) {
            throw builders.source.error(
                    context,
                    "statement is nested too deeply",
                    "Use at most " + MAX_CHAIN_LENGTH + " operators in one chain.");
        }
    }

    private Expression predicate(PredicateContext context) {
        Expression result = comparison(context);
        List<TruthTestContext> tests = context.truthTest();
        checkUnaryOperatorCount(context, tests.size());
        for (TruthTestContext test : tests) {
            result = truthTest(result, test);
        }
        return result;
    }

    private Expression comparison(PredicateContext context) {
        Expression left = range(context.rangePredicate(0));
        if (context.comparisonOperator() == null) {
            return left;
        }
        ComparisonOperator operator = operator(context.comparisonOperator());
        Position position = left.position();
        QuantifiedQueryContext quantified = context.quantifiedQuery();
        if (quantified == null) {
            return new Comparison(operator, left, range(context.rangePredicate(1)), position);
        }
        Quantifier quantifier = quantified.ALL() == null ? Quantifier.ANY : Quantifier.ALL;
        return new QuantifiedComparison(
                operator, left, quantifier, builders.queries.subquery(quantified.subquery()), position);
    }

    private static ComparisonOperator operator(ComparisonOperatorContext context) {
        Token token = context.getStart();
        return switch (token.getType()) {
            case TarnLexer.EQUAL -> ComparisonOperator.EQUAL;
            case TarnLexer.NOT_EQUAL -> ComparisonOperator.NOT_EQUAL;
            case TarnLexer.LESS -> ComparisonOperator.LESS;
            case TarnLexer.LESS_OR_EQUAL -> ComparisonOperator.LESS_OR_EQUAL;
            case TarnLexer.GREATER -> ComparisonOperator.GREATER;
            case TarnLexer.GREATER_OR_EQUAL -> ComparisonOperator.GREATER_OR_EQUAL;
            default -> throw new IllegalStateException("unexpected comparison operator: " + token);
        };
    }

    private Expression truthTest(Expression operand, TruthTestContext context) {
        boolean negated = context.NOT() != null;
        Position position = operand.position();
        if (context.NULL_() != null) {
            return new IsNull(operand, negated, position);
        }
        return context.value() != null
                ? new IsDistinctFrom(operand, value(context.value()), negated, position)
                : new IsTruth(operand, truthValue(context.truthValue()), negated, position);
    }

    private static TruthValue truthValue(TruthValueContext context) {
        if (context.TRUE_() != null) {
            return TruthValue.TRUE;
        }
        return context.FALSE_() != null ? TruthValue.FALSE : TruthValue.UNKNOWN;
    }

    private Expression range(RangePredicateContext context) {
        Expression operand = value(context.value());
        RangeTestContext test = context.rangeTest();
        if (test == null) {
            return operand;
        }
        boolean negated = context.NOT() != null;
        if (test.BETWEEN() != null) {
            return between(operand, test, negated);
        }
        return test.IN() != null ? in(operand, test, negated) : like(operand, test, negated);
    }

    private Expression between(Expression operand, RangeTestContext test, boolean negated) {
        return new Between(
                operand, value(test.low), value(test.high), test.SYMMETRIC() != null, negated, operand.position());
    }

    private Expression in(Expression operand, RangeTestContext test, boolean negated) {
        return test.subquery() != null
                ? new InQuery(operand, builders.queries.subquery(test.subquery()), negated, operand.position())
                : new InList(operand, list(test.expressionList()), negated, operand.position());
    }

    private Expression like(Expression operand, RangeTestContext test, boolean negated) {
        return new Like(
                operand, value(test.pattern), optional(test.escape), test.ILIKE() != null, negated, operand.position());
    }
}
