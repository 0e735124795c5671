package org.tarndb.planner.expr;

import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.expression.JsonExpression.Action;
import org.tarndb.parser.ast.expression.JsonExpression.QueryFunction;
import org.tarndb.parser.ast.expression.JsonExpression.Wrapper;
import org.tarndb.planner.function.Arguments;
import org.tarndb.planner.function.EvaluationContext;
import org.tarndb.planner.function.builtin.JsonValues;
import org.tarndb.planner.function.jsonpath.PathError;
import org.tarndb.planner.function.jsonpath.PathEvaluator;
import org.tarndb.planner.function.jsonpath.PathEvaluator.Variables;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.storage.catalog.Volatility;
import org.tarndb.storage.error.ErrorCategory;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.Casts;
import org.tarndb.storage.type.Json;
import org.tarndb.storage.type.JsonPath;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/**
 * A call of JSON_EXISTS, JSON_QUERY or JSON_VALUE.
 *
 * @param children the document, the path, a row of the variables, and the values for ON EMPTY and ON ERROR, which use
 *     no columns and are evaluated only if needed
 * @param check an expression that checks column 0 against the domains of the result
 */
public record JsonQuery(Options options, List<Expr> children, Expr check) implements CompositeExpr {
    private static final int ON_EMPTY = 3;
    private static final int ON_ERROR = 4;

    /** The clauses of a call. */
    public record Options(
            QueryFunction function, Wrapper wrapper, boolean omitQuotes, Action onEmpty, Action onError) {}

    @Override
    public SqlType type() {
        return check.type();
    }

    @Override
    public Expr withChildren(List<Expr> changed) {
        return new JsonQuery(options, changed, check);
    }

    @Override
    public Volatility volatility() {
        boolean zoneFree = children.get(1) instanceof Literal literal
                && !(literal.value() instanceof JsonPath path && path.usesDateTimes())
                && !children.get(2).type().dependsOnZone()
                && !type().dependsOnZone()
                && !Exprs.dependsOnSession(check);
        return zoneFree ? Volatility.IMMUTABLE : Volatility.STABLE;
    }

    @Override
    public CompiledExpr compile() {
        return new Evaluator(this);
    }

    @Override
    public String toString() {
        return options.function.name().toLowerCase(Locale.ROOT) + "(" + children.get(0) + ", " + children.get(1) + ")";
    }

    private static final class Evaluator extends CompiledExpr {
        private final List<CompiledExpr> operands;
        private final CompiledExpr check;
        private final Options options;
        private final SqlType type;

        Evaluator(JsonQuery source) {
            super(source);
            this.operands = ExprCompiler.compileAll(source.children);
            this.check = ExprCompiler.compile(source.check);
            this.options = source.options;
            this.type = source.type();
        }

        @Override
        public ColumnVector evaluate(Batch input, EvaluationContext context) {
            ColumnVector[] vectors = evaluateAll(operands.subList(0, ON_EMPTY), input, context);
            ColumnVector result = ColumnVector.of(representation(), input.positions());
            Arguments call = new Arguments(List.of(), type, context);
            SqlType variables = operands.get(2).source().type();
            for (int row = 0; row < input.size(); row++) {
                call.checkCancelled();
                int i = input.position(row);
                PathEvaluator path =
                        vectors[0].get(i) instanceof Json document && vectors[1].get(i) instanceof JsonPath p
                                ? new PathEvaluator(
                                        p,
                                        document,
                                        Variables.of(variables, Objects.requireNonNull(vectors[2].get(i))),
                                        true,
                                        options.onError != Action.ERROR,
                                        call)
                                : null;
                store(result, i, apply(path, call), context);
            }
            return result;
        }

        private @Nullable Object apply(@Nullable PathEvaluator path, Arguments call) {
            @Nullable Object item;
            try {
                item = path == null ? null : select(path);
            } catch (PathError e) {
                return recover(e.report(), call);
            }
            if (item == null && path != null) {
                if (options.onEmpty == Action.ERROR) {
                    throw new TarnException(ErrorCode.NO_JSON_ITEM, "no SQL/JSON item found for specified path");
                }
                return fallback(ON_EMPTY, call);
            }
            try {
                return checked(item == null ? null : convert(item, call), call);
            } catch (TarnException e) {
                return recover(e, call);
            }
        }

