package org.tarndb.parser.build;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.antlr.v4.runtime.ParserRuleContext;
import org.antlr.v4.runtime.Token;
import org.antlr.v4.runtime.tree.ParseTree;
import org.antlr.v4.runtime.tree.TerminalNode;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.expression.ArrayComparison;
import org.tarndb.parser.ast.expression.Between;
import org.tarndb.parser.ast.expression.BinaryExpression;
import org.tarndb.parser.ast.expression.Cast;
import org.tarndb.parser.ast.expression.Collate;
import org.tarndb.parser.ast.expression.Comparison;
import org.tarndb.parser.ast.expression.Comparison.ComparisonOperator;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.expression.InList;
import org.tarndb.parser.ast.expression.InQuery;
import org.tarndb.parser.ast.expression.IsDistinctFrom;
import org.tarndb.parser.ast.expression.IsNull;
import org.tarndb.parser.ast.expression.IsTruth;
import org.tarndb.parser.ast.expression.IsTruth.TruthValue;
import org.tarndb.parser.ast.expression.Like;
import org.tarndb.parser.ast.expression.Literal;
import org.tarndb.parser.ast.expression.LogicalExpression;
import org.tarndb.parser.ast.expression.LogicalExpression.LogicalOperator;
import org.tarndb.parser.ast.expression.Not;
import org.tarndb.parser.ast.expression.Precedence;
import org.tarndb.parser.ast.expression.QuantifiedComparison;
import org.tarndb.parser.ast.expression.QuantifiedComparison.Quantifier;
import org.tarndb.parser.ast.expression.RowConstructor;
import org.tarndb.parser.ast.expression.UnaryExpression;
import org.tarndb.parser.error.ParseException;
import org.tarndb.parser.grammar.TarnLexer;
import org.tarndb.parser.grammar.TarnParser.BetweenTestContext;
import org.tarndb.parser.grammar.TarnParser.CastOperationContext;
import org.tarndb.parser.grammar.TarnParser.CollateClauseContext;
import org.tarndb.parser.grammar.TarnParser.DistinctTestContext;
import org.tarndb.parser.grammar.TarnParser.EscapeClauseContext;
import org.tarndb.parser.grammar.TarnParser.InTestContext;
import org.tarndb.parser.grammar.TarnParser.InfixOperationContext;
import org.tarndb.parser.grammar.TarnParser.InfixOperatorContext;
import org.tarndb.parser.grammar.TarnParser.JsonTestContext;
import org.tarndb.parser.grammar.TarnParser.LikeTestContext;
import org.tarndb.parser.grammar.TarnParser.LogicalOperationContext;
import org.tarndb.parser.grammar.TarnParser.NormalizedTestContext;
import org.tarndb.parser.grammar.TarnParser.OperandContext;
import org.tarndb.parser.grammar.TarnParser.OverlapsTestContext;
import org.tarndb.parser.grammar.TarnParser.PrimaryContext;
import org.tarndb.parser.grammar.TarnParser.QualifiedOperatorContext;
import org.tarndb.parser.grammar.TarnParser.QuantifiedContext;
import org.tarndb.parser.grammar.TarnParser.SimilarTestContext;
import org.tarndb.parser.grammar.TarnParser.SymbolOperationContext;
import org.tarndb.parser.grammar.TarnParser.TruthTestContext;
import org.tarndb.parser.grammar.TarnParser.ZoneOperationContext;

/** The conversion of one expression's flat list of operations to a tree, by precedence climbing. */
final class OperatorChain {
    /** The maximum number of prefix or postfix operators on one operand. */
    static final int MAX_UNARY_OPERATORS = 100;

    private final AstBuilder builders;
    private final List<? extends ParserRuleContext> operations;
    private int next;
    private int prefixDepth;

    OperatorChain(AstBuilder builders, List<? extends ParserRuleContext> operations) {
        this.builders = builders;
        this.operations = operations;
    }

