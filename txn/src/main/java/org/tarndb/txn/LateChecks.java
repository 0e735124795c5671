package org.tarndb.txn;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Deferral;
import org.tarndb.storage.catalog.ForeignKeyDef;
import org.tarndb.storage.catalog.ForeignKeyReference;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.IndexEvaluator;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.tree.Cursor;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.txn.commit.ConcurrentRegistrations;
import org.tarndb.txn.statement.ConstraintModes;
import org.tarndb.txn.statement.RunningStatement;
import org.tarndb.txn.statement.TransactionState;
import org.tarndb.txn.trigger.DeferredTriggers;
import org.tarndb.txn.view.WriteSet;

/**
 * The work on a transaction's rows that follows their statements: deferred constraints, and the foreign keys and fills
 * that were registered after the rows were written. Not thread-safe.
 */
public final class LateChecks {
    private final RowWriter writer;
    private final RunningStatement statement;
    private final TransactionState transaction;

    LateChecks(RowWriter writer, RunningStatement statement) {
        this.writer = writer;
        this.statement = statement;
        this.transaction = statement.transaction();
    }

    /**
     * Executes SET CONSTRAINTS. Constraints that become immediate are checked now, and their triggers fire.
     *
     * @param keys deferrable constraints, or null for all
     */
    public void setConstraints(@Nullable List<Deferral.Constraint> keys, boolean deferred) {
        ConstraintModes before = transaction.constraintModes();
        UnaryOperator<ConstraintModes> change =
                modes -> keys == null ? modes.withAll(deferred) : modes.with(keys, deferred);
        ConstraintModes after = change.apply(before);
        transaction.setConstraintModes(after);
        if (deferred) {
            return;
        }
        fireDeferred(constraint -> !after.isDeferred(constraint));

        // A trigger may have changed the modes again.
        ConstraintModes fired = transaction.constraintModes();
        Predicate<Deferral.Constraint> due = key -> (before.isDeferred(key) || fired.isDeferred(key))
                && (keys == null || keys.stream().anyMatch(named -> named.id() == key.id()));
        writer.uniqueChecks().checkWriteSet(index -> due.test(index.index()) && !UniqueChecks.isDeferred(index, after));
        writer.uniqueChecks().checkRepaired(index -> due.test(index.index()));
        writer.foreignKeys().checkDeferred(due::test);
        transaction.setConstraintModes(change.apply(fired));
    }

    /** Fires the deferred events of some constraints. */
    void fireDeferred(Predicate<Deferral.Constraint> selected) {
        new DeferredTriggers(statement).fire(selected, (table, constraint, key, rowKey) -> {
            if (constraint instanceof ForeignKeyDef foreignKey) {
                writer.foreignKeys().checkKey(new ForeignKeyReference(table, foreignKey), key, rowKey == null);
            } else {
                writer.uniqueChecks().check(table.entries((IndexDef) constraint), key, Objects.requireNonNull(rowKey));
            }
        });
    }

    /** Runs the checks that changes to the referenced table have deferred, because the commit may no longer do so. */
    public void beforeAlterConstraint(ForeignKeyDef key) {
        try {
            writer.foreignKeys().checkDeferred(other -> other.id() == key.id());
        } catch (TarnException e) {
            if (e.code() != ErrorCode.FOREIGN_KEY_VIOLATION) {
                throw e;
            }
            // PostgreSQL would let the transaction repair the violation before it commits.
            throw new TarnException(
                            ErrorCode.FEATURE_NOT_SUPPORTED,
                            "cannot alter constraint \"" + key.name() + "\" while it is violated",
                            e)
                    .withDetail(e.primaryMessage());
        }
    }

    /**
     * Adds the fills of a job or an index to the rows that were written before it was registered.
     *
     * @param lateIds the result of {@link ConcurrentRegistrations#between}
     */
    void fillLateRows(Set<Long> lateIds, Cancellation cancellation) {
        WriteSet written = statement.changes().writeSet();
        try (IndexEvaluator evaluator = transaction.openIndexEvaluator(cancellation)) {
            for (int i = 0; i < written.tableCount(); i++) {
                TableDef table = statement.catalog().table(written.tableId(i));
                if (table == null
                        || (table.jobs().fills() == null && lateIds.stream().noneMatch(table::hasIndexFill))) {
                    continue;
                }
                for (Cursor<byte[]> rows = written.changes(i).cursor(KeyRange.all()); rows.next(); ) {
                    byte[] row = rows.value();
                    if (row == WriteSet.DELETED) {
                        continue;
                    }
                    byte[] filled = table.jobs().fills() == null
                            ? row
                            : writer.fill(table, row, null, transaction.abortSignal());
                    filled = statement.values().fill(table, filled, evaluator);
                    if (filled != row) {
                        statement.writes().putRow(table, rows.key(), row, filled);
                    }
                }
            }
        }
    }
}
