package org.tarndb.storage.catalog;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.format.Stored;

/**
 * One part of an index key: a column or an expression.
 *
 * @param ordinal the zero-based column position, or {@link #EXPRESSION}
 * @param sql the expression, or null for a column
 * @param operatorClass the name of the operator class, or null for the default class of the part's current type
 * @param classParameters the parameters of the class as {@code name=value}, which have no effect
 * @param collation the name of a collation other than the type's, or null; all collations have the same order
 * @param tuning the settings of an expression, as in {@link ColumnDef#tuning}
 */
public record IndexColumn(
        @Stored(1) int ordinal,
        @Stored(value = 9, nullable = true) @Nullable StoredSql sql,
        @Stored(3) boolean descending,
        @Stored(4) boolean nullsFirst,
        @Stored(value = 5, nullable = true) @Nullable String operatorClass,
        @Stored(6) List<String> classParameters,
        @Stored(value = 7, nullable = true) @Nullable String collation,
        @Stored(8) List<String> tuning) {
    /** The ordinal of a key part that is an expression. */
    public static final int EXPRESSION = -1;

    public IndexColumn {
        classParameters = List.copyOf(classParameters);
        tuning = List.copyOf(tuning);
        if ((ordinal == EXPRESSION) != (sql != null)) {
            throw new IllegalArgumentException("index key part must be either a column or an expression");
        }
    }

    public IndexColumn(int ordinal, boolean descending, boolean nullsFirst) {
        this(ordinal, null, descending, nullsFirst, null, List.of(), null, List.of());
    }

    public IndexColumn(StoredSql sql, boolean descending, boolean nullsFirst) {
        this(EXPRESSION, sql, descending, nullsFirst, null, List.of(), null, List.of());
    }

    /** Returns the text of the expression, or null for a column. */
    public @Nullable String expression() {
        return sql == null ? null : sql.text();
    }

    public boolean isExpression() {
        return sql != null;
    }

    IndexColumn withOrdinal(int changed) {
        return new IndexColumn(changed, sql, descending, nullsFirst, operatorClass, classParameters, collation, tuning);
    }

    IndexColumn withExpression(StoredSql changed) {
        return new IndexColumn(
                ordinal, changed, descending, nullsFirst, operatorClass, classParameters, collation, tuning);
    }

    public IndexColumn withOperatorClass(String name, List<String> parameters) {
        return new IndexColumn(ordinal, sql, descending, nullsFirst, name, parameters, collation, tuning);
    }

    public IndexColumn withCollation(@Nullable String name) {
        return new IndexColumn(ordinal, sql, descending, nullsFirst, operatorClass, classParameters, name, tuning);
    }

    public IndexColumn withTuning(List<String> settings) {
        return new IndexColumn(
                ordinal, sql, descending, nullsFirst, operatorClass, classParameters, collation, settings);
    }
}
