package org.tarndb.txn.stream;

import java.util.Objects;
import java.util.function.Consumer;
import org.tarndb.txn.capture.BulkChange;
import org.tarndb.txn.capture.Operation;

/**
 * The rows of a compared table that a transaction has inserted and deleted again, as in an outbox. Neither version has
 * them. Such a row is sent only if it cannot be a committed row under a new key, and if the consumer cannot take it for
 * a row that remains. Not thread-safe.
 */
final class TransientRows {
    private final TableDecoder table;
    private final TableComparison comparison;
    private final BulkChange bulk;

    /** The digests of the inserted rows, and of their later versions. */
    private final HashFilter inserted = new HashFilter();

    private boolean hasUpdates;

    TransientRows(TableDecoder table, TableComparison comparison) {
        this.table = table;
        this.comparison = comparison;
        this.bulk = Objects.requireNonNull(table.bulk);
    }

    /** Takes note of the table's next operation. All of them must be observed before the comparison starts. */
    void observe(Operation operation) {
        byte[] before = operation.before();
        byte[] after = operation.after();
        hasUpdates |= before != null && after != null;
        Projection format = after == null ? null : table.formatOf(after);
        if (after != null && format != null && (before == null || isInserted(before))) {
            inserted.add(format.digest(after));
        } else if (operation.kind() == Operation.Kind.DELETE_TRANSIENT) {
            comparison.expectTransients();
        }
    }

    /** Passes on an insertion and a deletion if the operation deletes such a row. */
    void decode(Operation operation, SlotReader reader, Consumer<StreamEvent> events) {
        byte[] bytes = operation.before();
        if (bytes == null || operation.kind() != Operation.Kind.DELETE_TRANSIENT) {
            return;
        }
        Projection format = table.formatOf(bytes);
        if (format == null) {
            return; // The table was not in the reader's publications then.
        }
        // Stages record no insertions, so only the key can show that a row is new.
        boolean isNew = isInserted(bytes) || (bulk.staged() && !bulk.rewritten() && !hasUpdates);
        boolean mayBelongToSibling = !format.isTarget() && (bulk.moved() || table.after == null);
        StreamedRow row = new StreamedRow(bytes, operation::find);
        if (isNew && !mayBelongToSibling && !comparison.mayKeepKeyOf(format, row, reader)) {
            format.insert(row, events);
            format.delete(row, events);
        }
    }

    private boolean isInserted(byte[] row) {
        Projection format = inserted.isEmpty() ? null : table.formatOf(row);
        return format != null && inserted.mayContain(format.digest(row));
    }
}
