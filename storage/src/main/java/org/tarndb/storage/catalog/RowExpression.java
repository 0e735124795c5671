package org.tarndb.storage.catalog;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.codec.RowLayout;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;

/** A compiled, deterministic expression over one table row. Implementations are immutable and thread-safe. */
public interface RowExpression {
    SqlType type();

    /** Returns the distinct ordinals of the columns that the expression reads. */
    List<Integer> columns();

    /** Returns whether the result can change with the JDK's time zone rules. */
    default boolean dependsOnZoneRules() {
        return false;
    }

    /**
     * Evaluates the expression and returns the result in internal form.
     *
     * @param layout the row layout of the table that the expression was compiled for
     * @throws TarnException a data exception (SQLSTATE class 22), such as DIVISION_BY_ZERO
     */
    @Nullable
    Object evaluate(RowLayout layout, byte[] row);
}
