package org.tarndb.planner.analyzer;

import static org.tarndb.planner.analyzer.StatementErrors.errorAt;

import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.Identifiers;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Node;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.expression.CaseExpression;
import org.tarndb.parser.ast.expression.ColumnReference;
import org.tarndb.parser.ast.expression.DefaultValue;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.expression.FieldSelection;
import org.tarndb.parser.ast.expression.FunctionCall;
import org.tarndb.parser.ast.expression.Parameter;
import org.tarndb.parser.ast.expression.RowConstructor;
import org.tarndb.parser.ast.expression.ScalarSubquery;
import org.tarndb.parser.ast.expression.Subscript;
import org.tarndb.parser.ast.expression.WholeRow;
import org.tarndb.parser.ast.query.Query;
import org.tarndb.parser.ast.query.SelectItem;
import org.tarndb.planner.analyzer.Scope.BoundSubquery;
import org.tarndb.planner.catalog.ColumnLabels;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.expr.ParameterRef;
import org.tarndb.planner.expr.RowField;
import org.tarndb.planner.function.ResolvedCall;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.DomainDef;
import org.tarndb.storage.catalog.RoutineDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/**
 * The binder that turns syntax-tree expressions into typed expressions, for every kind of statement. It resolves names
 * in a {@link Scope}, and functions and operators in the {@link FunctionRegistry}. Not thread-safe.
 */
public final class ExpressionBinder {
    private static final Set<String> ARRAY_COMPARISONS = Set.of("@>", "<@", "&&", "nullif");

    /**
     * The name of a hidden FROM item that holds {@code merge_action()}. The NUL character prevents clashes with user
     * names.
     */
    public static final String MERGE_ACTION = "\0merge_action";

    private final BindContext context;
    private final Scope scope;
    private final String clause;
    private final Coercer coercer;
    private @Nullable NodeBinder nodeBinder;
    private Map<Expression, String> subqueryLabels = Map.of();
    /** The nodes that have been bound within {@link #bindingOnce}, or null. */
    private @Nullable Map<Expression, Expr> known;

    /** The number of set-returning calls so far, which detects such calls inside conditional constructs. */
    private int setReturningCalls;

    /** Creates a binder. {@code clause} names the place of the expressions in errors, such as "WHERE". */
    public ExpressionBinder(BindContext context, Scope scope, String clause) {
        this.context = context;
        this.scope = scope;
        this.clause = clause;
        this.coercer = context.coercer();
    }

    /** Binds an expression. An untyped literal or parameter becomes text. */
    public Expr bind(Expression node) {
        return coercer.resolve(bindOperand(node));
    }

    /** Binds an expression that must be convertible to a type by an assignment cast. */
    public Expr bind(Expression node, SqlType type) {
        return coercer.require(bindOperand(node), type, clause, node);
    }

    public Expr bindCondition(Expression node) {
        return bind(node, SqlType.BOOLEAN);
    }

    /** Binds a value, or DEFAULT, that is stored in a column. It is converted to the column's type during execution. */
    public Expr bindAssigned(Expression node, ColumnDef target) {
        return node instanceof DefaultValue
                ? DefaultBinder.bind(target, context)
                : coercer.assign(bindFor(node, target.type()), target, node);
    }

    /**
     * Binds an expression. A literal or parameter may remain untyped, so the caller must pass it to {@link Coercer}.
     */
    public Expr bindOperand(Expression node) {
        context.enter();
        try {
            Expr value = known == null ? null : known.get(node);
            value = value == null ? node.accept(nodeBinder()) : value;
            if (known != null && !(node instanceof Parameter)) { // A parameter may get its type in between.
                known.put(node, value);
            }
            context.tree().record(node).value = value;
            return context.variables() != null && value.type().kind() == TypeKind.OID_ALIAS
                    ? withCurrentName(node, value)
                    : value;
        } catch (TarnException e) {
            throw StatementErrors.locate(node, e);
        } finally {
            context.exit();
        }
    }

    /** Looks up the name of a {@code reg*} variable again, because the name or the search path may have changed. */
    private Expr withCurrentName(Expression node, Expr value) {
        return value instanceof ParameterRef || value instanceof RowField || node instanceof Subscript
                ? context.coercer().coerce(context.coercer().coerce(value, SqlType.OID), value.type())
                : value;
    }