        /** Returns the only item of a path, or null if there is none. */
        private @Nullable Object select(PathEvaluator path) {
            if (options.function == QueryFunction.JSON_EXISTS) {
                return new Json.JsonBoolean(path.exists());
            }
            List<Object> items = new ArrayList<>();
            path.query(items);
            if (items.isEmpty()) {
                return null;
            }
            if (options.wrapper == Wrapper.UNCONDITIONAL
                    || (options.wrapper == Wrapper.CONDITIONAL && items.size() > 1)) {
                return PathEvaluator.toArray(items);
            }
            if (items.size() > 1) {
                throw new PathError(
                        ErrorCode.MORE_THAN_ONE_JSON_ITEM,
                        "JSON path expression in " + options.function + " must return a single item");
            }
            Object item = items.get(0);
            if (options.function == QueryFunction.JSON_VALUE
                    && (item instanceof Json.JsonArray || item instanceof Json.JsonObject)) {
                throw new PathError(
                        ErrorCode.JSON_SCALAR_REQUIRED, "JSON path expression in JSON_VALUE must return a scalar");
            }
            return item;
        }

        private @Nullable Object convert(Object item, Arguments call) {
            if (options.function != QueryFunction.JSON_VALUE) {
                return convertJson(PathEvaluator.toJson(item), options.omitQuotes, call);
            }
            if (item instanceof Json.JsonNull) {
                return null;
            }
            // As in PostgreSQL, the value of a domain with constraints comes from the JSON form of the item.
            boolean constrained = check.source() instanceof DomainCheck;
            return constrained || type.kind() == TypeKind.JSON || type.kind() == TypeKind.JSONB
                    ? convertJson(PathEvaluator.toJson(item), constrained, call)
                    : call.parse(type, PathEvaluator.toText(item, call));
        }

        private @Nullable Object convertJson(Json value, boolean omitQuotes, Arguments call) {
            if (omitQuotes) {
                return type.parse(
                        value instanceof Json.JsonString string ? string.value() : value.toString(), zone(call));
            }
            if (options.function == QueryFunction.JSON_EXISTS && type.kind() == TypeKind.INTEGER) {
                return value.equals(new Json.JsonBoolean(true)) ? 1L : 0L;
            }
            return JsonValues.toSqlKeepingQuotes(value, type, call);
        }

        private ZoneId zone(Arguments call) {
            return type.dependsOnZone() ? call.zone() : ZoneOffset.UTC;
        }

        private @Nullable Object checked(@Nullable Object value, Arguments call) {
            if (check.source() instanceof ColumnRef) {
                return value;
            }
            ColumnVector vector = ColumnVector.of(representation(), 1);
            vector.set(0, value);
            return check.evaluate(Batch.of(new ColumnVector[] {vector}, 1), call.context())
                    .get(0);
        }

        /** Returns the value for ON ERROR, unless an error must be reported. */
        private @Nullable Object recover(TarnException error, Arguments call) {
            if (options.onError == Action.ERROR || !isAboutValue(error)) {
                throw error;
            }
            return fallback(ON_ERROR, call);
        }

        private static boolean isAboutValue(TarnException error) {
            return ErrorCategory.of(error).isOneOf(ErrorCategory.DATA, ErrorCategory.CONSTRAINT)
                    || error.code() == ErrorCode.SYNTAX_ERROR;
        }

        private @Nullable Object fallback(int child, Arguments call) {
            Object value = operands.get(child).value(call.context());
            SqlType from = operands.get(child).source().type();
            Object assigned =
                    value == null || value instanceof Json ? null : Casts.assign(value, from, type, zone(call));
            try {
                return checked(
                        value instanceof Json json ? convertJson(json, options.omitQuotes, call) : assigned, call);
            } catch (TarnException e) {
                String clause = child == ON_EMPTY ? "ON EMPTY" : "ON ERROR";
                throw isAboutValue(e)
                        ? e.wrap(
                                        ErrorCode.DATATYPE_MISMATCH,
                                        "could not coerce " + clause + " expression to the RETURNING type")
                                .withDetail(e.primaryMessage())
                        : e;
            }
        }
    }
}
