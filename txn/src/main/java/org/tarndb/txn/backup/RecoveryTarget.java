package org.tarndb.txn.backup;

import org.jspecify.annotations.Nullable;

/**
 * The state to restore. Without limits, it is the end of the archive.
 *
 * @param backupId the backup to start from, or null for the latest one within the limits
 * @param csn the last CSN to include, or null
 * @param micros the time after which no commit is included, in microseconds since 1970, or null
 */
public record RecoveryTarget(
        @Nullable Long backupId,
        @Nullable Long csn,
        @Nullable Long micros) {
    public static final RecoveryTarget LATEST = new RecoveryTarget(null, null, null);

    boolean includes(CommitPoint point) {
        return (csn == null || point.csn() <= csn) && (micros == null || point.micros() <= micros);
    }
}
