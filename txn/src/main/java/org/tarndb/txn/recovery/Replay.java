package org.tarndb.txn.recovery;

import java.util.EnumSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.ErrorCategory;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.journal.JournalRecord;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.capture.ChangeLog;
import org.tarndb.txn.capture.MigrationLog;
import org.tarndb.txn.commit.ChangeApplier;
import org.tarndb.txn.commit.Changes;
import org.tarndb.txn.commit.CommitRecord;
import org.tarndb.txn.commit.JournalEntry;
import org.tarndb.txn.index.SortSpace;
import org.tarndb.txn.status.TransactionId;
import org.tarndb.txn.view.WriteSet;

/** The execution of journal records, by recovery and by followers. */
public final class Replay {
    /** Resource failures, damaged runs and unavailable collations, which do not indicate a corrupted record. */
    private static final Set<ErrorCode> STORAGE_FAILURES = EnumSet.of(
            ErrorCode.FILE_CORRUPTED,
            ErrorCode.DISK_FULL,
            ErrorCode.TOO_MANY_OPEN_FILES,
            ErrorCode.IO_ERROR,
            ErrorCode.FEATURE_NOT_SUPPORTED,
            ErrorCode.COLLATION_VERSION_MISMATCH,
            ErrorCode.OUT_OF_MEMORY);

    /** The version that a record produced, its transaction, if any, and its changes. */
    public record Commit(DatabaseVersion version, @Nullable TransactionId id, Changes changes) {
        public WriteSet rows() {
            return changes.writeSet();
        }
    }

    private final SortSpace sorts;
    private final boolean follower;

    /** Whether the change log is maintained. */
    boolean captures = true;

    /**
     * @param sorts the space for large transactions and for rebuilding indexes
     * @param follower whether to leave the building of indexes to the background
     */
    public Replay(SortSpace sorts, boolean follower) {
        this.sorts = sorts;
        this.follower = follower;
    }

    /**
     * Applies the record that follows a version.
     *
     * @throws TarnException FILE_CORRUPTED, or INDEX_CORRUPTED if an index expression fails for a row
     */
    public Commit apply(DatabaseVersion version, long csn, JournalRecord record) {
        if (CommitRecord.isFormer(record)) {
            return FormatUpgrade.get().replay(version, csn, record, sorts, follower);
        }
        JournalEntry commit = CommitRecord.decode(record, "journal record at CSN " + csn, version.catalog(), sorts);
        try {
            DatabaseVersion changed = follower
                    ? ChangeApplier.replay(version, commit.changes(), sorts)
                    : recover(version, commit.changes());
            long micros = CommitRecord.commitMicros(record);
            DatabaseVersion logged = captures
                    ? commit.changes().capture(version, changed, csn, micros, CommitRecord.streamRules(record))
                    : ChangeLog.dropIfEnded(version, changed);
            logged = MigrationLog.apply(version, logged, commit.changes().catalogChanges(), csn, micros);
            return new Commit(logged.withCommit(csn, micros), commit.id(), commit.changes());
        } catch (TarnException | IllegalArgumentException e) {
            if (e instanceof TarnException error && ErrorCategory.of(error) == ErrorCategory.DATA) {
                throw expressionError(csn, error);
            }
            if (e instanceof TarnException error
                    && (error.code() == ErrorCode.UNDEFINED_FUNCTION
                            || error.code() == ErrorCode.EXTERNAL_ROUTINE_FAILED)) {
                throw new TarnException(error.code(), "could not recover an index: " + error.primaryMessage(), error)
                        .withHint("Open the database with the application's SQL functions on the class path.");
            }
            if (e instanceof TarnException failure && STORAGE_FAILURES.contains(failure.code())) {
                throw failure;
            }
            throw new TarnException(
                            ErrorCode.FILE_CORRUPTED,
                            "journal record at CSN " + csn + " is inconsistent with the recovered state: "
                                    + (e instanceof TarnException cause ? cause.primaryMessage() : e.getMessage()),
                            e)
                    .withHint("Restore the database from a backup.");
        }
    }

    /**
     * Applies committed changes. Build progress is not journaled, so an unfinished index can reject a duplicate that it
     * admitted before the crash. The builds then start over, and fail if the duplicate still exists.
     */
    private DatabaseVersion recover(DatabaseVersion version, Changes changes) {
        try {
            return ChangeApplier.apply(version, changes, sorts);
        } catch (TarnException e) {
            if (!e.code().isKeyConflict()) {
                throw e;
            }
            return ChangeApplier.apply(version.withBuildsRestarted(), changes, sorts);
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
