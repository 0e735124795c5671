package org.tarndb.txn;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.journal.JournalStatistics;
import org.tarndb.txn.history.HistoryStatus;

/**
 * A monitoring snapshot of a database. The values are not read atomically.
 *
 * @param directory the database directory, or null for an in-memory database
 * @param tipCsn the CSN of the newest prepared version
 * @param confirmedCsn the CSN of the newest confirmed version
 * @param prepared the number of prepared, unconfirmed commits
 * @param transactionBytes the estimated heap size of write sets and locks
 * @param memoryLimitBytes the limit for transactions and history together
 * @param journalBytes the size of the journal files
 * @param checkpointError the error of the most recent checkpoint, or null if it succeeded
 */
public record DatabaseStatus(
        String name,
        @Nullable Path directory,
        long tipCsn,
        long confirmedCsn,
        int prepared,
        HistoryStatus history,
        long transactionBytes,
        long memoryLimitBytes,
        long journalBytes,
        JournalStatistics journal,
        @Nullable TarnException checkpointError) {}
