package org.tarndb.planner.command.plpgsql;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.expression.ColumnReference;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.expression.FieldSelection;
import org.tarndb.parser.ast.expression.Literal;
import org.tarndb.parser.ast.plpgsql.PlStatement;
import org.tarndb.parser.ast.plpgsql.Sql;
import org.tarndb.parser.ast.query.Select;
import org.tarndb.parser.ast.query.SelectItem;
import org.tarndb.planner.analyzer.BindContext;
import org.tarndb.planner.analyzer.Coercer;
import org.tarndb.planner.analyzer.DeferredScope;
import org.tarndb.planner.analyzer.ExpressionBinder;
import org.tarndb.planner.analyzer.NameResolver;
import org.tarndb.planner.analyzer.RequiredPrivileges;
import org.tarndb.planner.analyzer.RowScope;
import org.tarndb.planner.analyzer.Scope;
import org.tarndb.planner.analyzer.SessionLiterals;
import org.tarndb.planner.api.Parameters;
import org.tarndb.planner.api.PreparedSql;
import org.tarndb.planner.api.Rows;
import org.tarndb.planner.expr.Call;
import org.tarndb.planner.expr.CompiledExpr;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.ExprCompiler;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.expr.ParameterRef;
import org.tarndb.planner.function.RoutineLanguage;
import org.tarndb.planner.function.StoredTimes;
import org.tarndb.planner.function.Variables;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.SearchPath;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.Volatility;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TextStyle;
import org.tarndb.storage.type.TypeKind;

/**
 * An SQL statement or expression in PL/pgSQL. It is bound on first use, and again if the fields of a record, the catalog
 * or the search path change. A <em>simple</em> expression, which has no subquery, is evaluated without a statement.
 * Belongs to one session, and is re-entrant.
 */
final class Fragment {
    private final Sql sql;
    private final Reference[] references;
    private final Variables.Conflict conflict;
    private final boolean readOnly;
    private final SessionLiterals literals;

    /** The only item of a SELECT that has no other clause, or null. */
    private final @Nullable Expression expression;

    /** The type to give to a literal such as {@code 'now'}, or null. */
    private @Nullable SqlType literalType;

    /** Whether the conversion to {@link #literalType} is part of the analysis, so that its result is kept. */
    private boolean isCast;

    private SqlType destination = SqlType.UNKNOWN;
    private @Nullable Variables variables;
    private @Nullable PreparedSql prepared;
    private @Nullable Binding binding;

    /** @param simple the evaluator, or null if the expression needs a statement */
    private record Binding(
            Catalog catalog,
            SearchPath path,
            @Nullable CompiledExpr simple,
            SqlType type,
            SqlType.@Nullable Domain domain,
            RequiredPrivileges privileges,
            boolean isTest,
            boolean hasCondition,
            boolean decidesByTime) {}

    /** A use of a variable. A field of a row becomes a parameter of its own, which an index scan can search for. */
    static final class Reference {
        final Variable variable;
        final List<String> name;
        final @Nullable String field;

        @Nullable
        SqlType variableType;

        int fieldIndex = -1;
        ColumnDef declaration;

        Reference(Variable variable, List<String> name, @Nullable String field) {
            this.variable = variable;
            this.name = name;
            this.field = field;
            this.declaration = new ColumnDef("", SqlType.UNKNOWN, true, null);
        }

        /** Adapts to the current type of the variable, and returns whether the parameter has changed. */
        boolean update(SqlType type, Frame frame) {
            ColumnDef before = declaration;
            boolean wasField = fieldIndex >= 0;
            Converter declared = variable.type();
            variableType = type;
            fieldIndex = field == null ? -1 : Converter.fieldIndex(type, field);
            SqlType.Domain domain = declared != null
                    ? declared.declaration().domain()
                    : variable.name().equals(PlStatement.CASE_SUBJECT) ? frame.caseDomain : null;
            declaration =
                    ColumnDef.of(fieldIndex >= 0 ? type.fields().get(fieldIndex) : new SqlType.Field("", type, domain));
            return wasField != (fieldIndex >= 0) || !declaration.equals(before);
        }

        /** Returns whether this is a column of NEW or OLD, whose times are tracked by column. */
        boolean isTriggerField() {
            return fieldIndex >= 0 && isTriggerData();
        }

