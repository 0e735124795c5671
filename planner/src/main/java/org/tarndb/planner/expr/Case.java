package org.tarndb.planner.expr;

import java.util.List;
import org.tarndb.storage.type.SqlType;

/**
 * A searched CASE expression. Each condition and result is evaluated only for the rows that reach it. Results are cast
 * to {@code type}.
 */
public record Case(List<When> branches, Expr otherwise, SqlType type) implements Expr {
    /** A {@code WHEN condition THEN result} branch. */
    public record When(Expr condition, Expr result) {}

    public Case {
        branches = List.copyOf(branches);
    }

    @Override
    public boolean nullable() {
        return otherwise.nullable()
                || branches.stream().anyMatch(branch -> branch.result().nullable());
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder("CASE");
        for (When branch : branches) {
            text.append(" WHEN ").append(branch.condition).append(" THEN ").append(branch.result);
        }
        return text.append(" ELSE ").append(otherwise).append(" END").toString();
    }
}
