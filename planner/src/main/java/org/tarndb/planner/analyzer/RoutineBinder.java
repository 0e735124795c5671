package org.tarndb.planner.analyzer;

import static org.tarndb.planner.analyzer.StatementErrors.errorAt;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.SqlParser;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Node;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.expression.FunctionCall;
import org.tarndb.parser.ast.expression.NamedArgument;
import org.tarndb.parser.ast.plpgsql.PlStatement;
import org.tarndb.parser.ast.query.Select;
import org.tarndb.parser.ast.query.SelectItem;
import org.tarndb.parser.ast.statement.Statement;
import org.tarndb.parser.error.ParseException;
import org.tarndb.parser.script.ScriptSplitter;
import org.tarndb.parser.script.ScriptStatement;
import org.tarndb.planner.catalog.PgRoutines;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.expr.Call;
import org.tarndb.planner.expr.Case;
import org.tarndb.planner.expr.CastExpr;
import org.tarndb.planner.expr.ColumnRef;
import org.tarndb.planner.expr.CorrelationRef;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.expr.Let;
import org.tarndb.planner.expr.Literal;
import org.tarndb.planner.expr.Logical;
import org.tarndb.planner.expr.ParameterRef;
import org.tarndb.planner.expr.Subquery;
import org.tarndb.planner.function.AvailableExtension;
import org.tarndb.planner.function.Coercions;
import org.tarndb.planner.function.Intrinsic;
import org.tarndb.planner.function.ResolvedCall;
import org.tarndb.planner.function.Routine;
import org.tarndb.planner.function.RoutineMatch;
import org.tarndb.planner.function.Variables;
import org.tarndb.planner.function.builtin.BuiltinFunctions;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.DomainDef;
import org.tarndb.storage.catalog.Namespace;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.OperatorDef;
import org.tarndb.storage.catalog.PseudoType;
import org.tarndb.storage.catalog.RoutineDef;
import org.tarndb.storage.catalog.SearchPath;
import org.tarndb.storage.catalog.StoredSql;
import org.tarndb.storage.catalog.Volatility;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/** The binder for one call whose name may denote a stored function or procedure. */
public final class RoutineBinder {

    /** The names that are syntax in PostgreSQL, so that a stored function cannot hide them. */
    private static final Set<String> CONSTRUCTS = Set.of("coalesce", "greatest", "least", "nullif", "grouping");

    /** The functions whose keyword syntax the syntax tree does not record. */
    private static final Set<String> KEYWORD_CALLS = Set.of("extract", "position", "similar_to_escape");

    private static final int MAX_INLINED_NODES = 1000;

    /**
     * A resolved call.
     *
     * @param arguments the value of each input parameter
     * @param positions the position of the parameter that each argument in the syntax tree belongs to
     */
    public record Bound(Routine routine, List<Expr> arguments, List<Integer> positions) {

        public ResolvedCall call() {
            return ResolvedCall.of(routine, Exprs.types(arguments));
        }
    }

    private final BindContext context;
    private final FunctionCall node;
    private final List<@Nullable List<RoutineDef>> path;

    private boolean isOperator;

    private RoutineBinder(BindContext context, FunctionCall node, List<@Nullable List<RoutineDef>> path) {
        this.context = context;
        this.node = node;
        this.path = path;
    }

    /** Returns the binder for a call, or null if it cannot denote a stored routine. Stored SQL calls by ID. */
    public static @Nullable RoutineBinder of(BindContext context, FunctionCall node) {
        QualifiedName name = node.name();
        NameResolver names = context.names();
        if (context.isStoredSql()) {
            List<RoutineDef> routines = name.signature() instanceof QualifiedName.RoutineId called
                            && names.catalog().object(called.id()) instanceof RoutineDef routine
                    ? List.of(routine)
                    : context.routinesCalledByName(name);
            return routines.isEmpty() ? null : new RoutineBinder(context, node, Collections.singletonList(routines));
        } else if (isConstruct(name) || hasKeywordSyntax(node)) {
            return null;
        }
        if (name.parts().size() > 2) {
            names.resolve(name); // Checks the name of the database.
        }
        context.recordName(name.texts());
        List<String> schemas = PgRoutines.schemasFor(name.texts(), names.path(), names.catalog());
        boolean isDeclared = Lists.anyMatch(
                schemas,
                schema -> !names.catalog()
                        .routines(new ObjectName(schema, name.last().text()))
                        .isEmpty());
        RoutineBinder binder = isDeclared ? inSchemas(context, node, schemas) : null;
        if (binder == null) {
            SearchPath searched = names.path();
            context.privileges()
                    .addBuiltIn(catalog -> Routines.visible(new NameResolver(catalog, searched), name)
                            .isEmpty());
        }
        return binder;
    }

