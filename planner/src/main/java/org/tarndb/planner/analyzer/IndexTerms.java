package org.tarndb.planner.analyzer;

import java.util.function.Supplier;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.optimizer.predicate.TableTerms;
import org.tarndb.storage.catalog.StoredSql;
import org.tarndb.storage.catalog.TableDef;

/** The bound index expressions and partial index predicates of tables. Thread-safe. */
public final class IndexTerms {
    private IndexTerms() {}

    /**
     * Returns the columns and indexed expressions of a table.
     *
     * @param names the names of the query, which decide how it inlines stored functions
     */
    public static TableTerms of(TableDef table, NameResolver names) {
        if (!table.filledIndexes().isEmpty()) {
            // An index of an earlier version may hold the results of other functions than the query calls.
            TableDef current = names.catalog().table(table.id());
            TableDef usable = table.toBuilder()
                    .indexes(table.indexes().stream()
                            .filter(index -> index.shape().fill() == null
                                    || (current != null
                                            && !index.shape().hasOutdatedFill(names.catalog())
                                            && current.hasIndexFill(
                                                    table.entries(index).fillId())))
                            .toList())
                    .build();
            return TableTerms.of(usable, sql -> bind(table, sql, BindContext.of(names.catalog(), names.path())));
        }
        return table.derive(
                IndexTerms.class,
                same -> TableTerms.of(table, sql -> bind(table, sql, BindContext.ofStoredSql(names.catalog()))));
    }

    /** Binds an expression or the predicate of an index. */
    public static Expr bind(TableDef table, StoredSql sql, BindContext context) {
        Supplier<Expr> binder = () -> new ExpressionBinder(context, RowScope.of(table), "index expressions")
                .bind(SyntaxCache.expression(sql.text()));
        return sql.callsRoutines() ? context.inStoredSql(sql, binder) : context.inStoredSql(binder);
    }
}
