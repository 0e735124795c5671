package org.tarndb.planner.session;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.analyzer.BindContext;
import org.tarndb.planner.analyzer.DomainBinder;
import org.tarndb.planner.analyzer.ParameterTypes;
import org.tarndb.planner.api.Parameters;
import org.tarndb.planner.exec.statement.CommandPlan;
import org.tarndb.planner.expr.CompiledExpr;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.ExprCompiler;
import org.tarndb.planner.expr.Literal;
import org.tarndb.planner.expr.ParameterRef;
import org.tarndb.planner.function.EvaluationContext;
import org.tarndb.planner.prepare.PlannedStatement;
import org.tarndb.planner.settings.SessionSettings;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.SearchPath;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.Casts;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/**
 * The parameters of a named statement. As in PostgreSQL, they keep the types of the first plan, and every argument must
 * be a valid value of its type even if the plan does not read it. Not thread-safe.
 */
final class FixedParameters {
    private final SessionReadViews views;
    private final SessionSettings settings;
    private final List<ColumnDef> declarations;
    private final boolean hasUserTypes;
    private List<SqlType> types;

    /** The catalog whose enum labels, composite fields and domain constraints the declarations have. */
    private @Nullable Catalog catalog;

    private List<CompiledExpr> checks = List.of();
    /** The search path and user for which the checks were compiled, or null if the checks are stale. */
    private @Nullable SearchPath checksPath;

    FixedParameters(StatementPreparer preparer, List<ColumnDef> declarations) {
        this.views = preparer.transaction().views();
        this.settings = preparer.settings();
        this.declarations = new ArrayList<>(declarations);
        this.types = declarations.stream().map(ColumnDef::type).toList();
        this.hasUserTypes = declarations.stream()
                .anyMatch(declaration -> declaration.domain() != null
                        || !declaration.typeAddresses().isEmpty());
    }

    /** Adds the inferred types to the declared ones, of which there may be more than the statement uses. */
    static FixedParameters of(DefaultPreparedSql prepared, List<@Nullable ColumnDef> declared) {
        List<ColumnDef> declarations = new ArrayList<>();
        PlannedStatement planned = prepared.planned();
        List<SqlType> used = prepared.parameterTypes();
        for (int i = 0; i < Math.max(used.size(), declared.size()); i++) {
            ColumnDef declaration = i < declared.size() ? declared.get(i) : null;
            if (declaration == null || declaration.type().kind() == TypeKind.UNKNOWN) {
                declaration = planned.parameterTargets().get(i);
            }
            if (declaration == null && !(planned.plan() instanceof CommandPlan)) {
                throw ParameterTypes.indeterminate(i);
            }
            declarations.add(
                    declaration != null
                            ? declaration
                            : ParameterTypes.declaration(i < used.size() ? used.get(i) : SqlType.TEXT));
        }
        return new FixedParameters(prepared.preparer(), declarations);
    }

    List<ColumnDef> declarations() {
        return declarations;
    }

    /** Returns the base types as the session currently sees them. Only those of domains have modifiers. */
    List<SqlType> types() {
        if (hasUserTypes) {
            refresh(views.forPlanning(views.view()).catalog());
        }
        return types;
    }

    boolean hasUserTypes() {
        return hasUserTypes;
    }

    private void refresh(Catalog current) {
        if (current != catalog) {
            declarations.replaceAll(declaration -> declaration.refresh(current));
            types = declarations.stream().map(ColumnDef::type).toList();
            catalog = current;
            checksPath = null;
        }
    }

    /** Fails if a type has been dropped. Drivers react to the error code by preparing the statement again. */
    void requireTypes(Catalog current) {
        for (int i = 0; hasUserTypes && i < declarations.size(); i++) {
            for (ObjectAddress type : declarations.get(i).typeAddresses()) {
                if (!current.contains(type)) {
                    throw new TarnException(
                                    ErrorCode.RESULT_TYPE_CHANGED,
                                    "type of parameter $" + (i + 1) + " has been dropped")
                            .withHint("Prepare the statement again.");
                }
            }
        }
    }

    /** Returns whether the arguments are valid without {@link #convert}. */
    boolean accepts(Parameters arguments) {
        for (int i = 0; i < types.size(); i++) {
            if (hasUserTypes || !types.get(i).equals(arguments.type(i))) {
                return false;
            }
        }
        return true;
    }

    /** Converts the arguments of an execution in place, and checks their domains. */
    void convert(Catalog current, EvaluationContext context) {
        requireTypes(current);
        refresh(current);
        Parameters arguments = context.parameters();
        for (int i = 0; i < types.size(); i++) {
            SqlType type = types.get(i);
            SqlType given = Objects.requireNonNull(arguments.type(i));
            Object value = arguments.value(i);
            if (type.kind() == TypeKind.ENUM) {
                value = Casts.cast(value, given, type);
            } else if (!given.equals(type)) {
                // Text is read like an untyped literal. The fields of an interval type give the unit of a number.
                Expr literal = new Literal(given.equals(SqlType.TEXT) ? SqlType.UNKNOWN : given, value);
                SqlType target = type.kind() == TypeKind.INTERVAL ? type : type.unconstrained();
                value = ExprCompiler.compile(BindContext.of(current, settings.searchPath())
                                .coercer()
                                .coerce(literal, target))
                        .value(context);
            }
            if (declarations.get(i).domain() != null) {
                value = Casts.assign(
                        value,
                        type.unconstrained(),
                        type,
                        "$" + (i + 1),
                        settings.info().zone(),
                        settings.info().style());
            }
            arguments.set(i, type, value);
        }
        if (!settings.searchPath().equals(checksPath)) {
            BindContext binder = BindContext.of(current, settings.searchPath());
            checks = IntStream.range(0, types.size())
                    .mapToObj(i -> DomainBinder.check(new ParameterRef(i, types.get(i)), declarations.get(i), binder))
                    .filter(check -> !(check instanceof ParameterRef))
                    .map(ExprCompiler::compile)
                    .toList();
            checksPath = settings.searchPath();
        }
        checks.forEach(check -> check.value(context));
        if (!checks.isEmpty()) {
            arguments.setChecked(List.copyOf(declarations));
        }
    }
}
