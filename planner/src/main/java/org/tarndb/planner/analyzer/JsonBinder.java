package org.tarndb.planner.analyzer;

import static org.tarndb.planner.analyzer.StatementErrors.errorAt;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Node;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.expression.ArraySubquery;
import org.tarndb.parser.ast.expression.Cast;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.expression.FunctionCall;
import org.tarndb.parser.ast.expression.JsonExpression;
import org.tarndb.parser.ast.expression.JsonExpression.Action;
import org.tarndb.parser.ast.expression.JsonExpression.Behavior;
import org.tarndb.parser.ast.expression.JsonExpression.Constructor;
import org.tarndb.parser.ast.expression.JsonExpression.ConstructorFunction;
import org.tarndb.parser.ast.expression.JsonExpression.Format;
import org.tarndb.parser.ast.expression.JsonExpression.Handling;
import org.tarndb.parser.ast.expression.JsonExpression.Input;
import org.tarndb.parser.ast.expression.JsonExpression.IsJson;
import org.tarndb.parser.ast.expression.JsonExpression.Output;
import org.tarndb.parser.ast.expression.JsonExpression.PathQuery;
import org.tarndb.parser.ast.expression.JsonExpression.QueryFunction;
import org.tarndb.parser.ast.expression.JsonExpression.Quotes;
import org.tarndb.parser.ast.expression.JsonExpression.Variable;
import org.tarndb.parser.ast.expression.Parameter;
import org.tarndb.parser.ast.query.JsonTable;
import org.tarndb.parser.ast.type.TypeName;
import org.tarndb.planner.expr.Call;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.expr.JsonQuery;
import org.tarndb.planner.expr.Literal;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.Casts;
import org.tarndb.storage.type.Json;
import org.tarndb.storage.type.JsonText;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/** The binder for the SQL/JSON functions. The constructors become calls of internal functions. */
public record JsonBinder(ExpressionBinder binder, BindContext context) {
    Expr bind(JsonExpression node) {
        if (node instanceof IsJson test) {
            return test(test);
        }
        if (node instanceof Constructor constructor) {
            return constructor(constructor);
        }
        PathQuery query = (PathQuery) node;
        SqlType standard = switch (query.function()) {
            case JSON_EXISTS -> SqlType.BOOLEAN;
            case JSON_QUERY -> SqlType.JSONB;
            case JSON_VALUE -> SqlType.TEXT;
        };
        ColumnDef result =
                query.returning() == null ? new ColumnDef("", standard, true, null) : declare(query.returning());
        Expr document = document(query.document());
        Expr path = binder.bindOperand(query.path());
        if (!Casts.exists(path.type(), SqlType.JSONPATH)) {
            throw errorAt(
                    query.path(),
                    ErrorCode.DATATYPE_MISMATCH,
                    "JSON path expression must be of type jsonpath, not of type " + path.type());
        }
        List<Expr> operands =
                List.of(document, context.coercer().coerce(path, SqlType.JSONPATH), variables(query.passing()));
        return context.tree()
                .setDomain(node, result.domain(), query(query.function(), operands, result, query.handling(), node));
    }

    /** Returns the function that computes a column of JSON_TABLE. */
    public static QueryFunction functionOf(JsonTable.Value column, SqlType type) {
        boolean formatted = column.type().format() != Format.UNSPECIFIED
                || column.handling().wrapper() != JsonExpression.Wrapper.UNSPECIFIED
                || column.handling().quotes() != Quotes.UNSPECIFIED
                || switch (type.kind()) {
                    case JSON, JSONB, ARRAY, ROW -> true;
                    default -> false;
                };
        return column.exists()
                ? QueryFunction.JSON_EXISTS
                : formatted ? QueryFunction.JSON_QUERY : QueryFunction.JSON_VALUE;
    }

    /** Returns the explicit or implied path of a column of JSON_TABLE. */
    public static String pathOf(JsonTable.Value column) {
        return column.path() == null ? "$." + JsonText.quote(column.name().text()) : column.path();
    }

    /** Binds the document of a query function as {@code jsonb}. */
    public Expr document(Input input) {
        Expr value = formatted(input);
        if (!Casts.exists(value.type(), SqlType.JSONB)) {
            throw Casts.cannotCast(value.type(), SqlType.JSONB);
        }
        return context.coercer().coerce(value, SqlType.JSONB);
    }

    /** Binds a PASSING clause as a row whose fields are dates, times and {@code jsonb} values. */
    public Expr variables(List<Variable> passing) {
        List<OutputColumn> fields = new ArrayList<>();
        for (Variable variable : passing) {
            Expr value = formatted(variable.input());
            TypeKind kind = value.type().kind();
            fields.add(OutputColumn.of(
                    variable.name().text(),
                    kind.isDateTime() || kind.isTimeOfDay() || kind == TypeKind.JSONB
                            ? value
                            : context.call("to_jsonb", List.of(value))));
        }
        return RowScope.rowOf(fields);
    }