    /** Builds the expression. The children of {@code first} start with the prefix operators and the first primary. */
    Expression build(ParserRuleContext first) {
        Expression result = operand(first, 0);
        ParserRuleContext unused = peek();
        if (unused != null) {
            throw syntaxError(unused, null);
        }
        return result;
    }

    /** Builds an operand together with the following operations that bind more tightly than {@code level}. */
    private Expression operand(ParserRuleContext operand, int level) {
        return climb(prefixed(operand, 0), level);
    }

    private Expression prefixed(ParserRuleContext operand, int child) {
        ParseTree first = operand.getChild(child);
        if (first instanceof PrimaryContext primary) {
            return builders.primaries.visitPrimary(primary);
        }
        Token token = first instanceof TerminalNode not ? not.getSymbol() : ((ParserRuleContext) first).getStart();
        Position position = builders.source.position(token);
        if (++prefixDepth > MAX_UNARY_OPERATORS) {
            throw ParseException.tooComplex(position);
        }
        String symbol = symbol(first);
        boolean negation = token.getType() == TarnLexer.NOT;
        Expression argument =
                climb(prefixed(operand, child + 1), negation ? Precedence.NOT : Precedence.ofPrefix(symbol));
        prefixDepth--;
        // Fold the sign into the literal, so that -2147483648 is an INTEGER and not a negated BIGINT.
        if (symbol.equals("-") && argument instanceof Literal.ExactNumber number) {
            return new Literal.ExactNumber(number.value().negate(), number.integer(), position);
        }
        return negation ? new Not(argument, position) : new UnaryExpression(symbol, argument, position);
    }

    private Expression climb(Expression first, int level) {
        Expression result = first;
        int length = 0;
        int postfixes = 0;
        for (ParserRuleContext operation = peek(); operation != null; operation = peek()) {
            int own = level(operation);
            if (own <= level) {
                break;
            }
            next++;
            result = apply(result, operation, own);
            builders.expressions.checkChain(operation, ++length);
            if (!(result instanceof BinaryExpression) && ++postfixes > MAX_UNARY_OPERATORS) {
                throw ParseException.tooComplex(result.position());
            }
            checkAssociativity(operation, own);
        }
        return result;
    }

    private @Nullable ParserRuleContext peek() {
        ParserRuleContext operation = next < operations.size() ? operations.get(next) : null;
        return operation instanceof SymbolOperationContext symbol ? symbol.valueOperation() : operation;
    }

    private int level(ParserRuleContext operation) {
        if (operation instanceof InfixOperationContext infix) {
            InfixOperatorContext operator = infix.infixOperator();
            return operator.qualifiedOperator() == null ? Precedence.ofInfix(symbol(operator)) : Precedence.OTHER;
        }
        return switch (operation.getStart().getType()) {
            case TarnLexer.ESCAPE -> 0;
            case TarnLexer.OR -> Precedence.OR;
            case TarnLexer.AND -> Precedence.AND;
            case TarnLexer.IS, TarnLexer.ISNULL, TarnLexer.NOTNULL -> Precedence.TRUTH_TEST;
            case TarnLexer.AT -> Precedence.TIME_ZONE;
            case TarnLexer.COLLATE -> Precedence.COLLATE;
            case TarnLexer.DOUBLE_COLON, TarnLexer.OVERLAPS -> Precedence.PRIMARY;
            default -> Precedence.RANGE;
        };
    }

    /** Returns the symbol of an operator. A schema other than {@code pg_catalog} precedes it, with a dot. */
    private String symbol(ParseTree operator) {
        String text = operator instanceof ParserRuleContext rule && rule.getStart() == rule.getStop()
                ? builders.source.word(rule.getStart()).text()
                : operator.getText();
        String prefix = "";
        if (operator.getChild(0) instanceof QualifiedOperatorContext qualified) {
            Identifier schema = builders.names.optional(qualified.identifier());
            prefix = schema == null || schema.text().equals("pg_catalog") ? "" : schema.text() + ".";
            text = text.substring(Math.max(text.lastIndexOf('('), text.lastIndexOf('.')) + 1, text.length() - 1);
        }
        String symbol = text.length() == 1 ? text : text.equals("!=") ? "<>" : text.replace("??", "?");
        return prefix.isEmpty() ? symbol : prefix + symbol;
    }

