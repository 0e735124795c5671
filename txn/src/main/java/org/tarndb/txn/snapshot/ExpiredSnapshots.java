package org.tarndb.txn.snapshot;

/**
 * The result of expiring snapshots.
 *
 * @param files the number of deleted files that only expired versions used
 * @param bytes the total size of those files
 * @param orphans the number of deleted files that no version referenced
 */
public record ExpiredSnapshots(long versions, long files, long bytes, long orphans) {}
