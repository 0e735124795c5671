package org.tarndb.parser.build;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.antlr.v4.runtime.ParserRuleContext;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.expression.ArraySubquery;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.expression.FunctionCall;
import org.tarndb.parser.ast.expression.JsonExpression.Action;
import org.tarndb.parser.ast.expression.JsonExpression.Behavior;
import org.tarndb.parser.ast.expression.JsonExpression.Constructor;
import org.tarndb.parser.ast.expression.JsonExpression.ConstructorFunction;
import org.tarndb.parser.ast.expression.JsonExpression.Format;
import org.tarndb.parser.ast.expression.JsonExpression.Handling;
import org.tarndb.parser.ast.expression.JsonExpression.Input;
import org.tarndb.parser.ast.expression.JsonExpression.IsJson;
import org.tarndb.parser.ast.expression.JsonExpression.ItemType;
import org.tarndb.parser.ast.expression.JsonExpression.Output;
import org.tarndb.parser.ast.expression.JsonExpression.PathQuery;
import org.tarndb.parser.ast.expression.JsonExpression.QueryFunction;
import org.tarndb.parser.ast.expression.JsonExpression.Quotes;
import org.tarndb.parser.ast.expression.JsonExpression.Variable;
import org.tarndb.parser.ast.expression.JsonExpression.Wrapper;
import org.tarndb.parser.ast.expression.Literal;
import org.tarndb.parser.ast.expression.ScalarSubquery;
import org.tarndb.parser.ast.query.JsonTable;
import org.tarndb.parser.ast.query.Query;
import org.tarndb.parser.ast.query.TableReference.TableAlias;
import org.tarndb.parser.error.ParseException;
import org.tarndb.parser.grammar.TarnLexer;
import org.tarndb.parser.grammar.TarnParser.JsonArgumentContext;
import org.tarndb.parser.grammar.TarnParser.JsonBehaviorContext;
import org.tarndb.parser.grammar.TarnParser.JsonColumnContext;
import org.tarndb.parser.grammar.TarnParser.JsonColumnsContext;
import org.tarndb.parser.grammar.TarnParser.JsonConstructorContext;
import org.tarndb.parser.grammar.TarnParser.JsonFormatContext;
import org.tarndb.parser.grammar.TarnParser.JsonHandlingContext;
import org.tarndb.parser.grammar.TarnParser.JsonInputContext;
import org.tarndb.parser.grammar.TarnParser.JsonPassingContext;
import org.tarndb.parser.grammar.TarnParser.JsonQueryContext;
import org.tarndb.parser.grammar.TarnParser.JsonReturningContext;
import org.tarndb.parser.grammar.TarnParser.JsonTableContext;
import org.tarndb.parser.grammar.TarnParser.JsonTestContext;
import org.tarndb.parser.grammar.TarnParser.JsonUniquenessContext;

/** Builder for the SQL/JSON functions. */
final class JsonBuilder {
    private final AstBuilder builders;
    private final SourceText source;

    JsonBuilder(AstBuilder builders) {
        this.builders = builders;
        this.source = builders.source;
    }

    private static String keyword(ParserRuleContext context) {
        return context.getStart().getText().toUpperCase(Locale.ROOT);
    }

    Expression query(JsonQueryContext context) {
        QueryFunction function = QueryFunction.valueOf(keyword(context));
        Output returning = output(context.jsonReturning());
        require(returning == null || function != QueryFunction.JSON_EXISTS, context, "RETURNING");
        require(
                returning == null || returning.format() == Format.UNSPECIFIED || function == QueryFunction.JSON_QUERY,
                context,
                "FORMAT JSON after RETURNING");
        Handling handling = handling(context.jsonHandling(), function == QueryFunction.JSON_EXISTS);
        require(
                function != QueryFunction.JSON_VALUE
                        || (handling.wrapper() == Wrapper.UNSPECIFIED && handling.quotes() == Quotes.UNSPECIFIED),
                context,
                "WRAPPER or QUOTES");
        return new PathQuery(
                function,
                input(context.jsonInput()),
                builders.expressions.expression(context.expression()),
                passing(context.jsonPassing()),
                returning,
                handling,
                source.position(context));
    }