    /** Returns the binder for the candidates in some schemas, or null if none is a stored routine. */
    private static @Nullable RoutineBinder inSchemas(BindContext context, FunctionCall node, List<String> schemas) {
        QualifiedName name = node.name();
        String last = name.last().text();
        NameResolver names = context.names();
        List<@Nullable List<RoutineDef>> path = new ArrayList<>();
        boolean found = false;
        for (String schema : schemas) {
            List<RoutineDef> routines = names.catalog().routines(new ObjectName(schema, last));
            if (!routines.isEmpty() && !names.path().hasUsage(schema, names.catalog())) {
                throw errorAt(name, ErrorCode.INSUFFICIENT_PRIVILEGE, "permission denied for schema " + schema);
            }
            if (name.signature() instanceof QualifiedName.RoutineId chosen && chosen.isHash()) {
                routines = Lists.filter(routines, routine -> routine.signatureHash() == chosen.id());
            }
            found |= !routines.isEmpty();
            path.add(routines);
            if (schema.equals(Catalog.PG_CATALOG)
                    || Lists.anyMatch(
                            names.catalog().extensions(),
                            extension -> extension.name().schema().equals(schema)
                                    && AvailableExtension.of(extension).declares(last))) {
                path.add(null);
            }
        }
        if (!found) {
            return null;
        }
        context.privileges().dependOnCatalog(); // Any DDL may add a better match.
        if (Collections.frequency(path, null) > 1 && !BuiltinFunctions.REGISTRY.contains(last)) {
            path.remove(null); // The functions of an extension take the position of its schema.
        }
        return new RoutineBinder(context, node, path);
    }

    /**
     * Binds an infix operation as a call if a user-defined operator is the best match, and otherwise returns null.
     *
     * @param operator a symbol, or {@code schema.symbol}
     */
    static @Nullable Expr operator(
            BindContext context, Expression node, String operator, List<Expression> operands, List<Expr> values) {
        if (context.isStoredSql()) {
            return null;
        }
        int dot = operator.lastIndexOf('.');
        String symbol = operator.substring(dot + 1);
        List<String> parts = dot < 0 ? List.of(symbol) : List.of(operator.substring(0, dot), symbol);
        context.recordName(parts);
        SearchPath searched = context.names().path();
        Catalog catalog = context.names().catalog();
        if (!hasOperator(parts, searched, catalog)) {
            context.privileges().addBuiltIn(later -> !hasOperator(parts, searched, later));
            return null;
        }
        context.privileges().dependOnCatalog();
        List<@Nullable List<RoutineDef>> path = new ArrayList<>();
        for (String schema : PgRoutines.schemasFor(parts, searched, catalog)) {
            if (!schema.equals(Catalog.PG_CATALOG) && !searched.hasUsage(schema, catalog)) {
                throw errorAt(node, ErrorCode.INSUFFICIENT_PRIVILEGE, "permission denied for schema " + schema);
            }
            path.add(
                    schema.equals(Catalog.PG_CATALOG)
                            ? null
                            : Lists.map(
                                    OperatorDef.named(catalog, new ObjectName(schema, symbol)),
                                    found -> found.function(catalog)));
        }
        FunctionCall call = FunctionCall.of(new Identifier(symbol, true, node.position()), operands);
        RoutineBinder binder = new RoutineBinder(context, call, path);
        binder.isOperator = true;
        Bound bound = binder.bind(values, false);
        if (bound == null) {
            return null;
        }
        context.tree().record(node).operatorCall = call;
        return context.tree().setDomain(node, context.tree().domainOf(call), binder.toExpr(bound));
    }

    private static boolean hasOperator(List<String> name, SearchPath path, Catalog catalog) {
        String symbol = name.get(name.size() - 1);
        return Lists.anyMatch(
                PgRoutines.schemasFor(name, path, catalog),
                schema -> !catalog.find(Namespace.OPERATOR, new ObjectName(schema, symbol))
                        .isEmpty());
    }