    /** Rejects chains of non-associative operators, such as {@code a < b < c}. */
    private void checkAssociativity(ParserRuleContext operation, int level) {
        ParserRuleContext following = peek();
        if (following == null) {
            return;
        }
        if (level >= Precedence.TRUTH_TEST
                && level <= Precedence.RANGE
                && level(following) == level
                && operation.getChild(OperandContext.class, 0) != null) {
            throw syntaxError(following, "Comparisons cannot be chained. Combine them with AND.");
        }
    }

    private Expression apply(Expression left, ParserRuleContext operation, int level) {
        if (operation instanceof InfixOperationContext infix) {
            return infix(left, infix, level);
        }
        if (operation instanceof LogicalOperationContext logical) {
            return logical(left, logical, level);
        }
        if (operation instanceof CastOperationContext cast) {
            return new Cast(left, builders.types.type(cast.typeName()), left.position());
        }
        if (operation instanceof ZoneOperationContext zone) {
            return CallBuilder.call(
                            "timezone",
                            left.position(),
                            zone.LOCAL() == null ? operand(zone.operand(), Precedence.TIME_ZONE) : null,
                            left)
                    .withSyntax(zone.LOCAL() == null ? "(1 AT TIME ZONE 0)" : "(0 AT LOCAL)");
        }
        if (operation instanceof CollateClauseContext collate) {
            return new Collate(left, builders.types.collation(collate.collation()), left.position());
        }
        if (operation instanceof OverlapsTestContext overlaps) {
            return overlaps(left, overlaps);
        }
        boolean negated = operation.getToken(TarnLexer.NOT, 0) != null
                || operation.getStart().getType() == TarnLexer.NOTNULL;
        return level == Precedence.RANGE ? rangeTest(left, operation, negated) : truthTest(left, operation, negated);
    }

    private Expression infix(Expression left, InfixOperationContext context, int level) {
        String symbol = symbol(context.infixOperator());
        if (context.quantified() != null) {
            return quantified(left, symbol, context.quantified());
        }
        Expression right = operand(context.operand(), level);
        ComparisonOperator comparison = ComparisonOperator.of(symbol);
        Position systemSchema = context.infixOperator().getChild(0) instanceof QualifiedOperatorContext qualified
                        && qualified.identifier() != null
                        && !symbol.contains(".")
                ? builders.source.position(qualified)
                : null;
        return comparison == null
                ? new BinaryExpression(symbol, left, right, systemSchema, left.position())
                : new Comparison(comparison, left, right, left.position());
    }

    /** Removes the cast from {@code ROW(...)::record}, for the tests in which PostgreSQL still compares the fields. */
    private static Expression withoutRecordCast(Expression node) {
        return node instanceof Cast cast
                        && cast.type().builtinName().equals("record")
                        && !cast.type().array()
                        && withoutRecordCast(cast.operand()) instanceof RowConstructor row
                ? row
                : node;
    }

    private Expression quantified(Expression left, String operator, QuantifiedContext context) {
        Quantifier quantifier = context.ALL() == null ? Quantifier.ANY : Quantifier.ALL;
        return context.subquery() != null
                ? new QuantifiedComparison(
                        operator,
                        withoutRecordCast(left),
                        quantifier,
                        builders.queries.subquery(context.subquery()),
                        left.position())
                : new ArrayComparison(
                        operator,
                        left,
                        quantifier,
                        builders.expressions.expression(context.expression()),
                        left.position());
    }

    /** Builds a whole run of AND or OR, which continues a parenthesized run on its left, as in PostgreSQL. */
    private Expression logical(Expression left, LogicalOperationContext first, int level) {
        LogicalOperator operator = first.AND() == null ? LogicalOperator.OR : LogicalOperator.AND;
        List<Expression> operands = new ArrayList<>(flatten(left, operator));
        operands.add(operand(first.operand(), level));
        while (peek() instanceof LogicalOperationContext more && level(more) == level) {
            next++;
            operands.add(operand(more.operand(), level));
        }
        return new LogicalExpression(operator, operands, left.position());
    }

