package org.tarndb.storage.catalog;

import org.jspecify.annotations.Nullable;
import org.tarndb.storage.type.SqlType;

/**
 * A column definition.
 *
 * @param defaultSql the default expression as SQL text, or null if the column has no default
 */
public record ColumnDef(
        String name,
        SqlType type,
        boolean nullable,
        @Nullable String defaultSql) {
    public ColumnDef withName(String newName) {
        return new ColumnDef(newName, type, nullable, defaultSql);
    }

    public ColumnDef withType(SqlType newType) {
        return new ColumnDef(name, newType, nullable, defaultSql);
    }

    public ColumnDef withNullable(boolean newNullable) {
        return new ColumnDef(name, type, newNullable, defaultSql);
    }

    /** Returns a copy with the default expression replaced, or removed if {@code sql} is null. */
    public ColumnDef withDefault(@Nullable String sql) {
        return new ColumnDef(name, type, nullable, sql);
    }
}