    /** Returns whether a call stands for syntax such as TRIM or SIMILAR TO, which always denotes a built-in function. */
    private static boolean hasKeywordSyntax(FunctionCall node) {
        Identifier name = node.name().last();
        return node.syntax() != null
                || (node.name().isSimple() && !name.quoted() && KEYWORD_CALLS.contains(name.text()));
    }

    static boolean isConstruct(QualifiedName name) {
        return name.isSimple()
                && !name.last().quoted()
                && CONSTRUCTS.contains(name.last().text());
    }

    /** Binds the call of a CALL statement like {@link #bind}. */
    public static Bound procedure(BindContext context, FunctionCall node, List<Expr> values) {
        RoutineBinder binder = of(context, node);
        if (binder == null && BuiltinFunctions.REGISTRY.contains(context.functionName(node))) {
            throw errorAt(node, ErrorCode.WRONG_OBJECT_TYPE, node.name() + " is not a procedure")
                    .withHint("To call a function, use SELECT.");
        }
        return Objects.requireNonNull(
                (binder == null ? new RoutineBinder(context, node, List.of()) : binder).bind(values, true));
    }

    /** Returns the values of a call's arguments, without their names and VARIADIC. */
    public static List<Expression> values(FunctionCall node) {
        return Lists.map(
                node.arguments(), argument -> argument instanceof NamedArgument named ? named.value() : argument);
    }

    private boolean includesBuiltIns() {
        return path.contains(null)
                && context.functions(node.name()).contains(node.name().last().text());
    }

    /** Classifies the call like {@link CallKind#of}. If the overloads differ in kind, this binds the arguments. */
    @Nullable
    CallKind kind(ExpressionBinder binder) {
        Set<@Nullable CallKind> kinds = new HashSet<>();
        for (List<RoutineDef> routines : path) {
            if (routines != null) {
                routines.forEach(routine -> kinds.add(kindOf(routine)));
            } else if (includesBuiltIns()) {
                kinds.add(CallKind.ofBuiltIn(node.name().last().text(), context.functions(node.name())));
            }
        }
        if (kinds.size() == 1) {
            return kinds.iterator().next();
        }
        RoutineMatch match = choose(binder.bindOperands(values(node)), false);
        return match == null ? CallKind.of(node, context.functions(node.name())) : kindOf(match.routine());
    }

    boolean isChosen(ExpressionBinder binder) {
        return !includesBuiltIns() || choose(binder.bindOperands(values(node)), false) != null;
    }

    private static @Nullable CallKind kindOf(RoutineDef routine) {
        return routine.isAggregate() ? CallKind.AGGREGATE : routine.returnsSet() ? CallKind.SET_RETURNING : null;
    }

    /**
     * Returns whether arguments of some types select a routine, or a built-in function if the routine is null.
     *
     * @param variadic whether the last type is that of a VARIADIC array
     */
    public boolean chooses(@Nullable RoutineDef routine, List<ColumnDef> types, boolean variadic) {
        try {
            RoutineMatch match =
                    RoutineMatch.choose(site(types, variadic, false), path, context.functions(node.name()));
            return match == null ? routine == null : match.routine().equals(routine);
        } catch (TarnException ambiguous) {
            return false;
        }
    }

    private RoutineMatch.CallSite site(List<ColumnDef> types, boolean variadic, boolean procedure) {
        List<String> names = new ArrayList<>();
        for (Expression argument : node.arguments()) {
            if (argument instanceof NamedArgument named) {
                Stream.ofNullable(named.name()).map(Identifier::text).forEach(names::add);
                variadic = named.variadic();
            }
        }
        return new RoutineMatch.CallSite(node.name().toString(), types, names, variadic, procedure, isOperator);
    }

    private @Nullable RoutineMatch choose(List<Expr> values, boolean procedure) {
        List<ColumnDef> types = new ArrayList<>();
        for (Expression argument : values(node)) {
            types.add(new ColumnDef("", values.get(types.size()).type(), true, null)
                    .withDomain(context.tree().domainOf(argument)));
        }
        RoutineMatch.CallSite site = site(types, false, procedure);
        RoutineMatch match = RoutineMatch.choose(site, path, context.functions(node.name()));
        if (match == null && (procedure || !includesBuiltIns())) {
            throw StatementErrors.locate(node, site.undefined());
        }
        return match;
    }

