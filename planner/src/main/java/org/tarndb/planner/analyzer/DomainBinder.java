package org.tarndb.planner.analyzer;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.tarndb.parser.SqlParser;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.planner.expr.ColumnRef;
import org.tarndb.planner.expr.DomainCheck;
import org.tarndb.planner.expr.Expr;
import org.tarndb.storage.catalog.CheckDef;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.DomainDef;

/** Binder for the constraints of domains, which the catalog stores as SQL text. */
public final class DomainBinder {
    private DomainBinder() {}

    /** Returns an expression that checks the value at a position of a row against the domain of a column. */
    public static Expr checkColumn(ColumnDef column, int position, BindContext context) {
        return check(new ColumnRef(position, column.type(), true), requireNonNull(column.domain()), context);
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
                .parseExpression(check.condition().equals(DomainDef.NOT_NULL) ? "value IS NOT NULL" : check.sql());
        return context.inStoredSql(() -> binder(domain, context).bindCondition(node));
    }

    /** Returns a binder in whose scope {@code value} is the only column. */
    public static ExpressionBinder binder(DomainDef domain, BindContext context) {
        return new ExpressionBinder(context, RowScope.of(domain.asTable(), null), "check constraint");
    }
}
