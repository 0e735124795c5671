package org.tarndb.txn.backup;

/**
 * A backup in a repository.
 *
 * @param id the number of the backup, which increases within the repository
 * @param createdMicros the time at which the backup took its version, in microseconds since 1970
 * @param point the last commit in the backup
 * @param sizeBytes the size of the manifest and all runs of the backup, or -1 if it is unknown
 * @param copiedBytes the size of the manifest plus the newly copied runs, or -1 if it is unknown
 */
public record BackupInfo(long id, long createdMicros, CommitPoint point, long sizeBytes, long copiedBytes) {}
