package org.tarndb.storage.catalog;

import org.jspecify.annotations.Nullable;
import org.tarndb.storage.format.Stored;
import org.tarndb.storage.type.SqlType;

/**
 * A column definition.
 *
 * @param defaultSql the SQL text of the default, of an identity column's {@code nextval} call, or of a generated
 *     column's expression; null if there is none
 */
public record ColumnDef(
        @Stored(1) String name,
        @Stored(2) SqlType type,
        @Stored(3) boolean nullable,
        @Stored(value = 4, nullable = true) @Nullable String defaultSql,
        @Stored(5) Generation generation) {
    /** The GENERATED clause. */
    public enum Generation {
        NONE,
        IDENTITY_BY_DEFAULT,
        IDENTITY_ALWAYS,
        STORED,
        /** Stored like {@link #STORED}, but computed again when the type of the column changes. */
        VIRTUAL
    }

    /** Creates a column without a GENERATED clause. */
    public ColumnDef(String name, SqlType type, boolean nullable, @Nullable String defaultSql) {
        this(name, type, nullable, defaultSql, Generation.NONE);
    }

    public ColumnDef withName(String newName) {
        return new ColumnDef(newName, type, nullable, defaultSql, generation);
    }

    public ColumnDef withType(SqlType newType) {
        return new ColumnDef(name, newType, nullable, defaultSql, generation);
    }

    public ColumnDef withNullable(boolean newNullable) {
        return new ColumnDef(name, type, newNullable, defaultSql, generation);
    }

    /** Returns a copy with the default expression replaced, or removed if {@code sql} is null. */
    public ColumnDef withDefault(@Nullable String sql) {
        return new ColumnDef(name, type, nullable, sql, generation);
    }

    public ColumnDef withGeneration(Generation newGeneration) {
        return new ColumnDef(name, type, nullable, defaultSql, newGeneration);
    }

    /** Returns whether the default is the next value of a sequence. */
    public boolean isAutoIncrement() {
        return defaultSql != null && defaultSql.startsWith("nextval(");
    }

    /** Returns the DEFAULT clause as PostgreSQL displays it, or null for an identity or generated column. */
    public @Nullable String displayedDefault() {
        return defaultSql == null || generation != Generation.NONE
                ? null
                : defaultSql.replaceFirst("^nextval\\('(?:public\\.)?([^']*)'\\)$", "nextval('$1'::regclass)");
    }

    public boolean isIdentity() {
        return generation == Generation.IDENTITY_ALWAYS || generation == Generation.IDENTITY_BY_DEFAULT;
    }

    /** Returns whether the value is computed from other columns whenever the row is written. */
    public boolean isGenerated() {
        return generation == Generation.STORED || generation == Generation.VIRTUAL;
    }
}
