package org.tarndb.txn.history;

/**
 * A monitoring snapshot of the version history.
 *
 * @param retentionMicros how long a superseded version is kept; 0 if history is disabled
 * @param versions the number of versions, including the current one
 * @param oldestCsn the oldest readable CSN, or -1
 * @param oldestMicros the oldest readable time in microseconds since the Unix epoch, or -1
 * @param bytes the estimated heap size retained only by the history
 */
public record HistoryStatus(long retentionMicros, int versions, long oldestCsn, long oldestMicros, long bytes) {}