    private Handling handling(JsonHandlingContext context, boolean exists) {
        Wrapper wrapper = context.WRAPPER() == null
                ? Wrapper.UNSPECIFIED
                : context.WITH() == null
                        ? Wrapper.WITHOUT
                        : context.CONDITIONAL() == null ? Wrapper.UNCONDITIONAL : Wrapper.CONDITIONAL;
        Quotes quotes =
                context.QUOTES() == null ? Quotes.UNSPECIFIED : context.OMIT() == null ? Quotes.KEEP : Quotes.OMIT;
        if (quotes == Quotes.OMIT && context.WITH() != null) {
            throw source.error(context, "OMIT QUOTES cannot be used with WITH WRAPPER", null);
        }
        Behavior onEmpty = Behavior.UNSPECIFIED;
        Behavior onError = Behavior.UNSPECIFIED;
        for (JsonBehaviorContext clause : context.jsonBehavior()) {
            boolean empty = clause.getStop().getType() == TarnLexer.EMPTY;
            if (onError.action() != Action.UNSPECIFIED || (empty && onEmpty.action() != Action.UNSPECIFIED)) {
                throw source.error(clause, "ON EMPTY and ON ERROR must occur at most once, and in this order", null);
            }
            onEmpty = empty ? behavior(clause) : onEmpty;
            onError = empty ? onError : behavior(clause);
        }
        if (exists
                && (context.WRAPPER() != null || context.QUOTES() != null || onEmpty.action() != Action.UNSPECIFIED)) {
            throw source.error(context, "a test for existence accepts only ON ERROR", null);
        }
        return new Handling(wrapper, quotes, onEmpty, onError);
    }

    private Behavior behavior(JsonBehaviorContext context) {
        Action action = context.getStart().getType() != TarnLexer.EMPTY
                ? Action.valueOf(keyword(context))
                : context.OBJECT() == null ? Action.EMPTY_ARRAY : Action.EMPTY_OBJECT;
        return new Behavior(action, builders.expressions.optional(context.expression()));
    }

    private List<Variable> passing(@Nullable JsonPassingContext context) {
        List<Variable> variables = new ArrayList<>();
        for (int i = 0; context != null && i < context.label().size(); i++) {
            variables.add(new Variable(
                    input(context.jsonInput(i)),
                    builders.names.identifier(context.label(i).getStart())));
        }
        return variables;
    }

    private Input input(JsonInputContext context) {
        return new Input(builders.expressions.expression(context.expression()), format(context.jsonFormat()));
    }

    private @Nullable Output output(@Nullable JsonReturningContext context) {
        return context == null
                ? null
                : new Output(builders.types.type(context.typeName()), format(context.jsonFormat()));
    }

    private Format format(@Nullable JsonFormatContext context) {
        if (context == null || context.ENCODING() == null) {
            return context == null ? Format.UNSPECIFIED : Format.JSON;
        }
        String encoding = builders.names.identifier(context.identifier()).text().toLowerCase(Locale.ROOT);
        return switch (encoding) {
            case "utf8" -> Format.JSON_UTF8;
            case "utf16", "utf32" -> throw source.unsupported(context, "JSON encoding " + encoding);
            default ->
                throw ParseException.of("22023", source.position(context), "unrecognized JSON encoding: " + encoding);
        };
    }

    Expression constructor(JsonConstructorContext context) {
        ConstructorFunction function = ConstructorFunction.valueOf(keyword(context));
        Identifier name = builders.names.identifier(context.getStart());
        List<Input> arguments = new ArrayList<>();
        for (JsonArgumentContext argument : context.jsonArgument()) {
            argument.jsonInput().forEach(value -> arguments.add(input(value)));
        }
        if (context.query() != null) {
            Query query = builders.queries.query(context.query());
            // Further parentheses make the query a value.
            boolean value = context.query().getStart().getType() == TarnLexer.QUERY_LPAREN
                    && context.query()
                            .getSourceInterval()
                            .equals(context.query()
                                    .orderedQuery()
                                    .queryBody()
                                    .queryTerm(0)
                                    .queryPrimary(0)
                                    .getSourceInterval());
            require(value || function == ConstructorFunction.JSON_ARRAY, context, "a query without parentheses");
            if (!value && context.jsonFormat() != null) {
                throw source.unsupported(context.jsonFormat(), "FORMAT JSON after a query");
            }
            function = value ? function : ConstructorFunction.JSON_ARRAY_QUERY;
            arguments.add(new Input(
                    value ? new ScalarSubquery(query, query.position()) : new ArraySubquery(query, query.position()),
                    format(context.jsonFormat())));
        }
        int count = context.query() == null ? context.jsonArgument().size() : 1;
        checkClauses(context, function, count);
        if (function == ConstructorFunction.JSON_OBJECT && count > 0 && arguments.size() == count) {
            // This is the ordinary function that takes arrays of text.
            require(
                    context.ON() == null
                            && context.jsonUniqueness() == null
                            && context.jsonReturning() == null
                            && arguments.stream().allMatch(argument -> argument.format() == Format.UNSPECIFIED),
                    context,
                    "a key without a value");
            return FunctionCall.of(name, arguments.stream().map(Input::value).toList());
        }
        require(arguments.size() == (function.buildsObject() ? 2 * count : count), context, "these arguments");
        for (int i = 0; function.buildsObject() && i < arguments.size(); i += 2) {
            require(arguments.get(i).format() == Format.UNSPECIFIED, context, "FORMAT JSON for a key");
        }
        return new Constructor(
                function,
                arguments,
                context.ON() == null ? !function.buildsObject() : context.ABSENT() != null,
                isUnique(context.jsonUniqueness()),
                output(context.jsonReturning()),
                new FunctionCall(
                        QualifiedName.of(name),
                        List.of(),
                        false,
                        false,
                        builders.queries.orderBy(context.orderBy()),
                        List.of(),
                        builders.expressions.optional(context.filter),
                        FunctionCall.NullTreatment.UNSPECIFIED,
                        context.window() == null ? null : builders.calls.window(context.window()),
                        null,
                        name.position()),
                name.position());
    }

