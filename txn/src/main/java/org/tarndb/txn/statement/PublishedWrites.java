package org.tarndb.txn.statement;

import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.LogicalPublication.Action;
import org.tarndb.storage.catalog.StreamedTable;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.codec.KeyCodec;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.txn.capture.CapturedItem;
import org.tarndb.txn.capture.ChangeLog;
import org.tarndb.txn.view.WriteSet;

/**
 * The writes whose effect on a change stream the write set does not show, because it has only the last version of each
 * row. A row that is inserted and deleted again becomes a note for the commit. Other such writes are rejected if a
 * publication would send only one of the operations that they combine.
 */
public final class PublishedWrites {
    private static final AtomicLong LAST_NOTE = new AtomicLong();

    private PublishedWrites() {}

    /** Checks the change of a row, before the write set has it. A row is null if it is absent. */
    public static void beforeWrite(
            RunningStatement statement, TableDef table, byte[] key, byte @Nullable [] oldRow, boolean deletes) {
        TransactionState transaction = statement.transaction();
        StreamedTable published = published(transaction, table);
        byte[] own = published == null ? null : transaction.ownRow(table.id(), key);
        if (published == null || own == null) {
            return;
        }
        boolean existed = statement.rowIn(statement.tip(), table, key) != null;
        if (deletes && !existed) {
            byte[] row = statement.values().attach(table, Objects.requireNonNull(oldRow), ordinal -> true);
            addNote(statement, new CapturedItem(CapturedItem.Kind.TRANSIENT, table.id(), null, row));
            return;
        }
        for (StreamedTable.Route route : published.routes()) {
            boolean updates = route.actions().contains(Action.UPDATE);
            if (own == WriteSet.DELETED) {
                require(
                        !existed || isUniform(route),
                        "delete and insert the same key in one transaction",
                        table,
                        route);
            } else if (deletes) {
                require(
                        !updates || route.actions().contains(Action.DELETE),
                        "update and delete a row in one transaction",
                        table,
                        route);
            } else if (!existed) {
                require(
                        !updates || route.actions().contains(Action.INSERT),
                        "insert and update a row in one transaction",
                        table,
                        route);
            }
        }
    }

    /** Checks an update of the primary key, which a stream shows as a deletion and an insertion. */
    public static void beforeKeyChange(TransactionState transaction, TableDef table) {
        StreamedTable published = published(transaction, table);
        if (published != null) {
            published.routes().forEach(route -> require(isUniform(route), "update a primary key", table, route));
        }
    }

    private static @Nullable StreamedTable published(TransactionState transaction, TableDef table) {
        return transaction.isInSandbox()
                ? null
                : transaction.context().pipeline.tip().catalog().published(table.id());
    }

    private static boolean isUniform(StreamedTable.Route route) {
        boolean updates = route.actions().contains(Action.UPDATE);
        return route.actions().contains(Action.INSERT) == updates
                && route.actions().contains(Action.DELETE) == updates;
    }

    private static void require(boolean allowed, String operation, TableDef table, StreamedTable.Route route) {
        if (!allowed) {
            throw new TarnException(
                            ErrorCode.FEATURE_NOT_SUPPORTED,
                            "cannot " + operation + " in published " + table.describe())
                    .withDetail("Publication \"" + route.publication()
                            + "\" does not publish all of INSERT, UPDATE and DELETE.")
                    .withHint(
                            "Publish all three operations, or use a separate transaction for each INSERT, UPDATE and DELETE.");
        }
    }

    /** Adds an item to the transaction's entry in the change log. A slot may be created before the commit. */
    public static void addNote(RunningStatement statement, CapturedItem note) {
        statement
                .writes()
                .putRow(ChangeLog.NOTES, KeyCodec.ROW_ID.encode(LAST_NOTE.incrementAndGet()), null, note.toNote());
    }
}