    /** Binds an argument. FORMAT JSON converts it to {@code json}. */
    private Expr formatted(Input input) {
        Expr value = binder.bind(input.value());
        TypeKind kind = value.type().kind();
        if (input.format() == Format.JSON_UTF8 && kind != TypeKind.BYTEA) {
            throw errorAt(
                    input.value(), ErrorCode.DATATYPE_MISMATCH, "JSON ENCODING clause is only allowed for type bytea");
        }
        if (input.format() == Format.UNSPECIFIED || isJson(value.type())) {
            return value;
        }
        return context.call("$json_parse", List.of(text(value, input.value()), Literal.FALSE));
    }

    /** Converts JSON text or its bytes to type text. */
    private Expr text(Expr value, Node node) {
        TypeKind kind = value.type().kind();
        if (kind == TypeKind.BYTEA) {
            return context.call("convert_from", List.of(value, new Literal(SqlType.TEXT, "UTF8")));
        }
        if (!kind.isCharacter() && !isJson(value.type())) {
            throw errorAt(node, ErrorCode.DATATYPE_MISMATCH, "cannot use type " + value.type() + " as JSON text");
        }
        return context.coercer().coerce(value, SqlType.TEXT);
    }

    private static boolean isJson(SqlType type) {
        return type.kind() == TypeKind.JSON || type.kind() == TypeKind.JSONB;
    }

    /** Resolves the type of a RETURNING clause or of a column of JSON_TABLE. */
    public ColumnDef declare(Output output) {
        if (output.type().builtinName().matches("record|any[a-z]*")) {
            throw StatementErrors.unsupported("returning a pseudo-type from an SQL/JSON function", output.type());
        }
        ColumnDef result = context.declare(output.type());
        TypeKind kind = result.type().kind();
        if (output.format() == Format.JSON_UTF8 && kind != TypeKind.BYTEA) {
            throw StatementErrors.unsupported("a JSON encoding for a type other than bytea", output.type());
        }
        if (output.format() != Format.UNSPECIFIED
                && !kind.isCharacter()
                && kind != TypeKind.BYTEA
                && !isJson(result.type())) {
            throw StatementErrors.unsupported("FORMAT JSON for type " + result.type(), output.type());
        }
        if (kind == TypeKind.OID_ALIAS) {
            throw StatementErrors.unsupported(
                    "returning type " + result.type() + " from an SQL/JSON function", output.type());
        }
        return result;
    }

    /**
     * Binds a query function.
     *
     * @param operands the document, the path and the row of variables
     */
    public Expr query(QueryFunction function, List<Expr> operands, ColumnDef result, Handling handling, Node node) {
        List<Expr> children = new ArrayList<>(operands);
        children.add(fallback(function, handling.onEmpty(), result.type(), node));
        children.add(fallback(function, handling.onError(), result.type(), node));
        return new JsonQuery(
                new JsonQuery.Options(
                        function,
                        handling.wrapper(),
                        handling.quotes() == Quotes.OMIT,
                        handling.onEmpty().action(),
                        handling.onError().action()),
                children,
                DomainBinder.checkColumn(result, context));
    }

    private Expr fallback(QueryFunction function, Behavior behavior, SqlType type, Node node) {
        boolean exists = function == QueryFunction.JSON_EXISTS;
        boolean valid = switch (behavior.action()) {
            case UNSPECIFIED, ERROR -> true;
            case TRUE, FALSE, UNKNOWN -> exists;
            case NULL, DEFAULT -> !exists;
            case EMPTY_ARRAY, EMPTY_OBJECT -> function == QueryFunction.JSON_QUERY;
        };
        if (!valid) {
            throw errorAt(
                    node,
                    ErrorCode.SYNTAX_ERROR,
                    function + " does not accept the behavior "
                            + behavior.action().name().replace('_', ' '));
        }
        if (behavior.value() != null) {
            return defaultValue(behavior.value(), type);
        }
        return new Literal(
                SqlType.JSONB,
                switch (behavior.action()) {
                    case TRUE, FALSE -> new Json.JsonBoolean(behavior.action() == Action.TRUE);
                    case EMPTY_ARRAY -> Json.parse("[]");
                    case EMPTY_OBJECT -> Json.parse("{}");
                    case UNSPECIFIED -> exists ? new Json.JsonBoolean(false) : null;
                    default -> null;
                });
    }

    /** Binds the value of DEFAULT. The type's modifiers and any conversion from {@code jsonb} apply when it is used. */
    private Expr defaultValue(Expression node, SqlType type) {
        Expr value;
        try {
            value = new ExpressionBinder(context, new RowScope(), "DEFAULT expressions").bindOperand(node);
        } catch (TarnException e) {
            binder.bindOperand(node); // Reports the errors that the expression has in any place.
            throw errorAt(
                    node,
                    ErrorCode.DATATYPE_MISMATCH,
                    "DEFAULT expression must not contain column references, subqueries or calls that return sets or aggregate rows");
        }
        SqlType from = value.type();
        if (from.kind() == TypeKind.JSONB) {
            return value;
        }
        if (!Casts.exists(from, type)) {
            throw errorAt(
                    node, ErrorCode.CANNOT_COERCE, "cannot cast behavior expression of type " + from + " to " + type);
        }
        return StatementErrors.locate(node, () -> context.coercer().coerce(value, type.unconstrained()));
    }