        /** Returns whether this is NEW, OLD or a TG_ variable, none of which holds an untracked time. */
        boolean isTriggerData() {
            String text = variable.name();
            return text.equals("new") || text.equals("old") || text.startsWith("tg_");
        }

        boolean reads(ColumnDef column) {
            return fieldIndex < 0
                    ? declaration.type().kind() == TypeKind.ROW
                    : column.name().equals(field);
        }

        List<String> parameterName() {
            return fieldIndex < 0
                    ? name
                    : Stream.concat(name.stream(), Stream.of(declaration.name()))
                            .toList();
        }
    }

    /** Abandons the direct evaluation of an expression. */
    private static final class NeedsStatement extends RuntimeException {
        private static final long serialVersionUID = 1;

        NeedsStatement() {
            super(null, null, false, false);
        }
    }

    Fragment(
            Sql sql,
            List<Reference> references,
            Variables.Conflict conflict,
            boolean readOnly,
            SessionLiterals literals) {
        this.literals = literals;
        this.sql = sql;
        this.references = references.toArray(Reference[]::new);
        this.conflict = conflict;
        this.readOnly = readOnly;
        this.expression = sql.statement() instanceof Select select
                        && select.items().size() == 1
                        && select.items().get(0) instanceof SelectItem.SelectExpression item
                        && !(item.expression() instanceof FieldSelection all && all.field() == null)
                        && select.from().isEmpty()
                        && select.where() == null
                        && select.groupBy() == null
                        && select.having() == null
                        && select.qualify() == null
                ? item.expression()
                : null;
    }

    Sql sql() {
        return sql;
    }

    /** Declares the type to which the value of the expression is converted, and returns this fragment. */
    Fragment assignedTo(@Nullable Converter target) {
        destination = target == null ? SqlType.UNKNOWN : target.type();
        TypeKind kind = destination.kind();
        literalType = kind.isDateTime() || kind.isTimeOfDay() ? destination : null;
        return this;
    }

    boolean isString() {
        return expression instanceof Literal.StringLiteral;
    }

    /**
     * Casts a string literal to the type of an assignment's destination, and returns this fragment. The session keeps
     * the result, whereas a literal that is an initial or a returned value is read in each execution.
     */
    Fragment castTo(SqlType type) {
        if (!(isCast && type.equals(literalType))
                && (type.kind().isDateTime()
                        || type.kind().isTimeOfDay()
                        || type.dependsOnZone()
                        || TextStyle.appliesToInput(type))) {
            literalType = type;
            isCast = true;
            binding = null;
        }
        return this;
    }

    /** Evaluates an expression, and leaves the type of its value in {@link Frame#lastType}. */
    @Nullable
    Object evaluate(Frame frame) {
        Parameters arguments = arguments(frame, 0);
        if (isRowCopy()) {
            if (references[0].fieldIndex >= 0) {
                reportReads(frame, false);
            }
            ColumnDef source = references[0].declaration;
            Catalog catalog = frame.statements().catalog();
            frame.lastType = source.type();
            frame.lastCatalog = catalog;
            frame.lastDomain =
                    source.domain() == null ? null : source.refresh(catalog).domain();
            return arguments.value(0);
        }
        Binding bound = bind(frame);
        if (!bound.privileges.requirements().isEmpty()) {
            openDefinitions(bound, frame, false);
            bound = bind(frame); // A migration may have waited for a new definition.
        }
        if (bound.simple == null) {
            return query(frame);
        }
        if (!bound.privileges.requirements().isEmpty()) {
            bound.privileges.check(frame.session().services().authorizer());
            openDefinitions(bound, frame, true);
        }
        frame.session().services().onLookup(bound.privileges.names());
        reportReads(frame, bound.isTest);
        if (bound.hasCondition) {
            reportDecision(frame, bound.decidesByTime);
        }
        frame.arguments = arguments;
        Object value = bound.simple.value(frame);
        frame.lastType = bound.type;
        frame.lastCatalog = bound.catalog;
        frame.lastDomain = bound.domain;
        return value;
    }

    private static void openDefinitions(Binding bound, Frame frame, boolean isUsed) {
        for (RequiredPrivileges.Requirement used : bound.privileges.requirements()) {
            frame.session().services().openDefinition(used.object(), isUsed, frame.cancellation());
        }
    }

