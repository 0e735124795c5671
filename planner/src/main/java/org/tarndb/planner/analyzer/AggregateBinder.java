package org.tarndb.planner.analyzer;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.tarndb.parser.Identifiers;
import org.tarndb.parser.SqlParser;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.expression.Cast;
import org.tarndb.parser.ast.expression.ColumnReference;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.expression.FunctionCall;
import org.tarndb.parser.ast.statement.AggregateBody;
import org.tarndb.planner.expr.Call;
import org.tarndb.planner.expr.ColumnRef;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Fold;
import org.tarndb.planner.function.FunctionDefinition;
import org.tarndb.planner.function.Routine;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.PseudoType;
import org.tarndb.storage.catalog.RoutineDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/** The binder for user-defined aggregates. */
public final class AggregateBinder {
    private AggregateBinder() {}

    /** Returns the aggregate's result for a value of {@link Fold#last}. */
    public static Fold bind(Routine call, Expr last, BindContext context) {
        return context.withPolymorphicTypes(pseudo -> actualType(call, pseudo), () -> bindBody(call, last, context));
    }

    /**
     * Returns a call of an aggregate with a sample type for its polymorphic parameters, for checking its definition.
     */
    public static Routine sample(RoutineDef aggregate, SqlType element) {
        return Routine.instantiate(
                aggregate, (parameter, position) -> typeFor(Objects.requireNonNull(parameter.pseudo()), element));
    }

    /** Returns the actual type of a polymorphic type, given the element type of its family. */
    public static SqlType typeFor(PseudoType pseudo, SqlType element) {
        if (pseudo.isRange() || pseudo == PseudoType.ANYENUM) {
            throw new TarnException(
                    ErrorCode.FEATURE_NOT_SUPPORTED,
                    "an aggregate state of type " + pseudo.sqlName() + " is not supported");
        }
        if (pseudo.isArray() && element.kind() == TypeKind.ARRAY) {
            throw new TarnException(ErrorCode.UNDEFINED_OBJECT, "could not find array type for data type " + element);
        }
        return pseudo.isArray() ? SqlType.array(element) : element;
    }

    private static SqlType actualType(Routine call, PseudoType wanted) {
        for (int i = 0; i < call.parameters().size(); i++) {
            PseudoType pseudo = call.definition().parameters().get(i).pseudo();
            SqlType type = call.parameters().get(i).type();
            if (pseudo != null && pseudo.isCompatible() == wanted.isCompatible()) {
                return typeFor(wanted, pseudo.isArray() ? type.element() : type);
            }
        }
        throw new TarnException(ErrorCode.INVALID_FUNCTION_DEFINITION, "cannot determine transition data type");
    }

    /** Rejects a function that accepts a polymorphic argument only because of the actual type in this call. */
    private static void requirePolymorphic(FunctionCall node, Expr bound, BindContext context) {
        RoutineDef stored = context.tree().routineOf(node.name());
        for (int i = 0; i < node.arguments().size(); i++) {
            PseudoType given =
                    PseudoType.find(((Cast) node.arguments().get(i)).type().builtinName());
            PseudoType declared = stored != null
                    ? stored.inputs()
                            .get(Math.min(i, stored.inputs().size() - 1))
                            .pseudo()
                    : bound instanceof Call call && call.function() instanceof FunctionDefinition builtIn
                            ? builtIn.pseudoTypeOf(i)
                            : null;
            if (given != null
                    && given.isPolymorphic()
                    && (declared == null || declared.isCompatible() != given.isCompatible())) {
                throw new TarnException(
                        ErrorCode.UNDEFINED_FUNCTION,
                        "function " + node.name() + " does not exist for argument type " + given.sqlName());
            }
        }
    }

    private static Fold bindBody(Routine routine, Expr last, BindContext context) {
        RoutineDef aggregate = routine.definition();
        AggregateBody body =
                AggregateBody.of(new SqlParser().parse(aggregate.body().text()));
        return context.inStoredSql(aggregate.body(), () -> {
            List<ColumnDef> columns = new ArrayList<>(
                    List.of(context.declare(body.initial().type()).withName("0")));
            routine.inputs().forEach(input -> columns.add(input.withName(String.valueOf(columns.size()))));
            ExpressionBinder binder = new ExpressionBinder(
                    context,
                    RowScope.of(TableDef.builder(0, aggregate.name())
                            .columns(columns)
                            .build()),
                    "the functions of an aggregate");
            Expr initial = binder.bind(body.initial());
            Expr step = binder.bind(withColumns(body.step(), columns));
            requirePolymorphic(body.step(), step, context);
            RoutineDef stored = context.tree().routineOf(body.step().name());
            boolean strict = stored != null
                    ? stored.attributes().strict()
                    : step instanceof Call call && call.function().nullPolicy().isStrict();
            if (!step.type().unconstrained().equals(initial.type().unconstrained())) {
                throw new TarnException(
                        ErrorCode.DATATYPE_MISMATCH,
                        "return type of transition function " + body.step().name() + " is not " + initial.type());
            }
            if (strict
                    && body.initialText() == null
                    && !columns.get(1).type().equals(initial.type().unconstrained())) {
                throw new TarnException(
                        ErrorCode.INVALID_FUNCTION_DEFINITION,
                        "a strict transition function needs INITCOND unless the state has the type of the input");
            }
            Expr finish = body.finish() == null
                    ? new ColumnRef(0, initial.type().unconstrained(), true)
                    : binder.bind(withColumns(body.finish(), columns.subList(0, 1)));
            if (body.finish() != null) {
                requirePolymorphic(FunctionCall.of(body.finish().name(), List.of(body.initial())), finish, context);
            }
            return new Fold(last, new Fold.Transition(aggregate.name().toString(), initial, step, strict), finish);
        });
    }

    private static Expression withColumns(FunctionCall call, List<ColumnDef> columns) {
        return FunctionCall.of(
                call.name(),
                columns.stream()
                        .<Expression>map(column ->
                                new ColumnReference(Identifiers.qualified(List.of(column.name())), Position.NONE))
                        .toList());
    }
}
