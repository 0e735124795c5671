package org.tarndb.txn.recovery;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.commit.ChangeApplier;
import org.tarndb.txn.commit.JournalEntry;
import org.tarndb.txn.commit.KeyGuard;
import org.tarndb.txn.index.SortSpace;
import org.tarndb.txn.status.TransactionId;
import org.tarndb.txn.status.TransactionOutcomes;

/**
 * The replay of journal records in CSN order. A synchronous commit and all commits after it are held back until its
 * decision record arrives. Commits still held back at the end were never reported as successful and can be discarded.
 * Not thread-safe.
 */
final class Replay {
    /** Resource failures, which do not indicate a corrupted record. */
    private static final Set<ErrorCode> SORT_FAILURES =
            EnumSet.of(ErrorCode.DISK_FULL, ErrorCode.TOO_MANY_OPEN_FILES, ErrorCode.IO_ERROR, ErrorCode.OUT_OF_MEMORY);

    private record HeldCommit(long csn, JournalEntry.Commit commit) {}

    private final Deque<HeldCommit> heldBack = new ArrayDeque<>();
    private final TransactionOutcomes outcomes;
    private final SortSpace sorts;
    private DatabaseVersion version;

    /**
     * @param outcomes the transaction outcomes up to {@code version}; updated in place
     * @param sorts the space for rebuilding indexes
     */
    Replay(DatabaseVersion version, TransactionOutcomes outcomes, SortSpace sorts) {
        this.sorts = sorts;
        this.version = version;
        this.outcomes = outcomes;
    }

    DatabaseVersion version() {
        return version;
    }

    /** Returns the ascending CSNs of the commits that are held back. */
    List<Long> undecided() {
        List<Long> csns = new ArrayList<>();
        heldBack.forEach(held -> csns.add(held.csn));
        return csns;
    }

    /**
     * Replays one record.
     *
     * @throws TarnException FILE_CORRUPTED, or INDEX_CORRUPTED if an index expression fails for a row
     */
    void add(long csn, JournalEntry entry) {
        if (entry instanceof JournalEntry.Commit commit) {
            if (heldBack.isEmpty() && !commit.awaitsDecision()) {
                apply(csn, commit);
            } else {
                heldBack.addLast(new HeldCommit(csn, commit));
            }
        } else if (entry instanceof JournalEntry.Confirm confirm) {
            confirm(confirm.upToCsn());
        } else if (entry instanceof JournalEntry.Rollback rollback) {
            heldBack.removeIf(held -> held.csn >= rollback.fromCsn() && held.csn <= rollback.toCsn());
        }
    }

    private void confirm(long upToCsn) {
        for (HeldCommit first; (first = firstConfirmed(upToCsn)) != null; ) {
            heldBack.removeFirst();
            apply(first.csn, first.commit);
        }
    }

    private @Nullable HeldCommit firstConfirmed(long upToCsn) {
        HeldCommit first = heldBack.peekFirst();
        return first != null && (!first.commit.awaitsDecision() || first.csn <= upToCsn) ? first : null;
    }

    private void apply(long csn, JournalEntry.Commit commit) {
        try {
            version = ChangeApplier.apply(version, commit.changes(), KeyGuard.NONE, sorts)
                    .withCsn(csn);
        } catch (TarnException | IllegalArgumentException e) {
            if (e instanceof TarnException error && error.code().sqlState().startsWith("22")) {
                throw expressionError(csn, error);
            }
            if (e instanceof TarnException error
                    && (error.code() == ErrorCode.UNDEFINED_FUNCTION
                            || error.code() == ErrorCode.EXTERNAL_ROUTINE_FAILED)) {
                throw new TarnException(error.code(), "could not recover an index: " + error.primaryMessage(), error)
                        .withHint("Open the database with the application's SQL functions on the class path.");
            }
            if (e instanceof TarnException failure && SORT_FAILURES.contains(failure.code())) {
                throw failure;
            }
            throw new TarnException(
                            ErrorCode.FILE_CORRUPTED,
                            "journal record at CSN " + csn + " is inconsistent with the recovered state: "
                                    + (e instanceof TarnException cause ? cause.primaryMessage() : e.getMessage()),
                            e)
                    .withHint("Restore the database from a backup.");
        }
        TransactionId id = commit.id();
        if (id != null) {
            outcomes.markCommitted(id);
        }
    }

    /** Creates the error for an index expression that evaluates differently than when the row was written. */
    private static TarnException expressionError(long csn, TarnException e) {
        return e.wrap(
                        ErrorCode.INDEX_CORRUPTED,
                        "could not replay journal record at CSN " + csn + ": " + e.primaryMessage())
                .withHint("Open the database with the versions of Tarn and Java that wrote it, and drop the index.");
    }
}
