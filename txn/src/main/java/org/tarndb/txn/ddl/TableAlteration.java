package org.tarndb.txn.ddl;

import java.time.ZoneId;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.CheckDef;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.DomainDef;
import org.tarndb.storage.catalog.IndexShape;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.type.SqlType;

/** An ALTER TABLE action. Column ordinals refer to the table definition that the statement resolved. */
public sealed interface TableAlteration {
    /**
     * Adds a column without rewriting rows. A NOT NULL column without a value requires an empty table.
     *
     * @param missingValue the column's value in existing rows, in the internal form of its type
     * @param number the number of the dropped column whose place it takes, or 0 to append it
     */
    record AddColumn(
            ColumnDef column,
            @Nullable Object missingValue,
            @Nullable Supplier<@Nullable Object> currentValue, int number) implements TableAlteration {
        public AddColumn(ColumnDef column, @Nullable Object missingValue) {
            this(column, missingValue, null, 0);
        }
    }

    /**
     * Drops a column and its dependents. Rewrites the table only if the column is part of the primary key.
     *
     * @param cascade whether to drop the objects that have a normal dependency on the column
     */
    record DropColumn(int ordinal, boolean cascade) implements TableAlteration {}

    /**
     * Changes a column's name, default or nullability. Setting NOT NULL scans the table.
     *
     * @param checks the CHECK constraints that use the column, with the casts that a change of type needs
     * @param shapes the shapes of the indexes whose expressions use the column, likewise, by index ID
     */
    record ChangeColumn(int ordinal, ColumnDef column, List<CheckDef> checks, SortedMap<Long, IndexShape> shapes)
            implements TableAlteration {
        public ChangeColumn {
            checks = List.copyOf(checks);
            shapes = Collections.unmodifiableSortedMap(new TreeMap<>(shapes));
        }

        /** Creates a change that keeps the checks and indexes. */
        public ChangeColumn(int ordinal, ColumnDef column) {
            this(ordinal, column, List.of(), Collections.emptySortedMap());
        }
    }

    /**
     * Changes a column's type. Rewrites the table unless the stored values are compatible.
     *
     * @param zone the session time zone for the conversion
     * @param using computes the new value from the old row and forces a rewrite; null converts the stored value
     * @param keepsResult tests whether a stored expression has the same results after a widening change
     */
    record ChangeType(
            int ordinal,
            SqlType type,
            ZoneId zone,
            @Nullable Using using,
            Predicate<String> keepsResult) implements TableAlteration {
        public ChangeType(int ordinal, SqlType type, ZoneId zone, @Nullable Using using) {
            this(ordinal, type, zone, using, sql -> false);
        }

        public ChangeType(int ordinal, SqlType type, ZoneId zone) {
            this(ordinal, type, zone, null);
        }
    }

    /**
     * A function from an encoded row to a value of the type, in internal form.
     *
     * @param sql the expression, from which a job compiles the function again, or null if it cannot
     * @param fill whether the expression is a volatile default, which only the leader evaluates
     * @param domain the new domain of the column, which the function and the job check
     */
    record Using(
            SqlType type,
            Function<byte[], @Nullable Object> value,
            @Nullable String sql,
            boolean fill,
            DomainDef.@Nullable Use domain) {
        public Using(SqlType type, Function<byte[], @Nullable Object> value, @Nullable String sql, boolean fill) {
            this(type, value, sql, fill, null);
        }
    }

    /** Renames the table or moves it, with its indexes, to another schema. */
    record Rename(ObjectName name) implements TableAlteration {}

    /**
     * Adds or drops the primary key, rewriting the table.
     *
     * @param columns the ordinals of the key columns, which become NOT NULL, or empty to drop the key
     */
    record ChangePrimaryKey(List<Integer> columns, String name) implements TableAlteration {
        public ChangePrimaryKey {
            columns = List.copyOf(columns);
        }
    }
}