    private static List<Expression> flatten(Expression operand, LogicalOperator operator) {
        return operand instanceof LogicalExpression nested && nested.operator() == operator
                ? nested.operands()
                : List.of(operand);
    }

    private Expression overlaps(Expression left, OverlapsTestContext context) {
        List<Expression> bounds = new ArrayList<>();
        for (Expression period : List.of(left, builders.primaries.visitPrimary(context.primary()))) {
            if (!(period instanceof RowConstructor row) || row.values().size() != 2) {
                throw syntaxError(context, "Each side of OVERLAPS must be a row of two values.");
            }
            bounds.addAll(row.values());
        }
        return CallBuilder.call("overlaps", left.position(), bounds.toArray(Expression[]::new))
                .withSyntax("((0, 1) OVERLAPS (2, 3))");
    }

    private Expression truthTest(Expression left, ParserRuleContext test, boolean negated) {
        Position position = left.position();
        if (test instanceof TruthTestContext truth) {
            return new IsTruth(
                    left, TruthValue.valueOf(truth.truth.getText().toUpperCase(Locale.ROOT)), negated, position);
        }
        if (test instanceof DistinctTestContext distinct) {
            return new IsDistinctFrom(
                    withoutRecordCast(left),
                    withoutRecordCast(operand(distinct.operand(), Precedence.TRUTH_TEST)),
                    negated,
                    position);
        }
        if (test instanceof JsonTestContext json) {
            return builders.json().test(left, json);
        }
        if (test instanceof NormalizedTestContext normalized) {
            Expression form =
                    normalized.form == null ? null : CallBuilder.normalForm(builders.names.identifier(normalized.form));
            Expression call = CallBuilder.call("is_normalized", position, left, form)
                    .withSyntax("(0 IS " + (form instanceof Literal.StringLiteral name ? name.value() + " " : "")
                            + "NORMALIZED)");
            return negated ? new Not(call, position) : call;
        }
        return new IsNull(left, negated, position);
    }

    private Expression rangeTest(Expression left, ParserRuleContext test, boolean negated) {
        Position position = left.position();
        if (test instanceof BetweenTestContext between) {
            Expression low = builders.expressions.value(between.value());
            Expression high = operand(between.operand(), Precedence.RANGE);
            return new Between(left, low, high, between.SYMMETRIC() != null, negated, position);
        }
        if (test instanceof InTestContext in) {
            return in.subquery() != null
                    ? new InQuery(withoutRecordCast(left), builders.queries.subquery(in.subquery()), negated, position)
                    : new InList(
                            withoutRecordCast(left),
                            AstBuilder.each(
                                    builders.expressions.list(in.expressionList()), OperatorChain::withoutRecordCast),
                            negated,
                            position);
        }
        if (test instanceof LikeTestContext like) {
            boolean ignoreCase = like.ILIKE() != null;
            return like.quantified() != null
                    ? quantified(left, (negated ? "!~~" : "~~") + (ignoreCase ? "*" : ""), like.quantified())
                    : new Like(
                            left, operand(like.operand(), Precedence.RANGE), escape(), ignoreCase, negated, position);
        }
        Expression pattern = operand(((SimilarTestContext) test).operand(), Precedence.RANGE);
        return new BinaryExpression(
                negated ? "!~" : "~",
                left,
                CallBuilder.call("similar_to_escape", pattern.position(), pattern, escape()),
                position);
    }

    private @Nullable Expression escape() {
        if (!(peek() instanceof EscapeClauseContext escape)) {
            return null;
        }
        next++;
        return operand(escape.operand(), Precedence.RANGE);
    }

    private ParseException syntaxError(ParserRuleContext operation, @Nullable String hint) {
        return builders.source.error(
                operation, "syntax error at or near \"" + operation.getStart().getText() + "\"", hint);
    }
}
