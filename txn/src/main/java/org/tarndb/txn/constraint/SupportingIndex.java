package org.tarndb.txn.constraint;

import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import org.tarndb.storage.catalog.ForeignKeyDef;
import org.tarndb.storage.catalog.IndexColumn;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.txn.ddl.IndexSpec;

/**
 * Selection of the index that a foreign key uses to find referencing rows. It must start with the referencing columns.
 */
public final class SupportingIndex {
    private SupportingIndex() {}

    /** Returns the ID of a suitable existing index, or {@link ForeignKeyDef#PRIMARY_KEY}, if there is one. */
    public static OptionalLong find(TableDef table, List<Integer> columns) {
        if (startsWith(table.primaryKey(), columns)) {
            return OptionalLong.of(ForeignKeyDef.PRIMARY_KEY);
        }
        for (IndexDef index : table.indexes()) {
            List<Integer> ordinals =
                    index.columns().stream().map(IndexColumn::ordinal).toList();
            if (index.coversAllRows() && !index.isOwnedByForeignKey() && startsWith(ordinals, columns)) {
                return OptionalLong.of(index.id());
            }
        }
        return OptionalLong.empty();
    }

    /** Returns the specification of a new supporting index, named after its foreign key. */
    public static IndexSpec spec(String name, List<Integer> columns) {
        List<IndexColumn> parts = columns.stream()
                .map(ordinal -> new IndexColumn(ordinal, false, false))
                .toList();
        return new IndexSpec(name, parts, false, true);
    }

    private static boolean startsWith(List<Integer> key, List<Integer> columns) {
        return key.size() >= columns.size()
                && new HashSet<>(key.subList(0, columns.size())).equals(new HashSet<>(columns));
    }
}
