package org.tarndb.planner.analyzer.query;

import java.util.List;
import org.apache.calcite.rel.RelNode;
import org.tarndb.planner.analyzer.OutputColumn;
import org.tarndb.planner.api.ResultColumn;

/**
 * A query whose last projection has not been built yet, so that its consumer can still choose the types of untyped
 * literals and parameters.
 *
 * @param columns the result columns, as expressions over {@code input}
 */
record AnalyzedQuery(RelNode input, List<OutputColumn> columns) {
    static AnalyzedQuery of(RelNode rel, List<ResultColumn> columns) {
        return new AnalyzedQuery(rel, OutputColumn.references(columns, 0));
    }

    RelNode toRel(Subqueries subqueries) {
        return subqueries.project(input, OutputColumn.exprs(columns));
    }
}
