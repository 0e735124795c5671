package org.tarndb.planner.analyzer;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.planner.expr.Call;
import org.tarndb.planner.expr.CastExpr;
import org.tarndb.planner.expr.ColumnRef;
import org.tarndb.planner.expr.DomainCheck;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.ExprCompiler;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.expr.FieldChecks;
import org.tarndb.planner.expr.Literal;
import org.tarndb.planner.expr.NormalForm;
import org.tarndb.planner.expr.ParameterRef;
import org.tarndb.planner.expr.RowField;
import org.tarndb.planner.function.BoundedContext;
import org.tarndb.planner.function.ConstantContext;
import org.tarndb.planner.function.EvaluationContext;
import org.tarndb.planner.function.FunctionDefinition;
import org.tarndb.storage.catalog.CheckDef;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.DomainDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.Collation;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;
import org.tarndb.storage.type.TypeOids;

/** Binder for the constraints of domains, which the catalog stores as SQL text. */
public final class DomainBinder {
    private DomainBinder() {}

    /** Returns an expression that checks column 0 against all domains in a column's type. */
    public static Expr checkColumn(ColumnDef column, BindContext context) {
        return check(new ColumnRef(0, column.type(), true), column, context);
    }

    /** Checks a value against the domains of its fields and of a column. Returns the value itself if there are none. */
    public static Expr check(Expr value, ColumnDef column, BindContext context) {
        return check(value, SqlType.UNKNOWN, null, column, context);
    }

    /**
     * Checks a converted value against the domains that it did not have before. As in PostgreSQL, a value, field or
     * element that keeps its domain is not checked again: it may be older than a NOT VALID constraint.
     *
     * @param from the type before the conversion
     * @param known the domain before the conversion
     */
    public static Expr check(
            Expr value, SqlType from, SqlType.@Nullable Domain known, ColumnDef target, BindContext context) {
        Expr checked = checkFields(value, from, context);
        DomainDef.Use domain = target.domain();
        return domain == null || !domain.hasConstraints()
                ? checked
                : check(checked, (DomainDef.Use) known, domain, context);
    }

    /**
     * Returns the domain of some alternatives or compared values, or null. If it is an array of a domain, converts the
     * untyped values to it in place.
     */
    public static DomainDef.@Nullable Use unify(
            List<Expr> values, List<DomainDef.@Nullable Use> domains, BindContext context) {
        if (Collections.frequency(domains, null) == domains.size()) {
            return null;
        }
        ColumnDef array = ExpressionDomains.commonArray(declarations(values, domains));
        if (array == null || values.stream().noneMatch(Coercer::isUnknown)) {
            return ExpressionDomains.common(domains.stream());
        }
        values.replaceAll(value -> Coercer.isUnknown(value) ? input(value, array, context) : value);
        return array.domain();
    }

    /**
     * Rejects the operands of an array operator if they differ in the domain of their elements, or if only one is a
     * vector. Overload resolution sees neither difference. A parameter of the embedded driver is exempt, because its
     * value cannot have a domain.
     */
    public static void requireSameArrays(
            String operator, List<Expr> values, List<DomainDef.@Nullable Use> domains, BindContext context) {
        for (int i = 0; i < values.size(); i++) {
            if (values.get(i).type().kind() == TypeKind.ARRAY) {
                compareArrayTypes(operator, values, domains, context);
                return;
            }
        }
    }

    private static void compareArrayTypes(
            String operator, List<Expr> values, List<DomainDef.@Nullable Use> domains, BindContext context) {
        Map<Long, String> types = new LinkedHashMap<>();
        for (int i = 0; i < values.size() && types.size() < 2; i++) {
            SqlType type = values.get(i).type();
            DomainDef.Use domain = ExpressionDomains.element(domains.get(i), true);
            if (type.kind() == TypeKind.ARRAY && domain != null) {
                types.put(domain.oid(), domain.definition().name() + "[]");
            } else if (type.kind() == TypeKind.ARRAY
                    && !Coercer.isRecord(type.element())
                    && !(values.get(i) instanceof ParameterRef parameter
                            && context.variables() == null
                            && !context.parameters().usesPostgresRules(parameter.index()))) {
                types.put(
                        (long) TypeOids.of(type),
                        ParameterTypes.withoutModifiers(type).toString());
            }
        }
        if (types.size() > 1) {
            throw new TarnException(
                            ErrorCode.UNDEFINED_FUNCTION,
                            "operator does not exist: " + String.join(" " + operator + " ", types.values()))
                    .withHint("You might need to add explicit type casts.");
        }
    }

    static List<ColumnDef> declarations(List<Expr> values, List<DomainDef.@Nullable Use> domains) {
        return IntStream.range(0, domains.size())
                .mapToObj(i -> ParameterTypes.declaration(values.get(i).type()).withDomain(domains.get(i)))
                .toList();
    }

    /** Converts an untyped literal or parameter to a domain. The result has the base type without modifiers. */
    static Expr input(Expr untyped, ColumnDef target, BindContext context) {
        SqlType base = target.type().unconstrained();
        Expr value = context.coercer().coerce(context.parameters().inferFrom(untyped, target), base);
        Expr fitted = NormalForm.foldCast(new CastExpr(value, target.type(), true));
        Expr checked = check(fitted, null, Objects.requireNonNull(target.domain()), context);
        // PostgreSQL checks the elements of an array as it reads the literal.
        if (base.kind() == TypeKind.ARRAY && !context.isStoredSql() && checked instanceof DomainCheck check) {
            checked = fold(check, true);
        }
        return context.coercer().coerce(checked, base);
    }

