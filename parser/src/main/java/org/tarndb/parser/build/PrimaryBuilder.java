package org.tarndb.parser.build;

import java.util.List;
import java.util.Locale;
import org.antlr.v4.runtime.ParserRuleContext;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.expression.ArrayConstructor;
import org.tarndb.parser.ast.expression.ArraySubquery;
import org.tarndb.parser.ast.expression.CaseExpression;
import org.tarndb.parser.ast.expression.CaseExpression.WhenClause;
import org.tarndb.parser.ast.expression.Cast;
import org.tarndb.parser.ast.expression.ColumnReference;
import org.tarndb.parser.ast.expression.Exists;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.expression.FieldSelection;
import org.tarndb.parser.ast.expression.FunctionCall;
import org.tarndb.parser.ast.expression.Literal;
import org.tarndb.parser.ast.expression.RowConstructor;
import org.tarndb.parser.ast.expression.ScalarSubquery;
import org.tarndb.parser.ast.expression.Slice;
import org.tarndb.parser.ast.expression.SpecialValue;
import org.tarndb.parser.ast.expression.Subscript;
import org.tarndb.parser.ast.expression.WholeRow;
import org.tarndb.parser.error.ParseException;
import org.tarndb.parser.grammar.TarnParser;
import org.tarndb.parser.grammar.TarnParser.FieldSelectionContext;
import org.tarndb.parser.grammar.TarnParser.SubscriptContext;
import org.tarndb.parser.grammar.TarnParser.WhenClauseContext;
import org.tarndb.parser.grammar.TarnParserBaseVisitor;

/** Builder for primary expressions: literals, column references, calls, subqueries and other operands. */
final class PrimaryBuilder extends TarnParserBaseVisitor<Expression> {

    private final AstBuilder builders;
    private final SourceText source;

    PrimaryBuilder(AstBuilder builders) {
        this.builders = builders;
        this.source = builders.source;
    }

    @Override
    public Expression visitPrimary(TarnParser.PrimaryContext context) {
        Expression operand = context.getChild(0).accept(this);
        return context.getChildCount() == 1 ? operand : indirection(operand, context);
    }

    /** Applies the subscripts and field selections that follow the first child of a rule. */
    Expression indirection(Expression operand, ParserRuleContext context) {
        Expression result = operand;
        if (context.getChildCount() > OperatorChain.MAX_UNARY_OPERATORS) {
            throw ParseException.tooComplex(result.position());
        }
        for (int i = 1; i < context.getChildCount(); i++) {
            result = context.getChild(i) instanceof FieldSelectionContext field
                    ? new FieldSelection(result, builders.names.optional(field.identifier()), result.position())
                    : subscript(
                            result,
                            (SubscriptContext) context.getChild(i),
                            context.getChild(i - 1) instanceof SubscriptContext);
        }
        return result;
    }

    private Expression subscript(Expression operand, SubscriptContext context, boolean chained) {
        if (context.COLON() == null) {
            return new Subscript(operand, builders.expressions.expression(context.lower), chained, operand.position());
        }
        return new Slice(
                operand,
                builders.expressions.optional(context.lower),
                builders.expressions.optional(context.upper),
                chained,
                operand.position());
    }

    @Override
    public Expression visitTypedLiteral(TarnParser.TypedLiteralContext context) {
        return builders.literals.typed(context);
    }

    @Override
    public Expression visitLiteral(TarnParser.LiteralContext context) {
        return builders.literals.literal(context);
    }

    @Override
    public Expression visitParameter(TarnParser.ParameterContext context) {
        return builders.parameters.parameter(context);
    }

    @Override
    public Expression visitSpecialValue(TarnParser.SpecialValueContext context) {
        SpecialValue.Kind kind =
                SpecialValue.Kind.valueOf(context.getStart().getText().toUpperCase(Locale.ROOT));
        if (kind == SpecialValue.Kind.CURRENT_SCHEMA && context.LPAREN() != null) {
            return FunctionCall.of(new Identifier("current_schema", true, source.position(context)), List.of());
        }
        Integer precision = context.EXACT_NUMBER() == null ? null : builders.types.integer(context.EXACT_NUMBER());
        return new SpecialValue(kind, precision, source.position(context));
    }

