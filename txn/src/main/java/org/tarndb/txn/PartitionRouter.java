package org.tarndb.txn;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.Partitions;
import org.tarndb.storage.catalog.RowText;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.txn.statement.RunningStatement;
import org.tarndb.txn.view.VersionReadView;

/** A statement's choice of partitions for its rows, which it locks on first use. Not thread-safe. */
public final class PartitionRouter {
    private final RunningStatement statement;
    private final VersionReadView view;
    private final Map<Long, TableDef> locked = new HashMap<>(2);

    PartitionRouter(RunningStatement statement, VersionReadView view) {
        this.statement = statement;
        this.view = view;
    }

    /** Returns the definition of a partition in the statement's view. */
    public TableDef get(long id) {
        return Objects.requireNonNull(view.catalog().table(id));
    }

    /** Returns the parent of a locked partition. Both can be newer than the statement's view. */
    public TableDef parentOf(TableDef partition) {
        return Objects.requireNonNull(statement.catalog().parentOf(partition));
    }

    /**
     * Finds and locks the leaf partition for a new row of a locked table.
     *
     * @throws TarnException CHECK_VIOLATION if no partition accepts the row
     */
    public TableDef route(TableDef table, Partitions.Row row) {
        if (!table.isPartitioned()) {
            return table;
        }
        // A referential action passes the newest definition, whose partitions may differ from those in the view.
        Catalog catalog = view.catalog().table(table.id()) == table ? view.catalog() : statement.catalog();
        return Objects.requireNonNull(locked.get(
                Partitions.requireLeaf(table, row, id -> id == table.id() ? catalog : lockPartition(id))
                        .id()));
    }

    private Catalog lockPartition(long id) {
        if (!locked.containsKey(id)) {
            // A snapshot that lacks the partition would not show the row.
            locked.put(
                    id,
                    statement.lockToInsert(Objects.requireNonNullElse(
                            view.catalog().table(id), statement.catalog().table(id))));
        }
        return statement.catalog();
    }

    /** Returns whether a row of a table is within its partition bounds. */
    public boolean isInBounds(TableDef table, Partitions.Row row) {
        return table.partitionBound() == null || statement.catalog().isInBounds(table, row);
    }

    void requireInBounds(TableDef table, byte[] row) {
        if (!isInBounds(table, ordinal -> statement.values().get(table, row, ordinal))) {
            throw new TarnException(
                            ErrorCode.CHECK_VIOLATION,
                            "new row for " + table.describeRelation() + " violates partition constraint")
                    .withSubject(table.name().tableSubject())
                    .withDetail(RowText.failingRow(table, table.layout().decodeInline(row)));
        }
    }
}
