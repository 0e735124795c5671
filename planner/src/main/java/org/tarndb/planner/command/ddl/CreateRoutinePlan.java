package org.tarndb.planner.command.ddl;

import static org.tarndb.planner.analyzer.StatementErrors.errorAt;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.Identifiers;
import org.tarndb.parser.SqlParser;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Node;
import org.tarndb.parser.ast.expression.ColumnReference;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.query.Query;
import org.tarndb.parser.ast.query.Select;
import org.tarndb.parser.ast.query.SelectItem;
import org.tarndb.parser.ast.statement.CallProcedure;
import org.tarndb.parser.ast.statement.ColumnTarget;
import org.tarndb.parser.ast.statement.CreateRoutine;
import org.tarndb.parser.ast.statement.DmlStatement;
import org.tarndb.parser.ast.statement.Explain;
import org.tarndb.parser.ast.statement.ObjectType;
import org.tarndb.parser.ast.statement.OnlineDml;
import org.tarndb.parser.ast.statement.RoutineOption;
import org.tarndb.parser.ast.statement.RoutineParameter;
import org.tarndb.parser.ast.statement.ShowVariable;
import org.tarndb.parser.ast.statement.Statement;
import org.tarndb.parser.ast.statement.WithStatement;
import org.tarndb.parser.print.SqlPrinter;
import org.tarndb.parser.script.ScriptSplitter;
import org.tarndb.parser.script.ScriptStatement;
import org.tarndb.planner.analyzer.AggregateBinder;
import org.tarndb.planner.analyzer.BindContext;
import org.tarndb.planner.analyzer.Coercer;
import org.tarndb.planner.analyzer.ExpressionBinder;
import org.tarndb.planner.analyzer.QueryPlanner;
import org.tarndb.planner.analyzer.RoutineBinder;
import org.tarndb.planner.analyzer.Routines;
import org.tarndb.planner.analyzer.RowScope;
import org.tarndb.planner.analyzer.StatementErrors;
import org.tarndb.planner.analyzer.dml.DmlPlanner;
import org.tarndb.planner.api.ResultColumn;
import org.tarndb.planner.exec.statement.StatementContext;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Literal;
import org.tarndb.planner.expr.ParameterRef;
import org.tarndb.planner.function.Routine;
import org.tarndb.planner.function.RoutineLanguage;
import org.tarndb.planner.function.SessionServices;
import org.tarndb.planner.function.Variables;
import org.tarndb.planner.function.builtin.BuiltinFunctions;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.PseudoType;
import org.tarndb.storage.catalog.RoutineDef;
import org.tarndb.storage.catalog.RoutineDef.Form;
import org.tarndb.storage.catalog.RoutineDef.Mode;
import org.tarndb.storage.catalog.RoutineDef.Parameter;
import org.tarndb.storage.catalog.StoredSql;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;
import org.tarndb.txn.view.ReadView;

/**
 * The plan for CREATE FUNCTION and CREATE PROCEDURE.
 *
 * @param planners creates a query planner for the catalog that is current at execution time
 * @param languages looks up a language by name
 */
