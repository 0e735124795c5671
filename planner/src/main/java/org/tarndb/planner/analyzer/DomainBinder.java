package org.tarndb.planner.analyzer;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.tarndb.parser.SqlParser;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.planner.expr.Call;
import org.tarndb.planner.expr.ColumnRef;
import org.tarndb.planner.expr.DomainCheck;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.FieldChecks;
import org.tarndb.planner.expr.RowField;
import org.tarndb.planner.function.FunctionDefinition;
import org.tarndb.storage.catalog.CheckDef;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.DomainDef;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/** Binder for the constraints of domains, which the catalog stores as SQL text. */
public final class DomainBinder {
    private DomainBinder() {}

    /** Returns an expression that checks the value at a position of a row against all domains in a column's type. */
    public static Expr checkColumn(ColumnDef column, int position, BindContext context) {
        return check(new ColumnRef(position, column.type(), true), column, context);
    }

    /** Returns an expression that checks column 0 against a column's own domain, but not against those of its fields. */
    static Expr checkDomain(ColumnDef column, BindContext context) {
        Expr value = new ColumnRef(0, column.type(), true);
        return column.domain() == null ? value : check(value, column.domain(), context);
    }

    /** Checks a value against the domains of its fields and of a column. Returns the value itself if there are none. */
    public static Expr check(Expr value, ColumnDef column, BindContext context) {
        Expr checked = checkFields(value, context);
        DomainDef.Use domain = column.domain();
        return domain == null || !domain.hasConstraints() ? checked : check(checked, domain, context);
    }

    /** Checks the result of a call if the function builds rows from JSON, which only the binder can check. */
    public static Expr checkResult(String function, List<Expression> arguments, Expr result, BindContext context) {
        if (result instanceof Call call
                && call.function() instanceof FunctionDefinition added
                && added.extension() != null) {
            return checkFields(result, context);
        }
        if (!function.startsWith("json")
                || !function.contains("_record")
                || result.type().kind() != TypeKind.ROW) {
            return result;
        }
        return check(
                result,
                new ColumnDef("", result.type(), true, null)
                        .withDomain(arguments.size() > 1 ? context.domains().of(arguments.get(0)) : null),
                context);
    }

    /** Checks the fields of a new row, or array of rows, against their domains. Returns any other value unchanged. */
    public static Expr checkFields(Expr value, BindContext context) {
        SqlType row = value.type().baseType();
        if (row.kind() != TypeKind.ROW) {
            return value;
        }
        List<Expr> checks = new ArrayList<>();
        for (int i = 0; i < row.fields().size(); i++) {
            Expr field = new RowField(new ColumnRef(0, row, false), i);
            Expr checked = check(field, ColumnDef.of(row.fields().get(i)), context);
            if (!(checked instanceof RowField)) {
                checks.add(checked);
            }
        }
        return checks.isEmpty() ? value : new FieldChecks(value, checks);
    }

    /** Orders the constraints as PostgreSQL does: NOT NULL first, then those of base domains, then by name. */
    static Expr check(Expr operand, DomainDef.Use use, BindContext context) {
        List<DomainCheck.Constraint> constraints = new ArrayList<>();
        collect(use.definition(), context, constraints);
        constraints.sort(Comparator.comparing(constraint ->
                constraint.check() == null || !constraint.check().condition().equals(DomainDef.NOT_NULL)));
        return new DomainCheck(operand, use, constraints);
    }

    private static void collect(DomainDef domain, BindContext context, List<DomainCheck.Constraint> constraints) {
        DomainDef base = domain.value().scalarDomain();
        if (base != null) {
            collect(base, context, constraints);
        } else if (domain.value().domain() != null) {
            constraints.add(new DomainCheck.Constraint(null, checkColumn(domain.value(), 0, context)));
        }
        domain.checks().stream()
                .sorted(Comparator.comparing(CheckDef::name))
                .forEach(
                        check -> constraints.add(new DomainCheck.Constraint(check, condition(domain, check, context))));
    }

    /** Binds the condition of a constraint. The value is column 0. */
    public static Expr condition(DomainDef domain, CheckDef check, BindContext context) {
        Expression node = new SqlParser()
                .parseExpression(
                        check.condition().equals(DomainDef.NOT_NULL) ? "value IS DISTINCT FROM NULL" : check.sql());
        return context.inStoredSql(
                check.condition(), () -> binder(domain, context).bindCondition(node));
    }

    /** Returns a binder in whose scope {@code value} is the only column. */
    public static ExpressionBinder binder(DomainDef domain, BindContext context) {
        return new ExpressionBinder(context, RowScope.of(domain.asTable(), null), "check constraint");
    }
}