    /** Binds each node only once during an action that needs an operand's type before it binds the expression. */
    Expr bindingOnce(Supplier<Expr> action) {
        Map<Expression, Expr> outer = known;
        known = outer == null ? new IdentityHashMap<>() : outer;
        try {
            return action.get();
        } finally {
            known = outer;
        }
    }

    /** Binds an operand that will be converted to a type. */
    Expr bindFor(Expression node, SqlType type) {
        if (node instanceof RowConstructor row && type.compositeDef() != null) {
            List<OutputColumn> fields = values(row, type.fields());
            fields.forEach(field -> context.coercer().addField(field.expr()));
            return context.tree().share(row, RowScope.rowOf(fields));
        }
        return bindOperand(node);
    }

    public List<Expr> bindOperands(List<Expression> nodes) {
        List<Expr> operands = new ArrayList<>();
        for (Expression node : nodes) {
            operands.add(bindOperand(node));
        }
        return operands;
    }

    /**
     * Records the conversions of the arguments of a built-in function. Also gives the untyped arguments of a
     * polymorphic one the domain of the others, in {@code bound}.
     */
    public void resolveArguments(ResolvedCall call, List<Expression> nodes, List<Expr> bound) {
        List<DomainDef.@Nullable Use> domains = domainsOf(nodes);
        String name = call.definition().sqlName();
        if (ARRAY_COMPARISONS.contains(name)) {
            DomainBinder.requireSameArrays(name.equals("nullif") ? "=" : name, bound, domains, context);
        }
        if (context.tree().isComplete()) {
            context.tree().addArguments(call, nodes, DomainBinder.declarations(bound, domains));
        }
        if (Collections.frequency(domains, null) == domains.size()) {
            return;
        }
        List<ColumnDef> types = DomainBinder.declarations(bound, domains);
        for (int i = 0; i < nodes.size(); i++) {
            ColumnDef type = Coercer.isUnknown(bound.get(i)) ? ExpressionDomains.ofParameter(call, i, types) : null;
            if (type != null) {
                bound.set(i, DomainBinder.input(bound.get(i), type, context));
                context.tree().setDomain(nodes.get(i), type.domain());
            }
        }
    }

    List<DomainDef.@Nullable Use> domainsOf(List<Expression> nodes) {
        List<DomainDef.@Nullable Use> domains = new ArrayList<>(nodes.size());
        for (int i = 0; i < nodes.size(); i++) {
            domains.add(context.tree().domainOf(nodes.get(i)));
        }
        return domains;
    }

    /** Binds a select list or a RETURNING clause, expanding {@code *}. */
    public List<OutputColumn> bindSelectList(List<SelectItem> items) {
        return bindSelectList(items, List.of()).stream()
                .map(column -> column.withExpr(coercer.resolve(column.expr())))
                .toList();
    }

    /** Binds a select list whose items may be stored in columns. Items without a target may remain untyped. */
    public List<OutputColumn> bindSelectList(List<SelectItem> items, List<@Nullable ColumnDef> targets) {
        List<OutputColumn> columns = new ArrayList<>(items.size());
        for (SelectItem item : items) {
            if (item instanceof SelectItem.SelectExpression selected
                    && selected.expression() instanceof FieldSelection all
                    && all.field() == null) {
                columns.addAll(fields(all));
            } else if (item instanceof SelectItem.SelectExpression selected) {
                ColumnDef target = columns.size() < targets.size() ? targets.get(columns.size()) : null;
                // A selected row keeps the type record, which Coercer.resolve rejects for a composite column.
                boolean isRow = target != null && target.type().compositeDef() != null;
                OutputColumn column = bindItem(selected.expression(), isRow ? null : target);
                columns.add(
                        selected.alias() == null
                                ? column
                                : column.withLabel(selected.alias().text()));
            } else {
                List<OutputColumn> expanded = expand(((SelectItem.AllColumns) item).qualifier(), item);
                if (context.tree().isComplete()) {
                    context.tree().addStar((SelectItem.AllColumns) item, expanded, scope.row());
                }
                columns.addAll(expanded);
            }
            BindContext.checkLimit(columns.size(), BindContext.MAX_COLUMNS, "columns in a select list");
        }
        return columns;
    }

