package org.tarndb.txn.ddl;

import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.format.Stored;
import org.tarndb.storage.version.SequencePosition;

/**
 * An entry in the history of migrations. Times are in microseconds.
 *
 * @param jobId the job that runs the migration, or 0 for a transaction
 * @param csn the CSN of the commit, or 0
 * @param isEmpty whether the migration has committed without changing anything
 * @param sequences the earlier positions of the sequences that it has dropped or altered, by ID
 * @param storedUndoneId null if the entry was written before this field existed; use {@link #undoneId}
 */
public record MigrationEntry(
        @Stored(1) long id,
        @Stored(2) Origin origin,
        @Stored(3) long jobId,
        @Stored(4) long startedMicros,
        @Stored(5) long endedMicros,
        @Stored(6) Outcome outcome,
        @Stored(7) String sqlState,
        @Stored(8) String error,
        @Stored(9) long waitedMicros,
        @Stored(10) long csn,
        @Stored(11) boolean isEmpty,
        @Stored(12) Map<Long, SequencePosition> sequences,

        @Stored(value = 13, nullable = true, optional = true) @Nullable
        Long storedUndoneId) {

    public enum Outcome {
        RUNNING,
        COMMITTED,
        ROLLED_BACK,
        FAILED
    }

    /**
     * The session of a migration, and what it has sent.
     *
     * @param hasSecrets whether parts of the statements are hidden, which an error message might quote
     */
    public record Origin(
            @Stored(1) long userId,
            @Stored(2) String userName,
            @Stored(3) String applicationName,
            @Stored(4) List<String> statements,
            @Stored(5) boolean hasSecrets) {}

    public static MigrationEntry running(long id, Origin origin, long jobId, long micros) {
        return new MigrationEntry(id, origin, jobId, micros, 0, Outcome.RUNNING, "", "", 0, 0, false, Map.of(), 0L);
    }

    public boolean isRunning() {
        return outcome == Outcome.RUNNING;
    }

    /** Returns the CSN as of which the database had none of the committed migration's changes. */
    public long csnBefore() {
        return isEmpty ? csn : csn - 1;
    }

    /** Returns the ID of the migration that this one undoes, or 0. An entry without that field has it in its text. */
    public long undoneId() {
        if (storedUndoneId != null) {
            return storedUndoneId;
        }
        Matcher call = Pattern.compile("(?m)^SELECT tarn_undo_start\\((\\d{1,18}),")
                .matcher(String.join("\n", origin.statements));
        return call.find() ? Long.parseLong(call.group(1)) : 0;
    }

    public MigrationEntry with(Origin newOrigin, long waited, long undone) {
        return new MigrationEntry(
                id,
                newOrigin,
                jobId,
                startedMicros,
                endedMicros,
                outcome,
                sqlState,
                error,
                waited,
                csn,
                isEmpty,
                sequences,
                undone);
    }

    /** Returns the entry for a commit record, which cannot know its own CSN and time. */
    public MigrationEntry committing(boolean changesNothing, Map<Long, SequencePosition> positions) {
        return new MigrationEntry(
                id,
                origin,
                jobId,
                startedMicros,
                0,
                Outcome.COMMITTED,
                "",
                "",
                waitedMicros,
                0,
                changesNothing,
                positions,
                undoneId());
    }

    public MigrationEntry committedAt(long commitCsn, long micros) {
        return new MigrationEntry(
                id,
                origin,
                jobId,
                startedMicros,
                micros,
                outcome,
                "",
                "",
                waitedMicros,
                commitCsn,
                isEmpty,
                sequences,
                undoneId());
    }

    /** Returns the entry after an error, or after a rollback if the SQLSTATE is empty. */
    public MigrationEntry aborted(String state, String message, long micros) {
        Outcome result = state.isEmpty() ? Outcome.ROLLED_BACK : Outcome.FAILED;
        return new MigrationEntry(
                id,
                origin,
                jobId,
                startedMicros,
                micros,
                result,
                state,
                message,
                waitedMicros,
                0,
                false,
                Map.of(),
                undoneId());
    }

    /** Returns a copy without the statements and the error message, which can quote data. */
    public MigrationEntry withoutText() {
        Origin bare = new Origin(origin.userId, origin.userName, origin.applicationName, List.of(), false);
        return new MigrationEntry(
                id,
                bare,
                jobId,
                startedMicros,
                endedMicros,
                outcome,
                sqlState,
                "",
                waitedMicros,
                csn,
                isEmpty,
                sequences,
                undoneId());
    }
}