    @Nullable
    Object evaluate(Frame frame, Converter target) {
        Object value = evaluate(frame);
        return target.convert(value, frame.lastType, frame.lastDomain, frame);
    }

    /** Returns whether the expression is a variable with the destination's row type. Its rows keep their version. */
    private boolean isRowCopy() {
        return expression instanceof ColumnReference column
                && references.length == 1
                && references[0].name.size() == column.name().parts().size()
                && references[0].declaration.type().baseType().isVersionOf(destination.baseType());
    }

    private @Nullable Object query(Frame frame) {
        PreparedSql statement = prepare(frame);
        try (Rows rows = frame.statements()
                .execute(statement, arguments(frame), readOnly, 2)
                .rows()) {
            int columns = Objects.requireNonNull(rows).columns().size();
            if (columns != 1) {
                throw new TarnException(ErrorCode.SYNTAX_ERROR, "query returned " + columns + " columns");
            }
            boolean found = rows.next();
            Object value = found ? rows.get(0) : null;
            if (found && rows.next()) {
                throw new TarnException(ErrorCode.MORE_THAN_ONE_ROW, "query returned more than one row");
            }
            frame.lastCatalog = frame.statements().catalogOf(statement);
            frame.lastType = rows.columns().get(0).type();
            frame.lastDomain = rows.columns().get(0).domain();
            return value;
        }
    }

    /** Returns the statement for the current types of the variables. */
    PreparedSql prepare(Frame frame) {
        for (Reference reference : references) {
            follow(reference, frame);
        }
        followLiterals(frame);
        if (prepared == null) {
            prepared = frame.statements().prepare(sql.text(), variables(frame), literals);
        }
        return prepared;
    }

    private void followLiterals(Frame frame) {
        if (literals.found()
                && literals.forgetIfChanged(
                        frame.statements().catalog(), frame.session().searchPath())) {
            prepared = null;
            binding = null;
        }
    }

    /** Returns the current values for the result of {@link #prepare}. */
    Parameters arguments(Frame frame) {
        Map<String, Variables.Table> tables = variables(frame).tables();
        reportReads(frame, false);
        return withTables(arguments(frame, tables.size()), tables, frame);
    }

    private static void reportDecision(Frame frame, boolean readsTime) {
        RoutineLanguage.TriggerData trigger = frame.call.trigger();
        if (trigger != null && trigger.table() instanceof TableDef table) {
            frame.session().services().storedTimes().onTriggerDecision(table, readsTime);
        }
    }

    /** Reports the columns that a trigger uses. Any variable of a row type may be a copy of its old or new row. */
    private void reportReads(Frame frame, boolean isTest) {
        RoutineLanguage.TriggerData trigger = frame.call.trigger();
        StoredTimes times =
                trigger == null ? StoredTimes.NONE : frame.session().services().storedTimes();
        if (times.reads() > 0 && trigger != null && trigger.table() instanceof TableDef table) {
            times.onTriggerRead(
                    table,
                    ordinal -> Stream.of(references)
                            .anyMatch(
                                    reference -> reference.reads(table.columns().get(ordinal))),
                    isTest);
        }
    }

    private Parameters arguments(Frame frame, int extra) {
        Parameters arguments = new Parameters(references.length + extra);
        for (int i = 0; i < references.length; i++) {
            Reference reference = references[i];
            follow(reference, frame);
            Object value = frame.values[reference.variable.slot()];
            arguments.set(
                    i,
                    reference.declaration.type(),
                    value == null || reference.fieldIndex < 0
                            ? value
                            : SqlType.elements(value).get(reference.fieldIndex));
        }
        return arguments;
    }

    @SuppressWarnings("ReferenceEquality") // An equal type only causes a check.
    private void follow(Reference reference, Frame frame) {
        SqlType type = frame.typeOf(reference.variable.slot());
        if (type != reference.variableType && reference.update(type, frame)) {
            variables = null;
            prepared = null;
            binding = null;
        }
    }

    /** Returns the names and values of the variables in the statement, for an error detail. */
    String describeArguments(Frame frame) {
        Parameters arguments = arguments(frame, 0);
        StringJoiner text = new StringJoiner(", ");
        for (int i = 0; i < references.length; i++) {
            text.add(String.join(".", references[i].parameterName()) + " = "
                    + references[i].declaration.type().literal(arguments.value(i)));
        }
        return text.toString();
    }

