package org.tarndb.txn.ddl;

import java.time.ZoneId;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.CheckDef;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.IndexShape;
import org.tarndb.storage.catalog.TableName;
import org.tarndb.storage.type.SqlType;

/** An ALTER TABLE action. Column ordinals refer to the table definition that the statement resolved. */
public sealed interface TableAlteration {
    /**
     * Adds a column without rewriting rows. A NOT NULL column without a value requires an empty table.
     *
     * @param missingValue the column's value in existing rows, in the internal form of its type
     */
    record AddColumn(ColumnDef column, @Nullable Object missingValue) implements TableAlteration {}

    /**
     * Drops a column. Rewrites the table only if the column is part of the primary key.
     *
     * @param checks the names of the CHECK constraints that use the column, which are also dropped
     * @param cascade whether to drop dependent keys and indexes
     */
    record DropColumn(int ordinal, List<String> checks, boolean cascade) implements TableAlteration {
        public DropColumn {
            checks = List.copyOf(checks);
        }
    }

    /**
     * Changes a column's name, default or nullability. Setting NOT NULL scans the table.
     *
     * @param checks the CHECK constraints that use the column, rewritten for its new name
     * @param shapes the shapes of the indexes whose expressions use the column, rewritten likewise, by index ID
     */
    record ChangeColumn(int ordinal, ColumnDef column, List<CheckDef> checks, SortedMap<Long, IndexShape> shapes)
            implements TableAlteration {
        public ChangeColumn {
            checks = List.copyOf(checks);
            shapes = Collections.unmodifiableSortedMap(new TreeMap<>(shapes));
        }

        /** Creates a change that keeps the column's name. */
        public ChangeColumn(int ordinal, ColumnDef column) {
            this(ordinal, column, List.of(), Collections.emptySortedMap());
        }
    }

    /**
     * Changes a column's type. Rewrites the table unless the stored values are compatible.
     *
     * @param zone the session time zone for the conversion
     */
    record ChangeType(int ordinal, SqlType type, ZoneId zone) implements TableAlteration {}

    /**
     * Renames the table.
     *
     * @param checks the CHECK constraints that mention the old name, rewritten without it
     */
    record Rename(TableName name, List<CheckDef> checks) implements TableAlteration {
        public Rename {
            checks = List.copyOf(checks);
        }
    }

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
