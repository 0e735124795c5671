package org.tarndb.txn.commit;

import java.util.List;
import java.util.UUID;
import org.tarndb.storage.format.ByteReader;
import org.tarndb.storage.format.ByteWriter;

/**
 * A position in the replicated log of a cluster. A checkpoint stores it together with the data.
 *
 * @param clusterId the identity of the log
 * @param databaseId the ID of the database that founded the cluster, under which every node publishes
 * @param baseEpoch a bound on the transaction ID epochs that were used before the cluster was founded
 * @param term the term of the last applied entry
 * @param index the index of the last applied entry, or -1 if the node has not received any data yet
 * @param commitEpoch the epoch of the last applied commit, or the base epoch; with the CSN, it identifies the data
 */
public record LogPosition(UUID clusterId, UUID databaseId, long baseEpoch, long term, long index, long commitEpoch) {
    /** Returns the transaction ID epoch of the term. */
    public long epoch() {
        return baseEpoch + term;
    }

    public LogPosition at(long newTerm, long newIndex) {
        return new LogPosition(clusterId, databaseId, baseEpoch, newTerm, newIndex, commitEpoch);
    }

    /** Returns this position for an entry that completes a commit. */
    public LogPosition withCommit() {
        return new LogPosition(clusterId, databaseId, baseEpoch, term, index, epoch());
    }

    public void write(ByteWriter writer) {
        for (UUID id : List.of(clusterId, databaseId)) {
            writer.putLong(id.getMostSignificantBits()).putLong(id.getLeastSignificantBits());
        }
        writer.putLong(baseEpoch).putLong(term).putLong(index).putLong(commitEpoch);
    }

    public static LogPosition read(ByteReader reader) {
        return new LogPosition(
                new UUID(reader.getLong(), reader.getLong()),
                new UUID(reader.getLong(), reader.getLong()),
                reader.getLong(),
                reader.getLong(),
                reader.getLong(),
                reader.getLong());
    }
}
