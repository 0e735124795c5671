package org.tarndb.planner.constraint;

import java.util.ArrayList;
import java.util.List;
import org.tarndb.planner.catalog.PgPartitions;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.expr.Call;
import org.tarndb.planner.expr.ColumnRef;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.expr.Literal;
import org.tarndb.planner.expr.Logical;
import org.tarndb.planner.function.Intrinsic;
import org.tarndb.planner.optimizer.predicate.ImplicationProver;
import org.tarndb.planner.optimizer.predicate.TableTerms;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.CheckDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;

/**
 * Proofs from the validated constraints of a table, which let DDL skip a scan. A check also passes if it is NULL, so it
 * cannot be used as a premise. Instead, no row satisfies a condition that implies that some constraint is FALSE.
 */
public final class CheckProofs {
    private CheckProofs() {}

    public static boolean provesNotNull(TableDef table, int ordinal) {
        return excludes(table, isNull(table, ordinal));
    }

    /** Returns whether all rows are within the bound of a partition or, if {@code inside} is false, none is. */
    public static boolean provesBound(TableDef table, Catalog catalog, TableDef partition, boolean inside) {
        if (table.checks().isEmpty()) {
            return false;
        }
        String sql = PgPartitions.exactConstraint(catalog, partition, inside);
        Expr bound = sql == null ? null : bind(table, sql);
        return bound != null && ((inside && bound.equals(Literal.TRUE)) || excludes(table, pushNotDown(bound, inside)));
    }

    private static boolean excludes(TableDef table, Expr condition) {
        List<Expr> violations = new ArrayList<>();
        for (CheckDef check : table.checks()) {
            if (check.validated() && !check.condition().callsRoutines()) {
                violations.add(
                        check.notNull()
                                ? isNull(table, check.column(table))
                                : pushNotDown(bind(table, check.sql()), true));
            }
        }
        // A result that depends on more than the row may have been different for its writer.
        violations.removeIf(violation -> Exprs.dependsOnSession(violation) || Exprs.isVolatile(violation));
        return new ImplicationProver(TableTerms.ofColumns(table))
                .implies(List.of(condition), List.of(Logical.or(violations)));
    }

    /** Returns true if a check without stored functions certainly has the same result for a row at any time. */
    public static boolean dependsOnlyOnRow(TableDef table, String sql) {
        try {
            Expr condition = bind(table, sql);
            return !Exprs.dependsOnSession(condition) && !Exprs.isVolatile(condition);
        } catch (TarnException e) {
            return false; // A Java function may be missing.
        }
    }

    private static Expr bind(TableDef table, String sql) {
        return new RowExpressionBinder(table, "check constraint", sql).bindCheck();
    }

    private static Expr isNull(TableDef table, int ordinal) {
        Expr column = new ColumnRef(ordinal, table.columns().get(ordinal).type(), true);
        return Call.of(Intrinsic.IS_NULL, SqlType.BOOLEAN, column);
    }

    /** Returns a condition or its negation, without NOT above AND and OR. */
    private static Expr pushNotDown(Expr condition, boolean negate) {
        if (condition instanceof Call call && call.function() == Intrinsic.NOT) {
            return pushNotDown(call.arguments().get(0), !negate);
        }
        if (condition instanceof Logical logical) {
            List<Expr> operands = Lists.map(logical.operands(), operand -> pushNotDown(operand, negate));
            return (logical.kind() == Logical.Kind.AND) == negate ? Logical.or(operands) : Logical.and(operands);
        }
        return negate ? Exprs.not(condition) : condition;
    }
}