    /** Returns the selected field, or all fields for {@code (row).*}. Fields of a FROM item have its column aliases. */
    List<OutputColumn> fields(FieldSelection node) {
        Expr row = bind(node.operand());
        if (row.type().kind() != TypeKind.ROW) {
            throw errorAt(node, ErrorCode.WRONG_OBJECT_TYPE, "cannot select a field from type " + row.type());
        }
        if (Coercer.isRecord(row.type()) && hidesFields(node.operand(), row)) {
            throw node.field() == null
                    ? errorAt(node, ErrorCode.WRONG_OBJECT_TYPE, "record type has not been registered")
                    : errorAt(
                            node,
                            ErrorCode.UNDEFINED_COLUMN,
                            "could not identify column \"" + node.field() + "\" in record data type");
        }
        if (node.field() == null) {
            requireExpandable(row, node);
        }
        QualifiedName relation = relationOf(node.operand(), row);
        List<OutputColumn> fields = relation == null ? OutputColumn.fieldsOf(row) : columnsOf(relation, node);
        if (node.field() != null) {
            OutputColumn field = RowScope.find(fields, node.field());
            OutputColumn computed = field == null ? computedField(node, node.operand(), node.field()) : null;
            if (computed != null) {
                return List.of(computed);
            }
            if (field == null) {
                if (relation != null) {
                    RowScope.rejectSystemColumn(QualifiedName.of(node.field()));
                }
                throw errorAt(node.field(), ErrorCode.UNDEFINED_COLUMN, "row has no field \"" + node.field() + "\"");
            }
            fields = List.of(field);
        }
        if (relation != null) {
            context.tree().addColumns(node, relation, fields);
        } else {
            context.tree().addFields(node, row.type(), fields);
        }
        return fields;
    }

    /** Returns whether an expression only passes a record on, so that PostgreSQL does not know its fields. */
    private boolean hidesFields(Expression node, Expr row) {
        if (node instanceof FunctionCall call) {
            return kindOf(call) == CallKind.AGGREGATE
                    || call.over() != null
                    || context.functionName(call).equals("unnest")
                    || Exprs.children(row).stream()
                            .anyMatch(argument -> argument.type().baseType().equals(row.type()));
        }
        return node instanceof CaseExpression
                || node instanceof Subscript
                || node instanceof ScalarSubquery
                || node instanceof FieldSelection;
    }

    /** Replaces each {@code *} in a row of VALUES with the fields that it stands for. */
    public RowConstructor expandStars(RowConstructor row) {
        List<Expression> stars = Lists.filter(row.values(), RowConstructor::isStar);
        if (stars.isEmpty()) {
            return row;
        }
        values(new RowConstructor(stars, row.position()));
        return new RowConstructor(context.tree().expand(row.values()), row.position());
    }

    /** Binds the values of a row constructor, which may remain untyped. */
    public List<OutputColumn> values(RowConstructor row) {
        return values(row, List.of());
    }

    /** Binds the values of a row constructor. An untyped one takes the type of its target, if there is one. */
    private List<OutputColumn> values(RowConstructor row, List<SqlType.Field> targets) {
        List<OutputColumn> values = new ArrayList<>();
        for (Expression value : row.values()) {
            int calls = context.tree().nonScalarCalls;
            if (value instanceof WholeRow all) {
                List<OutputColumn> columns = expand(all.table(), all);
                context.tree().addColumns(all, all.table(), columns);
                values.addAll(columns);
            } else if (value instanceof FieldSelection all && all.field() == null) {
                values.addAll(fields(all));
            } else if (values.size() < targets.size()) {
                ColumnDef field = ColumnDef.of(targets.get(values.size()));
                Expr bound = context.parameters().inferFrom(bindFor(value, field.type()), field);
                values.add(OutputColumn.of(
                                "", StatementErrors.locate(value, () -> coercer.resolveLike(bound, field.type())))
                        .withDomain(context.tree().domainOf(value)));
            } else {
                values.add(OutputColumn.of("", bindOperand(value))
                        .withDomain(context.tree().domainOf(value)));
            }
            if (context.tree().nonScalarCalls > calls && context.tree().isComplete()) {
                context.tree()
                        .expand(List.of(value))
                        .forEach(part -> context.tree().of(part).hasNonScalarCall = true);
            }
        }
        return values;
    }

