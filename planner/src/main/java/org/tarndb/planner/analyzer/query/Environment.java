package org.tarndb.planner.analyzer.query;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.analyzer.BindContext;
import org.tarndb.planner.analyzer.ExpressionBinder;
import org.tarndb.planner.analyzer.RowScope;

/**
 * The context in which a query is analyzed.
 *
 * @param outer the row of the enclosing query, or null at the top level
 * @param commonTables the visible common table expressions by name
 * @param defining the common table expressions whose definitions enclose the query, outermost first
 * @param recursionBarrier the enclosing construct that forbids a recursive reference, or null
 */
record Environment(
        QueryCompilation compilation,
        @Nullable OuterRow outer,
        Map<String, CommonTableDefinition> commonTables,
        List<CommonTableDefinition> defining,
        @Nullable String recursionBarrier) {
    static Environment root(QueryCompilation compilation) {
        return new Environment(compilation, null, Map.of(), List.of(), null);
    }

    BindContext context() {
        return compilation.context();
    }

    Subqueries subqueries() {
        return compilation.subqueries();
    }

    Environment withOuter(OuterRow row) {
        return new Environment(compilation, row, commonTables, defining, recursionBarrier);
    }

    Environment withCommonTables(Map<String, CommonTableDefinition> tables) {
        return new Environment(compilation, outer, tables, defining, recursionBarrier);
    }

    Environment inDefinitionOf(CommonTableDefinition table) {
        return new Environment(
                compilation,
                outer,
                commonTables,
                Stream.concat(defining.stream(), Stream.of(table)).toList(),
                recursionBarrier);
    }

    Environment withRecursionBarrier(@Nullable String construct) {
        return new Environment(compilation, outer, commonTables, defining, construct);
    }

    /** Returns a binder for a clause that allows subqueries, but only scalar functions. */
    ExpressionBinder binder(RowScope row, String clause) {
        return new QueryScope(this, row, clause).binder();
    }
}
