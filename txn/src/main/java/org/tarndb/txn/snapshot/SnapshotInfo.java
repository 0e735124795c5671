package org.tarndb.txn.snapshot;

import java.time.Instant;
import java.util.List;

/**
 * A published version of a table: a row of SHOW SNAPSHOTS.
 *
 * @param csn the CSN of the source database version
 * @param publicationId an ID shared by the tables that were published together
 * @param files the number of live data files and delete files
 * @param bytes the total size of those files
 */
public record SnapshotInfo(
        long version,
        Instant published,
        long csn,
        String publicationId,
        long files,
        long rows,
        long bytes,
        List<String> tags) {
    public SnapshotInfo {
        tags = List.copyOf(tags);
    }
}
