package org.tarndb.planner.analyzer.query;

import java.util.List;
import org.apache.calcite.rel.RelNode;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.analyzer.JoinTree;
import org.tarndb.planner.analyzer.OutputColumn;
import org.tarndb.planner.api.ResultColumn;
import org.tarndb.planner.expr.Expr;

/**
 * A query whose last projection has not been built yet, so that its consumer can still choose the types of untyped
 * literals and parameters.
 *
 * @param columns the result columns, as expressions over {@code input}
 * @param source the rows of FROM and WHERE if the query is empty exactly when they are, otherwise null
 * @param merged the derivation of {@code input} if an enclosing locking query merges this one, otherwise null
 */
record AnalyzedQuery(
        RelNode input,
        List<OutputColumn> columns,
        @Nullable Source source,
        @Nullable JoinTree merged) {
    /** A FROM clause, its rows that satisfy WHERE, that condition, and the derivation of the rows. */
    record Source(RelNode from, RelNode rows, Expr where, JoinTree tree) {}

    AnalyzedQuery(RelNode input, List<OutputColumn> columns) {
        this(input, columns, null, null);
    }

    AnalyzedQuery withColumns(List<OutputColumn> converted) {
        return new AnalyzedQuery(input, converted, source, merged);
    }

    static AnalyzedQuery of(RelNode rel, List<ResultColumn> columns) {
        return new AnalyzedQuery(rel, OutputColumn.references(columns, 0));
    }

    RelNode toRel(Subqueries subqueries) {
        return subqueries.project(input, OutputColumn.exprs(columns));
    }
}