public record CreateRoutinePlan(
        CreateRoutine node,
        BiFunction<ReadView, StatementContext, QueryPlanner> planners,
        Function<String, RoutineLanguage> languages) {

    private static final int MAX_ARGUMENTS = 100;

    public void create(DdlContext ddl) {
        RoutineDef routine = define(ddl, ddl.nameForCreate(node.name(), false));
        if (isAggregate()) {
            AggregateBinder.bind(
                    AggregateBinder.sample(routine, SqlType.INTEGER),
                    Literal.ofNull(SqlType.UNKNOWN),
                    ddl.newBindContext()); // Checks the types.
        }
        RoutineDef old = ddl.schema().lockSignature(routine);
        if (old == null || !node.orReplace()) {
            routine = ddl.schema().createObject(routine::withId);
            ddl.own(routine);
            RoutineHandler.afterNewName(ddl, routine);
        } else {
            ddl.latestAuthorizer().requireOwner(old);
            ddl.schema().lock(old);
            ddl.latestAuthorizer().requireOwner(old); // The owner may have changed during the wait.
            requireCompatible(old, routine);
            routine = routine.withId(old.id());
            RoutineHandler.replace(ddl, old, routine);
        }
        if (routine.form() == Form.STRING && "on".equals(services(ddl).setting("check_function_bodies"))) {
            validate(ddl, routine);
        }
    }

    private static SessionServices services(DdlContext ddl) {
        return ddl.session().services();
    }

    private RoutineDef define(DdlContext ddl, ObjectName name) {
        String language = Objects.requireNonNullElse(
                option(RoutineOption.Kind.LANGUAGE), node.body() == null ? "" : RoutineDef.SQL);
        require(!language.isEmpty(), "no language specified");
        Objects.requireNonNull(languages.apply(language));
        List<Parameter> parameters = new ArrayList<>();
        node.parameters().forEach(parameter -> parameters.add(parameter(ddl, parameter, name, parameters)));
        String source = option(RoutineOption.Kind.AS);
        require(source != null || node.body() != null, "no function body specified");
        require(source == null || node.body() == null, "duplicate function body specified");
        RoutineDef routine = new RoutineDef(
                0,
                name,
                node.type() == ObjectType.PROCEDURE,
                parameters,
                result(ddl, name, parameters),
                node.returnsSet(),
                language,
                node.body() == null
                        ? Form.STRING
                        : node.body().atomic() ? Form.ATOMIC : isAggregate() ? Form.AGGREGATE : Form.RETURN,
                new StoredSql(Objects.requireNonNullElse(source, "")),
                RoutineDef.Attributes.initial(node.returnsSet()));
        checkTypes(routine);
        routine = RoutineHandler.withOptions(ddl, routine, node.options());
        return node.body() == null ? routine : routine.withBody(bindBody(ddl, routine, node.body()));
    }

    private boolean isAggregate() {
        return node.type() == ObjectType.AGGREGATE;
    }

    private @Nullable String option(RoutineOption.Kind kind) {
        return node.options().stream()
                .filter(option -> option.kind() == kind)
                .map(RoutineOption::value)
                .findFirst()
                .orElse(null);
    }

    private void require(boolean condition, String message) {
        if (!condition) {
            throw errorAt(node, ErrorCode.INVALID_FUNCTION_DEFINITION, message);
        }
    }

    private Parameter parameter(DdlContext ddl, RoutineParameter syntax, ObjectName routine, List<Parameter> earlier) {
        Parameter parameter = Routines.declare(syntax, ddl.names());
        ddl.lockType(parameter.value(), routine);
        Mode mode = parameter.mode();
        boolean hasArgument = mode.isInput() || node.type() == ObjectType.PROCEDURE;
        for (Parameter other : earlier) {
            require(
                    !hasArgument || other.mode() != Mode.VARIADIC,
                    "VARIADIC parameter must be the last input parameter");
            require(
                    parameter.name().isEmpty()
                            || !parameter.name().equals(other.name())
                            || (mode.isInput() != other.mode().isInput()
                                    && mode.isOutput() != other.mode().isOutput()),
                    "parameter name \"" + parameter.name() + "\" used more than once");
            require(
                    !hasArgument
                            || syntax.defaultValue() != null
                            || other.value().expression() == null,
                    "parameters after one with a default value must also have defaults");
            if (mode == Mode.TABLE && other.mode() != Mode.TABLE && other.mode().isOutput()) {
                throw errorAt(
                        syntax, ErrorCode.SYNTAX_ERROR, "OUT and INOUT arguments are not allowed in TABLE functions");
            }
        }
        require(
                mode != Mode.VARIADIC
                        || (parameter.pseudo() == null
                                ? parameter.value().type().kind() == TypeKind.ARRAY
                                        && parameter.value().scalarDomain() == null
                                : parameter.pseudo().isArray()),
                "VARIADIC parameter must be an array");
        Expression value = syntax.defaultValue();
        if (value == null) {
            return parameter;
        }
        require(mode.isInput(), "only input parameters can have default values");
        BindContext context = ddl.newBindContext();
        Expr bound = RoutineBinder.bindDefault(parameter, value, context);
        if (parameter.pseudo() != null
                && parameter.pseudo().isArray()
                && !Coercer.isUnknown(bound)
                && bound.type().kind() != TypeKind.ARRAY) {
            throw errorAt(
                    value,
                    ErrorCode.DATATYPE_MISMATCH,
                    "argument of DEFAULT must be an array, not type " + bound.type());
        }
        return parameter.withValue(parameter.value().withDefault(ddl.store(value, routine, null, context)));
    }

    private Parameter result(DdlContext ddl, ObjectName routine, List<Parameter> parameters) {
        List<Parameter> outputs = parameters.stream()
                .filter(parameter -> parameter.mode().isOutput())
                .toList();
        if (node.type() == ObjectType.PROCEDURE) {
            return Parameter.of(outputs.isEmpty() ? PseudoType.VOID : PseudoType.RECORD);
        }
        if (isAggregate()) {
            SqlType type = aggregateResult(ddl, SqlType.INTEGER);
            List<PseudoType> inputs = parameters.stream()
                    .map(Parameter::pseudo)
                    .filter(Objects::nonNull)
                    .toList();
            if (!inputs.isEmpty() && !type.equals(aggregateResult(ddl, SqlType.TEXT))) {
                boolean compatible = inputs.get(0).isCompatible();
                if (!type.baseType().equals(SqlType.INTEGER)
                        || inputs.stream().anyMatch(input -> input.isCompatible() != compatible)) {
                    throw StatementErrors.unsupported("an aggregate with this polymorphic result", node);
                }
                return Parameter.of(
                        type.kind() == TypeKind.ARRAY
                                ? compatible ? PseudoType.ANYCOMPATIBLEARRAY : PseudoType.ANYARRAY
                                : compatible ? PseudoType.ANYCOMPATIBLE : PseudoType.ANYELEMENT);
            }
            if (type.isPseudoType()) {
                throw StatementErrors.unsupported("an aggregate that returns " + type, node);
            }
            ColumnDef result = new ColumnDef("", type, true, null);
            return new Parameter(ddl.lockType(result, routine), Mode.OUT, null);
        }
        Parameter implied = outputs.size() == 1
                ? new Parameter(
                        outputs.get(0).value().withName("").withDefault(null),
                        Mode.OUT,
                        outputs.get(0).pseudo())
                : Parameter.of(PseudoType.RECORD);
        if (node.result() == null) {
            require(!outputs.isEmpty(), "function result type must be specified");
            return implied;
        }
        Parameter declared = Routines.declare(node.result(), ddl.names());
        require(
                outputs.isEmpty() || declared.typeOid() == implied.typeOid(),
                "function result type must be " + implied.typeName() + " because of OUT parameters");
        ddl.lockType(declared.value(), routine);
        return declared;
    }

    /** Returns the result type of an aggregate if its polymorphic parameters have a sample element type. */
    private SqlType aggregateResult(DdlContext ddl, SqlType element) {
        QueryPlanner planner = planners.apply(ddl.scope().view(), ddl.session().context());
        Query body = (Query) Objects.requireNonNull(node.body()).statements().get(0);
        return planner.context()
                .withPolymorphicTypes(pseudo -> AggregateBinder.typeFor(pseudo, element), () -> planner.analyze(body))
                .get(0)
                .type()
                .unconstrained();
    }

    private void checkTypes(RoutineDef routine) {
        if (routine.inputs().size() > MAX_ARGUMENTS) {
            throw errorAt(
                    node,
                    ErrorCode.TOO_MANY_ARGUMENTS,
                    "functions cannot have more than " + MAX_ARGUMENTS + " arguments");
        }
        boolean sql = routine.language().equals(RoutineDef.SQL);
        for (Parameter parameter : routine.parametersAndResult().toList()) {
            PseudoType pseudo = parameter.pseudo();
            if (pseudo != null && pseudo.isPolymorphic()) {
                require(
                        routine.inputs().stream()
                                .map(Parameter::pseudo)
                                .anyMatch(input -> input != null
                                        && input.isPolymorphic()
                                        && input.isCompatible() == pseudo.isCompatible()
                                        && (input.isRange() || !pseudo.isRange())),
                        "cannot determine result data type");
                require(
                        routine.form() == Form.STRING || isAggregate(),
                        "a function with an unquoted body cannot have polymorphic arguments");
            } else if (pseudo != null && parameter.mode().isInput()) {
                require(!sql, "SQL functions cannot have arguments of type " + pseudo.sqlName());
                if (pseudo != PseudoType.RECORD) {
                    throw StatementErrors.unsupported("an argument of type " + pseudo.sqlName(), node);
                }
            }
        }
        require(!routine.returnsTrigger() || !sql, "SQL functions cannot return type trigger");
        require(
                !routine.returnsTrigger() || routine.parameters().isEmpty(),
                "trigger functions cannot have declared arguments");
        require(sql || routine.form() == Form.STRING, "an unquoted function body is only valid for language SQL");
    }

    /** Rejects a replacement that would change the meaning of existing calls. */
    private void requireCompatible(RoutineDef old, RoutineDef routine) {
        if (old.procedure() != routine.procedure() || old.isAggregate() != routine.isAggregate()) {
            throw errorAt(node, ErrorCode.WRONG_OBJECT_TYPE, "cannot change routine kind")
                    .withDetail("\"" + old.name() + "\" is a " + old.kind().label() + ".");
        }
        try {
            require(
                    old.returnsSet() == routine.returnsSet() && resultOf(old).equals(resultOf(routine)),
                    "cannot change return type of existing function");
            for (int i = 0; i < old.inputs().size(); i++) {
                Parameter before = old.inputs().get(i);
                Parameter after = routine.inputs().get(i);
                require(
                        before.name().isEmpty() || before.name().equals(after.name()),
                        "cannot change name of input parameter \"" + before.name() + "\"");
                require(
                        before.value().expression() == null || after.value().expression() != null,
                        "cannot remove parameter defaults from existing function");
            }
        } catch (TarnException e) {
            throw e.withHint("Use DROP " + old.kind() + " " + old.signature() + " first.");
        }
    }

    private static List<Object> resultOf(RoutineDef routine) {
        List<Object> result = new ArrayList<>(List.of(routine.result().typeOid()));
        if (routine.result().pseudo() == PseudoType.RECORD) {
            routine.outputs().forEach(output -> result.add(List.of(output.name(), output.typeOid())));
        }
        return result;
    }

    private QueryPlanner planner(DdlContext ddl, RoutineDef routine) {
        QueryPlanner planner = planners.apply(ddl.scope().view(), ddl.session().context());
        planner.context()
                .setVariables(Variables.ofArguments(
                        routine.name().name(), Routine.of(routine).inputs()));
        return planner;
    }

    /** Analyzes a statement, and returns its result columns. Returns null for a statement that is not analyzed yet. */
    static @Nullable List<ResultColumn> analyze(Statement statement, QueryPlanner planner) {
        if (statement instanceof Query query) {
            return planner.analyze(query);
        }
        if (statement instanceof DmlStatement || statement instanceof WithStatement) {
            return DmlPlanner.plan(statement, planner).columns();
        }
        if (statement instanceof CallProcedure node) {
            List<Expr> values = new ExpressionBinder(planner.context(), new RowScope(), "CALL arguments")
                    .bindOperands(RoutineBinder.values(node.call()));
            if (!RoutineBinder.procedure(planner.context(), node.call(), values)
                    .routine()
                    .definition()
                    .outputs()
                    .isEmpty()) {
                throw errorAt(
                        node,
                        ErrorCode.FEATURE_NOT_SUPPORTED,
                        "an SQL body cannot call a procedure with output parameters");
            }
        }
        return statement instanceof Explain || statement instanceof ShowVariable || statement instanceof CallProcedure
                ? null
                : List.of();
    }

    private static void checkResult(RoutineDef routine, @Nullable List<ResultColumn> columns) {
        if (columns != null && !routine.returnsVoid() && !routine.isAggregate()) {
            Routines.returnsFields(Routine.of(routine), columns);
        }
    }

    /** Returns the statements of an unquoted body in the form that views are stored in, and locks what they use. */
    private StoredSql bindBody(DdlContext ddl, RoutineDef routine, CreateRoutine.Body body) {
        List<StoredSql> statements = new ArrayList<>();
        List<ResultColumn> columns = List.of();
        for (Statement statement : body.statements()) {
            if (statement instanceof OnlineDml) {
                throw StatementErrors.unsupported("ONLINE in the body of a routine", statement);
            }
            QueryPlanner planner = planner(ddl, routine);
            BindContext context = planner.context().withCompleteTree();
            Supplier<@Nullable List<ResultColumn>> analysis =
                    () -> context.withFixedLiterals(() -> analyze(statement, planner));
            columns = isAggregate()
                    ? context.withPolymorphicTypes(pseudo -> AggregateBinder.typeFor(pseudo, SqlType.INTEGER), analysis)
                    : analysis.get();
            SelectItem result =
                    body.atomic() ? null : ((Select) statement).items().get(0);
            QueryReferences.rejectFixedCsn(statement);
            StoredSql stored = new BodyReferences(context, result).store(statement);
            if (!isAggregate()) {
                QueryReferences.requireUnambiguous("body", () -> bindAgain(ddl, routine, stored));
            }
            statements.add(stored);
        }
        checkResult(routine, columns);
        return ddl.lockUses(
                StoredSql.join(statements), routine.name(), ddl.names().catalog());
    }

    private void bindAgain(DdlContext ddl, RoutineDef routine, StoredSql statement) {
        QueryPlanner planner = planner(ddl, routine);
        planner.context().withCompleteTree().inStoredSql(statement, () -> {
            planner.context().setVariables(Variables.ofArguments(Routine.of(routine.withBody(statement))));
            analyze(new SqlParser().parse(statement.text()), planner);
            return statement;
        });
    }

    /** The converter for a body that runs under the caller's search path, so even built-in functions are qualified. */
    static final class BodyReferences extends QueryReferences {
        /** The item that stands for the expression of RETURN, which cannot have an alias. */
        private final @Nullable SelectItem result;

        BodyReferences(BindContext bound, @Nullable SelectItem result) {
            super(bound);
            this.result = result;
        }

        @Override
        protected SqlPrinter selectItems(List<SelectItem> items) {
            return result instanceof SelectItem.SelectExpression value && items.contains(value)
                    ? add(" ").expression(value.expression())
                    : super.selectItems(items);
        }

        /** Replaces a parameter that the routine's name qualifies with its number. */
        @Override
        Expression equivalent(Expression node) {
            return node instanceof ColumnReference column
                            && !column.name().isSimple()
                            && tree.of(node).value instanceof ParameterRef parameter
                    ? new org.tarndb.parser.ast.expression.Parameter(parameter.index(), node.position())
                    : super.equivalent(node);
        }

        @Override
        SqlPrinter builtIn(Identifier function) {
            return BuiltinFunctions.REGISTRY.contains(function.text())
                    ? name(Identifiers.qualified(List.of(Catalog.PG_CATALOG, function.text())))
                    : name(function);
        }

        @Override
        protected List<ColumnTarget> insertedColumns(Node insert, List<ColumnTarget> listed) {
            List<Expression> implied = tree.of(insert).expansion;
            return implied == null
                    ? listed
                    : implied.stream().map(ColumnTarget::of).toList();
        }
    }

    /** Checks a quoted body. A SQL body is analyzed too, unless its types are not known yet. */
    private void validate(DdlContext ddl, RoutineDef routine) {
        languages.apply(routine.language()).validate(routine, ddl.session().context());
        if (!routine.language().equals(RoutineDef.SQL)
                || routine.parameters().stream().anyMatch(Parameter::isPolymorphic)) {
            return;
        }
        List<ResultColumn> columns = List.of();
        try {
            for (ScriptStatement text : ScriptSplitter.split(routine.body().text())) {
                QueryPlanner planner = planner(ddl, routine);
                planner.context().enterRoutine(routine);
                columns = analyze(new SqlParser().parse(text.text()), planner);
            }
            checkResult(routine, columns);
        } catch (TarnException e) {
            throw e.withContext("SQL function \"" + routine.name().name() + "\"");
        }
    }
}
