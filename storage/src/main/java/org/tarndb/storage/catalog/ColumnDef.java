package org.tarndb.storage.catalog;

import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.format.Stored;
import org.tarndb.storage.type.SqlType;

/**
 * A column definition.
 *
 * @param expression the default, an identity column's {@code nextval} call, a generated column's expression, or null
 */
public record ColumnDef(
        @Stored(1) String name,
        @Stored(2) SqlType type,
        @Stored(3) boolean nullable,
        @Stored(value = 4, nullable = true) @Nullable StoredSql expression,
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

    /** Creates a column without a GENERATED clause, whose default uses no object. */
    public ColumnDef(String name, SqlType type, boolean nullable, @Nullable String defaultSql) {
        this(name, type, nullable, defaultSql == null ? null : new StoredSql(defaultSql), Generation.NONE);
    }

    /** Returns the columns with their types replaced, or null if the function returns each of its arguments. */
    @SuppressWarnings("ReferenceEquality") // The versions of a user-defined type are equal.
    static @Nullable List<ColumnDef> withTypes(List<ColumnDef> columns, UnaryOperator<SqlType> replacement) {
        return columns.stream().allMatch(column -> replacement.apply(column.type) == column.type)
                ? null
                : columns.stream().map(column -> column.withType(replacement.apply(column.type))).toList();
    }

    /** Returns the text of the {@link #expression}, or null. */
    public @Nullable String defaultSql() {
        return expression == null ? null : expression.text();
    }

    public ColumnDef withName(String newName) {
        return new ColumnDef(newName, type, nullable, expression, generation);
    }

    public ColumnDef withType(SqlType newType) {
        return new ColumnDef(name, newType, nullable, expression, generation);
    }

    public ColumnDef withNullable(boolean newNullable) {
        return new ColumnDef(name, type, newNullable, expression, generation);
    }

    /** Returns a copy with the default expression replaced, or removed if {@code sql} is null. */
    public ColumnDef withDefault(@Nullable StoredSql sql) {
        return new ColumnDef(name, type, nullable, sql, generation);
    }

    public ColumnDef withGeneration(Generation newGeneration) {
        return new ColumnDef(name, type, nullable, expression, newGeneration);
    }

    /** Returns whether the default is the next value of a sequence. */
    public boolean isAutoIncrement() {
        return expression != null && expression.text().startsWith("nextval(");
    }

    /** Returns the DEFAULT clause as PostgreSQL displays it, or null for an identity or generated column. */
    public @Nullable String displayedDefault() {
        return expression == null || generation != Generation.NONE
                ? null
                : expression.text().replaceFirst("^nextval\\('(?:public\\.)?([^']*)'\\)$", "nextval('$1'::regclass)");
    }

    public boolean isIdentity() {
        return generation == Generation.IDENTITY_ALWAYS || generation == Generation.IDENTITY_BY_DEFAULT;
    }

    /** Returns whether the value is computed from other columns whenever the row is written. */
    public boolean isGenerated() {
        return generation == Generation.STORED || generation == Generation.VIRTUAL;
    }
}
