package org.tarndb.storage.catalog;

import java.util.List;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.format.Stored;
import org.tarndb.storage.type.Collation;
import org.tarndb.storage.type.SqlType;

/**
 * One part of an index key: a column or an expression.
 *
 * @param ordinal the zero-based column position, or {@link #EXPRESSION}
 * @param sql the expression, or null for a column
 * @param operatorClass the name of the operator class, or null for the default class of the part's current type
 * @param classParameters the parameters of the class as {@code name=value}, which have no effect
 * @param standardCollation the name of the {@link #collation} if it is a standard one, or null
 * @param otherCollation the {@link #collation} in any other case
 * @param usedCollations the ICU collations with which the expressions of the whole index were evaluated
 * @param tuning the settings of an expression, as in {@link ColumnDef#tuning}
 */
public record IndexColumn(
        @Stored(1) int ordinal,
        @Stored(value = 9, nullable = true) @Nullable StoredSql sql,
        @Stored(3) boolean descending,
        @Stored(4) boolean nullsFirst,
        @Stored(value = 5, nullable = true) @Nullable String operatorClass,
        @Stored(6) List<String> classParameters,
        @Stored(value = 7, nullable = true) @Nullable String standardCollation,
        @Stored(value = 35, nullable = true) @Nullable Collation otherCollation,
        @Stored(36) List<Collation> usedCollations,
        @Stored(8) List<String> tuning) {
    /** The ordinal of a key part that is an expression. */
    public static final int EXPRESSION = -1;

    public IndexColumn {
        classParameters = List.copyOf(classParameters);
        tuning = List.copyOf(tuning);
        usedCollations = List.copyOf(usedCollations);
        if ((ordinal == EXPRESSION) != (sql != null)) {
            throw new IllegalArgumentException("index key part must be either a column or an expression");
        }
    }

    public IndexColumn(int ordinal, boolean descending, boolean nullsFirst) {
        this(ordinal, null, descending, nullsFirst, null, List.of(), null, null, List.of(), List.of());
    }

    public IndexColumn(StoredSql sql, boolean descending, boolean nullsFirst) {
        this(EXPRESSION, sql, descending, nullsFirst, null, List.of(), null, null, List.of(), List.of());
    }

    /** Returns the text of the expression, or null for a column. */
    public @Nullable String expression() {
        return sql == null ? null : sql.text();
    }

    public boolean isExpression() {
        return sql != null;
    }

    IndexColumn withOrdinal(int changed) {
        return withValue(changed, sql);
    }

    IndexColumn withExpression(StoredSql changed) {
        return withValue(ordinal, changed);
    }

    private IndexColumn withValue(int newOrdinal, @Nullable StoredSql newSql) {
        return new IndexColumn(
                newOrdinal,
                newSql,
                descending,
                nullsFirst,
                operatorClass,
                classParameters,
                standardCollation,
                otherCollation,
                usedCollations,
                tuning);
    }

    public IndexColumn withOperatorClass(String name, List<String> parameters) {
        return new IndexColumn(
                ordinal,
                sql,
                descending,
                nullsFirst,
                name,
                parameters,
                standardCollation,
                otherCollation,
                usedCollations,
                tuning);
    }

    /** Returns the collation that the part declares instead of its type's, or null. */
    public @Nullable Collation collation() {
        return standardCollation == null ? otherCollation : Collation.builtIn(standardCollation);
    }

    /** Returns the type of the keys, given that of the column or expression. A pattern class sorts by code point. */
    public SqlType keyType(SqlType type) {
        Collation own = operatorClass != null && operatorClass.endsWith("_pattern_ops") ? Collation.C : collation();
        return own == null || own.hasOrderOf(Collation.of(type)) ? type : own.applyTo(type);
    }

    /** Returns the ordinal if the keys have the order of a column of the given types, or else {@link #EXPRESSION}. */
    public int orderedColumn(IntFunction<SqlType> types) {
        return isExpression() || !Collation.haveSameOrder(keyType(types.apply(ordinal)), types.apply(ordinal))
                ? EXPRESSION
                : ordinal;
    }

    public IndexColumn withCollations(@Nullable Collation own, List<Collation> used) {
        String standard = own != null && Collation.STANDARD.contains(own) ? own.name() : null;
        return new IndexColumn(
                ordinal,
                sql,
                descending,
                nullsFirst,
                operatorClass,
                classParameters,
                standard,
                standard == null ? own : null,
                used,
                tuning);
    }

    IndexColumn resolve(NameSource names) {
        return otherCollation == null
                ? this
                : withCollations(CollationDef.refresh(otherCollation, names), usedCollations);
    }

    public IndexColumn withTuning(List<String> settings) {
        return new IndexColumn(
                ordinal,
                sql,
                descending,
                nullsFirst,
                operatorClass,
                classParameters,
                standardCollation,
                otherCollation,
                usedCollations,
                settings);
    }
}