    /**
     * Chooses the overload, converts the arguments and adds the defaults. Returns null if a built-in function is best.
     *
     * @param values the bound {@link #values}
     */
    public @Nullable Bound bind(List<Expr> values, boolean procedure) {
        RoutineMatch match = choose(values, procedure);
        if (match == null) {
            return null;
        }
        RoutineDef definition = match.routine();
        requireKind(definition, procedure);
        List<Integer> positions = match.positions();
        List<Expr> all = new ArrayList<>(values);
        positions.stream()
                .skip(values.size())
                .forEach(position -> all.add(bindDefault(definition.parameters().get(position), context)));
        Routine routine =
                withDomains(withDomains(match.instantiate(Exprs.types(all)), match, all, false), match, all, true);
        List<Expression> nodes = values(node);
        SortedMap<Integer, List<Expr>> byParameter = new TreeMap<>();
        for (int i = 0; i < all.size(); i++) {
            int position = positions.get(i);
            ColumnDef target = routine.parameters().get(position);
            if (!definition.parameters().get(position).mode().isInput()) {
                context.coercer().coerce(all.get(i), target.type()); // Determines the type of a statement parameter.
                continue;
            }
            target = isExpanded(match, position) ? RoutineMatch.elementOf(target) : target;
            if (i < nodes.size()) {
                context.tree().record(nodes.get(i)).target = target;
            }
            DomainDef.Use domain = i < nodes.size() ? context.tree().domainOf(nodes.get(i)) : null;
            byParameter.computeIfAbsent(position, unused -> new ArrayList<>()).add(convert(all.get(i), domain, target));
        }
        List<Expr> arguments = new ArrayList<>();
        byParameter.forEach((position, converted) ->
                arguments.add(isExpanded(match, position) ? context.call("array", converted) : converted.get(0)));
        context.coercer().setRoutine(node.name(), routine);
        context.privileges().addCall(definition);
        context.tree().setDomain(node, routine.result().domain());
        return new Bound(routine, arguments, positions.subList(0, values.size()));
    }

    /** Gives one family of polymorphic types a domain, if all its typed arguments have that domain. */
    private Routine withDomains(Routine routine, RoutineMatch match, List<Expr> values, boolean compatible) {
        List<Expression> nodes = values(node);
        List<DomainDef.@Nullable Use> domains = new ArrayList<>();
        for (int i = 0; i < values.size(); i++) {
            int position = match.positions().get(i);
            PseudoType pseudo = routine.definition().parameters().get(position).pseudo();
            if (pseudo != null
                    && pseudo.isPolymorphic()
                    && pseudo.isCompatible() == compatible
                    && !Coercer.isUnknown(values.get(i))) {
                DomainDef.Use domain = i < nodes.size() ? context.tree().domainOf(nodes.get(i)) : null;
                domains.add(
                        pseudo.isArray() && !isExpanded(match, position)
                                ? ExpressionDomains.element(domain, false)
                                : domain);
            }
        }
        DomainDef.Use common = ExpressionDomains.common(domains.stream());
        return common == null ? routine : routine.withDomain(common, compatible);
    }

    private static boolean isExpanded(RoutineMatch match, int position) {
        return match.expandsVariadic()
                && match.routine().parameters().get(position).mode() == RoutineDef.Mode.VARIADIC;
    }

    private void requireKind(RoutineDef definition, boolean procedure) {
        if (definition.procedure() != procedure) {
            throw errorAt(
                            node,
                            ErrorCode.WRONG_OBJECT_TYPE,
                            definition.signature() + (procedure ? " is not a procedure" : " is a procedure"))
                    .withHint(procedure ? "To call a function, use SELECT." : "To call a procedure, use CALL.");
        }
        if (definition.returnsTrigger()) {
            throw errorAt(node, ErrorCode.FEATURE_NOT_SUPPORTED, "trigger functions can only be called as triggers");
        }
    }

