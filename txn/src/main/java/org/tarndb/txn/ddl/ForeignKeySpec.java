package org.tarndb.txn.ddl;

import java.util.List;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.ReferentialAction;

/**
 * The specification of a new foreign key.
 *
 * @param columns the ordinals of the referencing columns
 * @param referencedColumns the names of the corresponding referenced columns, or empty for the primary key
 * @param initiallyDeferred whether checks are deferred by default; requires {@code deferrable}
 * @param onDeleteColumns those of {@code columns} that ON DELETE SET NULL or SET DEFAULT assigns, or empty for all
 */
public record ForeignKeySpec(
        String name,
        List<Integer> columns,
        ObjectName referencedTable,
        List<String> referencedColumns,
        ReferentialAction onDelete,
        ReferentialAction onUpdate,
        boolean deferrable,
        boolean initiallyDeferred,
        boolean matchFull,
        List<Integer> onDeleteColumns) {
    public ForeignKeySpec {
        columns = List.copyOf(columns);
        referencedColumns = List.copyOf(referencedColumns);
        onDeleteColumns = List.copyOf(onDeleteColumns);
    }
}