    /** Runs the checks of the literals in an expression. Table constraints and indexes omit them once created. */
    public static void checkConstants(Expr expr, EvaluationContext statement) {
        Exprs.forEach(expr, part -> {
            if (part instanceof DomainCheck check && check.operand() instanceof Literal) {
                ExprCompiler.compile(check).value(statement);
            }
        });
    }

    /** Checks the result of a call if the function builds rows from JSON, which only the binder can check. */
    public static Expr checkResult(String function, List<Expression> arguments, Expr result, BindContext context) {
        if (result instanceof Call call
                && call.function() instanceof FunctionDefinition added
                && added.extension() != null) {
            return checkFields(result, SqlType.UNKNOWN, context);
        }
        if (!function.startsWith("json")
                || !function.contains("_record")
                || result.type().kind() != TypeKind.ROW) {
            return result;
        }
        return check(
                result,
                new ColumnDef("", result.type(), true, null)
                        .withDomain(arguments.size() > 1 ? context.tree().domainOf(arguments.get(0)) : null),
                context);
    }

    /** Checks the fields of a row, or array of rows, that was converted from a type. Returns any other value unchanged. */
    public static Expr checkFields(Expr value, SqlType from, BindContext context) {
        SqlType row = value.type().baseType();
        return row.kind() == TypeKind.ROW ? checkFields(value, row, from, context) : value;
    }

    private static Expr checkFields(Expr value, SqlType row, SqlType from, BindContext context) {
        List<SqlType.Field> sources =
                from.baseType().kind() == TypeKind.ROW ? from.baseType().fields() : List.of();
        List<Expr> checks = new ArrayList<>();
        for (int i = 0; i < row.fields().size(); i++) {
            Expr field = new RowField(new ColumnRef(0, row, false), i);
            SqlType.Field source = i < sources.size() ? sources.get(i) : new SqlType.Field("", SqlType.UNKNOWN);
            Expr checked = check(
                    field,
                    source.type(),
                    source.domain(),
                    ColumnDef.of(row.fields().get(i)),
                    context);
            if (!(checked instanceof RowField)) {
                checks.add(checked);
            }
        }
        return checks.isEmpty() ? value : new FieldChecks(value, checks);
    }

    /** Orders the constraints as PostgreSQL does: NOT NULL first, then those of base domains, then by name. */
    static Expr check(Expr operand, DomainDef.@Nullable Use known, DomainDef.Use use, BindContext context) {
        if (use.equals(use.array() ? elementsOf(known) : known)) {
            return operand;
        }
        if (context.isPartial() && operand instanceof Literal) {
            return operand; // See checkConstants.
        }
        List<DomainCheck.Constraint> constraints = new ArrayList<>();
        collect(use.definition(), known, context, constraints);
        constraints.sort(Comparator.comparing(constraint ->
                constraint.check() == null || !constraint.check().condition().equals(DomainDef.NOT_NULL)));
        return fold(new DomainCheck(operand, use, constraints), false);
    }

    /**
     * Omits the check of a literal that satisfies the domain, so that the expression can match an index.
     *
     * @param eager whether a violation is thrown now, instead of when a row needs the value
     */
    private static Expr fold(DomainCheck check, boolean eager) {
        if (!(check.operand() instanceof Literal) || Exprs.dependsOnSession(check)) {
            return check;
        }
        try {
            ExprCompiler.compile(check).value(new BoundedContext(ConstantContext.INSTANCE));
            return check.operand();
        } catch (TarnException e) {
            if (eager && (e.code() == ErrorCode.CHECK_VIOLATION || e.code() == ErrorCode.NOT_NULL_VIOLATION)) {
                throw e;
            }
            return check;
        }
    }

    /** Returns the array of a domain that a type is or is based on, or null. */
    static DomainDef.@Nullable Use elementsOf(DomainDef.@Nullable Use domain) {
        while (domain != null && !domain.array()) {
            domain = domain.definition().value().domain();
        }
        return domain;
    }

    private static void collect(
            DomainDef domain,
            DomainDef.@Nullable Use known,
            BindContext context,
            List<DomainCheck.Constraint> constraints) {
        DomainDef base = domain.value().scalarDomain();
        if (base != null) {
            collect(base, known, context, constraints);
        } else if (domain.value().domain() != null) {
            Expr array = new ColumnRef(0, domain.value().type(), true);
            constraints.add(new DomainCheck.Constraint(
                    null, check(array, known, domain.value().domain(), context)));
        }
        domain.checks().stream()
                .sorted(Comparator.comparing(CheckDef::name, SqlType.TEXT::compare))
                .forEach(
                        check -> constraints.add(new DomainCheck.Constraint(check, condition(domain, check, context))));
    }

    /** Binds the condition of a constraint. The value is column 0. */
    public static Expr condition(DomainDef domain, CheckDef check, BindContext context) {
        Expression node = SyntaxCache.expression(
                check.condition().equals(DomainDef.NOT_NULL) ? "value IS DISTINCT FROM NULL" : check.sql());
        return context.inStoredSql(
                check.condition(), () -> binder(domain, context).bindCondition(node));
    }

    /** Returns a binder in whose scope {@code value} is the only column. */
    public static ExpressionBinder binder(DomainDef domain, BindContext context) {
        // As in PostgreSQL, VALUE has the collation of the base type, and not that of the domain.
        ColumnDef value = domain.value();
        Collation base = value.domain() == null
                ? Collation.DEFAULT
                : Collation.of(value.domain().definition().value().type());
        DomainDef uncollated = value.type().baseType().equals(SqlType.NAME)
                        || Collation.of(value.type()).equals(base)
                ? domain
                : domain.withValue(value.withType(base.applyTo(value.type())));
        return new ExpressionBinder(context, RowScope.of(uncollated.asTable()), "check constraint");
    }
}
