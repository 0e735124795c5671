package org.tarndb.txn.migration;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.RowConversion;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.TarnException;
import org.tarndb.txn.ddl.CatalogChange;
import org.tarndb.txn.statement.DeferredWork;
import org.tarndb.txn.statement.OpenedObjects;
import org.tarndb.txn.statement.RunningStatement;
import org.tarndb.txn.statement.TransactionState;

/**
 * The effects of a migration's DDL that outlast it when it is undone. The client has learned the outcome of its passes
 * over rows, which therefore count as reads, and the IDs of its objects, which a replay keeps. Not thread-safe.
 */
final class DdlHistory {
    /** A DDL statement, or the first round of a data statement. */
    private static final class Step {
        final String sql;
        final long statementNumber;
        final List<TableDef> scanned = new ArrayList<>();
        final List<Long> objectIds = new ArrayList<>();
        /** The step's last catalog change, or null if it has failed or been undone. */
        @Nullable
        CatalogChange change;
        /** The CSN of the tip when the step failed or was undone. */
        long csn;

        Step(TransactionState transaction) {
            this.sql = transaction.owner().statement();
            this.statementNumber = transaction.statementNumber();
        }
    }

    private final TransactionState transaction;
    private final MigrationGuard guard;
    private final List<Step> steps = new ArrayList<>();
    /** The IDs that a replay gives to its objects, by the text of their statement. */
    private final Map<String, Deque<Long>> reusableIds = new HashMap<>();

    private Step latest;
    private @Nullable RunningStatement latestStatement;
    private @Nullable TarnException latestError;

    DdlHistory(TransactionState transaction, MigrationGuard guard) {
        this.transaction = transaction;
        this.guard = guard;
        this.latest = new Step(transaction);
    }

    private long tipCsn() {
        return transaction.context().pipeline.tip().csn();
    }

    void run(RunningStatement statement, Runnable work) {
        Step step = new Step(transaction);
        latest = step;
        latestStatement = statement;
        latestError = null;
        TransactionState.Mark before = transaction.mark();
        work.run();
        List<CatalogChange> changes = transaction.changes().catalogChanges();
        if (guard.isActive() && !transaction.isExplaining() && !changes.isEmpty()) {
            protectUndoneScans(statement, before);
            step.change = changes.get(changes.size() - 1);
            if (!step.scanned.isEmpty() || !step.objectIds.isEmpty()) {
                steps.add(step);
            }
        }
    }

    void beforeScan(TableDef table) {
        latest.scanned.add(table);
    }

    /** See {@link MigrationHooks#objectId}. */
    long objectId(LongSupplier fresh) {
        Deque<Long> earlier = transaction.isExplaining() ? null : reusableIds.get(latest.sql);
        long id = earlier == null || earlier.isEmpty() ? fresh.getAsLong() : earlier.remove();
        latest.objectIds.add(id);
        return id;
    }

    /** Forgets the steps from a statement on, except for their IDs. */
    void rewind(long statementNumber) {
        for (Step step : steps) {
            if (step.statementNumber >= statementNumber && step.change != null) {
                reusableIds.computeIfAbsent(step.sql, sql -> new ArrayDeque<>()).addAll(step.objectIds);
            }
        }
        steps.removeIf(step -> step.statementNumber >= statementNumber);
    }

    /** Reports that changes have been undone. Their jobs and locks must still be in force. */
    void onUndo() {
        if (!steps.isEmpty()) {
            Set<CatalogChange> kept = Collections.newSetFromMap(new IdentityHashMap<>());
            kept.addAll(transaction.changes().catalogChanges());
            for (Step step : steps) {
                if (step.change != null && !kept.contains(step.change)) {
                    step.change = null;
                    step.csn = tipCsn();
                }
            }
        }
    }

    /**
     * Counts the passes of undone DDL as reads once the migration discards values. Until then, a stale outcome cannot
     * lose a write, and a migration that merely retries its DDL stays online.
     */
    private void protectUndoneScans(RunningStatement statement, TransactionState.Mark before) {
        List<Step> undone = steps.stream().filter(step -> step.change == null).toList();
        if (!undone.isEmpty() && discardsValues(statement, before)) {
            for (Step step : undone) {
                for (TableDef table : step.scanned) {
                    if (OpenedObjects.isShared(table, statement.tip())) {
                        guard.lock(statement, table);
                        requireUnchanged(table, step, "in a statement that was undone");
                        transaction.opened().addTable(table.id(), statement.tip());
                    }
                }
            }
            steps.removeAll(undone);
        }
    }

    private void requireUnchanged(TableDef table, Step step, String when) {
        if (transaction.context().pipeline.tip().rowsCsn(table.id()) > step.csn) {
            throw MigrationGuard.staleError(table, when)
                    .withHint("Retry the transaction, and start it with LOCK TABLE ... IN EXCLUSIVE MODE.");
        }
    }

    /** Returns whether the DDL since a mark drops or overwrites values that writers can still store. */
    private boolean discardsValues(RunningStatement statement, TransactionState.Mark before) {
        DeferredWork deferred = transaction.deferred();
        Catalog committed = statement.tip().catalog();
        Catalog earlier = transaction.views().withChangesUpTo(before, committed);
        for (long id : deferred.locks().keySet()) {
            TableDef old = committed.table(id) == null ? null : earlier.table(id);
            TableDef own = statement.catalog().table(id);
            if (old == null) {
                continue;
            }
            // A step that computes a new column overwrites nothing.
            List<Integer> columns = columnNumbers(old);
            if (own == null
                    || IntStream.range(0, columns.size()).anyMatch(i -> own.ordinalOfSameColumn(old, i) < 0)
                    || deferred.rewritesOf(id).stream()
                            .skip(before.deferred().rewritesOf(id).size())
                            .anyMatch(step ->
                                    !step.preservesValues() && columns.stream().anyMatch(step::rewrites))) {
                return true;
            }
        }
        return false;
    }

    private static List<Integer> columnNumbers(TableDef table) {
        return IntStream.range(0, table.columns().size())
                .mapToObj(table::columnNumber)
                .toList();
    }

    /** Reports the failure of a statement. */
    void onError(RunningStatement statement, TarnException error) {
        if (statement == latestStatement) {
            latestError = statement.definesTemporaryObject() ? null : error;
            latest.csn = tipCsn();
            if (RowConversion.isRowError(error)) {
                steps.add(latest);
            }
        } else if (error != latestError) {
            latestError = null;
        }
    }

    /**
     * Reports an error that a handler is about to act on. Failed DDL then counts as skipped, and as a read of its tables
     * if a row has caused the error. Throws SERIALIZATION_FAILURE if such a table has changed since.
     *
     * @param start starts the migration
     */
    void onErrorCaught(TarnException error, Runnable start, Cancellation cancellation) {
        if (latestError != null && error.code() == latestError.code()) {
            latestError = null;
            start.run();
            for (TableDef table :
                    guard.isActive() && RowConversion.isRowError(error) ? latest.scanned : List.<TableDef>of()) {
                guard.lockToRead(table, cancellation);
                requireUnchanged(table, latest, "in a schema change that failed (" + error.primaryMessage() + ")");
            }
        }
    }
}