    /** Returns the FROM item whose columns are the fields of a row value, or null. */
    @Nullable
    QualifiedName relationOf(Expression node, Expr row) {
        QualifiedName name = node instanceof ColumnReference column
                        && variable(column.name()) == null
                        && scope.column(column.name()) == null
                ? column.name()
                : node instanceof WholeRow all ? all.table() : null;
        // The only column of a table function stands for the whole item.
        return name == null
                        || columnsOf(name, node).stream()
                                .limit(1)
                                .anyMatch(first -> first.expr().type().equals(row.type()))
                ? null
                : name;
    }

    /** Binds a value with its label and domain. See {@link #bindAssigned} if it has a target. */
    public OutputColumn bindItem(Expression node, @Nullable ColumnDef target) {
        if (target == null && node instanceof ColumnReference reference) {
            OutputColumn column = column(reference);
            context.tree().record(node).value = context.tree().setDomain(node, column.domain(), column.expr());
            return column;
        }
        Expr value = target == null ? bindOperand(node) : bindAssigned(node, target);
        return OutputColumn.of(ColumnLabels.of(node, subqueryLabels), value)
                .withDomain(context.tree().domainOf(node));
    }

    List<OutputColumn> expand(@Nullable QualifiedName relation, Node node) {
        OutputColumn variable = rowVariable(relation);
        if (variable != null) {
            requireExpandable(variable.expr(), node);
        }
        List<OutputColumn> columns = columnsOf(relation, node);
        columns.forEach(column -> context.tree().addColumn(column, node));
        if (variable != null) {
            columns.forEach(field -> context.tree().addField(variable.expr().type(), Identifiers.of(field.label())));
        }
        return columns;
    }

    /** Rejects the expansion of a record variable whose value has no named type, as PostgreSQL does. */
    private static void requireExpandable(Expr row, Node node) {
        if (row instanceof ParameterRef && row.type().isPseudoType()) {
            throw errorAt(node, ErrorCode.WRONG_OBJECT_TYPE, "record type has not been registered")
                    .withHint("Declare the variable with a composite type, or list its fields.");
        }
    }

    List<OutputColumn> columnsOf(@Nullable QualifiedName relation, Node node) {
        OutputColumn variable = rowVariable(relation);
        List<OutputColumn> columns =
                variable == null ? scope.columns(relation) : OutputColumn.fieldsOf(variable.expr());
        if (columns == null) {
            throw relation == null
                    ? errorAt(node, ErrorCode.SYNTAX_ERROR, "SELECT * with no tables specified is not valid")
                    : missingTable(relation);
        }
        return columns;
    }

    OutputColumn column(ColumnReference node) {
        QualifiedName name = node.name();
        OutputColumn variable = variable(name);
        if (variable != null) {
            return variable;
        }
        OutputColumn column = scope.row().systemColumn(name);
        try {
            column = column != null ? column : scope.column(name);
        } catch (TarnException e) {
            QualifiedName table = name.qualifier();
            OutputColumn computed = e.code() == ErrorCode.UNDEFINED_COLUMN && table != null
                    ? computedField(node, new WholeRow(table, node.position()), name.last())
                    : null;
            if (computed == null) {
                throw e;
            }
            return computed;
        }
        if (column != null) {
            context.tree().addColumn(column, node);
            return column;
        }
        return requireWholeRow(name);
    }

    /** Binds a name that denotes no column. Throws an error unless it denotes a FROM item. */
    private OutputColumn requireWholeRow(QualifiedName name) {
        if (scope.columns(name) != null) {
            return wholeRow(name);
        }
        QualifiedName qualifier = name.qualifier();
        throw qualifier == null
                ? RowScope.undefinedColumn(name, Objects.requireNonNullElse(scope.columns(null), List.of()))
                : missingTable(qualifier);
    }

    /** Binds {@code row.f} as the call {@code f(row)}. Returns null if no stored function accepts the row. */
    private @Nullable OutputColumn computedField(Expression node, Expression row, Identifier name) {
        FunctionCall call = FunctionCall.of(name, List.of(row));
        if (RoutineBinder.of(context, call) == null) {
            return null;
        }
        try {
            context.tree().of(node).expansion = List.of(call);
            return bindItem(call, null);
        } catch (TarnException e) {
            if (e.code() != ErrorCode.UNDEFINED_FUNCTION) {
                throw e;
            }
            return null;
        }
    }