    private Variables variables(Frame frame) {
        Map<String, Variables.Table> tables = tables(frame, references.length);
        if (variables == null || !variables.tables().equals(tables)) {
            Map<List<String>, Integer> names = new HashMap<>();
            List<ColumnDef> declarations = new ArrayList<>();
            for (Reference reference : references) {
                names.put(reference.parameterName(), declarations.size());
                declarations.add(reference.declaration);
            }
            variables = new Variables(names, declarations, conflict, tables, null);
            prepared = null;
        }
        return variables;
    }

    /** Returns the transition tables of a trigger, as parameters from an index on. */
    static Map<String, Variables.Table> tables(Frame frame, int firstParameter) {
        RoutineLanguage.TriggerData trigger = frame.call.trigger();
        if (trigger == null || trigger.transitionTables().isEmpty()) {
            return Map.of();
        }
        Map<String, Variables.Table> tables = new HashMap<>();
        trigger.transitionTables().keySet().stream()
                .sorted()
                .forEach(name -> tables.put(
                        name,
                        new Variables.Table(
                                firstParameter + tables.size(), trigger.table().columns())));
        return tables;
    }

    /** Completes the arguments of a statement. No analysis covers it, so in a trigger it may test the time. */
    static Parameters withTables(Parameters arguments, Map<String, Variables.Table> tables, Frame frame) {
        reportDecision(frame, true);
        RoutineLanguage.TriggerData trigger = frame.call.trigger();
        if (trigger != null) {
            tables.forEach((name, table) -> arguments.set(
                    table.parameter(),
                    SqlType.UNKNOWN,
                    trigger.transitionTables().get(name)));
        }
        return arguments;
    }

    @SuppressWarnings("ReferenceEquality") // Catalogs are compared by identity.
    private Binding bind(Frame frame) {
        Catalog catalog = frame.statements().catalog();
        SearchPath path = frame.session().searchPath();
        followLiterals(frame);
        Binding bound = binding;
        if (bound != null && bound.catalog == catalog && (bound.path == path || bound.path.equals(path))) {
            return bound;
        }
        BindContext context = new BindContext(new NameResolver(catalog, path), null, frame.cancellation());
        context.setVariables(variables(frame));
        context.setStatement(frame);
        context.setLiterals(literals);
        Expr simple = bindSimple(context);
        boolean isTest = simple != null && Exprs.onlyTestsEquality(simple);
        binding = new Binding(
                catalog,
                path,
                ExprCompiler.compileOptional(simple),
                simple == null ? SqlType.UNKNOWN : simple.type(),
                expression == null ? null : context.tree().domainOf(expression),
                context.privileges().result(),
                isTest,
                simple != null
                        && Exprs.mayDecideByTime(simple, this::mayHoldTime)
                        && !(isTest && Stream.of(references).allMatch(Reference::isTriggerData)),
                simple != null && Exprs.mayDecideByTime(simple, part -> false));
        literals.dependOn(binding.privileges, catalog, path);
        return binding;
    }

    /** Returns whether a part of the expression may depend on a time that an earlier one has read. */
    private boolean mayHoldTime(Expr part) {
        return part instanceof ParameterRef variable
                ? !references[variable.index()].isTriggerField()
                        || part.type().kind().isDateTime()
                : part.type().equals(SqlType.BOOLEAN) || (part instanceof Call call && Exprs.isStoredCall(call));
    }

    private @Nullable Expr bindSimple(BindContext context) {
        if (expression == null) {
            return null;
        }
        Scope scope = new DeferredScope(new RowScope(), () -> {
            throw new NeedsStatement();
        });
        try {
            Expr value = new ExpressionBinder(context, scope, "SELECT").bindOperand(expression);
            // A stable function must see the changes of this routine, which only a new statement does.
            if (context.calls(readOnly ? Volatility.VOLATILE : Volatility.STABLE)) {
                return null;
            }
            context.setLiterals(isCast ? literals : null);
            return literalType != null && Coercer.isUnknown(value)
                    ? context.coercer().coerce(value, literalType)
                    : context.coercer().resolve(value);
        } catch (NeedsStatement e) {
            return null;
        }
    }
}