    /** Binds the default of a parameter. It remains untyped only if it is a literal for a polymorphic parameter. */
    public static Expr bindDefault(RoutineDef.Parameter parameter, BindContext context) {
        StoredSql sql = Objects.requireNonNull(parameter.value().expression());
        Expression node = new SqlParser().parseExpression(sql.text()); // Each call types its own copy of a literal.
        return context.inStoredSql(sql, () -> bindDefault(parameter, node, context));
    }

    public static Expr bindDefault(RoutineDef.Parameter parameter, Expression node, BindContext context) {
        ExpressionBinder binder = new ExpressionBinder(context, new RowScope(), "DEFAULT expressions");
        SqlType type = parameter.value().type().unconstrained();
        if (parameter.pseudo() != null) {
            return binder.bindOperand(node);
        }
        return type.compositeDef() == null
                ? binder.bind(node, type)
                : binder.bindAssigned(node, parameter.value().withDomain(null));
    }

    /** Converts an argument. The call checks a domain's length or precision, because a cast would truncate. */
    private Expr convert(Expr argument, DomainDef.@Nullable Use domain, ColumnDef target) {
        Expr value = context.coercer().requireConstructor(argument, target.type(), Coercions.Context.IMPLICIT);
        context.parameters().inferFrom(value, target);
        DomainDef.Use required = target.domain();
        if (required == null) {
            return context.coercer().coerce(value, target.type());
        }
        return domain != null && domain.oid() == required.oid()
                ? value
                : DomainBinder.check(
                        context.coercer().coerce(value, target.type().unconstrained()), domain, required, context);
    }

    /** Returns the expression for a call of a scalar function, which is its body if that can be inlined. */
    Expr toExpr(Bound bound) {
        Expr inlined = inline(bound.routine, bound.arguments);
        if (inlined != null) {
            return inlined;
        }
        requireDefinedResult(bound.routine.result().type(), node);
        context.recordCall(bound.routine);
        return Call.of(bound.call(), bound.arguments);
    }

    /** Rejects a record without known fields, because every value has the type that its plan gives it. */
    public static void requireDefinedResult(SqlType type, Node node) {
        if (type.equals(ResolvedCall.UNDEFINED_RECORD)) {
            throw StatementErrors.unsupported("calling a function that returns record outside FROM", node)
                    .withHint("Call it in FROM with a column definition list, or give it OUT parameters.");
        }
    }

    /**
     * Returns the only statement of an SQL body, or the query of a PL/pgSQL body that only returns it. Otherwise null.
     */
    private static @Nullable Statement soleStatement(RoutineDef definition) {
        String text = definition.body().text();
        if (definition.language().equals(RoutineDef.SQL)) {
            List<ScriptStatement> statements = ScriptSplitter.split(text);
            return statements.size() == 1
                    ? new SqlParser().parse(statements.get(0).text())
                    : null;
        }
        PlStatement.Block block = new SqlParser().parseProgram(text, () -> {}).block();
        return block.declarations().isEmpty()
                        && block.handlers().isEmpty()
                        && definition.outputs().isEmpty()
                        && block.body().size() == 1
                        && block.body().get(0) instanceof PlStatement.Return result
                        && !result.next()
                        && result.value() != null
                ? result.value().statement()
                : null;
    }

    /** Returns the expression of a body that only selects or returns one expression, or null for any other body. */
    private static @Nullable Expression soleExpression(RoutineDef definition) {
        if (!(soleStatement(definition) instanceof Select select)
                || select.items().size() != 1
                || !(select.items().get(0) instanceof SelectItem.SelectExpression item)) {
            return null;
        }
        return select.equals(Select.ofItems(select.items(), List.of(), null, select.position()))
                ? item.expression()
                : null;
    }

    /** Returns the body of a function with the arguments in place of the parameters, or null if a call is needed. */
    private @Nullable Expr inline(Routine routine, List<Expr> arguments) {
        RoutineDef definition = routine.definition();
        List<ColumnDef> inputs = routine.inputs();
        if ((!definition.language().equals(RoutineDef.SQL) && definition.volatility() != Volatility.IMMUTABLE)
                || definition.attributes().securityDefiner() // Even its names are resolved as its owner.
                || !Set.of("search_path")
                        .containsAll(definition.attributes().settings().keySet())
                || routine.result().domain() != null
                || routine.result().type().kind() == TypeKind.ROW
                || !Exprs.types(arguments)
                        .equals(inputs.stream().map(ColumnDef::type).toList())
                || arguments.stream().anyMatch(Exprs::isVolatile)) {
            return null;
        }
        return context.inline(definition, inner -> {
            Expr body = bindBody(routine, inner);
            return body == null ? null : substitute(body, definition, arguments);
        });
    }