    private @Nullable OutputColumn variable(QualifiedName name) {
        VariableBinder variables = context.variables();
        return variables == null ? null : variables.column(name, scope);
    }

    private @Nullable OutputColumn rowVariable(@Nullable QualifiedName name) {
        VariableBinder variables = context.variables();
        return variables == null || name == null ? null : variables.row(name, scope);
    }

    OutputColumn wholeRow(QualifiedName relation) {
        OutputColumn variable = rowVariable(relation);
        if (variable != null) {
            return variable;
        }
        List<OutputColumn> columns = columnsOf(relation, relation);
        context.tree().addWholeRow(columns);
        OutputColumn row = Objects.requireNonNull(scope.wholeRow(relation));
        if (Coercer.isRecord(row.expr().type())) {
            coercer.addWholeRow(row.expr(), columns);
        }
        return row;
    }

    private static TarnException missingTable(QualifiedName name) {
        return errorAt(name, ErrorCode.UNDEFINED_TABLE, "missing FROM-clause entry for table \"" + name + "\"");
    }

    Expr mergeAction(FunctionCall node) {
        List<OutputColumn> action =
                scope.columns(QualifiedName.of(new Identifier(MERGE_ACTION, true, node.position())));
        if (action == null) {
            throw errorAt(
                    node,
                    ErrorCode.SYNTAX_ERROR,
                    "MERGE_ACTION() can only be used in the RETURNING list of a MERGE command");
        }
        return action.get(0).expr();
    }

    public BoundSubquery subquery(Query query) {
        BoundSubquery subquery = scope.subquery(query);
        if (subquery == null) {
            throw errorAt(query, ErrorCode.FEATURE_NOT_SUPPORTED, "cannot use subquery in " + clause);
        }
        return subquery;
    }

    /** Analyzes the subquery of an expression that needs exactly one column. */
    BoundSubquery singleColumnSubquery(Query query, Expression node) {
        BoundSubquery subquery = subquery(query);
        if (subquery.columns().size() != 1) {
            throw errorAt(node, ErrorCode.SYNTAX_ERROR, "subquery must return only one column");
        }
        subqueryLabels = subqueryLabels.isEmpty() ? new IdentityHashMap<>() : subqueryLabels;
        subqueryLabels.put(node, subquery.columns().get(0).label());
        return subquery;
    }

    /** Classifies a call. Returns null for a scalar or unknown function. */
    public @Nullable CallKind kindOf(FunctionCall call) {
        FunctionCall node = context.parameters().withoutVoid(call);
        RoutineBinder stored = node.over() == null ? RoutineBinder.of(context, node) : null;
        return stored == null ? CallKind.of(node, context.functions(node.name())) : stored.kind(this);
    }

    /** Returns whether a call resolves to a stored function. If built-in ones compete, this binds the arguments. */
    public boolean callsStoredFunction(FunctionCall node) {
        RoutineBinder stored = RoutineBinder.of(context, node);
        return stored != null && stored.isChosen(this);
    }

    Expr nonScalarCall(FunctionCall node, CallKind kind) {
        Expr result = scope.call(node, kind);
        if (result == null) {
            throw kind.notAllowedIn(clause, node);
        }
        RoutineDef routine = context.tree().routineOf(node.name());
        if (routine != null && routine.isAggregate()) {
            return AggregateBinder.bind(
                    Objects.requireNonNull(context.tree().of(node.name()).routine), result, context);
        } else if (routine != null) {
            RoutineBinder.requireDefinedResult(result.type(), node);
        }
        setReturningCalls += kind == CallKind.SET_RETURNING ? 1 : 0;
        return result;
    }

    /** Binds an operand that is evaluated only for some rows, and therefore cannot return a set. */
    Expr bindConditional(Expression node, String construct) {
        int before = setReturningCalls;
        Expr operand = bindOperand(node);
        if (setReturningCalls != before) {
            throw CallKind.SET_RETURNING.notAllowedIn(construct, node);
        }
        return operand;
    }

    private NodeBinder nodeBinder() {
        if (nodeBinder == null || nodeBinder.tree != context.tree()) {
            nodeBinder = new NodeBinder(this, context);
        }
        return nodeBinder;
    }
}