    private void checkClauses(JsonConstructorContext context, ConstructorFunction function, int argumentCount) {
        boolean parses = function == ConstructorFunction.JSON;
        boolean variadic = function == ConstructorFunction.JSON_ARRAY || function == ConstructorFunction.JSON_OBJECT;
        require(variadic || argumentCount == 1, context, "this number of arguments");
        require(context.orderBy() == null || function == ConstructorFunction.JSON_ARRAYAGG, context, "ORDER BY");
        require(context.ON() == null || variadic || function.isAggregate(), context, "ON NULL");
        require(context.jsonUniqueness() == null || parses || function.buildsObject(), context, "UNIQUE KEYS");
        require(context.jsonReturning() == null || !parses, context, "RETURNING");
        require(
                function.isAggregate() || (context.filter == null && context.window() == null),
                context,
                "FILTER or OVER");
    }

    private static boolean isUnique(@Nullable JsonUniquenessContext context) {
        return context != null && context.WITH() != null;
    }

    Expression test(Expression operand, JsonTestContext context) {
        return new IsJson(
                operand,
                context.kind == null
                        ? ItemType.VALUE
                        : ItemType.valueOf(context.kind.getText().toUpperCase(Locale.ROOT)),
                isUnique(context.jsonUniqueness()),
                context.NOT() != null,
                operand.position());
    }

    JsonTable table(JsonTableContext context, @Nullable TableAlias alias) {
        if (!(builders.expressions.expression(context.expression()) instanceof Literal.StringLiteral path)) {
            throw source.unsupported(context.expression(), "a path of JSON_TABLE other than a string constant");
        }
        JsonBehaviorContext clause = context.jsonBehavior();
        Action onError = clause == null ? Action.EMPTY_ARRAY : behavior(clause).action();
        require(
                Set.of(Action.ERROR, Action.EMPTY_ARRAY).contains(onError)
                        && (clause == null || clause.getStop().getType() == TarnLexer.ERROR),
                context,
                "a behavior other than ERROR ON ERROR or EMPTY ON ERROR");
        return new JsonTable(
                input(context.jsonInput()),
                new JsonTable.Rows(
                        path.value(), builders.names.optional(context.identifier()), columns(context.jsonColumns())),
                passing(context.jsonPassing()),
                onError == Action.ERROR,
                alias,
                source.position(context));
    }

    private List<JsonTable.Column> columns(JsonColumnsContext context) {
        return context.jsonColumn().stream().map(this::column).toList();
    }

    private JsonTable.Column column(JsonColumnContext context) {
        if (context.jsonColumns() != null) {
            return new JsonTable.Rows(
                    LiteralBuilder.unquote(context.STRING()),
                    builders.names.optional(context.identifier()),
                    columns(context.jsonColumns()));
        }
        Identifier name = builders.names.identifier(context.identifier());
        return context.ORDINALITY() != null
                ? new JsonTable.Ordinality(name)
                : new JsonTable.Value(
                        name,
                        new Output(builders.types.type(context.typeName()), format(context.jsonFormat())),
                        context.EXISTS() != null,
                        context.STRING() == null ? null : LiteralBuilder.unquote(context.STRING()),
                        handling(context.jsonHandling(), context.EXISTS() != null));
    }

    private void require(boolean accepted, ParserRuleContext call, String clause) {
        if (!accepted) {
            throw source.error(call, keyword(call) + " does not accept " + clause, null);
        }
    }
}