    private Expr test(IsJson node) {
        Expr test = context.call(
                "$is_json",
                List.of(
                        text(binder.bind(node.operand()), node),
                        new Literal(SqlType.TEXT, node.type().name().toLowerCase(Locale.ROOT)),
                        bool(node.uniqueKeys())));
        return node.negated() ? Exprs.not(test) : test;
    }

    private static Expr bool(boolean value) {
        return value ? Literal.TRUE : Literal.FALSE;
    }

    private Expr constructor(Constructor node) {
        ConstructorFunction function = node.function();
        List<Expr> arguments = new ArrayList<>();
        for (Input argument : node.arguments()) {
            if (function.buildsObject() && arguments.size() % 2 == 0 && argument.value() instanceof Parameter) {
                context.parameters().requireType(binder.bindOperand(argument.value()));
            }
            // The query's values can be arrays of different shapes, so each is wrapped in a row.
            arguments.add(
                    function == ConstructorFunction.JSON_ARRAY_QUERY && argument.value() instanceof ArraySubquery array
                            ? binder.singleColumnSubquery(array.query(), array).rows()
                            : formatted(argument));
        }
        if (function == ConstructorFunction.JSON) {
            return parse(arguments.get(0), node.uniqueKeys(), node);
        }
        boolean binary = arguments.stream()
                .map(argument -> function == ConstructorFunction.JSON_ARRAY_QUERY
                        ? argument.type().element().fields().get(0).type()
                        : argument.type())
                .anyMatch(SqlType.JSONB::equals);
        SqlType standard =
                function == ConstructorFunction.JSON_SERIALIZE ? SqlType.TEXT : binary ? SqlType.JSONB : SqlType.JSON;
        ColumnDef result =
                node.returning() == null ? new ColumnDef("", standard, true, null) : declare(node.returning());
        String family = result.type().kind() == TypeKind.JSONB ? "jsonb" : "json";
        Expr value = switch (function) {
            case JSON_ARRAYAGG, JSON_OBJECTAGG -> aggregate(node, family);
            case JSON_ARRAY_QUERY -> context.call("$" + family + "_collect", arguments);
            case JSON_ARRAY, JSON_OBJECT -> {
                arguments.addAll(0, List.of(bool(node.absentOnNull()), bool(node.uniqueKeys())));
                yield context.call(
                        "$" + family + (function.buildsObject() ? "_construct_object" : "_construct_array"), arguments);
            }
            default -> parse(arguments.get(0), false, node);
        };
        return context.tree()
                .setDomain(
                        node,
                        result.domain(),
                        DomainBinder.check(serialize(value, result.type(), node), result, context));
    }

    private Expr parse(Expr value, boolean uniqueKeys, Node node) {
        if (value.type().kind() != TypeKind.BYTEA && !Casts.exists(value.type(), SqlType.JSON)) {
            throw Casts.cannotCast(value.type(), SqlType.JSON);
        }
        return context.call("$json_parse", List.of(text(value, node), bool(uniqueKeys)));
    }

    private Expr serialize(Expr json, SqlType type, Constructor node) {
        if (type.kind().isCharacter() || type.kind() == TypeKind.BYTEA) {
            List<Expr> arguments = List.of(json);
            return Call.of(context.resolve("$json_encode", arguments).withResultType(type), arguments);
        }
        if (node.function() == ConstructorFunction.JSON_SERIALIZE) {
            throw errorAt(
                    node,
                    ErrorCode.DATATYPE_MISMATCH,
                    "cannot use type " + type + " in RETURNING clause of JSON_SERIALIZE");
        }
        if (!isJson(type)) {
            throw Casts.cannotCast(json.type(), type);
        }
        return json;
    }

    /** Binds the ordinary aggregate that has the same result. */
    private Expr aggregate(Constructor node, String family) {
        String name = family
                + (node.function().buildsObject() ? "_object_agg" : "_agg")
                + (node.uniqueKeys() ? "_unique" : "")
                + (node.absentOnNull() ? "_strict" : "");
        FunctionCall clauses = node.call();
        List<Expression> arguments = node.arguments().stream()
                .map(input -> input.format() == Format.UNSPECIFIED
                                || isJson(binder.bind(input.value()).type())
                        ? (Coercer.isUnknown(binder.bindOperand(input.value())) ? asText(input.value()) : input.value())
                        : new Constructor(
                                ConstructorFunction.JSON, List.of(input), true, false, null, clauses, node.position()))
                .toList();
        return binder.bindOperand(new FunctionCall(
                new QualifiedName(
                        List.of(
                                new Identifier("pg_catalog", false, node.position()),
                                new Identifier(name, false, node.position())),
                        node.position()),
                arguments,
                false,
                false,
                clauses.orderBy(),
                List.of(),
                clauses.filter(),
                clauses.nullTreatment(),
                clauses.over(),
                null,
                node.position()));
    }

    private static Expression asText(Expression value) {
        return new Cast(value, TypeName.of("text", value.position()), value.position());
    }
}