    /** Returns a body whose column references are the arguments, or null if it is not a simple expression. */
    private static @Nullable Expr bindBody(Routine routine, BindContext inner) {
        try {
            Expression node = soleExpression(routine.definition());
            if (node == null) {
                return null;
            }
            inner.setVariables(Variables.ofArguments(routine));
            ExpressionBinder binder = new ExpressionBinder(inner, new RowScope(), "function bodies");
            Expr value = binder.bind(node);
            return routine.definition().returnsVoid() && !value.type().equals(SqlType.VOID)
                    ? null
                    : toColumns(inner.coercer().require(value, routine.result().type(), "RETURN", node));
        } catch (TarnException | ParseException e) {
            inner.cancellation().throwIfCancelled();
            return null; // The body has a subquery or an aggregate, or the call will report its error.
        }
    }

    private static Expr toColumns(Expr expr) {
        return expr instanceof ParameterRef parameter
                ? new ColumnRef(parameter.index(), parameter.type(), true)
                : Exprs.mapChildren(expr, RoutineBinder::toColumns);
    }

    private @Nullable Expr substitute(Expr body, RoutineDef definition, List<Expr> arguments) {
        boolean changesSession = definition.attributes().changesSession();
        if (changesSession && Exprs.contains(body, Exprs::isStoredCall)) {
            return null;
        }
        if (changesSession || definition.volatility() == Volatility.IMMUTABLE
                ? Exprs.dependsOnSession(body)
                : definition.volatility() == Volatility.STABLE && Exprs.isVolatile(body)) {
            return null;
        }
        List<Expr> nullTests = new ArrayList<>();
        List<Expr> forced = new ArrayList<>();
        int[] uses = new int[arguments.size()];
        Exprs.forEach(body, part -> {
            if (part instanceof ColumnRef column) {
                uses[column.index()]++;
            }
        });
        int size = Exprs.size(body);
        for (int i = 0; i < uses.length; i++) {
            Expr argument = arguments.get(i);
            if (definition.attributes().strict() && !isStrictIn(body, i)) {
                nullTests.add(Call.of(Intrinsic.IS_NULL, SqlType.BOOLEAN, argument));
                uses[i]++;
            }
            // PostgreSQL never inlines PL/pgSQL, so an argument raises its error even if the body does not need it.
            if (!definition.language().equals(RoutineDef.SQL) && Exprs.canFail(argument) && !isStrictIn(body, i)) {
                forced.add(argument);
                uses[i]++;
            }
            if (uses[i] == 0
                    // An outer reference determines the query to which an enclosing aggregate belongs.
                    ? (context.hasVirtualColumns() && Exprs.usesColumns(argument))
                            || Exprs.contains(argument, CorrelationRef.class::isInstance)
                    : uses[i] > 1 && Exprs.contains(argument, RoutineBinder::isExpensive)) {
                return null;
            }
            size += uses[i] * Exprs.size(argument);
        }
        if (size > MAX_INLINED_NODES) {
            return null;
        }
        Expr result = Exprs.replaceColumns(body, column -> arguments.get(column.index()));
        if (!nullTests.isEmpty()) {
            result = new Case(
                    List.of(new Case.When(Logical.or(nullTests), Literal.ofNull(body.type()))), result, body.type());
        }
        for (int i = forced.size() - 1; i >= 0; i--) {
            result = new Let(forced.get(i), result);
        }
        return result;
    }

    /** Returns whether an expression is NULL whenever a column is. */
    private static boolean isStrictIn(Expr expr, int column) {
        if (expr instanceof ColumnRef reference) {
            return reference.index() == column;
        }
        return (expr instanceof CastExpr
                        || (expr instanceof Call call
                                && call.function().nullPolicy().isStrict()))
                && !Exprs.isVolatile(expr)
                && Exprs.children(expr).stream().anyMatch(child -> isStrictIn(child, column));
    }

    private static boolean isExpensive(Expr node) {
        return node instanceof Subquery || Exprs.isStoredCall(node);
    }
}
