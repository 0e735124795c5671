package org.tarndb.planner.constraint;

import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.analyzer.BindContext;
import org.tarndb.planner.analyzer.IndexTerms;
import org.tarndb.planner.function.EvaluationContext;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.IndexColumn;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.IndexEvaluator;
import org.tarndb.storage.catalog.IndexShape;
import org.tarndb.storage.catalog.SearchPath;
import org.tarndb.storage.catalog.StoredSql;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.type.Casts;

/** One session's compiled expressions of the indexes that call stored functions. Not thread-safe. */
public final class IndexFunctions {
    /** @param path the search path and user with which the functions were inlined */
    private record Compiled(
            TableDef table,
            Catalog catalog,
            SearchPath path,
            List<CompiledRowExpression> values,
            @Nullable CompiledRowExpression predicate) {}

    private static final int MAX_CACHED = 100;

    private final Map<IndexDef, Compiled> cache = new IdentityHashMap<>();

    /** See {@link IndexEvaluator#evaluate}. */
    public @Nullable Object @Nullable [] evaluate(
            TableDef table, IndexDef index, byte[] row, Catalog catalog, EvaluationContext context) {
        Compiled compiled = compile(table, index, catalog, context.session().searchPath());
        if (compiled.predicate != null
                && !Boolean.TRUE.equals(compiled.predicate.evaluate(table.layout(), row, context))) {
            return null;
        }
        List<ColumnDef> types = Objects.requireNonNull(index.shape().fill()).values();
        @Nullable Object[] values = new @Nullable Object[types.size()];
        for (int i = 0; i < values.length; i++) {
            CompiledRowExpression value = compiled.values.get(i);
            values[i] = Casts.assign(
                    value.evaluate(table.layout(), row, context),
                    value.type(),
                    types.get(i).type(),
                    index.name());
        }
        return values;
    }

    private Compiled compile(TableDef table, IndexDef index, Catalog catalog, SearchPath path) {
        Compiled compiled = cache.get(index);
        if (compiled == null || compiled.table != table || compiled.catalog != catalog || !compiled.path.equals(path)) {
            if (compiled != null || cache.size() >= MAX_CACHED) {
                cache.clear();
            }
            Function<StoredSql, CompiledRowExpression> compiler =
                    sql -> CompiledRowExpression.of(IndexTerms.bind(table, sql, BindContext.of(catalog, path)));
            IndexShape shape = index.shape();
            compiled = new Compiled(
                    table,
                    catalog,
                    path,
                    shape.columns().stream()
                            .map(IndexColumn::sql)
                            .filter(Objects::nonNull)
                            .map(compiler)
                            .toList(),
                    shape.condition() == null ? null : compiler.apply(shape.condition()));
            cache.put(index, compiled);
        }
        return compiled;
    }
}
