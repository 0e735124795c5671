package org.tarndb.txn.statement;

import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.RoutineDef;
import org.tarndb.storage.error.ErrorCategory;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.lock.LockKey;
import org.tarndb.txn.lock.LockMode;
import org.tarndb.txn.shared.DatabaseContext;

/** The protection of writers against a migration that replaces a routine while they call it (invariant M3). */
public final class ReplacedRoutines {
    private ReplacedRoutines() {}

    /** Announces the routines that the commit replaces. It must be a migration's, and not yet part of the tip. */
    static void beforeVisible(TransactionState transaction, Set<Long> lockedIds) {
        Catalog before = transaction.context().pipeline.tip().catalog();
        Set<Long> tableIds = lockedIds.stream()
                .filter(id -> OpenedObjects.hasData(before.object(id)))
                .collect(Collectors.toSet());
        for (long id : lockedIds) {
            if (before.object(id) instanceof RoutineDef) {
                transaction.context().exclusiveCommits.addReplaced(id, tableIds);
            }
        }
    }

    /**
     * Throws MIGRATION_CONFLICT if a migration has replaced a routine during its call, and the transaction uses one of
     * that migration's tables. The old body would otherwise write to a table after its rows were moved or converted.
     *
     * @param failure the error of the call, which the new schema may have caused, or null
     */
    public static void afterCall(TransactionState transaction, RoutineDef routine, @Nullable TarnException failure) {
        DatabaseContext context = transaction.context();
        ErrorCategory category = failure == null ? ErrorCategory.OTHER : ErrorCategory.of(failure);
        if (category.isOneOf(ErrorCategory.ENVIRONMENT, ErrorCategory.LIMIT, ErrorCategory.OBJECT_STATE)) {
            return; // The routine's definition has not caused the error.
        }
        boolean lacksObject = category == ErrorCategory.STATEMENT
                || (failure != null && failure.code() == ErrorCode.UNDEFINED_SCHEMA);
        // A transaction with a read snapshot runs the newest body, but lacks the tables that were created for it.
        DatabaseVersion snapshot = lacksObject ? transaction.snapshot() : null;
        Catalog tip = context.pipeline.tip().catalog();
        if ((isIn(transaction.views().withOwnChanges(tip), routine)
                        && (snapshot == null || isIn(snapshot.catalog(), routine)))
                // Otherwise, the transaction may have replaced the routine itself.
                || context.locks.holds(
                        transaction.owner(), LockKey.table(routine.id()), LockMode.SHARE_UPDATE_EXCLUSIVE)) {
            return;
        }
        for (long id : context.exclusiveCommits.tablesReplacedWith(routine.id())) {
            if (lacksObject || context.locks.holds(transaction.owner(), LockKey.table(id), LockMode.ACCESS_SHARE)) {
                throw TarnException.migrationConflict(failure)
                        .withDetail("The migration has replaced " + routine.describe() + " while it was in use.")
                        .withHint("Retry the transaction.");
            }
        }
    }

    private static boolean isIn(Catalog catalog, RoutineDef routine) {
        return Objects.equals(catalog.object(routine.id()), routine);
    }
}
