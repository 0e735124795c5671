package org.tarndb.planner.exec.modify;

import org.jspecify.annotations.Nullable;

/**
 * An expression whose result is stored in a table column.
 *
 * @param domainCheck the check of the converted result, which is column 0, or null if it needs none
 */
public record ColumnValue(
        int ordinal, RowExpr value, @Nullable RowExpr domainCheck) {}
