package org.tarndb.planner.session;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.api.SessionSavepoint;
import org.tarndb.planner.migration.SessionMigration;
import org.tarndb.planner.prepare.RetainedMemory;
import org.tarndb.planner.session.Savepoints.TransactionSavepoint;
import org.tarndb.planner.settings.SettingChanges;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.txn.Savepoint;

/** The savepoints of a session's transaction, oldest first. Not thread-safe. */
final class Savepoints {
    private static final long MAX_SAVEPOINT_BYTES = Runtime.getRuntime().maxMemory() / 8;
    private static final long BYTES_PER_SAVEPOINT = 128;

    private final SessionTransaction transaction;
    private final RetainedMemory.Account retained;
    private final List<TransactionSavepoint> savepoints = new ArrayList<>();
    private int lastSavepointId;

    Savepoints(SessionTransaction transaction, RetainedMemory.Account retained) {
        this.transaction = transaction;
        this.retained = retained;
    }

    boolean isEmpty() {
        return savepoints.isEmpty();
    }

    /** Undoes the changes since the newest savepoint. */
    void undoNewest() {
        undoTo(savepoints.get(savepoints.size() - 1));
    }

    /** Restores the access mode that the transaction has outside its savepoints. */
    void restoreOuterAccessMode() {
        if (!savepoints.isEmpty()) {
            transaction.modes().restoreAccessMode(savepoints.get(0).becameReadOnly());
        }
    }

    TransactionSavepoint set(@Nullable String name, SettingChanges.Snapshot settings, long lastPortalNumber) {
        if (name != null || !transaction.isInScript()) { // The driver uses unnamed savepoints within a batch.
            requireBlock();
        }
        Savepoint undoPoint = transaction.current().savepoint();
        long totalBytes = BYTES_PER_SAVEPOINT + (name == null ? 0 : 2L * name.length());
        if (!savepoints.isEmpty()) {
            TransactionSavepoint previous = savepoints.get(savepoints.size() - 1);
            totalBytes += previous.totalBytes() + previous.target().bytesNotIn(undoPoint);
            if (!previous.settings().equals(settings)) {
                totalBytes += previous.settings().sizeBytes();
            }
        }
        if (totalBytes > MAX_SAVEPOINT_BYTES) {
            throw new TarnException(ErrorCode.LIMIT_EXCEEDED, "savepoints of this transaction use too much memory")
                    .withHint("Release some with RELEASE SAVEPOINT.");
        }
        TransactionSavepoint savepoint = new TransactionSavepoint(
                ++lastSavepointId,
                name,
                new AtomicReference<>(undoPoint),
                transaction.locks().transactionLockCount(),
                settings,
                lastPortalNumber,
                transaction.modes().becameReadOnly(),
                totalBytes);

        retained.resize(savepointBytes(), totalBytes);
        savepoints.add(savepoint);
        return savepoint;
    }

    /** Finds the newest savepoint with a name, or fails with {@code INVALID_SAVEPOINT}. */
    TransactionSavepoint find(String name) {
        requireBlock();
        for (int i = savepoints.size() - 1; i >= 0; i--) {
            TransactionSavepoint savepoint = savepoints.get(i);
            if (name.equals(savepoint.name())) {
                return savepoint;
            }
        }
        throw undefinedSavepoint(name);
    }

    void rollbackTo(SessionSavepoint savepoint) {
        int index = indexOf(savepoint);
        undoTo(savepoints.get(index));
        transaction.modes().restoreAccessMode(savepoints.get(index).becameReadOnly());
        keep(index + 1);
        transaction.reviveBlock();
    }

    private void undoTo(TransactionSavepoint savepoint) {
        transaction.current().rollbackTo(savepoint.target());
        transaction.locks().releaseTransactionLocksAfter(savepoint.lockCount());
        SessionMigration migration = transaction.migration();
        if (migration != null) {
            migration.afterRollback(savepoint.id());
        }
    }

    /** Sets a savepoint again in a replay, and returns the action that rolls back to it. */
    Runnable repeat(int id) {
        Savepoint undoPoint = transaction.current().savepoint();
        int lockCount = transaction.locks().transactionLockCount();
        savepoints.stream()
                .filter(kept -> kept.id() == id)
                .forEach(kept -> kept.undoPoint().set(undoPoint));
        return () -> {
            transaction.current().rollbackTo(undoPoint);
            transaction.locks().releaseTransactionLocksAfter(lockCount);
        };
    }

    void release(SessionSavepoint savepoint) {
        int index = indexOf(savepoint);
        transaction.modes().restoreAccessMode(savepoints.get(index).becameReadOnly());
        keep(index);
    }

    /** Discards all but the oldest {@code count} savepoints. */
    void keep(int count) {
        if (count < savepoints.size()) {
            long before = savepointBytes();
            savepoints.subList(count, savepoints.size()).clear();
            retained.resize(before, savepointBytes());
        }
    }

    private long savepointBytes() {
        return savepoints.isEmpty() ? 0 : savepoints.get(savepoints.size() - 1).totalBytes();
    }

    private void requireBlock() {
        if (transaction.autoCommit() && !transaction.hasBegun()) {
            throw new TarnException(
                            ErrorCode.NO_ACTIVE_TRANSACTION, "savepoints can only be used in transaction blocks")
                    .withHint("Use BEGIN or disable auto-commit.");
        }
    }

    private int indexOf(SessionSavepoint savepoint) {
        for (int i = savepoints.size() - 1; i >= 0; i--) {
            if (savepoints.get(i) == savepoint) {
                return i;
            }
        }
        String name = savepoint.name();
        throw undefinedSavepoint(name == null ? Integer.toString(savepoint.id()) : name);
    }

    private static TarnException undefinedSavepoint(String name) {
        return new TarnException(ErrorCode.INVALID_SAVEPOINT, "savepoint \"" + name + "\" does not exist");
    }

    /** A savepoint. {@code totalBytes} estimates its size together with all earlier ones. */
    record TransactionSavepoint(
            int id,
            @Nullable String name,
            AtomicReference<Savepoint> undoPoint,
            int lockCount,
            SettingChanges.Snapshot settings,
            long lastPortalNumber,
            boolean becameReadOnly,
            long totalBytes)
            implements SessionSavepoint {
        Savepoint target() {
            return Objects.requireNonNull(undoPoint.get());
        }
    }
}