    @Override
    public Expression visitCaseExpression(TarnParser.CaseExpressionContext context) {
        List<WhenClause> branches =
                context.whenClause().stream().map(this::branch).toList();
        return new CaseExpression(
                builders.expressions.optional(context.subject),
                branches,
                builders.expressions.optional(context.otherwise),
                source.position(context));
    }

    private WhenClause branch(WhenClauseContext context) {
        return new WhenClause(
                builders.expressions.expression(context.when),
                builders.expressions.expression(context.then),
                source.position(context));
    }

    @Override
    public Expression visitCast(TarnParser.CastContext context) {
        return new Cast(
                builders.expressions.expression(context.expression()),
                builders.types.type(context.typeName()),
                source.position(context));
    }

    @Override
    public Expression visitExists(TarnParser.ExistsContext context) {
        return new Exists(builders.queries.subquery(context.subquery()), source.position(context));
    }

    @Override
    public Expression visitSubquery(TarnParser.SubqueryContext context) {
        return new ScalarSubquery(builders.queries.subquery(context), source.position(context));
    }

    @Override
    public Expression visitParenthesized(TarnParser.ParenthesizedContext context) {
        List<Expression> values = builders.expressions.list(context.expressionList());
        return values.size() == 1 ? values.get(0) : new RowConstructor(values, source.position(context));
    }

    @Override
    public Expression visitRowConstructor(TarnParser.RowConstructorContext context) {
        List<Expression> values = context.subquery() == null
                ? builders.expressions.list(context.expressionList())
                : List.of(visitSubquery(context.subquery()));
        return new RowConstructor(values, source.position(context));
    }

    @Override
    public Expression visitArrayConstructor(TarnParser.ArrayConstructorContext context) {
        return context.subquery() != null
                ? new ArraySubquery(builders.queries.subquery(context.subquery()), source.position(context))
                : array(context.arrayItems(), source.position(context));
    }

    private Expression array(TarnParser.ArrayItemsContext context, Position position) {
        return new ArrayConstructor(
                context.arrayItems().isEmpty()
                        ? builders.expressions.list(context.expressionList())
                        : context.arrayItems().stream()
                                .map(items -> array(items, source.position(items)))
                                .toList(),
                position);
    }

    @Override
    public Expression visitNextValue(TarnParser.NextValueContext context) {
        Position position = source.position(context);
        return CallBuilder.call(
                "nextval",
                position,
                new Literal.StringLiteral(context.qualifiedName().getText(), position));
    }

    @Override
    public Expression visitColumnReference(TarnParser.ColumnReferenceContext context) {
        QualifiedName name = builders.names.qualified((TarnParser.QualifiedNameContext) context.getChild(0));
        return context.getChildCount() == 1
                ? new ColumnReference(name, name.position())
                : new WholeRow(name, name.position());
    }

    @Override
    public Expression visitExtract(TarnParser.ExtractContext context) {
        return builders.calls.extract(context);
    }

    @Override
    public Expression visitPosition(TarnParser.PositionContext context) {
        return builders.calls.position(context);
    }

    @Override
    public Expression visitSubstring(TarnParser.SubstringContext context) {
        return builders.calls.substring(context);
    }

    @Override
    public Expression visitTrim(TarnParser.TrimContext context) {
        return builders.calls.trim(context);
    }

    @Override
    public Expression visitOverlay(TarnParser.OverlayContext context) {
        return builders.calls.overlay(context);
    }

    @Override
    public Expression visitJsonQuery(TarnParser.JsonQueryContext context) {
        return builders.json().query(context);
    }

    @Override
    public Expression visitJsonConstructor(TarnParser.JsonConstructorContext context) {
        return builders.json().constructor(context);
    }

    @Override
    public Expression visitFunctionCall(TarnParser.FunctionCallContext context) {
        return builders.calls.function(context);
    }
}
