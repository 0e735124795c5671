package org.tarndb.txn.recovery;

import java.nio.file.Path;

/**
 * A completed backup.
 *
 * @param directory the absolute path, which can be opened as a database
 * @param csn the CSN of the last commit in the backup
 * @param sizeBytes the size of the stored rows and index entries
 */
public record BackupResult(Path directory, long csn, long sizeBytes) {}
