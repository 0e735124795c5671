package org.tarndb.txn.stream;

import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.codec.LargeValue;
import org.tarndb.txn.capture.BulkChange;
import org.tarndb.txn.capture.Operation;
import org.tarndb.txn.capture.Operation.Kind;
import org.tarndb.txn.capture.StreamRules;

/**
 * The rows of a compared table that a transaction has inserted and removed again, as in an outbox. Neither version has
 * them. The operations pass through {@link #observe}, and after {@link #verify} through {@link #decode}. Not
 * thread-safe.
 */
final class TransientRows {
    private final TableDecoder table;
    private final TableComparison comparison;
    private final BulkChange bulk;
    private final StreamRules rules;

    /** Whether the table leaves the stream with all of its rows. */
    private final boolean leaves;

    /** The numbers of truncations and attachments that have been observed and not yet decoded. */
    private long truncations;

    private long attachments;

    private boolean hasInserted;

    // The evidence for a commit with the original rules.
    private boolean mayHaveTransients;
    private boolean hasOtherChanges;

    /** The sum of the hashes of the inserted rows, minus that of the deleted ones. */
    private long balance;

    TransientRows(TableDecoder table, TableComparison comparison, StreamRules rules) {
        this.table = table;
        this.comparison = comparison;
        this.bulk = Objects.requireNonNull(table.bulk);
        this.rules = rules;
        this.leaves = !Objects.requireNonNull(table.effect).hasNew();
    }

    /** Tells the comparison what to expect of the table's next operation. */
    void observe(Operation operation) {
        switch (operation.kind()) {
            case INSERT -> hasInserted = true;
            case DELETE_TRANSIENT -> comparison.expectTransients();
            case DELETE_CONFLICTING -> comparison.replaceAllRows();
            case ATTACH -> attachments++;
            case TRUNCATE -> {
                truncations++;
                if (hasInserted) {
                    comparison.replaceAllRows();
                }
            }
            default -> {}
        }
        if (rules == StreamRules.ORIGINAL) {
            collectEvidence(operation);
        }
    }

    private void collectEvidence(Operation operation) {
        Kind kind = operation.kind();
        mayHaveTransients |= kind == Kind.DELETE_TRANSIENT
                || (hasInserted && (leaves || kind == Kind.DELETE || kind == Kind.TRUNCATE));
        if (kind != Kind.INSERT && kind != Kind.DELETE_TRANSIENT) {
            hasOtherChanges = true;
            return;
        }
        byte[] row = Objects.requireNonNull(kind == Kind.INSERT ? operation.after() : operation.before());
        Projection format = table.formatOf(row);
        hasOtherChanges |= format != null && table.before != null && !format.hasSameRowKeys(table.before);
        long hash = 0;
        for (byte part : LargeValue.detachAll(row)) {
            hash = FreedKeys.mix(hash, part);
        }
        balance += kind == Kind.INSERT ? hash : -hash;
    }

    /**
     * Throws OBJECT_NOT_IN_STATE if a commit with the original rules may have transient rows, unless it has only
     * inserted some rows and deleted the same ones.
     */
    void verify() {
        if (mayHaveTransients
                && mayHaveInserted()
                && (hasOtherChanges || balance != 0 || leaves || bulk.staged() || bulk.moved())) {
            throw Objects.requireNonNull(table.after != null ? table.after : table.before)
                    .cannotStream("An earlier release has not recorded which rows were inserted and removed"
                            + " in the transaction of a bulk change.");
        }
    }

    private boolean mayHaveInserted() {
        return hasInserted || bulk.staged();
    }

    /** Passes on an insertion and a deletion if the operation stands for a transient row. */
    void decode(Operation operation, Consumer<StreamEvent> events) {
        // A row that is removed with all others has only its insertion.
        boolean removesAll = leaves || truncations > 0;
        switch (operation.kind()) {
            case ATTACH -> attachments--;
            case TRUNCATE -> truncations--;
            case INSERT -> send(removesAll ? operation.after() : null, operation, events);
            case DELETE_TRANSIENT, DELETE_CONFLICTING ->
                send(removesAll || !mayHaveInserted() ? null : operation.before(), operation, events);
            default -> {}
        }
    }

    private void send(byte @Nullable [] bytes, Operation operation, Consumer<StreamEvent> events) {
        Projection format = bytes == null ? null : table.formatOf(bytes);
        Projection latest = table.after != null ? table.after : table.before;
        // The row has not been in the reader's publications if there is no format, or before its table was attached.
        if (bytes != null && format != null && latest != null && (latest.isTarget() || attachments == 0)) {
            StreamedRow row = new StreamedRow(bytes, operation::find);
            format.insert(row, events);
            format.delete(row, events);
        }
    }
}
