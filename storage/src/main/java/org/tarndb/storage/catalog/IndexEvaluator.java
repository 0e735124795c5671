package org.tarndb.storage.catalog;

import org.jspecify.annotations.Nullable;

/** An evaluator of index expressions that call stored functions, supplied by the SQL layer. Not thread-safe. */
@FunctionalInterface
public interface IndexEvaluator extends AutoCloseable {
    /**
     * Returns the {@linkplain IndexFill#values values} for a row, or null if the predicate excludes the row.
     *
     * @param table the definition that describes the row, which for a task is the target of its job
     */
    @Nullable
    Object @Nullable [] evaluate(TableDef table, IndexEntries index, byte[] row);

    @Override
    default void close() {}
}
